# SPDX-License-Identifier: Apache-2.0
"""The exporter's place among the cluster's units, at a shutdown and at a boot. test_package.py runs this."""

import json
import subprocess

from machine import SERVICE
from machine_case import DEFAULTS, PATIENCE_SECONDS, RECORD, MachineCase
from waiting import wait_until

# The longest time for which the exporter may delay the cluster's start.
DELAY_SECONDS = 5

# These stand in for the real ones, and have their order. A stop takes its time, as it moves resources.
MANAGERS = ('pacemaker.service', 'pve-ha-crm.service', 'pve-ha-lrm.service')
MANAGER = """[Unit]
After=corosync.service
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/true
ExecStop=/bin/sleep 1
[Install]
WantedBy=multi-user.target
"""
# Stops all units as a shutdown does, but keeps the machine, whose files are in memory.
HALT = '[Unit]\nDefaultDependencies=no\nRequires=shutdown.target\nAfter=shutdown.target\n'

# The exporter's directory is on a disk that does not appear.
MOUNT = r'var-lib-prometheus\x2dcorosync\x2dexporter.mount'
MISSING_DISK = '[Unit]\nDefaultDependencies=no\nRequires=disk.service\nAfter=disk.service\n' \
               f'[Mount]\nWhat=tmpfs\nType=tmpfs\nWhere={RECORD}\n'
DISK = '[Service]\nType=oneshot\nExecStart=/bin/sleep infinity\n'


class UnitOrderTest(MachineCase):
    package_file = None

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.write_units({'stopped.target': HALT, 'disk.service': DISK} | dict.fromkeys(MANAGERS, MANAGER))
        cls.machine.run('systemctl', 'enable', '--now', *MANAGERS)
        cls.machine.run('dpkg', '--install', cls.machine.give(cls.package_file))

    @classmethod
    def write_units(cls, units):
        for name, text in units.items():
            cls.machine.path(f'/etc/systemd/system/{name}').write_text(text)
        cls.machine.run('systemctl', 'daemon-reload')

    def setUp(self):
        self.shut_down()
        self.boot()
        self.wait_for_quorate(PATIENCE_SECONDS)

    def shut_down(self):
        self.run_in('systemctl', 'start', 'stopped.target')

    def boot(self):
        self.run_in('systemctl', 'start', '--no-block', 'multi-user.target')
        wait_until(lambda: all(self.machine.property('ActiveState', unit) == 'active' for unit in MANAGERS),
                   PATIENCE_SECONDS, 'the cluster has started')

    def seconds(self, event, unit):
        return int(self.machine.property(f'{event}TimestampMonotonic', unit)) / 1e6

    def assert_stops_after(self, units):
        began = self.seconds('ActiveExit', SERVICE)
        for unit in units:
            self.assertTrue(0 < self.seconds('InactiveEnter', unit) <= began, unit)

    def test_the_exporter_stops_last_and_records_the_end_of_corosync(self):
        self.shut_down()
        self.assert_stops_after(('corosync.service', *MANAGERS))
        entries = sorted(map(json.loads, self.record()), key=lambda entry: entry['at'])
        expected = ['connected', 'disconnected', 'exporter_stopped']
        self.assertEqual([entry['kind'] for entry in entries if entry['kind'] in expected][-3:], expected)

    def test_it_also_stops_last_if_corosync_has_ended_before(self):
        self.run_in('systemctl', 'stop', 'corosync')
        self.shut_down()
        self.assert_stops_after(MANAGERS)

    def test_a_stop_or_restart_of_the_exporter_touches_nothing_else(self):
        def starts():
            return [(self.machine.property('ActiveState', unit), self.seconds('ActiveEnter', unit))
                    for unit in ('corosync.service', *MANAGERS)]
        before = starts()
        for command in ('restart', 'stop', 'start'):
            self.run_in('systemctl', command, SERVICE)
        self.assertEqual(starts(), before)

    def assert_does_not_delay_the_cluster(self):
        self.boot()
        self.assertNotEqual(self.machine.property('ActiveState'), 'active', 'the fault must hit the exporter')
        self.assertLess(self.seconds('InactiveExit', 'corosync.service') - self.seconds('ActiveEnter', 'basic.target'),
                        DELAY_SECONDS)

    def test_an_exporter_that_hangs_or_is_missing_does_not_delay_the_cluster(self):
        self.addCleanup(self.machine.configure, SERVICE, '')
        for program in ('/bin/sleep infinity', '/usr/bin/missing'):
            with self.subTest(program):
                self.shut_down()
                self.machine.configure(SERVICE, f'[Service]\nExecStart=\nExecStart={program}\n')
                self.assert_does_not_delay_the_cluster()

    def test_an_exporter_that_waits_for_its_address_does_not_delay_the_cluster(self):
        self.shut_down()
        self.addCleanup(self.machine.path(DEFAULTS).write_text, '')
        self.machine.path(DEFAULTS).write_text('ARGS="--web.listen-address=10.77.0.1:10056"\n')
        self.assert_does_not_delay_the_cluster()

        subprocess.run(['nsenter', f'--target={self.machine.pid}', '--net', 'ip', 'address', 'add', '10.77.0.1/32',
                        'dev', 'lo'], check=True)
        wait_until(lambda: self.machine.property('ActiveState') == 'active', PATIENCE_SECONDS, 'the exporter runs')
        self.shut_down()
        self.assert_stops_after(('corosync.service', *MANAGERS))

    def test_an_exporter_that_waits_for_its_disk_does_not_delay_the_cluster(self):
        self.shut_down()
        self.addCleanup(self.write_units, {})
        self.addCleanup(self.machine.path(f'/etc/systemd/system/{MOUNT}').unlink)
        self.write_units({MOUNT: MISSING_DISK})
        self.assert_does_not_delay_the_cluster()
