#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A clean reboot of all nodes at once gets a warning, unless another alert tells. A reset of most gets a critical
alert. What only looks so gets neither."""

import importlib.util
import shutil
import sys
import unittest
from pathlib import Path

if not (importlib.util.find_spec('yaml') and shutil.which('promtool')):
    print('skipped: python3-yaml or promtool is not installed')
    sys.exit(77)

import evaluation
import notifications
from incident import STALE, Scripted, Watch, each

EXAMPLES = Path(__file__).resolve().parents[2] / 'deploy' / 'prometheus'
ALERTS = ('QuorumLostBriefly', 'QuorumLost', 'ClusterQuorumLost', 'ExporterDown', 'ClusterReset')
CLUSTERS = 2  # for each story, with other times of their scrapes
ALL = (1, 2, 3)
WARNING = 'QuorumLostBriefly of the cluster'


def reboot(nodes, seconds):
    return [*each(nodes, 'stop', 'stop_exporter'), seconds, *each(nodes, 'start_exporter', 'start')]


def reset(nodes, seconds, how='reset'):
    return [*each(nodes, how), seconds, *each(nodes, 'start_exporter', 'start')]


def with_counters(incident):
    """Its series, with the tokens since corosync started, and the stops of other nodes since the exporter started."""
    def times(action, nodes, end):
        return [time for time, steps in incident.steps.items() for node in nodes
                if (action, node) in steps and time <= end]

    def tokens(node, now):
        return now - max(times('start', [node], now), default=-86400)

    def leaves(node, now):
        start = max(times('start_exporter', [node], now), default=0)
        return sum(time > start for time in times('stop', incident.cluster.nodes.keys() - {node}, now))

    series = incident.series()
    for instance, node in incident.instances.items():
        labels = f'job="corosync",instance="{instance}",'
        for name, count in ((f'corosync_totem_messages_received_total{{{labels}message="token"}}', tokens),
                            (f'corosync_node_leaves_total{{{labels}node="others"}}', leaves)):
            series[name] = {time: STALE if value == STALE else count(node, time)
                            for time, value in series[f'corosync_quorate{{{labels}}}'].items()}
    return series


class RebootsCase(unittest.TestCase):
    INTERVAL, AWAY, END = 15, 45, 1920
    SHAPE = (3, 'majority')

    def groups(self, alerts=ALERTS):
        return evaluation.groups_of(EXAMPLES, alerts=alerts)

    def assert_fire(self, stories, groups=None, offline=range(0), scraped='', interval=None, clusters=CLUSTERS):
        """`stories`: {name: (steps, all warnings and critical alerts)}"""
        watch = Watch(interval or self.INTERVAL, self.END, range(0), interval or self.INTERVAL, offline=offline)
        groups = groups or self.groups()
        incidents = [Scripted(watch, number, f'{name}/{number}', stories[name][0], self.SHAPE)
                     for number, name in enumerate([*stories] * clusters)]
        series = {name: samples for one in incidents for name, samples in with_counters(one).items()
                  if scraped in name}
        fired = {one.name: set() for one in incidents}
        for alerts in evaluation.firing(groups, [group['name'] for group in groups], watch, series).values():
            for labels in alerts:
                if labels['severity'] != 'info':
                    fired[labels['cluster']].add(
                        labels['alertname'].removeprefix('Corosync') + ' of the cluster' * ('scope' in labels))
        for name, alerts in fired.items():
            with self.subTest(name):
                self.assertEqual(alerts, stories[name.partition('/')[0]][1])


class RebootsTest(RebootsCase):
    def test_only_a_reboot_of_all_that_nothing_else_tells_gets_the_warning(self):
        self.assert_fire({
            'all at once': (reboot(ALL, self.AWAY), {WARNING}),
            'long after a reset': ([*reset([1], 45), 1000, *reboot(ALL, self.AWAY)], {WARNING}),
            'in turn': ([step for node in ALL * 2 for step in (*reboot([node], 45), 2 * self.INTERVAL)], set()),
            'only the exporters': ([*each(ALL, 'stop_exporter'), self.AWAY, *each(ALL, 'start_exporter')], set()),
            'for minutes': (reboot(ALL, 280), {'ExporterDown'}),
            'only corosync': ([*each(ALL, 'stop'), 200, *each(ALL, 'start')], {'ClusterQuorumLost'}),
            'by a reset': (reset(ALL, self.AWAY), {'ClusterReset'})})


class RollbacksTest(RebootsCase):
    END = 1500

    def test_only_machines_that_were_down_together_are_a_reset_of_the_cluster(self):
        self.assert_fire({
            'in turn': ([step for node in ALL for step in (*reset([node], 45, 'roll_back'), 3 * self.INTERVAL)], set()),
            'all at once': (reset(ALL, 45, 'roll_back'), {'ClusterReset'}),
            'a power cut of 5 s': (reset(ALL, 5), {'ClusterReset'}),
            'a power cut after a rollback': ([*reset([1], 45, 'roll_back'), 200, *reset([1, 2], 5)], {'ClusterReset'})},
            self.groups(['ClusterReset']))


class RollbacksEachMinuteTest(RollbacksTest):
    INTERVAL = 60


class RollbacksInVmalertTest(RollbacksEachMinuteTest):
    def groups(self, alerts):
        return evaluation.late(super().groups(alerts))


class EachResetTest(unittest.TestCase):
    FILES = evaluation.FILES
    GROUP_WAIT = 30

    def notified(self, steps, claims_late=False):
        """The label `resets` of each CorosyncHostReset that lasts until Alertmanager notifies."""
        watch = Watch(15, 1800, range(0), 15)
        series = Scripted(watch, 0, 'east', steps).series()
        for name, samples in list(series.items()):
            if claims_late and name.startswith('corosync_host_resets_in_a_row'):
                series[name.replace('resets_in_a_row', 'last_reset_by_watchdog')] = dict(list(samples.items())[1:])
        groups = evaluation.groups_of(EXAMPLES, self.FILES, ['HostReset'])
        firing = evaluation.firing(groups, [group['name'] for group in groups], watch, series)
        return [alert.labels.get('resets') for alert in notifications.alerts_of(firing, watch, [])
                if alert.end - alert.start > self.GROUP_WAIT]

    def test_each_reset_of_a_loop_is_told(self):
        for away in (20, 200):
            self.assertEqual(self.notified([*reset([3], away), 120] * 3), [None, '2', '3'], away)

    def test_one_reset_is_one_alert_although_its_watchdog_claims_it_a_scrape_later(self):
        self.assertEqual(self.notified(reset([3], 45), claims_late=True), [None])

    def test_a_clean_reboot_does_not_repeat_it(self):
        self.assertEqual(self.notified([*reset([3], 45), 300, *reboot([3], 90)]), [None])


class EachResetWithBasicAlertsTest(EachResetTest):
    FILES = evaluation.BASIC


class PairTest(RebootsCase):
    """The newest scrapes of both nodes may fail, although one has always had quorum."""

    INTERVAL, END, SHAPE = 60, 2100, (2, 'two_node')
    IN_TURN = [*reboot([1], 45), 3, *reboot([2], 45)]

    def test_reboots_in_turn_are_no_outage_although_the_departures_count_as_many_as_before(self):
        self.assert_fire({'in turn': ([*self.IN_TURN, 960, *self.IN_TURN], set())}, clusters=16)

    def test_a_reboot_of_both_gets_the_warning_also_after_those(self):
        self.assert_fire({'both': ([*self.IN_TURN, 960, *reboot([1, 2], 120)], {WARNING})})


class SpecialCasesTest(RebootsCase):
    END = 1080

    def test_failed_scrapes_are_no_reboot(self):
        self.assert_fire({'quiet': ([], set()), 'one has rebooted': (reboot([1], 45), set()),
                          'two in turn': ([*reboot([1], 30), 30, *reboot([2], 30)], set()),
                          'the third has seen the loss': (reboot([1, 2], 2), {'QuorumLostBriefly'})},
                         offline=range(720, 720 + self.AWAY))

    def test_a_short_restart_of_corosync_on_all_nodes_counts_too(self):
        self.assert_fire({'an update': ([*each(ALL, 'stop'), 14, *each(ALL, 'start')], {WARNING})}, interval=5)

    def test_the_reboot_of_the_only_scraped_node_is_no_outage(self):
        self.assert_fire({'alone': (reboot([1], self.AWAY), set())}, scraped='-1:10056')

    def test_the_basic_alerts_miss_it_as_the_manual_says(self):
        self.assert_fire({'all at once': (reboot(ALL, 45), set())}, evaluation.groups_of(EXAMPLES, evaluation.BASIC))


class EachMinuteTest(RebootsTest):
    INTERVAL, AWAY = 60, 120


class VmalertTest(RebootsTest):
    def groups(self):
        return evaluation.late(super().groups())


if __name__ == '__main__':
    unittest.main()
