#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The file for Grafana in Prometheus 3, from Debian 14; the basic alerts in vmalert, from Debian 13; and the warning
for a healed split in both."""

import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

sys.path[1:1] = [f'{sys.path[0]}/../harness', f'{sys.path[0]}/../package']

import bootstrap
import rulers
import test_grafana_rules as grafana
import yaml

CASES = grafana.ROOT / 'tests' / 'alerts'


class Prometheus3Test(grafana.GrafanaRulesTest):
    @classmethod
    def setUpClass(cls):
        work = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.PROMTOOL = bootstrap.unpack('forky', work, 'promtool') / 'promtool'

    def make_loadable(self):
        pass

    def test_the_file_loads_as_it_is(self):
        self.assertIn('version 3.', self.promtool('--version'))
        for options in ([], ['--runbook-url', grafana.RUNBOOK]):
            self.configure(*options)
            self.promtool('check', 'rules', '--lint=all', '--lint-fatal', self.file)

    def test_only_a_healed_split_gets_its_warning(self):
        self.promtool('test', 'rules', CASES / 'split_test.yml')


class VmalertTest(unittest.TestCase):
    def assert_passes(self, name, group):
        """Translates a file for promtool, whose alerts are all in this group."""
        rulers.install()
        cases = yaml.load((CASES / name).read_text(), yaml.BaseLoader)  # 0x20 is no number here
        cases['rule_files'] = [str((CASES / file).resolve()) for file in cases['rule_files']]
        for case in cases['tests']:
            case['metricsql_expr_test'] = case.pop('promql_expr_test', [])
            for check in case.get('alert_rule_test', []):
                check['groupname'] = group
        with tempfile.NamedTemporaryFile('w', suffix='.yml') as file:
            yaml.safe_dump(cases, file)
            done = subprocess.run([rulers.PROGRAMS / 'vmalert-tool', 'unittest', '--files', file.name],
                                  stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        self.assertEqual(done.returncode, 0, done.stdout)

    def test_a_link_gets_the_default_port_if_the_instance_has_none(self):
        self.assert_passes('basic_ports_test.yml', 'corosync-basic')

    def test_the_basic_alerts(self):
        self.assert_passes('basic_test.yml', 'corosync-basic')

    def test_only_a_healed_split_gets_its_warning(self):
        self.assert_passes('split_test.yml', 'corosync-split-brain')


if __name__ == '__main__':
    if os.geteuid() != 0:
        print('skipped: needs root, to install Debian 13 into a directory')
        sys.exit(77)
    unittest.main()
