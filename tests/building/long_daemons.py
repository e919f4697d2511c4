#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""deploy/packages with Debian's Prometheus and Alertmanager, on a booted machine that is in use or is disturbed.

Usage: long_daemons.py SUITE [UNITTEST-ARGUMENT...]
"""

import pathlib
import re
import signal
import sys
import tempfile
import unittest

sys.path[:0] = [str(pathlib.Path(__file__).resolve().parents[1] / name) for name in ('harness', 'package', 'ansible')]

import machine
from network import bare_monitor

DAEMONS = ('prometheus', 'prometheus-alertmanager')
CTRL_C = 'kill -INT -$(cat /tmp/pid)'
POWER_FAILURE = 'kill -KILL -$(cat /tmp/pid) $(pidof apt-get dpkg) $PPID $$'
OWN_UNIT = '[Service]\nExecStart=/bin/sleep infinity\n[Install]\nWantedBy=multi-user.target\n'


class DaemonsTest(unittest.TestCase):
    suite = None

    def setUp(self):
        work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.host = machine.Machine(bare_monitor(self.suite), work / 'boot.log')
        self.addCleanup(self.host.down)
        self.host.path('/etc/apt/sources.list').write_text('deb [trusted=yes] file:/srv ./\n')
        self.host.give(machine.ROOT / 'deploy/packages')

    def shell(self, commands):
        return self.host.read('sh', '-ec', commands)

    def install(self, succeeds=True):
        done = self.host.run('setsid', '--wait', 'env', '--default-signal=INT', 'sh', '-c',
                             'echo $$ >/tmp/pid; exec /tmp/packages stack', check=False)
        self.assertEqual(done.returncode == 0, succeeds, done.stdout)
        return done.stdout

    def disturb(self, program, commands):
        """Runs the commands once, when dpkg or a package first calls the program for one of the daemons."""
        file = self.host.path(f'/usr/local/sbin/{program}')
        file.write_text(f'#!/bin/sh\ncase "$*" in *prometheus[-_.]*) mkdir /tmp/once && {{ {commands}; }} ;; esac\n'
                        f'exec /usr/bin/{program} "$@"\n')
        file.chmod(0o755)
        self.host.path('/etc/apt/apt.conf.d/path').write_text('DPkg::Path "/usr/local/sbin:/usr/sbin:/usr/bin";\n')

    def state(self, name):
        return [self.host.property(key, name) for key in ('UnitFileState', 'ActiveState')]

    def assert_are_off(self):
        self.assertEqual([self.state(name) for name in DAEMONS], [['disabled', 'inactive']] * 2)

    def assert_the_next_run_finishes(self):
        self.assertEqual(self.shell('find /etc/systemd/system -name "prometheus*"'), '')
        self.install()
        self.assert_are_off()
        self.assertEqual(self.shell('dpkg --audit; find /etc /usr/sbin -name "S*prometheus*" -o -name policy-rc.d'), '')
        self.assertEqual(self.shell('find /var/lib -name "corosync-exporter*"'), '')
        self.assertEqual(self.install(), '')

    def test_it_names_the_disabled_services_and_a_command_that_enables_one(self):
        (names, command), = re.findall(r'stay disabled: (.*)\. .*: (systemctl .*)', self.install())
        self.assertEqual(tuple(names.split()), DAEMONS)
        self.shell(command.replace('NAME', 'prometheus'))
        self.assertEqual([self.state(name) for name in DAEMONS], [['enabled', 'active'], ['disabled', 'inactive']])

    def test_after_ctrl_c(self):
        self.disturb('deb-systemd-invoke', CTRL_C)
        self.assertIn('stay disabled', self.install(succeeds=False))
        self.assert_the_next_run_finishes()

    def test_after_apt_has_failed_at_its_end(self):
        self.host.path('/etc/apt/apt.conf.d/fail').write_text('DPkg::Post-Invoke {"false";};\n')
        self.install(succeeds=False)
        self.assert_the_next_run_finishes()

    def test_after_a_power_failure_while_dpkg_unpacks(self):
        self.disturb('dpkg-deb', POWER_FAILURE)
        self.install(succeeds=False)
        self.assert_the_next_run_finishes()

    def test_after_a_power_failure_while_dpkg_configures(self):
        self.disturb('deb-systemd-invoke', POWER_FAILURE)
        self.install(succeeds=False)
        self.assert_the_next_run_finishes()

    def test_the_daemons_stay_off_if_the_user_finishes_the_installation(self):
        self.disturb('deb-systemd-helper', POWER_FAILURE)
        self.install(succeeds=False)
        self.shell('dpkg --configure -a')
        self.assert_are_off()

    def test_an_interrupted_installation_of_the_user_is_left_to_them(self):
        self.disturb('deb-systemd-helper', 'kill -KILL $(pidof apt-get dpkg) $PPID $$')
        before = self.shell('(apt-get update; ! apt-get install --no-install-recommends prometheus) >/dev/null 2>&1; '
                            'dpkg --list')
        for _ in range(2):
            self.assertIn('first finish an earlier installation', self.install(succeeds=False))
        self.assertEqual(self.shell('dpkg --list'), before)

    def test_what_the_user_installs_later_runs_and_stays_enabled(self):
        self.host.path('/etc/apt/apt.conf.d/fail').write_text('DPkg::Pre-Invoke {"false";};\n')
        self.assertNotIn('stay disabled', self.install(succeeds=False))
        self.shell('rm /etc/apt/apt.conf.d/fail; apt-get install --no-install-recommends prometheus')
        self.shell('dpkg --unpack /srv/prometheus_*.deb')  # an upgrade that has not finished
        self.assertIn('stay disabled: prometheus-alertmanager. ', self.install())
        self.assertEqual([self.state(name) for name in DAEMONS], [['enabled', 'active'], ['disabled', 'inactive']])

    def test_a_removed_package_comes_back_disabled(self):
        self.shell('apt-get update; apt-get install --no-install-recommends prometheus; apt-get remove prometheus')
        self.assertNotIn('leaving out', self.install())
        self.assert_are_off()

    def assert_leaves_out(self, reason):
        before = self.shell('dpkg --list')
        self.assertEqual(self.install().splitlines(),
                         [f'packages: leaving out the package {name}, because {reason}' for name in DAEMONS])
        self.assertEqual(self.shell('dpkg --list'), before)

    def test_a_prometheus_from_the_archive_stays(self):
        self.shell('useradd prometheus')
        self.assert_leaves_out('the user prometheus is no system user')
        self.shell('userdel prometheus; useradd --system prometheus; mkdir /etc/prometheus')
        for file in ('/usr/bin/prometheus', '/etc/prometheus/prometheus.yml'):
            self.host.path(file).touch()
            self.assert_leaves_out(f'this machine has its own {file}')
        self.host.path('/etc/systemd/system/prometheus.service').write_text(OWN_UNIT)
        self.shell('systemctl enable --now prometheus')
        self.assert_leaves_out('this machine has its own /etc/systemd/system/prometheus.service')
        self.assertEqual(self.state('prometheus'), ['enabled', 'active'])


if __name__ == '__main__':
    if len(sys.argv) < 2 or sys.argv[1].startswith('-'):
        sys.exit(__doc__)
    if reason := machine.why_not():
        print(f'skipped: {reason}')
        sys.exit(77)
    DaemonsTest.suite = sys.argv.pop(1)
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # also end the machine
    unittest.main()
