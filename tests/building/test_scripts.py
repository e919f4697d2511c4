#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The scripts around the build, where the machine is unusual or a step fails. Their clone has nothing to compile."""

import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
PROJECT = """cmake_minimum_required(VERSION 4.4)
project(corosync-exporter VERSION 1.2.0
        LANGUAGES NONE)
foreach(target corosync-exporter harness unit_tests)
  add_custom_target(${target})
endforeach()
enable_testing()
add_test(as_root test -w /etc/passwd)
set_tests_properties(as_root PROPERTIES LABELS "unit;feature")
"""


class ScriptsTest(unittest.TestCase):
    def setUp(self):
        self.clone = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name in ('deploy', 'tests', 'bin'):
            (self.clone / name).mkdir()
        for name in ('CMakePresets.json', 'tests/run', 'tests/summary', 'tests/allowed-skips', 'deploy/deb',
                     'deploy/compile', 'deploy/lab', 'deploy/release', 'deploy/stack.sh', 'deploy/version'):
            shutil.copy(ROOT / name, self.clone / name)
        (self.clone / 'CMakeLists.txt').write_text(PROJECT)
        for name in ('deploy/packages', 'deploy/civetweb', 'bin/npm'):
            self.mock(name)
        self.mock('deploy/toolchain', 'echo "$PATH"')

    def mock(self, name, commands=''):
        (self.clone / name).write_text(f'#!/bin/sh\n{commands}\n')
        (self.clone / name).chmod(0o755)

    def shell(self, commands, status):
        done = subprocess.run(['bash', '-ec', commands], cwd=self.clone, text=True, stdin=subprocess.DEVNULL,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                              env={'PATH': f'{self.clone}/bin:{os.environ["PATH"]}'})
        self.assertEqual(done.returncode, status, done.stdout)
        return done.stdout

    @unittest.skipIf(os.geteuid(), 'another user needs root')
    def test_a_user_with_sudo_and_a_strict_umask_can_read_the_reports(self):
        """The user keeps the one capability that this sudo needs. Like the real one, it has its own PATH."""
        self.mock('bin/sudo', 'shift; PATH=/usr/bin exec setpriv --reuid=0 "$@"')
        self.mock('bin/sleep', 'exit 1')  # ends the loop that keeps sudo's permission
        self.assertIn('2 passed, 0 failed', self.shell(
            'chown -R 65534 .; umask 077; setpriv --reuid=65534 --regid=65534 --clear-groups '
            '--inh-caps=+setuid --ambient-caps=+setuid tests/run', 0))

    @unittest.skipIf(os.geteuid(), 'deploy/lab needs root')
    def test_the_probe_of_the_lab_notices_an_old_nsenter(self):
        self.mock('bin/nsenter', f'case "$*" in *--wdns*) exit 1 ;; esac; exec {shutil.which("nsenter")} "$@"')
        self.assertIn('util-linux 2.38', self.shell('deploy/lab probe', 1))

    def test_the_stack_takes_the_programs_of_upstream_or_names_what_it_lacks(self):
        find = 'fail() { echo "$*"; exit 1; }; . deploy/stack.sh; PATH=$PWD/bin; find_stack; echo "$alertmanager"'
        self.assertIn('lacks prometheus and alertmanager.', self.shell(find, 1))
        self.mock('bin/prometheus')
        self.assertIn('lacks alertmanager.', self.shell(find, 1))
        self.mock('bin/alertmanager')
        self.assertEqual(self.shell(find, 0), f'{self.clone}/bin/alertmanager\n')

    def test_no_package_is_built_without_a_commit(self):
        self.assertIn('HEAD', self.shell('git init -q; deploy/deb', 128))
        self.assertFalse((self.clone / 'build').exists())

    def test_no_release_links_to_the_placeholder_of_the_site(self):
        (self.clone / 'CHANGELOG.md').write_text('## 1.2.0 (2000-01-01)\n')
        (self.clone / 'README.md').write_text('[our site](https://SITE)\n')
        self.shell('git init -q; git add .; git -c user.name=a -c user.email=a@example.com commit -m a; git tag v1.2.0',
                   0)
        self.assertIn('still links to https://SITE', self.shell('deploy/release --no-image --no-portable v1.2.0', 1))

    def test_a_release_that_has_failed_can_run_again(self):
        (self.clone / 'CHANGELOG.md').write_text('## 1.2.0 (2000-01-01)\n')
        self.mock('deploy/sbom')
        self.shell('git init -q; git add .; git -c user.name=a -c user.email=a@example.com commit -m a; git tag v1.2.0',
                   0)
        release = 'deploy/release --no-image --no-portable v1.2.0 files'
        self.mock('bin/cpack', 'exit 1')
        self.assertIn('cpack failed', self.shell(release, 1))
        self.mock('bin/cpack', 'cd build/release; mkdir package; touch corosync.deb package/corosync.a.rules.yml')
        self.assertIn('corosync.deb: OK', self.shell(f'{release}; cd files; sha256sum --check SHA256SUMS', 0))


if __name__ == '__main__':
    unittest.main(verbosity=2)
