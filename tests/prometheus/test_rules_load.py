#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Prometheus and vmalert of Debian 12 and 13 load each file of rules for which the manual names them."""

import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

sys.path.insert(1, f'{sys.path[0]}/../package')

import bootstrap

ROOT = pathlib.Path(__file__).resolve().parents[2]
EXAMPLES = ROOT / 'deploy' / 'prometheus'
MANUAL = (ROOT / 'docs/integrations.md').read_text()
ALERTS = 'corosync.alerts.rules.yml'


class Debian13Test(unittest.TestCase):
    SUITE, PROMTOOL = 'trixie', 'promtool'
    TOO_NEW_FOR_VMALERT = set()

    @classmethod
    def setUpClass(cls):
        work = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.programs = bootstrap.unpack(cls.SUITE, work, cls.PROMTOOL, 'victoria-metrics')
        vanished = work / 'corosync.vanished.rules.yml'
        vanished.write_text(re.search(r'(?s)```yaml\n(groups:.*?)```', MANUAL)[1])
        for options in (['--basic'], ['--job', 'ha', '--keep-label', 'env']):
            subprocess.run([EXAMPLES / 'configure', '--runbook-url', 'https://wiki.example/runbook', *options, work],
                           check=True)
        cls.files = [*EXAMPLES.glob('*.rules.yml'), *work.glob('*.rules.yml')]

    def refusals(self, program, *arguments):
        """{name of the file: what the program says}"""
        done = {file: subprocess.run([self.programs / program, *arguments, file], capture_output=True, text=True)
                for file in self.files}
        return {file.name: result.stderr for file, result in done.items() if result.returncode}

    def test_prometheus_loads_each_file(self):
        self.assertEqual(self.refusals('promtool', 'check', 'rules'), {})

    def test_vmalert_loads_each_file_that_the_manual_does_not_except(self):
        refusals = self.refusals('vmalert', '-dryRun', '-rule')
        self.assertEqual(refusals.keys(), self.TOO_NEW_FOR_VMALERT, refusals)


class Debian12Test(Debian13Test):
    SUITE, PROMTOOL = 'bookworm', 'prometheus'
    TOO_NEW_FOR_VMALERT = {ALERTS}


if __name__ == '__main__':
    if not shutil.which('apt-get'):
        print('skipped: this system has no apt')
        sys.exit(77)
    unittest.main()
