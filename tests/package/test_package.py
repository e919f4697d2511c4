#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The Debian package on machines with systemd and corosync: install, upgrade, remove, purge, and the state
of the service.

Usage: test_package.py [bookworm|trixie] [UNITTEST-ARGUMENT...]
"""

import pathlib
import signal
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / 'harness'))

import machine
import namespaces
from certificates import basic, bcrypt
from machine import PACKAGE, SERVICE
from machine_case import DEFAULTS, FORMER, PATIENCE_SECONDS, RECORD, SERVE_SECONDS, UIDGID, MachineCase
from prefix import PrefixTest
from unit_order import UnitOrderTest
from waiting import every, wait_until

SKIPPED = 77  # ctest's SKIP_RETURN_CODE

SUITES = ('bookworm', 'trixie')

WATCHDOG_SECONDS = 5
BOOT_ID = '/proc/sys/kernel/random/boot_id'
WEB_CONFIG = '/etc/corosync-exporter.yml'


class PackageTest(MachineCase):
    package_file = None

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.version = machine.field(cls.package_file, 'Version')
        cls.package = cls.machine.give(cls.package_file)
        cls.former = cls.machine.give(machine.build_package(cls.directory / 'former', FORMER))

    # Each test starts with corosync running, and without any trace of the package.
    def setUp(self):
        self.run_in('dpkg', '--purge', PACKAGE)
        self.run_in('systemctl', 'restart', 'corosync')

    def install(self, package=None):
        self.run_in('dpkg', '--install', package or self.package)

    # --- tests ---

    def test_a_moved_record_is_reported_until_a_restart_lets_the_service_write_there(self):
        def wait_for_storage(value):
            wait_until(lambda: self.machine.page().value('corosync_exporter_storage_up') == value, PATIENCE_SECONDS,
                       f'corosync_exporter_storage_up is {value}')
        self.install()
        self.wait_for_quorate()
        wait_for_storage(1)
        self.addCleanup(self.run_in, 'rm', '-r', f'{RECORD}.old')
        self.run_in('sh', '-c', f'mv {RECORD} {RECORD}.old && mkdir {RECORD}')
        self.run_in('systemctl', 'restart', 'corosync')
        wait_for_storage(0)
        self.run_in('systemctl', 'restart', SERVICE)
        wait_for_storage(1)
        self.assertIn('started', self.run_in('corosync-exporter', '--report', f'--storage.path={RECORD}'))
        self.assertIn('started', self.run_in('corosync-exporter', '--report', f'--storage.path={RECORD}.old'))

    def test_installation_needs_no_further_setup(self):
        self.install()
        self.wait_for_quorate()
        self.assert_let_in()
        pid = self.main_pid()
        self.assertEqual(self.run_in('stat', '--format=%U', f'/proc/{pid}'), 'corosync-exporter')
        self.assertIn(self.version, self.run_in('corosync-exporter', '--version'))
        self.assertEqual(self.machine.property('StatusText'), 'quorate, 1 member')
        self.assertEqual(self.run_in('systemctl', 'is-enabled', SERVICE), 'enabled')
        self.assertEqual(self.main_pid('corosync-exporter.service'), pid, 'the alias must work, too')
        self.assert_corosync_restarts()
        self.wait_for_quorate(PATIENCE_SECONDS)
        self.assert_let_in()
        self.assertEqual(self.main_pid(), pid)

    def test_installation_works_while_corosync_is_stopped(self):
        self.run_in('systemctl', 'stop', 'corosync')
        self.install()
        self.wait_for_down()
        self.run_in('systemctl', 'start', 'corosync')
        self.wait_for_quorate(PATIENCE_SECONDS)
        self.assert_let_in()

    def test_the_sandbox_lets_it_recognise_the_file_of_the_start_after_an_installation_and_an_upgrade(self):
        """The exporter sees another text than corosync, as if it misread the file."""
        self.run_in('sh', '-c', 'echo "totem = {}" >/etc/future.conf')
        self.machine.configure(SERVICE, '[Service]\nBindReadOnlyPaths=/etc/future.conf:/etc/corosync/corosync.conf\n')
        self.addCleanup(self.machine.configure, SERVICE, '')
        self.run_in('systemctl', 'restart', 'corosync')

        def status():
            return self.run_in('curl', '--silent', f'http://127.0.0.1:{machine.PORT}/api/v1/status')
        self.run_in('touch', '/etc')  # as the new user does, who exists already if another test has run
        for package in (self.former, self.package):
            self.install(package)
            wait_until(lambda: 'corosync has started with it' in status(), PATIENCE_SECONDS, 'it has no finding')
        self.run_in('sh', '-c', 'echo "# an edit" >>/etc/future.conf')
        wait_until(lambda: 'will_not_start' in status(), PATIENCE_SECONDS, 'it has a finding')

    def test_losing_corosync_does_not_stop_the_exporter(self):
        self.install()
        self.wait_for_quorate()
        pid = self.main_pid()
        for end in (['kill', '--signal=KILL'], ['stop']):
            with self.subTest(end):
                self.run_in('systemctl', *end, 'corosync')
                self.wait_for_down()
                wait_until(lambda: self.machine.property('StatusText') ==
                           'corosync is not running on this node', PATIENCE_SECONDS,
                           'systemctl status shows that corosync is down')
                self.run_in('systemctl', 'start', 'corosync')
                self.wait_for_quorate(PATIENCE_SECONDS)
        self.assertEqual(self.main_pid(), pid)
        self.assertEqual(self.machine.property('NRestarts'), '0')

    def test_watchdog_restarts_a_hung_exporter_but_ignores_a_hung_corosync(self):
        self.install()
        self.machine.configure(SERVICE, f'[Service]\nWatchdogSec={WATCHDOG_SECONDS}s\n')
        self.addCleanup(self.machine.configure, SERVICE, '')
        self.run_in('systemctl', 'restart', SERVICE)
        self.wait_for_quorate()
        pid = self.main_pid()

        self.run_in('systemctl', 'kill', '--signal=STOP', 'corosync')
        for _ in every(0.5, 3 * WATCHDOG_SECONDS):
            self.assertEqual(self.machine.page().value('corosync_exporter_connects_total'), 1)
        self.run_in('systemctl', 'kill', '--signal=CONT', 'corosync')
        self.assertEqual((self.main_pid(), self.machine.property('NRestarts')), (pid, '0'))

        self.run_in('systemctl', 'kill', '--signal=STOP', SERVICE)
        wait_until(lambda: self.machine.property('NRestarts') == '1', PATIENCE_SECONDS,
                   'systemd restarts the exporter')
        self.wait_for_quorate(PATIENCE_SECONDS)
        self.assertNotEqual(self.main_pid(), pid)
        self.assertIn('watchdog', self.run_in('journalctl', '--unit', SERVICE).lower())

    def test_reload_applies_a_new_password(self):
        self.install()
        self.machine.path(DEFAULTS).write_text(f'ARGS="--web.config.file={WEB_CONFIG}"\n')
        self.addCleanup(self.machine.path(WEB_CONFIG).unlink)
        self.write_password('old')
        self.run_in('systemctl', 'restart', SERVICE)
        wait_until(lambda: self.status_with('old') == 200, SERVE_SECONDS, 'the exporter serves')
        pid = self.main_pid()

        self.write_password('new')
        self.run_in('systemctl', 'reload', SERVICE)
        wait_until(lambda: 'web configuration reloaded' in self.journal(), PATIENCE_SECONDS,
                   'the configuration is reloaded')
        self.assertEqual([self.status_with(word) for word in ('new', 'old')], [200, 401])

        self.run_in('systemctl', 'reload', SERVICE)
        wait_until(lambda: 'is unchanged' in self.journal(), PATIENCE_SECONDS,
                   'the log says that the configuration is unchanged')
        self.machine.path(WEB_CONFIG).write_text('basic_auth_user: {}\n')
        self.run_in('systemctl', 'reload', SERVICE)
        wait_until(lambda: f'{WEB_CONFIG}:1: this key must be ' in self.journal(), PATIENCE_SECONDS,
                   'the log has the error')
        self.assertEqual(self.status_with('new'), 200)
        self.assertEqual((self.main_pid(), self.machine.property('NRestarts')), (pid, '0'))
        self.assertEqual(self.machine.property('ActiveState'), 'active')

    def write_password(self, password):
        self.machine.path(WEB_CONFIG).write_text(
            f'basic_auth_users:\n  prometheus: {bcrypt(password)}\n')

    def status_with(self, password):
        client = namespaces.Client(headers=basic('prometheus', password))
        try:
            return namespaces.request(self.machine.pid, machine.PORT, '/metrics',
                                      client=client).status
        except OSError:
            return None

    def journal(self):
        return self.run_in('journalctl', '--unit', SERVICE)

    def test_reload_without_a_web_configuration_does_nothing(self):
        self.install()
        self.wait_for_quorate()
        pid = self.main_pid()
        self.run_in('systemctl', 'reload', SERVICE)
        wait_until(lambda: 'nothing to reload' in self.journal(), PATIENCE_SECONDS,
                   'the log says that there is nothing to reload')
        self.wait_for_quorate()
        self.assertEqual((self.main_pid(), self.machine.property('NRestarts')), (pid, '0'))

    def test_upgrade_keeps_the_settings(self):
        self.install(self.former)
        self.wait_for_quorate()
        number = self.number()
        self.machine.path(DEFAULTS).write_text('ARGS="--log.level=warn"\n')
        pid = self.main_pid()
        self.assertEqual(self.package_state(), f'{FORMER} installed')
        self.run_in('dpkg', '--compare-versions', self.version, 'gt', FORMER)  # or apt would not upgrade it

        self.run_in('dpkg', '--install', '--force-confold', self.package)
        self.wait_for_quorate()
        self.assertEqual(self.package_state(), f'{self.version} installed')
        self.assertNotEqual(self.main_pid(), pid)
        self.assertIn('--log.level=warn', self.command_line())
        self.assertEqual(self.number(), number)
        self.assert_let_in()
        self.assert_corosync_restarts()
        self.wait_for_quorate(PATIENCE_SECONDS)

    def test_the_record_survives_an_upgrade_and_a_removal_but_not_a_purge(self):
        self.install(self.former)
        self.wait_for_quorate()
        written = self.wait_for_record()

        self.install()
        self.wait_for_quorate()
        self.assert_record_has_grown_from(written)

        self.run_in('dpkg', '--remove', PACKAGE)
        self.assertLessEqual(written, self.record())
        self.run_in('dpkg', '--purge', PACKAGE)
        self.assertFalse(self.machine.path(RECORD).exists())

    def test_the_sandbox_shows_the_boot_id_by_which_a_reset_is_found(self):
        self.install()
        self.assertIn(self.run_in('cat', BOOT_ID).replace('-', ''), ''.join(self.wait_for_record()))

    def test_may_stop_asks_the_service(self):
        self.install()
        self.wait_for_quorate()
        self.assert_may_stop_answers()

    def test_removal_withdraws_access_to_corosync(self):
        self.install()
        self.wait_for_quorate()
        number = self.number()

        self.run_in('dpkg', '--remove', PACKAGE)
        self.assert_not_let_in()
        self.assertEqual(self.machine.property('ActiveState'), 'inactive')
        self.assertEqual(self.machine.property('ActiveState', machine.TARGET), 'inactive')
        self.assertEqual(self.package_state(), f'{self.version} config-files')
        self.assertTrue(self.machine.path(DEFAULTS).exists())
        self.assert_corosync_restarts()

        self.run_in('dpkg', '--purge', PACKAGE)
        self.assert_not_let_in()
        self.assertFalse(self.machine.path(DEFAULTS).exists())
        self.assertTrue(self.machine.path(UIDGID).is_dir(), "this directory belongs to corosync")
        self.assertEqual(self.run_in('find', '/etc/systemd', '-name', '*corosync-exporter*'), '')
        self.assertEqual(self.number(), number, 'the user id must stay reserved')
        self.assert_corosync_restarts()

        self.install()
        self.wait_for_quorate()
        self.assert_let_in()
        self.assert_corosync_restarts()
        self.wait_for_quorate(PATIENCE_SECONDS)

    def test_purge_withdraws_access_while_corosync_is_stopped(self):
        self.install()
        self.wait_for_quorate()
        self.run_in('systemctl', 'stop', 'corosync')  # so that the package cannot change its access rules
        self.run_in('dpkg', '--purge', PACKAGE)
        self.assertEqual(self.admitted_later(), {})
        self.run_in('systemctl', 'start', 'corosync')
        self.assert_not_let_in()

    def test_purge_says_if_corosync_must_reload_to_withdraw_access(self):
        self.install()
        self.assert_corosync_restarts()
        self.assert_let_in()
        said = self.run_in('dpkg', '--purge', PACKAGE)
        self.assertIn('corosync-cfgtool -R', said)
        self.assertEqual(self.admitted_later(), {})
        self.run_in('corosync-cfgtool', '-R')
        self.assert_not_let_in()

    def test_access_can_be_withdrawn_and_granted_manually(self):
        self.install()
        access = f'/usr/share/{PACKAGE}/corosync-access'
        for _ in range(2):
            self.run_in(access, 'withdraw')
            self.assert_not_let_in()
        self.assert_corosync_restarts()
        wait_until(lambda: self.machine.property('StatusText') ==
                   'corosync refuses access to the exporter', PATIENCE_SECONDS,
                   'systemctl status shows that the exporter has no access')
        for _ in range(2):
            self.run_in(access, 'grant')
            self.assert_let_in()
        self.run_in('systemctl', 'restart', SERVICE)
        self.wait_for_quorate()

    def test_a_wrong_flag_does_not_cause_restarts(self):
        self.install()
        self.machine.path(DEFAULTS).write_text('ARGS="--no-such-flag"\n')
        self.machine.run('systemctl', 'restart', SERVICE, check=False)
        self.assertEqual(self.machine.property('ActiveState'), 'failed')
        self.assertEqual(self.machine.property('ExecMainStatus'), '2')
        self.assertEqual(self.machine.property('NRestarts'), '0')

    def package_state(self):
        return self.run_in('dpkg-query', '--show',
                           '--showformat=${Version} ${db:Status-Status}', PACKAGE)


def main():
    suite = sys.argv.pop(1) if sys.argv[1:2] in ([name] for name in SUITES) else SUITES[0]
    if reason := machine.why_not():
        print(f'skipped: {reason}')
        sys.exit(SKIPPED)
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # also end the machine
    with tempfile.TemporaryDirectory() as directory:
        PackageTest.directory = pathlib.Path(directory)
        PackageTest.package_file = machine.build_package(PackageTest.directory / 'new')
        try:
            PackageTest.root = machine.root_of(suite,
                                               machine.dependencies(PackageTest.package_file))
        except OSError as error:
            print(f'skipped: {error}')
            sys.exit(SKIPPED)
        for name in ('directory', 'package_file', 'root'):
            for other in (PrefixTest, UnitOrderTest):
                setattr(other, name, getattr(PackageTest, name))
        unittest.main()


if __name__ == '__main__':
    main()
