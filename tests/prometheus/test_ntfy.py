#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The manual's receivers for ntfy, with real Alertmanager and real ntfy. Its message has the expression of each
alert, so a rule that grows may no longer fit. Debian 12 has no ntfy, so this fetches conda-forge's."""

import json
import os
import re
import shutil
import socket
import subprocess
import sys
import unittest
import urllib.parse
import urllib.request

from test_chats import EXAMPLES, PROGRAM, ROOT, ChatCase, block, wait_until, yaml

VERSION = '2.21.0'
PREFIX = ROOT / 'build' / f'ntfy-{VERSION}'
NTFY = PREFIX / 'bin' / 'ntfy'
RULES = [rule for file in ('corosync.alerts.rules.yml', 'basic.rules.yml')
         for group in yaml.safe_load((EXAMPLES / file).read_text())['groups'] for rule in group['rules']
         if 'alert' in rule and rule['labels']['severity'] != 'info']
LONG_NAME = 'n' * 80


def alerts_of(number, rule):
    """From 32 nodes, as Prometheus sends them. Each name in them is long, and a text has its first variant."""
    expression = ' '.join(re.sub('#.*', '', rule['expr']).split())
    annotations = {key: re.sub(r'{{ \$labels\.(instance|cluster|node) }}', LONG_NAME,
                               re.sub('{{- else.*?{{ end }}', '', text))
                   for key, text in rule['annotations'].items()}
    return [{'labels': rule['labels'] | {'alertname': rule['alert'], 'cluster': str(number),
                                         'instance': f'rule{number}.{node}.{LONG_NAME}:10056'},
             'annotations': annotations,
             'generatorURL': f'http://{LONG_NAME}:9090/graph?g0.expr={urllib.parse.quote_plus(expression)}&g0.tab=1'}
            for node in range(32)]


class NtfyTest(ChatCase):
    RECEIVERS = block('ntfy', 'yaml')

    def start_service(self):
        reserved = self.enterContext(socket.socket())  # ntfy does not say which free port it would choose
        reserved.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        reserved.bind(('127.0.0.1', 0))
        address = f'127.0.0.1:{reserved.getsockname()[1]}'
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

    def wait_for_each_rule(self, status):
        def have_arrived():
            messages = [message for message in self.messages() if f'Status: {status}' in message['message']]
            self.assertEqual([], [rule['alert'] for number, rule in enumerate(RULES) if not any(
                rule['alert'] in message['title'] and f'rule{number}.' in message['message'] for message in messages)])
            return True
        wait_until(have_arrived, 30, f'each alert arrives as {status}')

    def test_each_alert_of_32_nodes_arrives_and_so_does_its_end(self):
        alerts = [one for number, rule in enumerate(RULES) for one in alerts_of(number, rule)]
        self.fire(*alerts)
        self.wait_for_each_rule('Firing')
        self.resolve(*alerts)
        self.wait_for_each_rule('Resolved')

    def test_the_test_alert_needs_no_annotations(self):
        self.fire({'labels': {'alertname': 'CorosyncTest', 'severity': 'critical'}})
        self.assertIn('CorosyncTest', wait_until(self.messages, 30, 'it arrives')[0]['title'])


if __name__ == '__main__':
    for tool in (PROGRAM, 'micromamba'):
        if not shutil.which(tool):
            print(f'skipped: {tool} is not installed')
            sys.exit(77)
    if not NTFY.exists():
        subprocess.run(['micromamba', 'create', '--yes', '--quiet', '--prefix', PREFIX, '--override-channels',
                        '--channel', 'conda-forge', f'ntfy={VERSION}'], check=True)
    unittest.main()
