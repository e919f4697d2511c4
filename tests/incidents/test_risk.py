#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""CorosyncQuorumAtRisk outlasts a short loss of quorum, but no loss makes it begin. It ends with the repair."""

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
from cluster import JOIN_SECONDS
from incident import Scripted, Watch, each

EXAMPLES = Path(__file__).resolve().parents[2] / 'deploy' / 'prometheus'


def unseen(seconds):
    """Steps in which the scrapes of the nodes 1 and 2 fail."""
    return [*each([1, 2], 'stop_exporter'), seconds, *each([1, 2], 'start_exporter')]


class RiskTest(unittest.TestCase):
    FILES = evaluation.FILES
    INTERVAL = 15
    LASTING = 105  # a loss does not end a risk of that many seconds, so the alert may then begin
    ALERTS = 1  # for two nodes at risk

    def alerts(self, stories, relabel=lambda name: name, pause=range(0)):
        """(incident, its alerts) for each list of steps. Each has other times of its scrapes."""
        watch = Watch(self.INTERVAL, 1500, pause, self.INTERVAL)
        incidents = [Scripted(watch, number, f'cluster{number}', steps) for number, steps in enumerate(stories)]
        groups = evaluation.groups_of(EXAMPLES, self.FILES, ['QuorumAtRisk'])
        firing = evaluation.firing(groups, [group['name'] for group in groups], watch, {
            relabel(name): samples for one in incidents for name, samples in one.series().items()})
        alerts = notifications.alerts_of(firing, watch, [])
        return [(one, [alert for alert in alerts
                       if alert.labels.get('cluster') == one.name or alert.labels.get('instance') in one.instances])
                for one in incidents]

    def assert_one_alert_until_the_last_step(self, stories, **how):
        for incident, alerts in self.alerts(stories, **how):
            with self.subTest(str(incident)):
                self.assertEqual(len(alerts), self.ALERTS, [*map(str, alerts)])
                for alert in alerts:
                    self.assertIn(alert.start - min(incident.steps), range(120, 120 + 2 * self.INTERVAL))
                    self.assertIn(alert.end - max(incident.steps), range(JOIN_SECONDS + 2 * self.INTERVAL))

    def assert_silent(self, stories, **how):
        self.assertEqual([f'{incident}: {alert}' for incident, alerts in self.alerts(stories, **how)
                          for alert in alerts], [])

    def test_it_outlasts_a_short_loss(self):
        self.assert_one_alert_until_the_last_step(
            [('stop', 3), before, ('stop', 2), away, ('start', 2), 300, ('start', 3)]
            for before in (120 + 2 * self.INTERVAL, 400) for away in (10, 14, 30, 60, 100))

    def test_it_outlasts_a_failed_scrape_if_the_scraped_series_are_relabelled(self):
        """metric_relabel_configs do not apply to `up`."""
        self.assert_one_alert_until_the_last_step(
            [[('stop', 3), 300, *unseen(self.INTERVAL), 300, ('start', 3)]],
            relabel=lambda name: name if name.startswith('up{') else name.replace('{', '{dc="a",'))

    def gaps(self, *seconds):
        """Those that are whole scrapes, and leave at most 135 s between two samples."""
        return [gap for gap in seconds if gap % self.INTERVAL == 0 and gap + self.INTERVAL <= 135]

    def test_it_outlasts_one_outage_of_the_scrapes_after_another(self):
        self.assert_one_alert_until_the_last_step(
            [('stop', 3), 300, *unseen(gap), between, *unseen(gap), 200, ('start', 3)]
            for gap in self.gaps(60, 120) for between in (self.INTERVAL, 60, 90))

    def test_it_fires_although_scrapes_fail_again_and_again(self):
        gaps = self.gaps(10, 15, 25, 30, 45, 60, 75, 120)
        stories = ([('stop', 3), *[*unseen(gap), self.INTERVAL] * 100] for gap in gaps)
        for gap, (incident, alerts) in zip(gaps, self.alerts(stories), strict=True):
            with self.subTest(gap=gap):
                # Up to one gap passes before the first sample, and one before the sample that shows a lasting risk.
                due = min(incident.steps) + 240 + 2 * (gap + self.INTERVAL)
                if gap <= 3 * self.INTERVAL:  # the fourth scrape works, and an evaluation follows
                    due = min(due, min(incident.steps) + 240 + 5 * self.INTERVAL)
                self.assertEqual([(alert.start <= due, alert.end) for alert in alerts],
                                 [(True, float('inf'))] * self.ALERTS, [*map(str, alerts)])

    def test_it_ends_with_a_repair_that_only_one_scrape_shows(self):
        """As in a rolling reboot."""
        for incident, alerts in self.alerts([('stop', 3), seconds, ('start', 3), JOIN_SECONDS + self.INTERVAL,
                                             *each([1, 2], 'stop_exporter')] for seconds in (300, 305, 310)):
            self.assertEqual([alert.end <= max(incident.steps) + self.INTERVAL for alert in alerts],
                             [True] * self.ALERTS, [*map(str, alerts)])

    def test_it_does_not_begin_if_the_series_end_while_prometheus_restarts(self):
        """Nothing marks them as stale then."""
        steps = [('stop', 3), 40, *each([1, 2], 'stop', 'stop_exporter')]
        first = min(Scripted(Watch(self.INTERVAL, 0, range(0), self.INTERVAL), 0, '', steps).steps)
        self.assert_silent([steps], pause=range(first + 35, first + 95))

    def test_it_does_not_begin_while_all_machines_are_off(self):
        self.assert_silent([('stop', 3), seconds, *each([1, 2], 'reset')]
                           for seconds in range(10, self.LASTING, 5))

    def test_it_does_not_begin_after_a_shaky_start(self):
        self.assert_silent([*each([2, 3], 'stop'), seconds, ('start', 2), JOIN_SECONDS + 15, ('stop', 2)]
                           for seconds in (*range(60, 140, 5), 300))

    def test_a_moment_of_risk_long_before_a_shaky_start_does_not_count(self):
        self.assert_silent([('stop', 3), 20, ('stop', 2), seconds, ('start', 2), JOIN_SECONDS + 15, ('stop', 2)]
                           for seconds in range(180, 260, 10))


class EachMinuteTest(RiskTest):
    INTERVAL = 60
    LASTING = 60


class BasicTest(RiskTest):
    FILES = evaluation.BASIC
    ALERTS = 2


class BasicFastTest(BasicTest):
    INTERVAL = 5  # shorter than the step of the rule's subquery
    LASTING = 90  # a sample counts until the next step


if __name__ == '__main__':
    unittest.main()
