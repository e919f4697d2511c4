#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""How the playbook edits prometheus.yml, and when it refuses to."""

import pathlib
import random
import re
import sys
import textwrap
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / 'deploy/ansible/roles/corosync_prometheus/filter_plugins'))
try:
    import yaml
except ImportError:
    print('skipped: python3-yaml is not installed')
    sys.exit(77)
from prometheus_config import BEGIN, END, MARKED, RULES, edit

JOB = {'job_name': 'corosync', 'scrape_interval': '15s', 'file_sd_configs': [{'files': ['corosync/targets.yml']}]}
DEBIAN = '''global:
  scrape_interval:     15s # a comment
rule_files:
  # - "first_rules.yml"

scrape_configs:
  # Prometheus itself
  - job_name: 'prometheus'
    static_configs:
      - targets: ['localhost:9090']
'''
README = textwrap.dedent(re.search(r'(?s)```yaml\n( *rule_files:.*?) *```', (ROOT / 'README.md').read_text())[1])
BY_HAND = README.replace('node1:10056', 'node1:10056, node2:10056')  # the inventory lacks node2
GROUPS = [{'targets': [f'{node}:10056'], 'labels': {'cluster': 'production'}} for node in ('node1', 'node4')]


def edited(text, loaded=(), basic=(), are_rules_unchanged=True, **settings):
    return edit(text, '/etc/prometheus', JOB | settings, GROUPS, loaded, basic, are_rules_unchanged)


def pasted(lists):
    """Debian's file with these entries."""
    _, rules, jobs = re.split(r'(?m)^\w+:\n', lists)
    return DEBIAN.replace('rule_files:\n', f'rule_files:\n{rules}') + jobs


class EditTest(unittest.TestCase):
    def test_it_only_adds_its_entries_and_only_once(self):
        for text in (DEBIAN, DEBIAN.replace('\n', '\r\n'),
                     'scrape_configs: # ü\n- job_name: a\nrule_files:\n      - a/*.yml\n      - "*.rules.yml"\n',
                     '---\nscrape_configs:\n- &a\n  job_name: a\n- <<: *a\n  job_name: b\nrule_files:\n'):
            with self.subTest(text):
                new = edited(text)['text']
                self.assertEqual(MARKED.sub('', new), text)
                self.assertEqual([yaml.safe_load(new)[key][0] for key in ('rule_files', 'scrape_configs')],
                                 [RULES, JOB])
                self.assertFalse(edited(new)['is_changed'])

    def test_new_lines_end_as_the_others(self):
        for text in (DEBIAN, 'global: {}\nrule_files: []', 'scrape_configs: [{job_name: a}]\n'):
            with self.subTest(text):
                self.assertEqual(edited(text.replace('\n', '\r\n'))['text'], edited(text)['text'].replace('\n', '\r\n'))

    def test_each_way_to_write_a_list(self):
        for rules, jobs in (('[]', '[]'), ('[ ] # none', '~'), ('null', '\n  []'), ('[a.yml]', '[{job_name: a}]'),
                            ('[\n  a.yml, # one\n]', '[\n  {job_name: a},\n]')):
            text = f'\ufeffrule_files: {rules}\nscrape_configs: {jobs}\nglobal: {{}}\n'
            with self.subTest(text):
                old, new = yaml.safe_load(text), edited(text)['text']
                self.assertEqual(yaml.safe_load(new), old | {'rule_files': [RULES, *(old['rule_files'] or [])],
                                                             'scrape_configs': [JOB, *(old['scrape_configs'] or [])]})
                self.assertEqual(re.findall('#.*', MARKED.sub('', new)), re.findall('#.*', text))
                self.assertFalse(edited(new)['is_changed'])
                self.assertEqual(edited(new, scheme='https')['text'], edited(text, scheme='https')['text'])
        self.assertIn(f'rule_files: ["{RULES}", a.yml]\n', edited('rule_files: [a.yml]\n')['text'])
        self.assertIn(f'\n- {RULES}\n', edited('rule_files: []\nscrape_configs:\n- job_name: a\n')['text'])

    def test_what_was_set_up_by_hand_stays_with_a_note(self):
        glob = BY_HAND.replace('corosync.recording', '"rules/*.yml" #').replace('corosync.alerts', 'other')
        copies = [f'/etc/prometheus/rules/corosync.{name}.rules.yml' for name in ('recording', 'alerts')]
        for text, loaded, missing in ((BY_HAND, [], 'node4:10056'), (glob, copies, 'node4:10056'),
                                      ((ROOT / 'deploy/prometheus/prometheus.yml').read_text(), [],
                                       'node1:10056, node4:10056')):
            with self.subTest(text):
                result = edited(text, loaded)
                self.assertEqual((result['text'], result['problem']), (text, ''))
                self.assertRegex(' '.join(result['notes']), r'^line \d+ loads your own copy of the rules.* '
                                 rf'line \d+ has your own job corosync.*it scrapes {missing}\.')

    def test_the_advice_to_remove_a_job_asks_for_all_inventories(self):
        """Its targets are not in targets.yml, so nothing stops a run that lacks some."""
        self.assertRegex(edited(BY_HAND)['notes'][-1], 'your own job.*remove .*all inventories.*-i a -i b')

    def test_it_takes_over_the_entries_of_the_readme(self):
        for newline in ('\n', '\r\n'):
            result = edited(pasted(README).replace('\n', newline))
            self.assertEqual(result['text'], edited(DEBIAN.replace('\n', newline))['text'])
            self.assertRegex(' '.join(result['notes']), '^line 13 had the job corosync.*You can delete these two files')
        self.assertEqual(yaml.safe_load(edited(README + '# last\n')['text']),
                         {'rule_files': [RULES], 'scrape_configs': [JOB]})
        self.assertIn('# last\n', edited(README + '# last\n')['text'])

    def test_it_takes_over_nothing_that_the_user_has_changed(self):
        for old, new in (('15s', '5s'), ('15s', '15s\n    scheme: https'), ('15s', '15s # mine'),
                         ('production', 'east'), ('production', 'production, env: prod'), ('node1', 'node2'),
                         ('rule_files:', '# Ansible managed\nrule_files:')):
            with self.subTest(new):
                self.assertEqual(edited(README.replace(old, new))['text'], README.replace(old, new))
        other_cluster = README + '  - {job_name: west, static_configs: [{targets: [west1:10056]}]}\n'
        for result in (edited(README, are_rules_unchanged=False), edited(other_cluster)):
            self.assertEqual(yaml.safe_load(result['text'])['rule_files'], yaml.safe_load(README)['rule_files'])
            self.assertEqual(yaml.safe_load(result['text'])['scrape_configs'][0], JOB)
            self.assertIn('line 3 loads your own copy of the rules', ' '.join(result['notes']))

    def test_it_stops_at_the_basic_alerts(self):
        for entry in ('basic.rules.yml', '"*.rules.yml"'):
            text = DEBIAN.replace('# - "first_rules.yml"', f'- {entry}')
            result = edited(text, basic=['/etc/prometheus/basic.rules.yml'])
            self.assertRegex(result['problem'], '^line 4 loads /etc/prometheus/basic.rules.yml.*fire twice')
            self.assertEqual(result['text'], text)

    def test_a_job_by_hand_gets_the_rules(self):
        job = BY_HAND[BY_HAND.index('scrape_configs'):]
        self.assertEqual(yaml.safe_load(edited(job)['text']), yaml.safe_load(job) | {'rule_files': [RULES]})

    def test_missing_lists_are_added(self):
        self.assertEqual(yaml.safe_load(edited('global: {scrape_interval: 1m}')['text']),
                         {'global': {'scrape_interval': '1m'}, 'rule_files': [RULES], 'scrape_configs': [JOB]})

    def test_other_settings_replace_its_job(self):
        self.assertEqual(edited(edited(DEBIAN)['text'], job_name='ha', scheme='https')['text'],
                         edited(DEBIAN, job_name='ha', scheme='https')['text'])

    def test_lines_that_the_user_has_added_count(self):
        generated = '# Ansible managed\n'
        lines = edited(generated)['lines']
        for text in (generated + '\n'.join(lines), '\n'.join(lines).replace('corosync/', '/etc/prometheus/corosync/')):
            self.assertEqual([edited(text)[key] for key in ('is_changed', 'problem', 'notes')], [False, '', []])

    def test_a_refusal_names_the_place_and_prints_entries_only_if_they_help(self):
        both = ['rule_files', 'scrape_configs']
        rule = '- corosync.alerts.rules.yml'
        for text, problem, keys in (
                ('a: 1\n# Ansible managed\n' + DEBIAN, '^line 2 says that another tool', both),
                (f'# Ansible managed\nrule_files: [{RULES}]\n', '^line 1 says that another tool', ['scrape_configs']),
                (DEBIAN.replace("'prometheus'", 'corosync'), '^line 8 has a job corosync for other exporters', []),
                (DEBIAN.replace('# - "first_rules.yml"', rule), '^line 4 loads corosync.alerts.* without', []),
                (edited(DEBIAN)['text'].replace('# - "first_rules.yml"', rule), '^line 7 loads .* fire twice', []),
                ('{"scrape_configs": []}\n', 'cannot add to rule_files', both),
                ('rule_files: []\n...\n', 'cannot add to scrape_configs', both),
                ('scrape_configs:\n- job_name: a\nscrape_configs:\n- job_name: b\n', '^line 3 repeats the key', []),
                ('rule_files: a.yml\n', '^rule_files is no list', []),
                ('- a\n', 'no configuration', []),
                ('a: 1\npassword: secret: x\n', '^line 2 is no valid YAML. Correct it.$', [])):
            with self.subTest(text):
                result = edited(text)
                self.assertRegex(result['problem'], problem)
                self.assertEqual(result['text'], text)
                self.assertEqual(list(yaml.safe_load('\n'.join(result['lines'])) or {}), keys)
        self.assertIn('for other exporters', edited('scrape_configs: [{job_name: node, file_sd_configs: []}]',
                                                    job_name='node')['problem'])

    def test_what_only_prometheus_takes_for_yaml_stays(self):
        for old, new in ((': ', ':\t'), (' # a', '\t# a'), (':\n', ':\t\n'), (']\n', ']\t\n'),
                         ("'prometheus'", '='), ("'prometheus'", '2026-13-45')):
            with self.subTest(new):
                text = DEBIAN.replace(old, new)
                result = edited(text)['text']
                self.assertEqual(MARKED.sub('', result), text)
                self.assertEqual(MARKED.findall(result), MARKED.findall(edited(DEBIAN)['text']))
        self.assertIn('rule_files:\t\t# none\n', edited('rule_files:\t[]\t# none\n')['text'])


class MarksTest(unittest.TestCase):
    """The user has edited a file with the playbook's entries, and the next run has other settings."""

    TEXT = edited(DEBIAN.replace('# - "first', '- "first') + '  - {job_name: db}\nalerting: {}\n')['text']
    BEFORE, BETWEEN, AFTER = TEXT.split(f'  {END}\n')

    def with_ends(self, first=f'  {END}\n', second=f'  {END}\n'):
        return self.BEFORE + first + self.BETWEEN + second + self.AFTER

    def test_spaces_after_a_mark_do_not_matter(self):
        for mark in (BEGIN, END):
            for space in (' ', '\t', ' \r'):
                for count in (1, 2):
                    self.assertEqual(edited(self.TEXT.replace(mark, mark + space, count), scheme='https'),
                                     edited(self.TEXT, scheme='https'))
        self.assertEqual(edited(edited('')['text'].rstrip(), scheme='https'), edited('', scheme='https'))

    def test_a_refusal_names_the_lines_of_the_marks(self):
        copy = '  - {job_name: own, file_sd_configs: [{files: [corosync/targets.yml]}]}\n'
        for text, problem in (
                (self.with_ends(first=''), '^line 4 begins .* is missing'),
                (self.with_ends(second=''), '^line 10 begins .* is missing'),
                (self.with_ends(first=f'  - own.yml\n  {END}\n'), '^line 4 and line 7 must'),
                (self.with_ends(first=f'  # - own.yml\n  {END}\n'), '^line 4 and line 7 must'),
                (self.with_ends(second='') + END, '^line 10 and line 22 must'),
                (self.with_ends(second=f'  {END}\n    honor_labels: true\n'), '^line 10 and line 16 must'),
                (self.with_ends(second=f'{copy}  {END}\n'), '^line 10 and line 17 must'),
                (self.with_ends(second=f'{END}\n{BEGIN}\n{copy}{END}\n'), '^line 17 and line 19 must')):
            with self.subTest(text):
                result = edited(text, scheme='https')
                self.assertRegex(result['problem'], problem)
                self.assertEqual(result['text'], text)

    def test_a_missing_mark_does_not_stop_a_run_that_rewrites_nothing(self):
        for text in (self.with_ends(first=''), self.with_ends(second='')):
            self.assertEqual([edited(text)[key] for key in ('text', 'problem')], [text, ''])

    def disturbed(self, chance):
        lines = self.TEXT.splitlines(keepends=True)
        for number in range(chance.randint(1, 3)):
            marks = [index for index, line in enumerate(lines) if BEGIN in line or END in line]
            index = chance.choice(marks) if chance.random() < 0.5 else chance.randrange(len(lines))
            step = chance.choice(('delete', 'move', 'insert'))
            if step == 'insert':
                lines.insert(index, chance.choice((f'  - own{number}.yml\n', f'  - job_name: own{number}\n',
                                                   '    honor_labels: true\n', 'remote_write: []\n', f'{END}\n')))
            elif step == 'move':
                lines.insert(chance.randrange(len(lines)), lines.pop(index))
            else:
                del lines[index]
        return ''.join(lines)

    @staticmethod
    def of_the_user(text):
        document = yaml.safe_load(text)
        return document | {key: [entry for entry in document.get(key) or []
                                 if entry != RULES and 'corosync/targets.yml' not in str(entry)]
                           for key in ('rule_files', 'scrape_configs')}

    def test_after_random_edits_it_refuses_or_keeps_each_entry_of_the_user(self):
        rewritten = 0
        for seed in range(200):
            text = self.disturbed(random.Random(seed))
            result = edited(text, scheme='https')
            rewritten += result['is_changed']
            if result['problem']:
                self.assertEqual(result['text'], text)
            else:
                self.assertEqual(self.of_the_user(result['text']), self.of_the_user(text), f'seed {seed}:\n{text}')
        self.assertGreater(rewritten, 20, 'an editor that always refuses would pass, too')


if __name__ == '__main__':
    unittest.main()
