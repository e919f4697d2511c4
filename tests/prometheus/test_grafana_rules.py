#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The file that `configure --grafana` writes. Grafana cannot run here, so these limits come from its source."""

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
CASES = sorted((ROOT / 'tests' / 'alerts').glob('basic_*test.yml'))
RUNBOOK = 'https://wiki.example/runbook'


def rules_of(file):
    group, = yaml.safe_load(file.read_text())['groups']
    return group['rules']


def seconds(duration):
    return int(duration[:-1]) * {'s': 1, 'm': 60}[duration[-1]]


class GrafanaRulesTest(unittest.TestCase):
    PROMTOOL = 'promtool'

    def setUp(self):
        self.work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.file = self.work / 'grafana-alerts.yml'

    def configure(self, *options, status=0):
        """Returns what it says."""
        done = subprocess.run([RULES / 'configure', '--grafana', *options, self.work], capture_output=True, text=True)
        self.assertEqual(done.returncode, status, done.stderr)
        self.assertEqual(list(self.work.iterdir()), [] if status else [self.file])
        return done.stderr

    def promtool(self, *arguments):
        done = subprocess.run([self.PROMTOOL, *arguments], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        self.assertEqual(done.returncode, 0, done.stdout)
        return done.stdout

    def make_loadable(self):
        """Before 2.53, Prometheus does not know query_offset. long_other_programs.py loads the file as it is."""
        self.file.write_text(self.file.read_text().replace('    query_offset: 0s\n', ''))

    def cases(self):
        """The texts of the basic alerts' tests, for this file and its interval."""
        group, = yaml.safe_load(self.file.read_text())['groups']
        self.assertGreaterEqual(len(CASES), 3)
        for case in CASES:
            text = case.read_text().replace('../../deploy/prometheus/basic.rules.yml', str(self.file))
            text = text.replace('evaluation_interval: 15s', f'evaluation_interval: {group["interval"]}')
            yield re.sub(r'\d+ nodes of cluster', 'Several nodes of cluster', text)

    def assert_passes(self, text):
        (self.work / 'case.yml').write_text(text)
        self.promtool('test', 'rules', self.work / 'case.yml')

    def test_it_has_the_basic_alerts_with_times_that_grafana_accepts(self):
        self.configure()
        group, = yaml.safe_load(self.file.read_text())['groups']
        self.assertEqual(group.keys(), {'name', 'interval', 'query_offset', 'rules'})
        self.assertEqual((seconds(group['interval']) % 10, group['query_offset']), (0, '0s'))
        for rule, basic in zip(group['rules'], rules_of(RULES / 'basic.rules.yml'), strict=True):
            self.assertNotIn('keep_firing_for', rule)  # Grafana ignores it for a series that has ended
            self.assertEqual(rule | {'annotations': None}, basic | {'annotations': None})
            self.assertGreaterEqual(seconds(rule.get('for', '1m')), seconds(group['interval']))

    def test_its_templates_use_only_the_labels(self):
        for options in ([], ['--runbook-url', RUNBOOK]):
            self.configure(*options)
            texts = [text for rule in rules_of(self.file) for text in (rule['annotations'] | rule['labels']).values()]
            actions = ' '.join(re.findall('{{(.*?)}}', ' '.join(texts)))
            names = set(re.sub(r'".*?"|(?<=\$labels)\.\w+', '', actions).split())
            self.assertEqual(names - {'if', 'else', 'end', 'reReplaceAll'}, {'$labels'})  # as in Prometheus

    def test_with_a_runbook_each_alert_links_to_it(self):
        self.assertEqual(self.configure('--runbook-url', RUNBOOK), '')
        for rule in rules_of(self.file):
            self.assertEqual(rule['annotations']['runbook_url'], f'{RUNBOOK}#{rule["alert"].lower()}')

    def test_without_one_the_manual_says_which_alerts_lack_a_link(self):
        self.configure()
        links = [(rule['labels']['severity'], 'runbook_url' in rule['annotations']) for rule in rules_of(self.file)]
        self.assertEqual((links.count(('critical', True)), links.count(('warning', False))), (0, 3))
        self.assertIn('critical alerts and three warnings have no link', (ROOT / 'docs/basic-alerts.md').read_text())

    def test_it_names_what_it_cannot_do(self):
        self.assertIn("not '/runbook.html'", self.configure('--runbook-url', '/runbook.html', status=2))
        self.assertIn('--keep-label', self.configure('--keep-label', 'env', status=2))
        self.assertIn('no link to the runbook', self.configure())

    def test_a_job_of_any_name_is_watched(self):
        self.configure('--job', 'ha')
        down, = (rule for rule in rules_of(self.file) if rule['alert'] == 'CorosyncExporterDown')
        self.assertEqual(down['expr'], 'up{job="ha"} == 0')

    def test_it_passes_the_cases_of_the_basic_alerts(self):
        self.configure()
        self.make_loadable()
        for text in self.cases():
            self.assert_passes(re.sub(r' *runbook_url: /consoles/.*\n', '', text))

    def test_no_alert_changes_the_name_of_its_metric(self):
        """Grafana would end the alert, and begin another one."""
        self.configure()
        self.make_loadable()
        document = yaml.safe_load(self.file.read_text())
        for rule in document['groups'][0]['rules']:
            rule['expr'] = f'label_replace({rule["expr"]}, "metric", "$1", "__name__", "(.*)")'
        self.file.write_text(json.dumps(document))
        names = 'count by (alertname, scope) (group by (alertname, scope, metric) (last_over_time(ALERTS[1d])))'
        for text in self.cases():
            case = yaml.load(text, yaml.BaseLoader)  # 0x80 is no number
            for test in case['tests']:
                checks = test.pop('alert_rule_test', []) + test.get('promql_expr_test', [])
                test['promql_expr_test'] = [{'expr': f'{names} > 1', 'eval_time': check['eval_time']}
                                            for check in checks]
            self.assert_passes(json.dumps(case))


if __name__ == '__main__':
    if not shutil.which('promtool'):
        print("skipped: promtool is not installed (Debian's package prometheus)")
        sys.exit(77)
    unittest.main()
