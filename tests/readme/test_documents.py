#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A reader finds each document from the README, and each one that a message or a comment names.
The manual explains each note of may-stop, and its commands are safe on a machine that is in use."""

import json
import os
import pathlib
import re
import subprocess
import tempfile
import unittest

from manual import block, inline, steps

ROOT = pathlib.Path(__file__).resolve().parents[2]


def documents():
    found = [*ROOT.glob('*.md'), *ROOT.glob('docs/*.md'), *ROOT.glob('dashboards/*.md'), *ROOT.glob('deploy/**/*.md')]
    return {str(path.relative_to(ROOT)) for path in found}


class DocumentsTest(unittest.TestCase):
    def test_the_table_of_the_readme_has_a_question_for_each_document(self):
        listed = re.findall(r'(?m)^\| \[[^]]+\]\(([^)]+)\) \| .+\? \|$', (ROOT / 'README.md').read_text())
        self.assertCountEqual(listed, documents() - {'README.md'})

    def test_each_document_exists_that_the_program_and_its_scripts_name(self):
        files = [ROOT / 'CMakeLists.txt', ROOT / 'Dockerfile', *ROOT.glob('exporter/**/*'), *ROOT.glob('deploy/**/*')]
        named = {name for file in files if file.is_file()
                 for name in re.findall(r'\bdocs/[\w-]+\.md', file.read_text(errors='replace'))}
        self.assertIn('docs/build.md', named)
        self.assertEqual(named - documents(), set())

    def test_the_functions_in_the_flow_of_data_are_in_the_linked_files(self):
        found = re.findall(r'(?:`(\w+)` and )?`([\w:]+)` in \[[^]]+\]\(([^)]+)\)',
                           (ROOT / 'ARCHITECTURE.md').read_text())
        self.assertIn('exporter/watch/subscription.cpp', [file for *_, file in found])
        self.assertEqual([name for *names, file in found for name in names
                          if name and f' {name}(' not in (ROOT / file).read_text()], [])

    def test_the_manual_says_what_to_do_about_each_note_of_may_stop(self):
        codes = set(re.findall(r'\badd\(\s*"(\w+)"', (ROOT / 'exporter/status/may_stop.cpp').read_text()))
        notes = (ROOT / 'docs/may-stop.md').read_text().split('\n## Notes\n')[1]
        listed = re.findall(r'`(\w+)`', ''.join(re.findall(r'(?m)^\|([^|]+)\|.+\|.+\|$', notes)))
        self.assertIn('line_unproven', codes)
        self.assertCountEqual(listed, codes)

    def test_the_text_of_the_http_check_is_only_in_the_status_of_a_node_with_quorum(self):
        text, = re.findall(r"check_http .* -s '(.*)'", (ROOT / 'docs/faq.md').read_text())
        answers = [file.read_text() for file in ROOT.glob('tests/unit/golden/*.json')]
        self.assertEqual({(json.loads(answer)['verdict'], text in answer) for answer in answers},
                         {('quorate', True), ('not_quorate', False), ('unknown', False)})

    def test_each_reload_of_corosync_follows_a_test_of_its_file(self):
        found = [(name, before) for name in documents() for before in re.findall(
            r'(?m)^(.*?)`corosync-cfgtool -R`(?! once more|$)', (ROOT / name).read_text())]
        self.assertIn('docs/runbook.md', dict(found))
        self.assertEqual([each for each in found if not re.search(r'\[test [\w ]+\]\([\w.]*#restarts\)', each[1])], [])

    def test_no_apt_command_lets_needrestart_restart_the_cluster(self):
        command = re.compile(r'(NEEDRESTART_SUSPEND=1 )?\bapt(?:-get)? (?:-\S+ )*(?:(?:re)?install|\w*remove|purge)\b')
        found = [(name, each) for name in [*documents(), 'deploy/repository']
                 for each in command.finditer((ROOT / name).read_text())]
        self.assertIn('README.md', dict(found))
        self.assertEqual([f'{name}: {each[0]}' for name, each in found if not each[1]], [])


class FirstReleaseTest(unittest.TestCase):
    """The owner's commands in HACKING.md, on a copy of the manual. They change nothing once the owner has run them."""

    HAS_SITE = True

    @classmethod
    def setUpClass(cls):
        work = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.before = {name: (ROOT / name).read_text() for name in documents()}
        command, without_site = re.findall(r'(?s)```sh\s+(sed .*?)```', cls.before.pop('HACKING.md'))
        command = command.replace('SITE', 'site.example') if cls.HAS_SITE else command + without_site
        for name, text in cls.before.items():
            (work / name).parent.mkdir(parents=True, exist_ok=True)
            (work / name).write_text(text)
        subprocess.run(['bash', '-ec', command], cwd=work, check=True)
        cls.after = {name: (work / name).read_text() for name in cls.before}

    def pages_with(self, words):
        return {name for name, text in self.after.items() if re.search(words, text)}

    def test_no_page_stays_that_the_release_makes_untrue(self):
        self.assertEqual(self.pages_with(r'published yet|OWNER|REPOSITORY|//SITE'), set())
        self.assertLessEqual(self.pages_with('unreleased'), {'CHANGELOG.md'})

    def test_the_commands_of_the_site_replace_the_step_that_installs(self):
        for name in ('README.md', 'docs/install.md'):
            numbered = re.split(r'(?m)^\d\. ', self.after[name])
            if re.search(r'\(https://github\.com/[^/]+/[^/]+/releases', numbered[1]):
                self.assertNotIn('its commands', numbered[1], 'the releases have none')
            else:
                step, = re.findall(r'need `curl`, and replace those of step (\d)', numbered[1])
                self.assertIn('apt install', numbered[int(step)], name)

    def test_the_steps_and_their_commands_stay_as_other_tests_read_them(self):
        parts = re.compile(r'(?ms)^\d+\. |```.*?```')
        for name, text in self.before.items():
            self.assertEqual(parts.findall(self.after[name]), parts.findall(text), name)


class FirstReleaseWithoutSiteTest(FirstReleaseTest):
    HAS_SITE = False


class MonitorFilesTest(unittest.TestCase):
    """The commands that put files into /etc/prometheus, without the servers. long_install.py runs them with those."""

    FULL = ('corosync.recording.rules.yml', 'corosync.alerts.rules.yml')
    RUNBOOK = 'consoles/corosync-runbook.html'
    INSTALL = steps((ROOT / 'README.md').read_text().partition('\n## One node by hand\n')[2])[4]
    UPGRADE, _, GO_BACK = (ROOT / 'docs/upgrade.md').read_text().partition('\n## Go back\n')
    _, _, NEW_RULES, NEW_TEMPLATE, _ = steps(UPGRADE)
    SET_UP_MESSAGES = steps((ROOT / 'docs/notifications.md').read_text())[1]

    def setUp(self):
        self.home, self.etc = (pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())) for _ in range(2))
        self.copy = self.home / 'prometheus-corosync-exporter/prometheus'
        self.copy_as_for_containers()

    def follow(self, commands):
        """As on a hardened host. Returns the calls of systemctl, and the directory in which the shell ends."""
        servers = ('promtool() { :; }; amtool() { :; }; systemctl() { echo "$*"; }\n'
                   'curl() { echo runbook >"$2"; }\n')
        return subprocess.run(
            ['bash', '-c', f"{servers}{commands.strip().replace('/etc/prometheus', str(self.etc))} && pwd"],
            cwd=ROOT, umask=0o077, check=True, env=os.environ | {'HOME': str(self.home)},
            stdout=subprocess.PIPE, text=True).stdout.splitlines()

    def copy_as_for_containers(self):
        self.follow(block(steps((ROOT / 'docs/container.md').read_text().partition('\n## Start\n')[2])[-1], 'sh'))

    def readable(self):
        return {str(path.relative_to(self.etc)) for path in self.etc.rglob('*') if path.stat().st_mode & 0o004}

    def test_all_may_read_the_basic_alerts_and_the_runbook(self):
        (self.etc / 'my.rules.yml').touch(0o600)
        self.follow(block(self.INSTALL, 'sh').replace('corosync.*.rules.yml', 'basic.rules.yml'))
        self.assertEqual(self.readable(), {'basic.rules.yml', 'consoles', self.RUNBOOK})

    def test_all_may_read_the_full_rules_but_no_file_of_the_user(self):
        (self.etc / 'consoles').mkdir(0o700)
        for name in ('basic.rules.yml', 'corosync.my.rules.yml', 'consoles/my'):
            (self.etc / name).touch(0o600)
        self.follow(block(self.INSTALL, 'sh'))
        self.assertEqual(self.readable(), {*self.FULL, self.RUNBOOK})

    def test_no_step_leaves_the_shell_among_the_examples(self):
        self.assertEqual(self.follow(block(self.INSTALL, 'sh'))[-1], str(ROOT))
        self.assertEqual(self.follow(block(self.SET_UP_MESSAGES, 'sh'))[-1], str(self.etc))

    def test_the_copy_for_containers_replaces_an_older_one(self):
        name = self.FULL[0]
        (self.copy / name).write_text('old')
        self.copy_as_for_containers()
        self.assertEqual((self.copy / name).read_text(), (ROOT / 'deploy/prometheus' / name).read_text())

    def test_an_upgrade_replaces_the_rules_of_each_case_and_can_be_undone(self):
        configure, basic, full = inline(self.NEW_RULES, '(?:install|~/prometheus-)')
        saved = self.home / inline(self.NEW_RULES, '~/')[0].removeprefix('~/')
        for command, names, words in ((configure.replace('OPTIONS', '--job mine'), self.FULL, 'job="mine"'),
                                      (configure.replace('OPTIONS', '--basic'), ['basic.rules.yml'], 'groups:'),
                                      (basic, ['basic.rules.yml'], 'groups:'), (full, self.FULL, 'groups:')):
            with self.subTest(command):
                self.follow(f'rm -rf /etc/prometheus/* {saved} && mkdir {saved}')
                for name in names:
                    self.follow(f'echo old | tee /etc/prometheus/{name} >{saved}/{name}')
                self.follow(command)
                self.assertIn('reload prometheus', self.follow(block(self.NEW_RULES, 'sh')))
                self.assertEqual(self.readable(), {*names, 'consoles', self.RUNBOOK})
                self.assertIn(words, ''.join((self.etc / name).read_text() for name in names))

                self.assertIn('reload prometheus', self.follow(block(self.GO_BACK, 'sh')))
                self.assertEqual({(self.etc / name).read_text() for name in names}, {'old\n'})
                self.assertLessEqual(set(names), self.readable())

    def test_the_receivers_outlast_an_upgrade_and_each_new_setup(self):
        (self.etc / 'alertmanager.yml').write_text('mine')
        self.follow(block(self.NEW_TEMPLATE, 'sh'))
        self.assertEqual({file.name: file.read_text() for file in self.etc.iterdir()},
                         {'alertmanager.yml': 'mine', 'corosync.tmpl': (self.copy / 'corosync.tmpl').read_text()})
        for _ in range(2):
            self.follow(block(self.SET_UP_MESSAGES, 'sh'))
        self.assertEqual((self.etc / 'alertmanager.yml.~1~').read_text(), 'mine')


if __name__ == '__main__':
    unittest.main()
