#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The playbook takes no whole cluster out of targets.yml. long_disturbed.py shows it with a real Prometheus."""

import importlib.util
import json
import pathlib
import shutil
import sys
import tempfile
import unittest

if not (importlib.util.find_spec('yaml') and shutil.which('ansible-playbook')):
    print('skipped: needs deploy/packages ansible')
    sys.exit(77)

from playbook import ANSIBLE, Run

sys.path.insert(0, str(ANSIBLE / 'roles/corosync_prometheus/filter_plugins'))
from prometheus_targets import dropped

HEADER = '# Written by the Ansible role corosync_prometheus, which undoes your changes.\n'


def text(**clusters):
    """Each letter is a target. Those of `none` have no label."""
    return HEADER + ''.join(f'- targets: ["{node}:1"]\n' + f'  labels: {{cluster: "{label}"}}\n' * (label != 'none')
                            for label, nodes in clusters.items() for node in nodes)


class ComparisonTest(unittest.TestCase):
    def assert_dropped(self, old, new, *lines):
        self.assertEqual(dropped(old, new), {'lines': list(lines), 'problem': ''}, f'{old}\n{new}')

    def test_each_cluster_that_leaves_is_named(self):
        self.assert_dropped(text(a='pq', b='rs', c='t', none='uv'), text(b='rs', d='w'),
                            'without the label cluster: u:1, v:1', 'cluster a: p:1, q:1', 'cluster c: t:1')

    def test_other_targets_without_a_label_are_another_cluster(self):
        self.assert_dropped(text(none='pq'), text(none='rs'), 'without the label cluster: p:1, q:1')

    def test_a_node_that_moves_does_not_stand_for_its_cluster(self):
        self.assert_dropped(text(a='pqr'), text(b='rst'), 'cluster a: p:1, q:1')
        self.assert_dropped(text(a='pq'), text(b='qr'), 'cluster a: p:1')

    def test_nodes_come_and_go_and_labels_change(self):
        for old in ('a', 'none'):
            for new in ('a', 'b', 'none'):
                for nodes in ('pqr', 'pq', 'pqrs', 'pqs'):
                    self.assert_dropped(text(**{old: 'pqr'}, c='t'), text(**{new: nodes}, c='t', d='u'))

    def test_a_cluster_keeps_its_label_with_one_node_or_with_new_addresses(self):
        self.assert_dropped(text(a='pqr'), text(a='p'))
        self.assert_dropped(text(a='pqr'), text(a='stu'))

    def test_a_file_without_targets_loses_none(self):
        for old in ('', HEADER, '[]', '- targets: []\n  labels: {cluster: a}\n', '- labels: {cluster: a}\n',
                    'null', '- targets: ~'):
            self.assert_dropped(old, text(b='r'))

    def test_an_edited_file_reads_like_a_clean_one(self):
        for old in ('\ufeff' + text(**{'1': 'pq'}).replace('\n', '\r\n'), text(**{'1': 'pq'}) + '---\n',
                    '- labels:\n    cluster: 1\t# one\n  targets:\n    - p:1\n    - q:1',
                    '- {targets: [p:1], labels: &all {cluster: 1, rack: ~}}\n- {targets: [q:1], labels: {<<: *all}}'):
            self.assert_dropped(old, text(**{'1': 'r'}))
            self.assert_dropped(old, text(b='r'), 'cluster 1: p:1, q:1')

    def test_null_is_no_label(self):
        self.assert_dropped('- {targets: [p:1], labels: null}\n- {targets: [q:1], labels: {cluster: ~}}', text(b='r'),
                            'without the label cluster: p:1, q:1')

    def test_a_damaged_file_is_not_taken_for_an_empty_one(self):
        for old, problem in ((text(a='pq').replace('- targets: ["p:1"]\n', ''), 'line 3 is no valid YAML'),
                             ('targets: [p:1]', 'it is no list'), ('- p:1', 'entry 1'), ('- targets: p:1', 'entry 1'),
                             (text(a='p') + '- labels: {cluster: [b]}', 'entry 2')):
            self.assertIn(problem, dropped(old, text(a='pq'))['problem'])


class TasksTest(unittest.TestCase):
    def test_the_way_on_that_the_message_names(self):
        work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name in 'ab':
            (work / name).write_text(f'[corosync]\n{name}[1:2] corosync_exporter_cluster={name}\n')
        (work / 'check.yml').write_text(json.dumps([{'hosts': 'localhost', 'gather_facts': False, 'tasks': [
            {'include_role': {'name': str(ANSIBLE / 'roles/corosync_prometheus'), 'tasks_from': 'check_targets'}}]}]))
        (work / 'corosync').mkdir()
        (work / 'corosync/targets.yml').write_text('- {targets: [a1:10056, a2:10056], labels: {cluster: a}}')

        def run(*arguments):
            return Run(work / 'b', *arguments, playbook=work / 'check.yml',
                       corosync_prometheus_config_file=str(work / 'prometheus.yml'))

        alone, both = run(), run('-i', work / 'a')
        self.assertTrue(alone.has_failed, alone.output)
        self.assertRegex(alone.output, 'cluster a: a1:10056, a2:10056.*delete their entries.*-i a -i b')
        self.assertFalse(both.has_failed, both.output)


if __name__ == '__main__':
    unittest.main()
