#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The manual's routes, copied into the shipped alertmanager.yml: amtool says where each shipped alert then goes."""

import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import textwrap
import unittest

try:
    import yaml
except ImportError:
    print('skipped: python3-yaml is not installed')
    sys.exit(77)

ROOT = pathlib.Path(__file__).resolve().parents[2]
EXAMPLES = ROOT / 'deploy' / 'prometheus'
ALERTS = {(rule['alert'], rule['labels']['severity'])
          for group in yaml.safe_load((EXAMPLES / 'corosync.alerts.rules.yml').read_text())['groups']
          for rule in group['rules'] if 'alert' in rule}
RECEIVERS = {'critical': 'pager', 'warning': 'team', 'info': 'nobody'}

MISSING = 'CorosyncMemberMissing', 'warning'
UNREACHABLE = 'CorosyncExporterDown', 'warning'
AT_RISK = 'CorosyncQuorumAtRisk', 'warning'
# Other alerts get all labels of a node, so that a route which is too wide catches them.
LACKS = {MISSING: {'instance'}, AT_RISK: {'instance', 'node'},
         ('CorosyncExporterDown', 'critical'): {'instance', 'node'}}


def blocks(document, heading):
    section = re.split(r'\n#+ ', (ROOT / 'docs' / document).read_text().split(f'# {heading}\n')[1])[0]
    return [textwrap.dedent(text) for text in re.findall(r'(?ms)^ *```\w+\n(.*?)^ *```$', section)]


def pasted(lines, configuration):
    """As text, so that the indentation must fit, too."""
    routes, _, receivers = lines.removeprefix('route:\n  routes:\n').partition('receivers:\n')
    return (configuration.replace('\n  routes:\n', f'\n  routes:\n{routes}')
            .replace('\nreceivers:\n', f'\nreceivers:\n{receivers}'))


class RouteCase(unittest.TestCase):
    def setUp(self):
        self.file = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())) / 'alertmanager.yml'
        self.file.write_text(pasted(self.ROUTES, (EXAMPLES / 'alertmanager.yml').read_text()))

    def receiver(self, **labels):
        done = subprocess.run(['amtool', 'config', 'routes', 'test', f'--config.file={self.file}',
                               *map('='.join, labels.items())], capture_output=True, text=True)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout.strip()

    def diverted(self, cluster, node):
        """The alerts about this node that miss the receiver of their severity, and where they go."""
        found = {}
        for name, severity in ALERTS:
            labels = {'job': 'corosync', 'cluster': cluster, 'node': node, 'instance': f'{node}:10056'}
            for label in LACKS.get((name, severity), ()):
                del labels[label]
            if (receiver := self.receiver(alertname=name, severity=severity, **labels)) != RECEIVERS[severity]:
                found[name, severity] = receiver
        return found


class MostlyOffTest(RouteCase):
    ROUTES, = blocks('small-sites.md', 'One node is off most of the time')

    def test_only_three_warnings_about_the_node_are_discarded(self):
        self.assertEqual(self.diverted('production', 'node3'), dict.fromkeys([MISSING, UNREACHABLE, AT_RISK], 'nobody'))

    def test_its_exporter_need_never_have_answered(self):
        self.assertEqual(self.receiver(alertname='CorosyncExporterDown', severity='warning', instance='node3:10056'),
                         'nobody')

    def test_other_nodes_still_notify(self):
        self.assertEqual(self.diverted('production', 'node2'), {AT_RISK: 'nobody'})

    def test_other_clusters_still_notify(self):
        for name, severity in (MISSING, AT_RISK):
            self.assertEqual(self.receiver(alertname=name, severity=severity, cluster='test', node='node3'), 'team')


class OneAlertTest(RouteCase):
    ROUTES, COMMAND = blocks('notifications.md', 'Turn off an alert')

    def reloads(self):
        command = self.COMMAND.replace('/etc/prometheus', str(self.file.parent)).replace('systemctl', 'echo')
        return 'reload' in subprocess.run(['sh', '-c', command], capture_output=True, text=True).stdout

    def test_only_that_alert_of_that_cluster_is_discarded(self):
        self.assertEqual(self.diverted('production', 'node1'), {('CorosyncLinkLatencyHigh', 'warning'): 'nobody'})
        self.assertEqual(self.diverted('test', 'node1'), {})

    def test_the_command_reloads_only_if_a_loss_of_quorum_still_notifies(self):
        self.assertTrue(self.reloads())
        too_wide = '    - {matchers: [cluster=production], receiver: nobody}\n'
        self.file.write_text(pasted(too_wide, self.file.read_text()))
        self.assertFalse(self.reloads())


class HeartbeatTest(RouteCase):
    ROUTES, RULES, _ = blocks('small-sites.md', 'Add a heartbeat')

    def test_the_service_gets_the_alert_of_the_rule_and_no_other(self):
        subprocess.run(['promtool', 'check', 'rules', '/dev/stdin'], input=self.RULES, text=True, check=True)
        rule, = yaml.safe_load(self.RULES)['groups'][0]['rules']
        self.assertEqual(self.receiver(alertname=rule['alert']), 'heartbeat')
        self.assertEqual(self.diverted('production', 'node1'), {})


if __name__ == '__main__':
    if not (shutil.which('promtool') and shutil.which('amtool')):
        print("skipped: promtool or amtool is not installed (Debian's packages prometheus and prometheus-alertmanager)")
        sys.exit(77)
    unittest.main()
