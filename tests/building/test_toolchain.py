#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""deploy/toolchain and its callers, on a machine whose tools are too old, in a path with a blank."""

import json
import os
import pathlib
import re
import shutil
import sys
import tempfile
import unittest

from test_apt import ROOT, path_without, run, write

GCC = re.search(r'set\(oldest_gcc (\d+)\)', (ROOT / 'exporter/compiler.cmake').read_text())[1]
CMAKE = re.search(r'cmake_minimum_required\(VERSION ([\d.]+)', (ROOT / 'CMakeLists.txt').read_text())[1]
NODE = json.loads((ROOT / 'dashboards/package.json').read_text())['engines']['node'].removeprefix('>=')

# Needs Debian's zlib, and a function that only a new libstdc++ has.
PROJECT = {'CMakeLists.txt': f'''cmake_minimum_required(VERSION {CMAKE})
project(trial CXX)
include("{ROOT}/exporter/compiler.cmake")
find_package(ZLIB REQUIRED)
add_executable(trial trial.cpp)
target_compile_features(trial PRIVATE cxx_std_23)
target_link_libraries(trial ZLIB::ZLIB -static-libstdc++)
set_target_properties(trial PROPERTIES BUILD_RPATH "")
if(NOT BUILD_TESTING STREQUAL OFF)
  message(FATAL_ERROR "the preset is forgotten")
endif()
''', 'trial.cpp': '''#include <zlib.h>
#include <print>
int main() { std::println("{} {}", _GLIBCXX_RELEASE, zlibVersion()); }
'''}


class ToolchainTest(unittest.TestCase):
    def setUp(self):
        self.work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.clone, self.bin = self.work / 'my clone', self.work / 'bin'
        for script in ('deploy/compile', 'deploy/deb', 'deploy/quickstart', 'deploy/stack.sh', 'deploy/toolchain',
                       'tests/run', 'CMakePresets.json'):
            write(self.clone / script, (ROOT / script).read_text(), 0o755)
        write(self.clone / 'deploy/packages', '#!/bin/sh\necho installing\nexit 1\n', 0o755)
        path_without(self.bin, 'g++', 'cmake', 'node', 'micromamba', 'sudo')
        self.mock('sudo', 'exit 1')
        self.have('12.2.0', 'cmake version 3.25.1', 'v18.19.0')

    def mock(self, name, commands):
        write(self.bin / name, f'#!/bin/sh\n{commands}\n', 0o755)

    def have(self, *versions):
        for name, version in zip(('g++', 'cmake', 'node'), versions):
            self.mock(name, f'echo {version}')

    def script(self, name, *arguments, status=0):
        done = run(self.clone / name, *arguments, env=os.environ | {'PATH': str(self.bin)})
        self.assertEqual(done.returncode, status, done.stdout)
        return done.stdout

    def test_tools_that_are_new_enough_are_taken_as_they_are(self):
        for versions in ((f'{GCC}.0.0', f'cmake version {CMAKE}.0-rc1', f'v{NODE}.0.0'),
                         ('100.1.0', 'cmake version 4.100.0', 'v100.0.0')):
            self.have(*versions)
            self.assertEqual(self.script('deploy/toolchain', 'g++', 'cmake', 'node'), f'{self.bin}\n')
        self.assertFalse((self.clone / 'build').exists())

    def test_without_micromamba_each_command_stops_before_it_installs(self):
        for name in ('deploy/quickstart', 'deploy/deb', 'tests/run'):
            with self.subTest(name):
                self.assertRegex(
                    self.script(name, status=1),
                    rf'\Atoolchain: .* GCC {GCC} .* CMake {CMAKE} .*into your PATH, or put micromamba there.*\n\Z')
        self.assertFalse((self.clone / 'build').exists())

    def test_a_failure_leaves_the_shell_its_path(self):
        for tools, status in (('cmake', 1), ('', 2), ('""', 2), ('gcc', 2)):
            with self.subTest(tools):
                self.mock('shell', f'PATH=$("{self.clone}/deploy/toolchain" {tools} 2>/dev/null); echo "$? $PATH"')
                self.assertRegex(self.script(self.bin / 'shell'), f'^{status} (.*:)?{self.bin}$')

    def test_each_processor_gets_the_compiler_that_conda_forge_has_for_it(self):
        (self.bin / 'uname').unlink()
        for processor, platform, debian in (('x86_64', '64', 'x86_64'), ('aarch64', 'aarch64', 'aarch64'),
                                            ('ppc64le', 'ppc64le', 'powerpc64le')):
            with self.subTest(processor):
                shutil.rmtree(self.clone / 'build', ignore_errors=True)
                triplet = f'{debian}-conda-linux-gnu'
                write(self.work / platform / f'bin/{triplet}-g++', f'#!/bin/sh\necho {GCC}.2.0\n', 0o755)
                write(self.work / platform / f'lib/gcc/{triplet}/{GCC}.2.0/specs', '')
                self.mock('uname', f'echo {processor}')
                self.mock('micromamba', f'case "$*" in *" gxx_impl_linux-{platform}={GCC}") ;; *) exit 1 ;; esac; '
                          f'while [ "$1" != --prefix ]; do shift; done; cp -r "{self.work}/{platform}" "$2"')
                self.script('deploy/toolchain', 'g++')
                specs, = self.clone.glob('build/toolchain/g++/lib/gcc/*/*/specs')
                self.assertIn(f':{debian}-linux-gnu ;', specs.read_text())

    def test_only_the_tool_that_is_too_old_or_missing_is_named(self):
        self.have(f'{GCC}.1.0', f'cmake version {CMAKE}.0', f'v{int(NODE) - 1}.9.0')
        for change in (lambda: None, (self.bin / 'node').unlink):
            change()
            self.assertIn(f'at least Node.js {NODE} (node). ',
                          self.script('deploy/toolchain', 'g++', 'cmake', 'node', status=1))

    def test_a_fetch_that_was_interrupted_is_repeated_and_a_whole_one_is_not(self):
        fetch = ('while [ "$1" != --prefix ]; do shift; done; mkdir -p "$2/bin"; '
                 f'printf "#!/bin/sh\\necho {CMAKE}.0\\n" >"$2/bin/cmake"; chmod +x "$2/bin/cmake"')
        self.mock('micromamba', f'{fetch}; echo its reason; exit 130')
        self.assertIn('its reason\ntoolchain: micromamba failed', self.script('deploy/toolchain', 'cmake', status=1))
        self.mock('micromamba', fetch)
        fetching, path = self.script('deploy/toolchain', 'cmake').splitlines()
        self.assertIn('Fetching CMake', fetching)
        (self.bin / 'micromamba').unlink()
        self.assertEqual(self.script('deploy/toolchain', 'cmake'), f'{path}\n')

    def test_the_fetched_tools_build_for_this_system_in_a_clone_that_has_moved_and_had_another_compiler(self):
        (self.bin / 'micromamba').symlink_to(shutil.which('micromamba'))
        self.script('deploy/toolchain', 'g++', 'cmake')
        for name, text in PROJECT.items():
            write(self.clone / name, text)
        (self.bin / 'micromamba').unlink()
        self.clone = self.clone.rename(self.work / 'the same clone')
        commands = self.clone / 'build/toolchain'
        self.mock('old-g++', f'exec "{commands}/g++/commands/g++" "$@"')
        self.script('build/toolchain/cmake/commands/cmake', '-S', self.clone, '--preset', 'release',
                    f'-DCMAKE_CXX_COMPILER={self.bin}/old-g++')

        self.script('deploy/compile', 'release')
        self.assertRegex(self.script('build/release/trial'), rf'\A{GCC} 1\.')
        self.assertNotRegex(run('readelf', '--dynamic', self.clone / 'build/release/trial', check=True).stdout,
                            'RPATH|RUNPATH')


if __name__ == '__main__':
    if not shutil.which('micromamba'):
        print('skipped: micromamba is missing')
        sys.exit(77)
    unittest.main(verbosity=2)
