#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A reader finds each document from the README, and each one that a message or a comment names.
The manual explains each note of may-stop, and its commands are safe on a machine that is in use."""

import json
import pathlib
import re
import subprocess
import tempfile
import unittest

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

    def test_no_apt_command_lets_needrestart_restart_the_cluster(self):
        command = re.compile(r'(NEEDRESTART_SUSPEND=1 )?\bapt(?:-get)? (?:-\S+ )*(?:(?:re)?install|\w*remove|purge)\b')
        found = [(name, each) for name in [*documents(), 'deploy/repository']
                 for each in command.finditer((ROOT / name).read_text())]
        self.assertIn('README.md', dict(found))
        self.assertEqual([f'{name}: {each[0]}' for name, each in found if not each[1]], [])


class FirstReleaseTest(unittest.TestCase):
    """The owner's command in HACKING.md, on a copy of the manual. It changes nothing once the owner has run it."""

    @classmethod
    def setUpClass(cls):
        work = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.before = {name: (ROOT / name).read_text() for name in documents()}
        command, = re.findall(r'(?s)```sh\s+(sed .*?)```', cls.before.pop('HACKING.md'))
        for name, text in cls.before.items():
            (work / name).parent.mkdir(parents=True, exist_ok=True)
            (work / name).write_text(text)
        subprocess.run(['bash', '-ec', command], cwd=work, check=True)
        cls.after = {name: (work / name).read_text() for name in cls.before}

    def pages_with(self, words):
        return {name for name, text in self.after.items() if re.search(words, text)}

    def test_no_page_stays_that_the_release_makes_untrue(self):
        self.assertEqual(self.pages_with(r'published yet|OWNER|REPOSITORY'), set())
        self.assertLessEqual(self.pages_with('unreleased'), {'CHANGELOG.md'})

    def test_the_steps_and_their_commands_stay_as_other_tests_read_them(self):
        parts = re.compile(r'(?ms)^\d+\. |```.*?```')
        for name, text in self.before.items():
            self.assertEqual(parts.findall(self.after[name]), parts.findall(text), name)


class ReadableFilesTest(unittest.TestCase):
    """Step 5 of the README up to its reload, with a strict umask. long_install.py runs all of it."""

    def readable_after(self, ours, own):
        commands, = re.findall(r'(?s)cd /etc/prometheus &&(.*?)&&\s+promtool', (ROOT / 'README.md').read_text())
        work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name in (*ours, *own, 'corosync-runbook.html'):
            file = work / name
            file.parent.mkdir(0o700, exist_ok=True)
            file.touch(0o600)
            file.write_text((ROOT / 'deploy/prometheus' / name).read_text() if name in ours else 'groups: []\n')
        subprocess.run(['bash', '-c', commands], cwd=work, umask=0o077, check=True)
        return {str(path.relative_to(work)) for path in work.rglob('*') if path.stat().st_mode & 0o004}

    def test_the_basic_alerts_and_the_runbook(self):
        self.assertEqual(self.readable_after({'basic.rules.yml'}, own={'my.rules.yml'}),
                         {'basic.rules.yml', 'consoles', 'consoles/corosync-runbook.html'})

    def test_the_full_rules_but_no_file_of_the_user(self):
        full = {'corosync.recording.rules.yml', 'corosync.alerts.rules.yml'}
        self.assertEqual(self.readable_after(full, own={'basic.rules.yml', 'corosync.my.rules.yml', 'consoles/my'}),
                         {*full, 'consoles/corosync-runbook.html'})


if __name__ == '__main__':
    unittest.main()
