#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Prometheus is a guest of node 1, so its notifications may fail together with the cluster's network.

Alertmanager drops an alert that resolves meanwhile. So another one must still fire when the receiver is back.
"""

import collections
import shutil
import sys
import unittest
from pathlib import Path

try:
    import yaml
except ImportError:
    print('skipped: python3-yaml is not installed')
    sys.exit(77)

import evaluation
import notifications
from incident import Scripted, Watch

EXAMPLES = Path(__file__).resolve().parents[2] / 'deploy' / 'prometheus'
UPLINK_SECONDS = 8 * 60
RETRY_SECONDS = 60  # the group_interval of warnings


def each(action, *ids):
    return [(action, id) for id in ids]


SWITCH_OFF, SWITCH_ON = each('cut', 1, 2, 3), each('heal', 1, 2, 3)
STORIES = {
    'switch': [*SWITCH_OFF, 150, *SWITCH_ON],
    'long': [*SWITCH_OFF, 1000, *SWITCH_ON],
    'host': [('cut', 1), 150, ('heal', 1)],
    'other': [('cut', 3), 150, ('heal', 3)],
    'restart': [*SWITCH_OFF, 150, *each('stop', 1, 2, 3), 2, *each('start', 1, 2, 3), 20, *SWITCH_ON],
    'fenced': [('cut', 3), 150, ('reset', 3), 100, ('heal', 3), ('start_exporter', 3), 2, ('start', 3)],
    'unscraped': [('cut', 3), 150, ('stop_exporter', 2), 70, ('start_exporter', 2), ('heal', 3)],
    'reboot': [*SWITCH_OFF, 150, *SWITCH_ON, 400, ('stop', 3), ('stop_exporter', 3), 70, ('start_exporter', 3),
               ('start', 3)],
}


Outcome = collections.namedtuple('Outcome', 'is_paged warned lasting')


class FullRulesTest(unittest.TestCase):
    INTERVAL = 15
    GROUPS = evaluation.groups_of(EXAMPLES)

    @classmethod
    def setUpClass(cls):
        cls.guest = dict(cls.outcomes(1, 'switch', 'long', 'host', 'other', 'restart'))
        cls.outside = dict(cls.outcomes(None, 'switch', 'other', 'restart', 'fenced', 'unscraped', 'reboot'))

    @classmethod
    def outcomes(cls, host, *names):
        """All in one job. `warned` are the nodes of CorosyncQuorumLostBriefly, `lasting` the alerts that get out."""
        watch = Watch(cls.INTERVAL, 2400, range(0), cls.INTERVAL, host=host)
        incidents = [Scripted(watch, number, name, STORIES[name]) for number, name in enumerate(names)]
        firing = evaluation.firing(cls.GROUPS, [group['name'] for group in cls.GROUPS], watch,
                                   {name: samples for one in incidents for name, samples in one.series().items()})
        inhibitions = yaml.safe_load((EXAMPLES / 'alertmanager.yml').read_text())['inhibit_rules']
        alerts = notifications.alerts_of(firing, watch, inhibitions)
        for one in incidents:
            own = [alert for alert in alerts if alert.told is not None and alert.severity != 'info'
                   and (alert.labels.get('cluster') == one.name or alert.labels.get('instance') in one.instances)]
            uplink = max(time for time, second in enumerate(one.truth) if len(second.quorate) < 3) + UPLINK_SECONDS
            yield one.name, Outcome(
                any(alert.name.endswith('QuorumLost') for alert in own),
                sorted(one.instances[alert.labels['instance']] for alert in own if alert.name == 'QuorumLostBriefly'),
                {alert.name for alert in own if alert.told <= uplink and alert.end > uplink + RETRY_SECONDS})

    def test_the_only_switch_fails(self):
        for name in ('switch', 'long'):
            self.assertEqual(self.guest[name], (True, [1, 2, 3], {'QuorumLostBriefly'}), name)

    def test_the_warning_names_only_the_node_that_was_cut_off(self):
        self.assertEqual(self.guest['host'], (True, [1], {'QuorumLostBriefly'}))
        self.assertEqual(self.guest['other'][1:], ([3], {'QuorumLostBriefly'}))  # a scrape may not see it

    def test_one_node_has_no_quorum_and_the_scrapes_of_another_fail(self):
        self.assertEqual(self.outside['unscraped'], (True, [3], {'QuorumLostBriefly'}))

    def test_corosync_is_restarted_during_the_loss(self):
        self.assertEqual(self.guest['restart'].lasting, {'QuorumLostBriefly'})

    def test_no_warning_follows_if_all_scrapes_of_that_cluster_have_worked(self):
        for name in ('switch', 'other', 'restart'):
            self.assertEqual(self.outside[name], (True, [], set()), name)

    def test_a_node_is_fenced(self):
        self.assertEqual(self.outside['fenced'], (True, [], {'HostReset'}))

    def test_a_node_reboots_after_the_loss(self):
        self.assertEqual(self.outside['reboot'], (True, [], set()))


class FullRulesEachMinuteTest(FullRulesTest):
    INTERVAL = 60


class VmalertTest(FullRulesTest):
    GROUPS = evaluation.late(FullRulesTest.GROUPS)


class BasicRulesTest(FullRulesTest):
    GROUPS = evaluation.groups_of(EXAMPLES, evaluation.BASIC)

    def test_a_node_is_fenced(self):
        self.assertEqual(self.outside['fenced'], (True, [3], {'HostReset', 'QuorumLostBriefly'}))

    def test_a_node_reboots_after_the_loss(self):
        """The limit in docs/basic-alerts.md: they cannot tell when the scrape has failed."""
        self.assertEqual(self.outside['reboot'].warned, [1, 2, 3])


class BasicRulesEachMinuteTest(BasicRulesTest):
    INTERVAL = 60


if __name__ == '__main__':
    if not shutil.which('promtool'):
        print("skipped: promtool is not installed (Debian's package prometheus)")
        sys.exit(77)
    unittest.main()
