#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""With the manual's commands and real git, the receivers and targets of compose survive an update of the clone."""

import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

try:
    import yaml
except ImportError:
    print('skipped: python3-yaml is not installed')
    sys.exit(77)

ROOT = pathlib.Path(__file__).resolve().parents[2]
SET_UP, MOVE = (re.search(r'```sh\n([^`]*mkdir -p deploy/local[^`]*)```', (ROOT / name).read_text())[1]
                for name in ('docs/container.md', 'CHANGELOG.md'))
TEMPLATE = 'deploy/prometheus/corosync.tmpl'
TRACKED = 'deploy/prometheus/alertmanager.yml deploy/compose/targets/corosync.yml'
MINE = '# my edit\n'
EARLY_UP = 'mkdir -p deploy/local/targets'  # what an engine leaves that creates missing sources of mounts


class CloneTest(unittest.TestCase):
    def setUp(self):
        """The clone is one commit behind. That commit adds the template, and changes both examples."""
        self.work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copytree(ROOT / 'deploy', self.work / 'origin/deploy', ignore=shutil.ignore_patterns('local', '.env'))
        shutil.copy(ROOT / '.gitignore', self.work / 'origin')
        (self.work / '.gitconfig').write_text('[user]\nname = test\nemail = test@example.com\n')
        self.shell(f'git init; git add . :!{TEMPLATE} :!.gitignore; git commit -m old; git clone . ../clone', 'origin')
        self.release()

    def shell(self, commands, directory='clone'):
        done = subprocess.run(['sh', '-ec', commands], cwd=self.work / directory, capture_output=True, text=True,
                              env={'PATH': os.environ['PATH'], 'HOME': self.work})
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout

    def release(self):
        self.shell(f'sed -i "1i # new" {TRACKED}; git add .; git commit -m new', 'origin')

    def edit(self, files):
        self.shell(f'printf "{MINE}" | tee -a {files}')

    def assert_containers_get_the_edits(self, template):
        services = yaml.safe_load(self.shell('docker-compose --file deploy/compose.yaml config'))['services']
        volumes = [(volume['source'], volume['target']) if isinstance(volume, dict) else volume.split(':')[:2]
                   for service in services.values() for volume in service['volumes']]
        mounted = {target: pathlib.Path(source) for source, target in volumes}
        self.assertIn(MINE, (mounted['/etc/alertmanager'] / 'alertmanager.yml').read_text())
        self.assertIn(MINE, (mounted['/etc/prometheus/targets'] / 'corosync.yml').read_text())
        self.assertIn(template, (mounted['/etc/alertmanager'] / 'corosync.tmpl').read_text(encoding='utf-8'))

    def assert_is_current_and_clean(self):
        self.assertEqual(self.shell('git status --porcelain; git diff @{upstream}'), '')

    def test_a_new_user_edits_no_tracked_file(self):
        self.shell(f'git pull; {SET_UP}')
        self.edit('deploy/local/alertmanager.yml deploy/local/targets/corosync.yml')
        self.release()
        self.shell('git pull')
        self.assert_is_current_and_clean()
        self.assert_containers_get_the_edits('corosync.title')

    def test_the_setup_fills_empty_directories_and_no_second_run_overwrites_them(self):
        self.shell(f'git pull; {EARLY_UP}; {SET_UP}')
        self.edit('deploy/local/alertmanager.yml deploy/local/targets/corosync.yml')
        self.shell(f'({SET_UP}) || true')  # the status of cp -n depends on its version
        self.assert_containers_get_the_edits('corosync.title')

    def test_edits_of_tracked_files_can_move_after_an_update_and_an_early_up(self):
        self.edit(TRACKED)
        self.shell(f'git pull --autostash; {EARLY_UP}')
        self.shell(MOVE)
        self.assert_is_current_and_clean()
        self.assert_containers_get_the_edits('corosync.title')

    def test_the_move_keeps_a_saved_template(self):
        self.edit(f'{TRACKED} {TEMPLATE}')
        self.shell(MOVE)
        self.assert_is_current_and_clean()
        self.assert_containers_get_the_edits(MINE)

    def test_the_move_adds_the_template_and_no_second_run_overwrites_it(self):
        self.edit(TRACKED)
        self.shell(MOVE)
        self.shell(f'! ({MOVE})')
        self.assert_is_current_and_clean()
        self.assert_containers_get_the_edits('corosync.title')


if __name__ == '__main__':
    for tool in ('git', 'docker-compose'):
        if not shutil.which(tool):
            print(f'skipped: {tool} is not installed')
            sys.exit(77)
    unittest.main()
