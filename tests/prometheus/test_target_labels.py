#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A label of a target must not replace a label of the exporter on which an alert or a route relies. It may replace
any other."""

import json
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
RULES = ROOT / 'deploy' / 'prometheus'

# docs/metrics.md is generated from the exporter's table.
EXPORTED = {label for labels in re.findall(r'^\| `\w+\{(.*?)\}`', (ROOT / 'docs/metrics.md').read_text(), re.MULTILINE)
            for label in labels.split(',')}

# Finds the words that may be labels, by the key of a text. Any other text may have a template.
TEMPLATE = r'[Ll]abels\.(\w+)'
PLACES = {'expr': r'#.*|([\w:]+)', 'equal': r'\w+', 'group_by': r'\w+',
          'matchers': r'^\w+', 'source_matchers': r'^\w+', 'target_matchers': r'^\w+'}


def words_in(value, key=''):
    if isinstance(value, dict):
        return {word for name, part in value.items() for word in words_in(part, name)}
    if isinstance(value, list):
        return {word for part in value for word in words_in(part, key)}
    return set(re.findall(PLACES.get(key, TEMPLATE), str(value)))


def relied_on():
    documents = [*(yaml.safe_load(file.read_text()) for file in RULES.glob('*.rules.yml')),
                 yaml.safe_load((RULES / 'alertmanager.yml').read_text())]
    return EXPORTED & words_in(documents)


class TargetLabelsTest(unittest.TestCase):
    def setUp(self):
        self.work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.reserved = relied_on()

    def assert_drops_just_these(self, steps):
        """Prometheus relabels a target that has all labels of the exporter, and some others."""
        labels = EXPORTED | {'cluster', 'env', 'node_group', 'app_version'}
        (self.work / 'prometheus.yml').write_text(json.dumps({'scrape_configs': [{
            'job_name': 'corosync', 'relabel_configs': steps,
            'static_configs': [{'targets': ['node1:10056'], 'labels': dict.fromkeys(labels, 'critical')}]}]}))
        target, = json.loads(subprocess.run(
            ['promtool', 'check', 'service-discovery', '--timeout=1s', self.work / 'prometheus.yml', 'corosync'],
            capture_output=True, check=True).stdout)
        self.assertEqual(labels - target['labels'].keys(), self.reserved)

    def test_each_kind_of_use_is_found(self):
        for document in ({'expr': 'a{model="b"}'}, {'expr': 'sum by (model) (a)'}, {'equal': ['model']},
                         {'expr': 'label_join(a, "b", "", "model")'}, {'description': '{{ $labels.model }}'},
                         {'source_matchers': ['model!=""']}):
            self.assertIn('model', words_in(document), document)
        for document in ({'expr': 'a:model:b # the model'}, {'description': 'the model'}):
            self.assertNotIn('model', words_in(document), document)

    def test_the_example_drops_them(self):
        job, = yaml.safe_load((RULES / 'prometheus.yml').read_text())['scrape_configs']
        self.assert_drops_just_these(job['relabel_configs'])

    def test_the_playbook_drops_them(self):
        variables = yaml.safe_load((ROOT / 'deploy/ansible/roles/corosync_prometheus/vars/main.yml').read_text())
        self.assert_drops_just_these([variables['_corosync_prometheus_label_drop']])

    def test_the_operator_drops_them(self):
        printed = subprocess.run([RULES / 'operator', 'node1:10056'], capture_output=True, check=True).stdout
        *_, scrape = yaml.safe_load_all(printed)
        self.assert_drops_just_these(scrape['spec']['relabelings'])

    def test_the_manual_lists_them(self):
        listed, = re.findall(r'^`\w+`(?:, `\w+`)+$', (RULES / 'README.md').read_text(), re.MULTILINE)
        self.assertEqual(re.findall(r'\w+', listed), sorted(self.reserved))

    def test_configure_refuses_to_keep_them_and_says_why(self):
        for label in EXPORTED:
            done = subprocess.run([RULES / 'configure', '--keep-label', label, self.work],
                                  capture_output=True, text=True)
            self.assertEqual((done.returncode, f'exported_{label}.' in done.stderr),
                             (2, True) if label in self.reserved else (0, False), label)


if __name__ == '__main__':
    if not shutil.which('promtool'):
        print("skipped: promtool is not installed (Debian's package prometheus)")
        sys.exit(77)
    unittest.main()
