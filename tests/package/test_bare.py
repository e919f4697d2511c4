#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The package in a bare Debian of this machine's release. Unlike this machine, that has only the libraries of a node,
and not those of a newer compiler."""

import os
import pathlib
import platform
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
import urllib.request

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / 'harness'))

import bootstrap  # noqa: E402
import machine  # noqa: E402


class BareTest(unittest.TestCase):
    def test_the_installed_program_serves_its_metrics(self):
        work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        root = work / 'root'
        inside = [machine.ROOT / 'tests/package/inside', root]
        bootstrap.make(platform.freedesktop_os_release()['VERSION_CODENAME'], root, [], '--skip=cleanup/apt/lists')
        shutil.copy(machine.build_package(work / 'built'), root / 'tmp/package.deb')
        subprocess.run([*inside, 'env', 'DEBIAN_FRONTEND=noninteractive', 'apt-get', 'install', '--yes', '-qq',
                        '--no-install-recommends', '/tmp/package.deb'], check=True, stdout=subprocess.DEVNULL)

        exporter = self.enterContext(subprocess.Popen(
            [*inside, 'corosync-exporter', '--web.listen-address=127.0.0.1:0', '--storage.path=/tmp'],
            stderr=subprocess.PIPE, text=True))
        self.addCleanup(exporter.terminate)
        said = ''
        for line in exporter.stderr:
            said += line
            if address := re.search(r'127\.0\.0\.1:[1-9]\d*', line):
                break
        else:
            self.fail(f'the program does not start: {said}')
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(
                f'http://{address[0]}/metrics', timeout=60) as answer:
            self.assertRegex(answer.read().decode(), r'\ncorosync_up [01]\n')


if __name__ == '__main__':
    if os.geteuid() or not shutil.which('mmdebstrap'):
        print('skipped: needs root, and deploy/packages packaging')
        sys.exit(77)
    unittest.main(verbosity=2)
