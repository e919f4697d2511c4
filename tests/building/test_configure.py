#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A plain cmake, without a preset, in an archive of the source: its flags, its tests and its last words."""

import json
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
ENVIRONMENT = {'PATH': os.environ['PATH']}  # without CXXFLAGS and CMAKE_…


class ConfigureTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.source = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory())) / 'the source'
        shutil.copytree(ROOT, cls.source, symlinks=True,
                        ignore=shutil.ignore_patterns('.git', 'build', 'node_modules'))
        cls.build = cls.source / 'build'
        cls.said = subprocess.check_output(['cmake', '-S', '.', '-B', 'build'], cwd=cls.source, text=True,
                                           env=ENVIRONMENT)
        cls.cache = (cls.build / 'CMakeCache.txt').read_text()

    def configure(self, *options, status=0):
        """Starts from the cache of the plain run, without its build type, to save the search for libraries."""
        (self.build / 'CMakeCache.txt').write_text(self.cache)
        for old in self.build.rglob('CTestTestfile.cmake'):
            old.unlink()
        done = subprocess.run(['cmake', '-DCMAKE_BUILD_TYPE=', *options, self.build], env=ENVIRONMENT, text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.assertEqual(done.returncode, status, done.stdout)
        return ' '.join(done.stdout.split())

    def commands(self):
        return {entry['file']: entry['command']
                for entry in json.loads((self.build / 'compile_commands.json').read_text())}

    def flags(self, pattern):
        """Those with which the program's core is compiled."""
        return re.findall(rf'(?<= ){pattern}',
                          next(command for command in self.commands().values() if '/model.dir/' in command))

    def listed_tests(self):
        """{name: labels}"""
        listed = subprocess.check_output(['ctest', '--show-only=json-v1'], cwd=self.build, stderr=subprocess.DEVNULL)
        return {test['name']: set(each['value']) for test in json.loads(listed or '{}').get('tests', [])
                for each in test['properties'] if each['name'] == 'LABELS'}

    def test_the_program_is_optimised_and_hardened(self):
        self.assertIn('CMAKE_BUILD_TYPE:STRING=RelWithDebInfo\n', self.cache)
        self.configure()
        self.assertEqual(self.flags(r'(?:-O|-D_FORTIFY|-fstack-protector|-Werror)\S*'),
                         ['-O2', '-D_FORTIFY_SOURCE=2', '-fstack-protector-strong'])

    def test_the_type_and_the_flags_of_a_packager_win(self):
        flags = ['-Os', '-Wp,-D_FORTIFY_SOURCE=3', '-fstack-protector-all']
        for options, wanted in ((['-DCMAKE_CXX_FLAGS=' + ' '.join(flags)], flags),
                                (['-DCMAKE_BUILD_TYPE=Debug'], ['-fstack-protector-strong'])):
            self.configure(*options)
            self.assertEqual(self.flags(r'(?:-O|\S*_FORTIFY|-fstack-protector)\S*'), wanted)

    def test_ctest_has_only_tests_that_install_and_fetch_nothing(self):
        self.configure()
        tests = self.listed_tests()
        self.assertEqual(set().union(*tests.values()), {'unit', 'threads', 'static', 'feature'})
        self.assertLessEqual({'watch_tests', 'record_tests', 'alerts_of_quorum', 'feature_quorum'}, set(tests))

    def test_the_usual_option_turns_the_tests_off(self):
        self.configure('-DBUILD_TESTING=OFF')
        self.assertEqual(self.listed_tests(), {})
        self.assertEqual([command for command in self.commands().values() if '_tests.dir/' in command], [])

    def test_the_last_lines_say_what_is_missing_without_the_sources(self):
        last = ' '.join(self.said.splitlines()[-6:])
        for words in ('no HTTPS', 'deploy/civetweb', 'COROSYNC_EXPORTER_CIVETWEB_SOURCE', 'docs/build.md'):
            self.assertIn(words, last)

    def test_variables_name_the_sources(self):
        if not (ROOT / 'build' / 'civetweb').exists():
            self.skipTest('deploy/civetweb has not fetched the sources')
        said = self.configure(f'-DCOROSYNC_EXPORTER_CIVETWEB_SOURCE={ROOT}/build/civetweb',
                              f'-DCOROSYNC_EXPORTER_PROMETHEUS_CPP_SOURCE={ROOT}/build/prometheus-cpp')
        self.assertNotIn('no HTTPS', said)
        for words in ('HAS_TLS=1', f'{ROOT}/build/civetweb/src', f'{ROOT}/build/prometheus-cpp/core/include'):
            self.assertTrue(any(words in command for command in self.commands().values()), words)
        self.assertFalse((self.build / 'civetweb').exists(), 'deploy/civetweb would take it for the source')

    def refusal(self, compiler):
        """What a first run says with the compiler that this command line starts."""
        wrapper = self.source / 'compiler'
        wrapper.write_text(f'#!/bin/sh\nexec {compiler} "$@"\n')
        wrapper.chmod(0o755)
        done = subprocess.run(['cmake', '--fresh', '-B', 'refused', f'-DCMAKE_CXX_COMPILER={wrapper}'],
                              cwd=self.source, env=ENVIRONMENT, text=True, capture_output=True)
        self.assertEqual((done.returncode, done.stderr.count('CMake Error')), (1, 1), done.stderr)
        self.assertIn('The build needs GCC 16, or clang 22', done.stderr)
        return ' '.join(done.stderr.split())

    def test_an_old_compiler_gets_one_message(self):
        self.assertIn('is GNU 15.', self.refusal('g++ -w -D__GNUC__=15'))
        self.assertIn('is Clang 21.', self.refusal('clang++-22 -w -D__clang_major__=21'))

    def test_so_does_a_new_clang_with_an_old_library(self):
        (self.source / 'old').mkdir()
        (self.source / 'old/version').write_text('#define _GLIBCXX_RELEASE 15\n')
        self.assertIn('has another library', self.refusal(f'clang++-22 -I "{self.source}/old"'))

    def test_the_revision_is_unknown(self):
        self.configure()
        self.assertRegex(self.commands()[f'{self.source}/exporter/base/version.cpp'], r'_REVISION=\\"unknown')

    def test_a_clone_without_a_known_commit_gets_the_lowest_version(self):
        git = self.source / '.git'
        release = subprocess.check_output([self.source / 'deploy/version'], text=True).strip()
        self.assertNotIn('git names no commit', self.said)
        for make, remove in ((lambda: subprocess.run(['git', 'init', '-q', self.source], check=True), shutil.rmtree),
                             (lambda: git.write_text('gitdir: /none\n'), os.unlink)):
            make()
            try:
                self.assertRegex(self.configure(), 'CMake Warning.*git names no commit')
                self.assertNotEqual(subprocess.run([self.source / 'deploy/version'], capture_output=True).returncode, 0)
            finally:
                remove(git)
            version = re.search(r'EXPORTER_VERSION=\W*([\w.~]+)',
                                self.commands()[f'{self.source}/exporter/base/version.cpp'])[1]
            self.assertEqual(version, f'{release}~git0')
            subprocess.run(['dpkg', '--compare-versions', version, 'lt', f'{release}~git19700101000000.0'], check=True)

    def test_an_archive_never_gets_that_version(self):
        self.addCleanup((self.source / 'deploy/version').chmod, 0o755)
        (self.source / 'deploy/version').chmod(0o644)
        self.assertIn('deploy/version failed', self.configure(status=1))

    def test_a_wrong_source_is_named(self):
        for variable in ('COROSYNC_EXPORTER_CIVETWEB_SOURCE', 'COROSYNC_EXPORTER_PROMETHEUS_CPP_SOURCE'):
            self.assertIn(f'{variable} is /none, but', self.configure(f'-D{variable}=/none', status=1))


if __name__ == '__main__':
    unittest.main(verbosity=2)
