#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The receivers of docs/notifications.md and the shipped routes, in real Alertmanager with a mock of the chats."""

import itertools
import json
import pathlib
import re
import shutil
import socket
import subprocess
import sys
import tempfile
import threading
import unittest
import urllib.request

sys.path.insert(1, f'{sys.path[0]}/../harness')

try:
    import yaml
except ImportError:
    print('skipped: python3-yaml is not installed')
    sys.exit(77)

from chats import Chats, Message
from waiting import wait_until

ROOT = pathlib.Path(__file__).resolve().parents[2]
EXAMPLES = ROOT / 'deploy' / 'prometheus'
MANUAL = (ROOT / 'docs' / 'notifications.md').read_text(encoding='utf-8')
RULES = [rule for group in yaml.safe_load((EXAMPLES / 'corosync.alerts.rules.yml').read_text())['groups']
         for rule in group['rules']]
RUNBOOK = 'http://monitor:9090/consoles/corosync-runbook.html'
PROGRAM = 'prometheus-alertmanager'


def block(heading, language):
    return re.search(rf'(?ms)^#+ {heading}$.*?^```{language}\n(.*?)^```$', MANUAL)[1]


def alert(name, node=None, **labels):
    """With the severity and the description of its rule."""
    rule = next(rule for rule in RULES if rule.get('alert') == name)
    labels = {'alertname': name, 'job': 'corosync', 'cluster': 'lab'} | rule['labels'] | labels
    labels |= {'node': f'node{node}', 'node_id': str(node)} if node else {}
    description = re.sub(r'{{ \$labels\.(\w+) }}', lambda found: labels[found[1]], rule['annotations']['description'])
    return {'labels': labels, 'annotations': {'description': description, 'runbook_url': f'{RUNBOOK}#{name.lower()}'}}


def line(one):
    return f'• {one["annotations"]["description"]}'


class ChatCase(unittest.TestCase):
    def setUp(self):
        self.url = self.start_service()
        work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copy(EXAMPLES / 'corosync.tmpl', work)
        (work / 'alertmanager.yml').write_text(self.configuration(), encoding='utf-8')
        with open(work / 'log', 'w') as log:
            process = self.enterContext(subprocess.Popen(
                [PROGRAM, f'--config.file={work}/alertmanager.yml', f'--storage.path={work}',
                 '--web.listen-address=127.0.0.1:0', '--cluster.listen-address='], stderr=log))
        self.addCleanup(process.kill)
        self.address = wait_until(
            lambda: re.search(r'"Listening on" address=(\S+)\s', text := (work / 'log').read_text()) or self.fail(text),
            30, 'Alertmanager listens')[1]

    def start_service(self):
        self.chats = self.enterContext(Chats())
        threading.Thread(target=self.chats.serve_forever, args=[0.01]).start()
        self.addCleanup(self.chats.shutdown)
        return self.chats.url

    def free_port(self):
        """For a server that does not say which port it would choose. No other test gets this one."""
        reserved = self.enterContext(socket.socket())
        reserved.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        reserved.bind(('127.0.0.1', 0))
        return reserved.getsockname()[1]

    def with_address(self, text):
        return re.sub(r'https://[\w.]+', self.url, text) + f'global: {{telegram_api_url: "{self.url}"}}\n'

    def received(self):
        return self.chats.received

    def configuration(self):
        """As in step 3, but with the mock's address and short waits."""
        text = (EXAMPLES / 'alertmanager.yml').read_text()
        text = re.sub(r'(?m)^receivers:\n( .*\n)+', lambda _: self.RECEIVERS.replace('CHAT_ID', '1'), text)
        text = re.sub(r'(group_wait|group_interval): \w+', r'\1: 200ms', text)
        return self.with_address(text.replace('\nroute:\n', '\nroute:\n  group_wait: 200ms\n  group_interval: 200ms\n'))

    def fire(self, *alerts):
        urllib.request.urlopen(urllib.request.Request(
            f'http://{self.address}/api/v2/alerts', json.dumps(alerts).encode(), {'Content-Type': 'application/json'}),
            timeout=60).close()

    def resolve(self, *alerts):
        self.fire(*(one | {'endsAt': '2020-01-01T00:00:00Z'} for one in alerts))

    def wait_for(self, condition):
        """The first such message. Earlier ones may have only a part of the alerts, but none may be refused."""
        def arrived():
            for message in self.received():
                if isinstance(message, ValueError):
                    raise message
                if condition(message):
                    return message
            self.fail(self.received())
        return wait_until(arrived, 30, 'the message arrives')

    def assert_arrives(self, title, lines, link):
        self.wait_for(lambda message: message == Message(title, '\n'.join(lines), link))


class SlackDefaultsTest(ChatCase):
    RECEIVERS = '''receivers: [{name: pager}, {name: nobody},
        {name: team, slack_configs: [{api_url: 'https://hooks.slack.com/services/WEBHOOK'}]}]\n'''

    def test_the_title_names_the_alert_and_the_node(self):
        self.fire(alert('CorosyncQuorumAtRisk'), alert('CorosyncMemberMissing', 3))
        self.wait_for(lambda message: re.search('CorosyncMemberMissing lab .*node3', message.title))
        self.wait_for(lambda message: 'CorosyncQuorumAtRisk lab' in message.title)

    def test_the_nodes_of_one_alert_share_a_message(self):
        self.fire(alert('CorosyncMemberMissing', 2), alert('CorosyncMemberMissing', 3))
        self.wait_for(lambda message: message.title.startswith('[FIRING:2] CorosyncMemberMissing lab'))


class SlackTest(ChatCase):
    RECEIVERS = block('Slack', 'yaml')

    def test_the_manuals_example_and_its_end(self):
        title, text, link = block('The message', 'text').splitlines()
        self.fire(alert('CorosyncQuorumAtRisk'), missing := alert('CorosyncMemberMissing', 3))
        self.assert_arrives(title, [text], link)
        self.resolve(missing)
        self.assert_arrives(title.replace('FIRING', 'RESOLVED'), ['No longer firing:', text], link)

    def test_the_test_alert_needs_no_annotations(self):
        self.fire({'labels': {'alertname': 'CorosyncTest', 'severity': 'critical'}})
        self.assert_arrives('FIRING: CorosyncTest (critical)', ['• CorosyncTest critical'], '')

    def test_each_try_of_the_manuals_test_alert_arrives(self):
        command = re.search(r'amtool .* alert add .*', MANUAL)[0].replace('localhost:9093', self.address)
        for tries in (1, 2):
            subprocess.run(['sh', '-c', command], check=True)
            self.wait_for(lambda message: message.text.count('• CorosyncTest') == tries)

    def test_a_summary_stands_in_for_a_missing_description(self):
        for name, more, text in (('CorosyncA', {}, '• No <samples> *yet*. CorosyncA lab'),
                                 ('CorosyncB', {'description': 'Only this.'}, '• Only this.')):
            self.fire({'labels': {'alertname': name, 'cluster': 'lab'},
                       'annotations': {'summary': 'No <samples> *yet*.'} | more})
            self.assert_arrives(f'FIRING: {name} in lab', [text], '')

    def test_the_title_has_each_name_of_alerts_that_are_not_ours_once(self):
        alerts = [{'labels': {'alertname': name, 'severity': severity, 'instance': host}} for name, severity, host in (
            ('DiskFull', 'warning', 'a'), ('Disk', 'critical', 'b'), ('DiskFull', 'warning', 'c'), ('Hot (', '', 'd'))]
        self.fire(*alerts)
        self.wait_for(lambda message: message.title == 'FIRING: DiskFull, Disk, Hot (')
        self.resolve(alerts[1])
        self.wait_for(lambda message: message.title == 'FIRING: DiskFull, Hot (' and 'No longer' in message.text)

    def test_the_title_of_many_such_alerts_fits(self):
        self.fire(*({'labels': {'alertname': f'Other{number}'}} for number in range(100)))
        self.wait_for(lambda message: re.fullmatch('FIRING: Other0, Other1, .*…', message.title))

    def test_the_longest_title_fits(self):
        labels = {'cluster': 'c' * 255, 'severity': 's' * 255}
        alerts = [{'labels': labels | {'alertname': f'Other{number}'}} for number in range(100)]
        self.fire(*alerts)
        self.wait_for(lambda message: re.fullmatch(r'FIRING: Other0, .*… in c+… \(s+\)', message.title))
        self.resolve(*alerts)
        self.assertLessEqual(len(self.wait_for(lambda message: message.title.startswith('RESOLVED')).title), 256)

    def test_the_title_has_the_cluster_of_a_basic_alert(self):
        self.fire({'labels': {'alertname': 'CorosyncSplitBrain', 'severity': 'critical', 'cluster_name': 'lab'}})
        self.wait_for(lambda message: message.title == 'FIRING: CorosyncSplitBrain in lab (critical)')

    def test_a_name_stays_text(self):
        in_titles = {
            'hana_prod_1.köln-a': 'hana_prod_1.köln-a',
            '_a_ __b__c<d>&*': '_a? ?b?c?d???',
            '<!channel> <@1> [a](b) &amp; :smile:': '?!channel? ?@1? ?a?(b) ?amp; ?smile?',
            '`a` ~~b~~ ||c|| \\* "d" \'é\' {{ . }} %s $0': '?a? ??b?? ??c?? ?? "d" \'é\' {{ . }} %s $0',
            'a\nBcc b': 'a?Bcc b'}
        alerts = {shown: alert('CorosyncClusterQuorumLost', cluster=name) for name, shown in in_titles.items()}
        self.fire(*alerts.values())
        for shown, one in alerts.items():
            self.assert_arrives(f'FIRING: CorosyncClusterQuorumLost in {shown} (critical)', [line(one)],
                                one['annotations']['runbook_url'])

    def test_the_all_clear_comes_only_when_the_last_of_four_nodes_has_recovered(self):
        alerts = [alert('CorosyncQuorumLostBriefly', node, instance=f'node{node}:10056') for node in range(1, 5)]
        title, link = 'CorosyncQuorumLostBriefly in lab (warning)', alerts[0]['annotations']['runbook_url']
        self.fire(*alerts)
        self.assert_arrives(f'FIRING: {title}', [*map(line, alerts)], link)
        self.resolve(alerts[0])
        self.assert_arrives(f'FIRING: {title}', [*map(line, alerts[1:]), 'No longer firing:', line(alerts[0])], link)
        self.resolve(*alerts[1:3])
        self.wait_for(lambda message: message.text.startswith(f'{line(alerts[3])}\nNo longer firing:'))
        self.assertEqual({message.title for message in self.received()}, {f'FIRING: {title}'})
        self.resolve(alerts[3])
        self.wait_for(lambda message: message.title == f'RESOLVED: {title}' and line(alerts[3]) in message.text)

    def test_both_links_of_32_nodes_with_the_longest_names_fit_and_are_counted(self):
        alerts = [alert('CorosyncLinkDown', other, instance=f'{node:n>253}:10056', link=link, cluster='&*<' * 85)
                  for node, other in itertools.permutations(range(1, 33), 2) for link in '01']
        self.fire(*alerts)
        self.wait_for(lambda message: re.fullmatch(r'(• .*\n){4}… and 1980 more', message.text))
        self.resolve(*alerts[:1000])
        message = self.wait_for(lambda message: re.fullmatch(
            r'(• .*\n){4}… and \d+ more\nNo longer firing:\n(• .*\n){4}… and \d+ more', message.text))
        self.assertEqual(message.link, alerts[0]['annotations']['runbook_url'])


class TelegramTest(SlackTest):
    RECEIVERS = block('Telegram', 'yaml')


class DiscordTest(SlackTest):
    RECEIVERS = block('Discord', 'yaml')


if __name__ == '__main__':
    if not shutil.which(PROGRAM):
        print(f"skipped: {PROGRAM} is not installed (Debian's package of that name)")
        sys.exit(77)
    unittest.main()
