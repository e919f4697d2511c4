#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""deploy/prometheus/configure may write into its own directory. A later run then starts from those files."""

import pathlib
import shlex
import shutil
import subprocess
import tempfile
import unittest

RULES = pathlib.Path(__file__).resolve().parents[2] / 'deploy' / 'prometheus'


class ConfigureAgainTest(unittest.TestCase):
    def configure(self, *runs):
        """Returns the rule files after these runs in a new copy, and what the last run says."""
        with tempfile.TemporaryDirectory() as work:
            copy = shutil.copytree(RULES, pathlib.Path(work, 'copy'))
            for arguments in runs:
                done = subprocess.run(['./configure', *shlex.split(arguments)], cwd=copy, capture_output=True,
                                      text=True)
                self.assertEqual(done.returncode, 0, done.stderr)
            return {file.name: file.read_text() for file in copy.glob('*.yml')}, done.stderr

    def test_a_new_value_replaces_the_earlier_one(self):
        for first, second in (('--job alpha', '--job beta'),
                              ('--keep-label env --keep-label dc', '--keep-label site'),
                              ('--runbook-url /a.html', '--runbook-url https://b.example/'),
                              ('--basic --runbook-url https://a.example/', '--basic --runbook-url /b.html')):
            with self.subTest(second):
                files, said = self.configure(f'{first} .', f'{second} .')
                self.assertTrue(files != self.configure(f'{first} .')[0], 'nothing has changed')
                self.assertTrue(files == self.configure(f'{second} .')[0], 'something of the first run is left')
                self.assertEqual(said, '')

    def test_it_names_an_earlier_value_that_stays(self):
        for first, second, words in (
                ('--job alpha', '.', 'only the job alpha,'),
                ('--job alpha', 'targets', 'only the job alpha,'),
                ('--runbook-url https://a.example/b', '--job beta .', 'link to https://a.example/b,'),
                ('--basic --runbook-url /a.html', '--basic .', '/a.html,')):
            with self.subTest(first):
                self.assertIn(words, self.configure(f'{first} .', second)[1])

    def test_it_is_silent_if_no_earlier_value_stays(self):
        for runs in (['.', '.'], ['--basic .', '--basic .'], ['--job alpha targets', '.'],
                     ['--runbook-url https://site.example/runbook.html .', 'targets']):  # as in a published package
            self.assertEqual(self.configure(*runs)[1], '', runs)

    def test_the_first_line_of_each_file_has_the_options_that_write_it_again(self):
        full = ('corosync.recording.rules.yml', 'corosync.alerts.rules.yml')
        for names, *runs in (
                (full, '--keep-label env --job "my job" --keep-label=dc --runbook-url "https://a.example/?b&c=$(d)" .'),
                (full, '--job alpha --keep-label env --runbook-url /a.html .', '--keep-label dc .'),
                (['basic.rules.yml'], '--basic --runbook-url /a.html .', '--basic .'),
                (['grafana-alerts.yml'], '--grafana --job ha --runbook-url https://a.example/ .')):
            files = self.configure(*runs)[0]
            for name in names:
                with self.subTest(runs, name=name):
                    mark, options = files[name].splitlines()[0].split(':', 1)
                    self.assertEqual(mark, '# OPTIONS of configure')
                    in_a_shell = subprocess.check_output(['sh', '-c', f'printf "%s\\n" {options} .'], text=True)
                    self.assertTrue(self.configure(shlex.join(in_a_shell.splitlines()))[0][name] == files[name])

    def test_without_settings_the_files_stay_as_shipped(self):
        self.assertTrue(self.configure('--keep-label env .', '.', '--basic .')[0]
                        == {file.name: file.read_text() for file in RULES.glob('*.yml')})


if __name__ == '__main__':
    unittest.main()
