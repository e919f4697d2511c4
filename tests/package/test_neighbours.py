#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The manual's own commands beside needrestart and molly-guard, on a booted machine with Pacemaker.

Usage: test_neighbours.py [bookworm|trixie] [UNITTEST-ARGUMENT...]
"""

import pathlib
import re
import signal
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / 'harness'))

import bootstrap
import machine
from machine_case import PATIENCE_SECONDS, MachineCase
from waiting import wait_until

SKIPPED = 77  # ctest's SKIP_RETURN_CODE
SUITES = ('bookworm', 'trixie')
SYSTEM = ['systemd', 'systemd-sysv', 'dbus', 'curl', 'corosync', 'pacemaker', 'needrestart', 'molly-guard']


def from_the_manual(document, pattern):
    found, = re.findall(pattern, (machine.ROOT / 'docs' / document).read_text())
    return found


class NeighbourCase(MachineCase):
    package_file = None

    def setUp(self):
        self.machine.path('/etc/apt/apt.conf.d/yes').write_text('APT::Get::Assume-Yes "true";\n')
        command = from_the_manual('install.md', r'(?m)^ *(.*apt install .*)\./FILE\.deb$')
        self.run_in('sh', '-c', f'{command} --reinstall {self.machine.give(self.package_file)}')
        self.wait_for_quorate(PATIENCE_SECONDS)

    def copy_from_the_manual(self, path):
        file = self.machine.path(path)
        file.write_text(from_the_manual('maintenance.md', rf'```\w+\n([^`]*# {re.escape(path)}[^`]*)```'))
        self.addCleanup(file.unlink)
        return file


class NeedrestartTest(NeighbourCase):
    """needrestart does not ask, and libqb was updated since the cluster started."""

    def setUp(self):
        self.machine.path('/etc/needrestart/conf.d/automatic.conf').write_text("$nrconf{restart} = 'a';\n")
        self.run_in('systemctl', 'start', 'pacemaker')
        self.run_in('sh', '-c', 'file=$(realpath /usr/lib/*/libqb.so.100) && cp $file $file.new && mv $file.new $file')
        self.before = self.cluster()
        super().setUp()

    def cluster(self):
        pids = {self.main_pid('corosync'), self.main_pid('pacemaker')}
        self.assertNotIn(0, pids)
        return pids

    def test_a_plain_purge_restarts_the_cluster(self):
        self.run_in('apt', 'purge', machine.PACKAGE)
        self.assertEqual(self.cluster() & self.before, set())

    def test_the_purge_of_the_manual_does_not(self):
        self.run_in('sh', '-c', from_the_manual('install.md', r'`([^`]*apt purge [^`]+)`'))
        self.assertFalse(self.machine.path('/usr/bin/corosync-exporter').exists())
        self.assertEqual(self.cluster(), self.before)

    def test_with_the_file_of_the_manual_it_restarts_only_other_services(self):
        self.copy_from_the_manual('/etc/needrestart/conf.d/cluster.conf')
        self.assertRegex(self.run_in('apt', 'purge', machine.PACKAGE), '(?s)being deferred.*corosync')
        self.assertEqual(self.cluster(), self.before)


class MollyGuardTest(NeighbourCase):
    """The machine is a cluster of one node, so may-stop refuses."""

    COMMANDS = ('shutdown -h now', 'reboot', 'poweroff')

    def setUp(self):
        self.run_in('systemctl', 'start', 'corosync')
        super().setUp()
        self.copy_from_the_manual('/etc/molly-guard/run.d/20-corosync').chmod(0o755)
        wait_until(lambda: self.machine.run('corosync-exporter-may-stop', '--local', check=False).returncode == 1,
                   PATIENCE_SECONDS, 'may-stop refuses')

    def attempt(self, command, terminal):
        shell = ('script', '--quiet', '/dev/null') if terminal else ('sh',)
        return self.machine.run(*shell, '-c', f'/sbin/{command} --molly-guard-do-nothing', check=False).stdout

    def test_a_person_at_a_terminal_is_stopped(self):
        for command in self.COMMANDS:
            self.assertRegex(self.attempt(command, terminal=True), '(?s)must not stop.*aborting .* 20-corosync')

    def test_a_ups_or_a_web_interface_is_not(self):
        for command in self.COMMANDS:
            self.assertIn('would run', self.attempt(command, terminal=False))

    def test_nor_is_a_person_who_has_stopped_the_cluster(self):
        self.run_in('systemctl', 'stop', 'corosync')
        self.assertIn('would run', self.attempt('reboot', terminal=True))


def main():
    suite = sys.argv.pop(1) if sys.argv[1:2] in ([name] for name in SUITES) else SUITES[0]
    if reason := machine.why_not():
        print(f'skipped: {reason}')
        sys.exit(SKIPPED)
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # also end the machine
    with tempfile.TemporaryDirectory() as directory:
        NeighbourCase.directory = pathlib.Path(directory)
        NeighbourCase.package_file = machine.build_package(NeighbourCase.directory / 'new')
        try:
            NeighbourCase.root = bootstrap.kept(suite, machine.ROOT / 'build' / 'machines' / f'neighbours-{suite}',
                                                [*SYSTEM, *machine.dependencies(NeighbourCase.package_file)])
        except OSError as error:
            print(f'skipped: {error}')
            sys.exit(SKIPPED)
        unittest.main()


if __name__ == '__main__':
    main()
