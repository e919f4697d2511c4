#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Faults happen to a pair in a seeded order. CorosyncSplitBriefly follows exactly those in which both nodes ran apart.

COROSYNC_EXPORTER_SEED=7 takes another order.
"""

import json
import os
import pathlib
import random
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import yaml
from prometheus import WithPrometheus
from waiting import wait_until

FILES = sorted((pathlib.Path(__file__).resolve().parents[2] / 'deploy/prometheus').glob('corosync.*.rules.yml'))
RULE, = (rule for file in FILES for group in yaml.safe_load(file.read_text())['groups'] for rule in group['rules']
         if rule.get('alert') == 'CorosyncSplitBriefly')
SEED = int(os.environ.get('COROSYNC_EXPORTER_SEED', 1))
PORT = 9000


def address(node):
    return f'10.77.0.{node}:{PORT}'


class PairTest(WithPrometheus, case.ClusterCase):
    """Prometheus runs on node 1, so it does not see the other side of a cut."""

    NODES = 2
    CONF = {'quorum': {'two_node': 1}}

    def cut(self, node):
        self.lab.cut(node)

    def cut_one_way(self, node):
        self.lab.lose(node, 100)
        wait_until(lambda: all(self.lab.logged_members(one) == {one} for one in self.lab.nodes), case.RETURN_SECONDS,
                   'each node is alone')

    def pause(self, node):
        self.lab.freeze(node)

    def crash(self, node):
        self.lab.kill(node)

    def fence(self, node):
        self.lab.cut(node)
        self.exporters[node].kill()
        self.lab.kill(node)
        self.watch(node)

    def restart_in_turn(self, node):
        self.lab.stop(node)
        self.settle()
        self.lab.stop(3 - node)

    def watch(self, node):
        self.exporters[node] = self.start_exporter(node, f'--web.listen-address={address(node)}')

    def settle(self):
        """Ends the fault, and waits until Prometheus has scraped the new ring from both nodes. Returns that ring."""
        self.lab.mend()
        ring = self.lab.status(1).ring_sequence
        seen = (f'corosync_ring_sequence == {ring} and on (instance) corosync_votequorum_flag '
                'and on (instance) instance:corosync_target:info{node_id!=""}')
        wait_until(lambda: self.query(seen) == [ring] * 2, 2 * case.RETURN_SECONDS, 'Prometheus has the new ring')
        return ring

    def test_the_warning_follows_each_split_and_no_other_fault(self):
        self.exporters = {}
        for node in self.lab.nodes:
            self.watch(node)
        self.start_prometheus(json.dumps({
            'global': {'scrape_interval': '1s', 'evaluation_interval': '1s'}, 'rule_files': list(map(str, FILES)),
            'scrape_configs': [{'job_name': 'corosync',
                                'static_configs': [{'targets': list(map(address, self.lab.nodes))}]}]}))
        self.settle()
        self.assertEqual(self.query(RULE['expr']), [])

        dice = random.Random(SEED)
        splits, others = [self.cut, self.cut_one_way, self.pause], [self.crash, self.fence, self.restart_in_turn]
        steps = []
        for fault in dice.sample(splits + others, 6):
            node = dice.choice(list(self.lab.nodes))
            steps.append(f'{fault.__name__} {node}')
            fault(node)
            ring = self.settle()
            # The alert itself goes on for two minutes, so its expression is asked.
            rings = self.query(f'corosync_node_rejoin_ring and on () ({RULE["expr"]})')
            self.assertEqual(rings, [ring, ring] if fault in splits else [], steps)
            if fault in splits:
                wait_until(lambda: self.query('ALERTS{alertname="CorosyncSplitBriefly", cluster="lab"}'),
                           case.RETURN_SECONDS, 'the alert fires')


if __name__ == '__main__':
    case.main('prometheus')
