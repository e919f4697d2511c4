# SPDX-License-Identifier: Apache-2.0
"""The base of the tests of packages: a booted machine, and the state of the exporter and corosync on it."""

import unittest

import machine
from machine import PACKAGE, SERVICE
from waiting import wait_until

# The longest time from the end of the installation until the exporter has metrics.
SERVE_SECONDS = 10
# Much longer than anything else takes.
PATIENCE_SECONDS = 30

# The version of all builds before 1.0.0.
FORMER = '0.1.0'

UIDGID = '/etc/corosync/uidgid.d'
DEFAULTS = f'/etc/default/{PACKAGE}'
RECORD = f'/var/lib/{PACKAGE}'


class MachineCase(unittest.TestCase):
    directory = None  # for temporary files
    root = None  # the machine's root directory

    @classmethod
    def setUpClass(cls):
        cls.machine = machine.Machine(cls.root, cls.directory / 'boot.log')
        cls.addClassCleanup(cls.machine.down)
        # The tests restart corosync more often than systemd allows by default.
        cls.machine.configure('corosync.service', '[Unit]\nStartLimitIntervalSec=0\n')

    def run_in(self, *command):
        return self.machine.read(*command)

    def wait_for_quorate(self, seconds=SERVE_SECONDS):
        def quorate():
            page = self.machine.page()
            self.assertEqual(page.value('corosync_up'), 1)
            self.assertEqual(page.value('corosync_quorate'), 1)
            return True
        wait_until(quorate, seconds, 'the exporter shows that corosync is quorate')

    def wait_for_down(self):
        wait_until(lambda: self.machine.page().value('corosync_up') == 0, PATIENCE_SECONDS,
                   'the exporter shows that corosync is down')

    def main_pid(self, service=SERVICE):
        return int(self.machine.property('MainPID', service))

    def admitted_now(self):
        """The keys that give users other than root access to the running corosync."""
        return {line.split()[0] for line in self.run_in('corosync-cmapctl').splitlines()
                if line.startswith('uidgid.')}

    def admitted_later(self):
        """The files that give users access after the next start of corosync."""
        return {file.name: file.read_text() for file in self.machine.path(UIDGID).glob('*')}

    def number(self):
        return self.run_in('id', '-u', 'corosync-exporter')

    def assert_let_in(self):
        number = self.number()
        keys = {f'uidgid.uid.{number}', f'uidgid.config.uid.{number}'}  # set at run time, and from the file
        self.assertTrue(self.admitted_now() and self.admitted_now() <= keys, self.admitted_now())
        self.assertEqual(self.admitted_later(),
                         {'corosync-exporter': f'uidgid {{\n    uid: {number}\n}}\n'})

    def assert_not_let_in(self):
        self.assertEqual((self.admitted_now(), self.admitted_later()), (set(), {}))

    def assert_corosync_restarts(self):
        self.run_in('systemctl', 'restart', 'corosync')
        self.assertEqual(self.machine.property('ActiveState', 'corosync'), 'active')

    def command_line(self):
        return self.machine.path(f'/proc/{self.main_pid()}/cmdline').read_text().replace('\0', ' ')

    def record(self):
        """The complete lines of the record."""
        return {line for file in self.machine.path(RECORD).glob('*.jsonl')
                for line in file.read_text().splitlines(keepends=True) if line.endswith('\n')}

    def wait_for_record(self):
        wait_until(lambda: self.record() and self.machine.page().value('corosync_exporter_storage_up') == 1,
                   PATIENCE_SECONDS, 'the service has written and synced its record')
        return self.record()

    def assert_record_has_grown_from(self, written):
        wait_until(lambda: self.wait_for_record() > written, PATIENCE_SECONDS, 'the record has old and new lines')

    def assert_may_stop_answers(self):
        """The machine is a cluster of one node, so no quorum remains without it."""
        done = self.machine.run('corosync-exporter-may-stop', 'node1', f'http://127.0.0.1:{machine.PORT}', check=False)
        self.assertEqual(done.returncode, 1, done.stdout)
