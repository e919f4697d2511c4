#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The silences of docs/maintenance.md, in real Alertmanager: which of the shipped alerts each one lets through."""

import json
import re
import shutil
import subprocess
import sys
import unittest

from test_chats import PROGRAM, ROOT, RULES, ChatCase

COMMANDS = re.findall(r'amtool .* silence add .*', (ROOT / 'docs' / 'maintenance.md').read_text())
ALERTS = {(rule['alert'], rule['labels']['severity']) for rule in RULES if 'alert' in rule}
SPLITS = {('CorosyncSplitBrain', 'critical'), ('CorosyncSplitBriefly', 'warning')}


class SilencesTest(ChatCase):
    RECEIVERS = 'receivers: [{name: pager}, {name: team}, {name: nobody}]\n'

    def passing(self, command):
        subprocess.run(['sh', '-c', command.replace('localhost:9093', self.address)], check=True, capture_output=True)
        self.fire(*({'labels': {'alertname': name, 'severity': severity, 'cluster': 'NAME'}}
                    for name, severity in ALERTS))
        listed = json.loads(subprocess.check_output(
            ['amtool', f'--alertmanager.url=http://{self.address}', '--output=json', 'alert', 'query', '--active',
             '--silenced', '--inhibited']))
        self.assertEqual(len(listed), len(ALERTS))
        return {(each['labels']['alertname'], each['labels']['severity'])
                for each in listed if not each['status']['silencedBy']}

    def test_that_for_the_work_on_a_node_hides_all_warnings_but_the_one_about_a_split(self):
        self.assertEqual(self.passing(COMMANDS[0]), SPLITS | {each for each in ALERTS if each[1] != 'warning'})

    def test_without_its_severity_it_hides_no_split_either(self):
        self.assertEqual(self.passing(COMMANDS[0].replace('severity=warning', '')), SPLITS)

    def test_nor_does_that_for_a_shutdown(self):
        self.assertEqual(self.passing(COMMANDS[1]), SPLITS)


if __name__ == '__main__':
    if not (shutil.which(PROGRAM) and shutil.which('amtool')):
        print(f'skipped: {PROGRAM} or amtool is not installed')
        sys.exit(77)
    unittest.main()
