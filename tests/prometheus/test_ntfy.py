#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The manual's receivers for ntfy, with real Alertmanager and real ntfy, in the cases of the chats.
Debian 12 has no ntfy, so this fetches conda-forge's."""

import json
import os
import re
import shutil
import subprocess
import sys
import unittest
import urllib.request

import test_chats
from chats import plain_message
from test_chats import EXAMPLES, PROGRAM, ROOT, alert, block, wait_until, yaml

VERSION = '2.21.0'
PREFIX = ROOT / 'build' / f'ntfy-{VERSION}'
NTFY = PREFIX / 'bin' / 'ntfy'
RULES = [rule for file in ('corosync.alerts.rules.yml', 'basic.rules.yml')
         for group in yaml.safe_load((EXAMPLES / file).read_text())['groups'] for rule in group['rules']
         if 'alert' in rule and rule['labels']['severity'] != 'info']
LONG_NAME = 'n' * 80


def alerts_of(number, rule):
    """From 32 nodes, as Prometheus sends them. Each name in them is long, and a text has its first variant."""
    annotations = {key: re.sub(r'{{ \$labels\.(instance|cluster|node) }}', LONG_NAME,
                               re.sub('{{- else.*?{{ end }}', '', text))
                   for key, text in rule['annotations'].items()}
    labels = rule['labels'] | {'alertname': rule['alert'], 'cluster': f'rule{number}.{LONG_NAME}'}
    return [{'labels': labels | {'instance': f'{node}.{LONG_NAME}:10056'}, 'annotations': annotations}
            for node in range(32)]


class NtfyTest(test_chats.SlackTest):
    RECEIVERS = block('ntfy', 'yaml')

    def start_service(self):
        address = f'127.0.0.1:{self.free_port()}'
        process = self.enterContext(subprocess.Popen(
            [NTFY, 'serve', f'--config={os.devnull}', f'--listen-http={address}',
             '--visitor-request-limit-exempt-hosts=127.0.0.1']))
        self.addCleanup(process.kill)
        return f'http://{address}'

    def messages(self):
        try:
            with urllib.request.urlopen(f'{self.url}/TOPIC/json?poll=1', timeout=60) as answer:
                return [json.loads(line) for line in answer]
        except OSError as error:
            self.fail(error)

    def received(self):
        return [plain_message(message['title'], message['message']) for message in self.messages()]

    def wait_for_each_rule(self, status, words):
        def have_arrived():
            titles = '\n'.join(message.title for message in self.received() if words in message.text)
            self.assertEqual([], [rule['alert'] for number, rule in enumerate(RULES)
                                  if f'{status}: {rule["alert"]} in rule{number}.' not in titles])
            return True
        wait_until(have_arrived, 30, f'each alert arrives as {status}')

    def test_each_alert_of_32_nodes_arrives_and_so_does_its_end(self):
        alerts = [alerts_of(number, rule) for number, rule in enumerate(RULES)]
        self.fire(*(one for group in alerts for one in group))
        self.wait_for_each_rule('FIRING', 'and 28 more')
        self.resolve(*(one for group in alerts for one in group[:16]))
        self.wait_for_each_rule('FIRING', 'and 12 more\nNo longer firing')
        self.resolve(*(one for group in alerts for one in group[16:]))
        self.wait_for_each_rule('RESOLVED', 'No longer firing')

    def test_only_a_critical_alert_has_the_highest_priority(self):
        self.fire(alert('CorosyncClusterQuorumLost'), alert('CorosyncQuorumAtRisk', cluster='other'))
        wait_until(lambda: len(self.messages()) == 2, 30, 'both arrive')
        self.assertEqual({message['title'].split()[-1]: message.get('priority') for message in self.messages()},
                         {'(critical)': 5, '(warning)': None})


if __name__ == '__main__':
    for tool in (PROGRAM, 'micromamba'):
        if not shutil.which(tool):
            print(f'skipped: {tool} is not installed')
            sys.exit(77)
    if not NTFY.exists():
        subprocess.run(['micromamba', 'create', '--yes', '--quiet', '--prefix', PREFIX, '--override-channels',
                        '--channel', 'conda-forge', f'ntfy={VERSION}'], check=True)
    unittest.main()
