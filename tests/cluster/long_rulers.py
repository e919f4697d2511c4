#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Tests from a fault to its page and its end, where others than a scraping Prometheus evaluate the rules.

It prints the delays. COROSYNC_EXPORTER_BESIDE=DIR also prints those of the rules in DIR.
"""

import concurrent.futures
import contextlib
import dataclasses
import functools
import os
import pathlib
import sys
import tempfile
import time
import unittest

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import rulers
from tower import Tower
from waiting import wait_until
from watched import WatchedCluster

FULL = ('corosync.recording.rules.yml', 'corosync.alerts.rules.yml')

# Until vmalert, at its default interval, has named the nodes and has seen their quorum.
WELL_SECONDS = 480
# The longest wait for a page or for its end. The time in which a second page must not come is as long.
LIMIT_SECONDS = 400
AGENTS_SECONDS = 90


@dataclasses.dataclass(frozen=True)
class Fault:
    name: str
    full: str  # the alert that pages
    basic: str
    cut: tuple = ()
    off: tuple = ()
    has_agents: bool = False  # one on each node
    cluster: dict = dataclasses.field(default_factory=dict)


FAULTS = [
    Fault('all apart', 'CorosyncClusterQuorumLost', 'CorosyncQuorumLost', cut=(1, 2, 3)),
    Fault('one cut off', 'CorosyncQuorumLost', 'CorosyncQuorumLost', cut=(3,)),
    Fault('split', 'CorosyncSplitBrain', 'CorosyncSplitBrain', cut=(2,),
          cluster={'nodes': 2, 'conf': {'quorum': {'two_node': 1}}}),
    Fault('all off', 'CorosyncExporterDown', 'CorosyncQuorumLost', off=(1, 2, 3)),
    Fault('two off with their agents', 'CorosyncClusterQuorumLost', 'CorosyncQuorumLost', off=(2, 3), has_agents=True),
]


def _with_full_rules(name, directory, port):
    files = [directory / file for file in FULL]
    return [rulers.Receiver(f'{name}, Prometheus', files, port),
            rulers.Vmalert(f'{name}, vmalert at 15 s', files, port + 10,
                           '-evaluationInterval=15s', '-external.label=ruler=a'),
            rulers.Vmalert(f'{name}, vmalert at 1 m', files, port + 20)]


def _pages(ruler, fault, status='firing'):
    return [bell for bell in ruler.receivers.bells(status)
            if bell.receiver == 'pager' and bell.labels['cluster'] == fault.name]


class RulersTest(unittest.TestCase):
    def setUp(self):
        rulers.install()
        self.cleanup = self.enterContext(contextlib.ExitStack())
        self.work = pathlib.Path(self.cleanup.enter_context(tempfile.TemporaryDirectory()))
        self.tower = Tower()
        self.cleanup.callback(self.tower.stop)
        self.full = _with_full_rules('full', rulers.EXAMPLES, 9100)
        self.basic = rulers.Vmalert('basic, vmalert at 15 s', [rulers.EXAMPLES / 'basic.rules.yml'], 9200,
                                    '-evaluationInterval=15s')
        self.judged = [*self.full, self.basic]
        beside = os.environ.get('COROSYNC_EXPORTER_BESIDE')
        self.all = self.judged + (_with_full_rules('beside', pathlib.Path(beside), 9300) if beside else [])
        for number, ruler in enumerate(self.all):
            ruler.start(self.cleanup, self.tower, self.work / f'ruler-{number}')

    def start_cluster(self, number, fault):
        cluster = WatchedCluster(self.tower, number, self.work / f'cluster-{number}', **fault.cluster)
        self.cleanup.callback(cluster.down)
        cluster.up(lambda cluster: None)
        return cluster

    def start_agent(self, fault, cluster, node):
        return rulers.start_agent(
            cluster.cleanup, functools.partial(cluster.lab.command, node), cluster.work / f'agent-{node}',
            {fault.name: [cluster.targets()[node - 1]]}, self.all)

    def play(self, fault, cluster):
        """Returns when the fault began, and when its repair did."""
        agents = {node: self.start_agent(fault, cluster, node) for node in cluster.lab.nodes if fault.has_agents}
        time.sleep(WELL_SECONDS)
        struck = time.time()
        for node in fault.cut:
            cluster.lab.cut(node)
        for node in fault.off:
            if agents:
                agents[node].kill()
            cluster.switch_off(node)
        time.sleep(LIMIT_SECONDS)
        repaired = time.time()
        for node in fault.cut:
            cluster.lab.heal(node)
        for node in fault.off:
            cluster.boot(node)
            if agents:
                self.start_agent(fault, cluster, node)
        return struck, repaired

    def test_each_fault_pages_once_until_it_is_over(self):
        clusters = [self.start_cluster(number, fault) for number, fault in enumerate(FAULTS, start=1)]
        central = {fault.name: cluster.targets() for fault, cluster in zip(FAULTS, clusters) if not fault.has_agents}
        rulers.start_agent(self.cleanup, self.tower.command, self.work / 'agent', central, self.all)
        with concurrent.futures.ThreadPoolExecutor(len(FAULTS)) as pool:
            times = list(pool.map(self.play, FAULTS, clusters))
        for ruler in self.all:
            print(f'\n{ruler.name}:', *(f'{fault.name} {bell.time - struck:.0f} s ({bell.labels["alertname"]})'
                                        for fault, (struck, _) in zip(FAULTS, times)
                                        for bell in _pages(ruler, fault)[:1]), sep='\n  ', flush=True)
        for ruler in self.judged:
            for fault, (struck, repaired) in zip(FAULTS, times):
                with self.subTest(ruler.name, fault=fault.name):
                    self.assert_one_page(ruler, fault, struck, repaired)
            self.assertEqual(ruler.failures(), [])

    def assert_one_page(self, ruler, fault, struck, repaired):
        """The alerts of several nodes are one page, because Alertmanager groups them. Each basic rule may page once."""
        wait_until(lambda: len(_pages(ruler, fault, 'resolved')) >= len(_pages(ruler, fault)), LIMIT_SECONDS,
                   'all pages are resolved')
        pages = _pages(ruler, fault)
        self.assertEqual({bell.labels['alertname'] for bell in pages},
                         {fault.basic if ruler is self.basic else fault.full})
        self.assertEqual(len(pages), len({(bell.labels.get('instance'), bell.labels.get('scope')) for bell in pages}),
                         pages)
        self.assertTrue(all(struck < bell.time < repaired for bell in pages), pages)
        self.assertGreater(_pages(ruler, fault, 'resolved')[0].time, repaired)
        if fault.has_agents and isinstance(ruler, rulers.Receiver):
            self.assertLess(pages[0].time - struck, AGENTS_SECONDS)


if __name__ == '__main__':
    case.main('prometheus', 'prometheus-alertmanager', 'mmdebstrap')
