#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The playbook takes no target out of targets.yml unasked. long_disturbed.py shows it with a real Prometheus."""

import importlib.util
import json
import os
import pathlib
import shutil
import sys
import tempfile
import unittest

if not (importlib.util.find_spec('yaml') and shutil.which('ansible-playbook')):
    print('skipped: needs deploy/packages ansible')
    sys.exit(77)

from playbook import ANSIBLE, RETIRE, Run

sys.path.insert(0, str(ANSIBLE / 'roles/corosync_prometheus/filter_plugins'))
from prometheus_targets import leaving

HEADER = '# Written by the Ansible role corosync_prometheus, which undoes your changes.\n'


def text(**clusters: str) -> str:
    """Each letter is a target. Those of `none` have no label."""
    return HEADER + ''.join(f'- targets: ["{node}:1"]\n' + f'  labels: {{cluster: "{label}"}}\n' * (label != 'none')
                            for label, nodes in clusters.items() for node in nodes)


class ComparisonTest(unittest.TestCase):
    def assert_leaving(self, old: str, new: str, nodes: str) -> None:
        self.assertEqual(leaving(old, new), {'targets': [f'{node}:1' for node in nodes], 'is_known': True},
                         f'{old}\n{new}')

    def test_one_of_two_inventories_without_a_label(self) -> None:
        self.assert_leaving(text(none='pqrs'), text(none='pq'), 'rs')

    def test_another_inventory_with_the_same_label(self) -> None:
        self.assert_leaving(text(production='pq'), text(production='rs'), 'pq')

    def test_one_of_two_inventories_whose_label_has_applied_to_both(self) -> None:
        self.assert_leaving(text(b='pqrs'), text(b='rs'), 'pq')

    def test_a_single_node(self) -> None:
        self.assert_leaving(text(a='pqr', b='st'), text(a='pq', b='st'), 'r')

    def test_a_new_address_or_port(self) -> None:
        for target in ('s:1', 'p:10'):
            self.assert_leaving(text(a='pq'), text(a='pq').replace('p:1', target), 'p')

    def test_nodes_come_and_labels_change(self) -> None:
        for old in ('a', 'none'):
            for new in ('a', 'b', 'none'):
                for nodes in ('pqr', 'rqp', 'pqrs'):
                    self.assert_leaving(text(**{old: 'pqr'}, c='t'), text(**{new: nodes}, d='tu'), '')

    def test_a_file_without_targets_loses_none(self) -> None:
        for old in ('', HEADER, '[]', '- targets: []\n  labels: {cluster: a}\n', '- labels: {cluster: a}\n',
                    'null', '- targets: ~'):
            self.assert_leaving(old, text(b='r'), '')

    def test_an_edited_file_reads_like_a_clean_one(self) -> None:
        for old in ('\ufeff' + text(a='pq').replace('\n', '\r\n'), text(a='pq') + '---\n', text(a='pq') + '...\n',
                    '---\n' + text(a='pq') + '# - targets: [r:1]\n', text(a='pq', b='q'),
                    '- labels:\n    cluster: 1\t# one\n  targets:\n    - p:1\n    - q:1',
                    '- {targets: [p:1], labels: null}\n- {targets: [q:1], labels: {since: 2026-02-30, sign: =}}',
                    '- {targets: [p:1], labels: &all {cluster: 1, rack: ~}}\n- {targets: [q:1], labels: {<<: *all}}'):
            self.assert_leaving(old, text(b='pq'), '')
            self.assert_leaving(old, text(b='r'), 'pq')

    def test_a_damaged_file_is_not_taken_for_an_empty_one(self) -> None:
        for old in (text(a='pq').replace('- targets: ["p:1"]\n', ''), text(a='pq')[:-5], 'targets: [p:1]', '- p:1',
                    '- targets: p:1', '- targets: [[p:1]]', '- target: [p:1]', text(a='pq') + '# gr\udcfcn'):
            self.assertFalse(leaving(old, text(a='pq'))['is_known'], ascii(old))


class TasksTest(unittest.TestCase):
    def test_only_the_variable_lets_targets_leave(self) -> None:
        work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (work / 'inventory').write_text('[corosync]\na1\n[prometheus]\nsound\ndamaged\n')
        (work / 'check.yml').write_text(json.dumps([{'hosts': 'prometheus', 'gather_facts': False, 'tasks': [
            {'include_role': {'name': str(ANSIBLE / 'roles/corosync_prometheus'), 'tasks_from': 'check_targets'}}]}]))
        for host, content in (('sound', '- targets: [a1:10056, a2:10056, b1:10056]'), ('damaged', '- targets: [')):
            (work / host / 'corosync').mkdir(parents=True)
            (work / host / 'corosync/targets.yml').write_text(content)

        kept, retired = (Run(work / 'inventory', '--connection=local', '-e', f'{RETIRE}={value}',
                             playbook=work / 'check.yml', ansible_python_interpreter=sys.executable,
                             ansible_pipelining=True,
                             corosync_prometheus_config_file=f'{work}/{{{{ inventory_hostname }}}}/prometheus.yml')
                         for value in ('false', 'true'))
        self.assertRegex(kept.output, rf'fatal: \[sound\].*them: a2:10056, b1:10056\. .*-i a -i b.*-e {RETIRE}=true')
        self.assertRegex(kept.output, rf'fatal: \[damaged\].*no valid list.*-i a -i b.*-e {RETIRE}=true')
        self.assertFalse(retired.has_failed, retired.output)
        self.assertIn('no more alerts for these targets: a2:10056, b1:10056.', retired.output)

    def test_the_advice_to_move_the_targets_asks_for_all_inventories(self) -> None:
        """Without the old file, nothing stops a run that lacks an inventory."""
        work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (work / 'inventory').write_text('[corosync]\na1\n[prometheus]\nmonitor\n')
        (work / 'corosync').mkdir()
        (work / 'corosync/targets.yml').write_text('- targets: [a1:10056, b1:10056]')
        (work / 'systemctl').write_text('#!/bin/sh\necho ActiveState=active; echo CanReload=yes\n')
        (work / 'systemctl').chmod(0o755)

        run = Run(work / 'inventory', '--check', '--connection=local', '--limit=prometheus',
                  prefix=['env', f'PATH={work}:{os.environ["PATH"]}'], ansible_become=False,
                  ansible_python_interpreter=sys.executable, ansible_pipelining=True,
                  corosync_prometheus_config_file=f'{work}/prometheus.yml')
        self.assertRegex(run.output, r'fatal: \[monitor\].*targets\.yml\. Move them.*all inventories.*-i a -i b')


if __name__ == '__main__':
    unittest.main()
