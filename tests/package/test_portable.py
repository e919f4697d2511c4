#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The RPM and the tar archive of the portable program, on Debian 12 with systemd and corosync: install, upgrade,
and remove.

Usage: test_portable.py [UNITTEST-ARGUMENT...]
"""

import pathlib
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / 'harness'))

import machine  # noqa: E402
from certificates import Authority, bcrypt  # noqa: E402
from machine import PACKAGE, SERVICE  # noqa: E402
from machine_case import DEFAULTS, FORMER, RECORD, MachineCase  # noqa: E402

SKIPPED = 77  # ctest's SKIP_RETURN_CODE

UNPACKED = '/root/archive'
INSTALL = f'{UNPACKED}/install'
UNIT = f'/etc/systemd/system/{SERVICE}'
SECRETS = '/etc/exporter-secrets'
COROSYNC_LIBRARIES = ('libquorum.so', 'libvotequorum.so', 'libcmap.so')


class PortableTest(MachineCase):
    rpm_file = None
    archive_file = None

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.rpm = cls.machine.give(cls.rpm_file)
        cls.former = cls.machine.give(machine.build_rpm(cls.directory / 'former', FORMER))
        required = subprocess.run(['rpm', '--query', '--package', '--requires', cls.rpm_file],
                                  capture_output=True, text=True, check=True).stdout.splitlines()
        required = [name for name in required if not name.startswith(('rpmlib(', 'config('))]
        cls.node = cls.machine.give(machine.build_provider(cls.directory / 'node', required))
        cls.machine.run('mkdir', UNPACKED)
        cls.machine.run('tar', '-C', UNPACKED, '--strip-components=1', '-xf', cls.machine.give(cls.archive_file))

    # Each test starts with corosync running, and without any trace of the exporter.
    def setUp(self):
        for package in (PACKAGE, 'provider'):
            self.machine.run('rpm', '--erase', package, check=False)
        self.run_in(INSTALL, '--purge')
        self.run_in('systemctl', 'restart', 'corosync')

    def rpm_does(self, *arguments):
        """rpm succeeds even if a scriptlet fails."""
        self.assertNotIn('scriptlet', self.run_in('rpm', *arguments))

    def assert_upgrade_keeps_settings_and_record(self, upgrade):
        self.wait_for_quorate()
        self.assert_let_in()
        self.assert_may_stop_answers()
        written, pid = self.wait_for_record(), self.main_pid()
        self.assertEqual(self.run_in('stat', '--format=%U', f'/proc/{pid}'), 'corosync-exporter')
        self.machine.path(DEFAULTS).write_text('ARGS="--log.level=warn"\n')

        upgrade()
        self.wait_for_quorate()
        self.assertNotEqual(self.main_pid(), pid)
        self.assertIn('--log.level=warn', self.command_line())
        self.assertEqual(self.run_in('systemctl', 'is-enabled', SERVICE), 'enabled')
        self.assert_let_in()
        self.assert_record_has_grown_from(written)
        self.assertEqual(self.machine.property('ActiveState', machine.TARGET), 'active')
        self.assertIn('pacemaker.service', self.machine.property('Before', machine.TARGET))

    def assert_removed_except_the_record(self):
        self.assert_not_let_in()
        for unit in (SERVICE, machine.TARGET):
            self.assertEqual(self.machine.property('ActiveState', unit), 'inactive')
        self.assertEqual(self.run_in('find', '/usr', '/etc/systemd', '-name', '*corosync-exporter*'), '')
        self.assertTrue(self.record())
        self.assert_corosync_restarts()

    def test_the_rpm_is_installed_upgraded_and_erased(self):
        self.rpm_does('--install', self.node, self.former)
        self.run_in('systemctl', 'enable', '--now', SERVICE)
        self.assert_upgrade_keeps_settings_and_record(lambda: self.rpm_does('--upgrade', self.rpm))
        self.assertNotIn(FORMER, self.run_in('rpm', '--query', PACKAGE))
        self.rpm_does('--erase', PACKAGE)
        self.assert_removed_except_the_record()

    def test_the_rpm_requires_the_libraries_of_corosync(self):
        done = self.machine.run('rpm', '--install', self.rpm, check=False)
        self.assertNotEqual(done.returncode, 0)
        for library in COROSYNC_LIBRARIES:
            self.assertIn(library, done.stdout)

    def test_the_archive_is_installed_upgraded_and_removed(self):
        self.run_in(INSTALL)
        self.assert_upgrade_keeps_settings_and_record(lambda: self.run_in(INSTALL))
        self.run_in(INSTALL, '--remove')
        self.assert_removed_except_the_record()
        self.assertTrue(self.machine.path(DEFAULTS).exists())
        self.run_in(INSTALL, '--purge')
        self.assertFalse(self.machine.path(DEFAULTS).exists() or self.machine.path(RECORD).exists())

    def state(self):
        return [self.machine.property(name) for name in ('UnitFileState', 'ActiveState')]

    def assert_install_fails(self, *prefix):
        done = self.machine.run(*prefix, INSTALL, check=False)
        self.assertNotEqual(done.returncode, 0, done.stdout)
        return done.stdout

    def test_the_next_run_finishes_an_installation_of_the_archive(self):
        for program in ('systemd-sysusers', 'systemctl'):
            self.run_in(INSTALL, '--purge')
            self.run_in('install', '-D', '/bin/false', f'/tmp/no-{program}/{program}')
            self.assert_install_fails('env', f'PATH=/tmp/no-{program}:/usr/bin')
            self.run_in(INSTALL)
            self.assertEqual(self.state(), ['enabled', 'active'], program)

    def test_the_next_run_starts_what_has_failed_but_not_what_was_stopped(self):
        for occasion in ('installation', 'upgrade'):
            self.machine.path(DEFAULTS).write_text('ARGS=--wrong\n')
            self.assert_install_fails()
            self.machine.path(DEFAULTS).write_text('')
            self.run_in(INSTALL)
            self.assertEqual(self.state(), ['enabled', 'active'], occasion)
        self.run_in('systemctl', 'disable', '--now', SERVICE)
        self.run_in(INSTALL)
        self.assertEqual(self.state(), ['disabled', 'inactive'])

    def test_the_archive_loses_no_change_to_its_unit(self):
        self.run_in(INSTALL)
        self.assertNotIn('former unit', self.run_in(INSTALL))
        self.run_in('sed', '-i', 's/^RestartSec=2s/RestartSec=9s/', UNIT)
        self.assertIn(f'{UNIT}.old', self.run_in(INSTALL))
        self.assertIn('RestartSec=9s', self.run_in('cat', f'{UNIT}.old'))
        self.run_in('sed', '-i', 's/$ARGS/--web.listen-address=127.0.0.1:10056/', UNIT)
        self.assertIn('an ExecStart of your own', self.assert_install_fails())
        self.assertIn('127.0.0.1', self.run_in('cat', UNIT))

    def test_the_archive_leaves_a_package_alone(self):
        self.rpm_does('--install', self.node, self.rpm)
        for arguments in ((), ('--purge',)):
            done = self.machine.run(INSTALL, *arguments, check=False)
            self.assertEqual(done.returncode, 1)
            self.assertIn('package manager', done.stdout)
        self.run_in('rpm', '--verify', PACKAGE)

    def test_https_and_passwords_work_whatever_the_nodes_openssl_is_told(self):
        pair = Authority(self.directory / 'authority').issue('server', 'rsa:2048')
        self.run_in('mkdir', '-m', '755', SECRETS)
        for name, text in {
            'key': pathlib.Path(pair.key).read_text(),
            'certificate': pathlib.Path(pair.certificate).read_text(),
            'openssl.cnf': 'config_diagnostics = 1\nopenssl_conf = init\n[init]\nunknown_module = x\n',
            'web.yml': 'tls_server_config: {cert_file: certificate, key_file: key}\n'
                       f'basic_auth_users: {{prometheus: {bcrypt("right")}}}\n',
        }.items():
            self.machine.path(f'{SECRETS}/{name}').write_text(text)
        self.run_in('chmod', '-R', 'a+r', SECRETS)
        self.machine.path(DEFAULTS).write_text(
            f'ARGS="--web.config.file={SECRETS}/web.yml"\nOPENSSL_CONF={SECRETS}/openssl.cnf\n')
        self.run_in(INSTALL)
        self.assertEqual([self.run_in('curl', '--silent', '--insecure', '--output', '/dev/null', '--write-out',
                                      '%{http_code}', '--user', f'prometheus:{password}',
                                      f'https://127.0.0.1:{machine.PORT}/metrics')
                          for password in ('right', 'wrong')], ['200', '401'])


def main():
    if reason := machine.why_not() or ('' if shutil.which('micromamba') else 'micromamba is missing'):
        print(f'skipped: {reason}')
        sys.exit(SKIPPED)
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # also end the machine
    with tempfile.TemporaryDirectory() as directory:
        PortableTest.directory = pathlib.Path(directory)
        PortableTest.rpm_file, PortableTest.archive_file = machine.build_portable()
        try:
            PortableTest.root = machine.root_of('bookworm', [])
        except OSError as error:
            print(f'skipped: {error}')
            sys.exit(SKIPPED)
        unittest.main()


if __name__ == '__main__':
    main()
