#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""How the playbook edits prometheus.yml, and when it refuses to."""

import pathlib
import sys
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2]
                       / 'deploy/ansible/roles/corosync_prometheus/filter_plugins'))
try:
    import yaml
except ImportError:
    print('skipped: python3-yaml is not installed')
    sys.exit(77)
from prometheus_config import MARKED, RULES, edit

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


def edited(text, **settings):
    return edit(text, '/etc/prometheus', JOB | settings)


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
            self.assertEqual([edited(text)[key] for key in ('is_changed', 'problem')], [False, ''])

    def test_it_refuses_what_is_not_safe(self):
        for text, problem in (('# Ansible managed\n' + DEBIAN, 'another tool'),
                              (DEBIAN.replace("'prometheus'", 'corosync'), 'another job corosync'),
                              (DEBIAN.replace('# - "first_rules.yml"', '- corosync.alerts.rules.yml'), 'fire twice'),
                              ('rule_files: [a.yml]\n', 'layout'),
                              ('{"scrape_configs": []}\n', 'layout'),
                              ('scrape_configs:\n- job_name: a\nscrape_configs:\n- job_name: b\n', 'layout'),
                              ('rule_files: a.yml\n', 'wrong rule_files'),
                              ('- a\n', 'no configuration'),
                              ('a: 1\npassword: secret: x\n', 'no valid YAML in line 2$')):
            with self.subTest(text):
                self.assertRegex(edited(text)['problem'], problem)
                self.assertEqual(edited(text)['text'], text)


if __name__ == '__main__':
    unittest.main()
