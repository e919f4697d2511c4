#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A fault gets its alert although restarts hide how long it has lasted. The restarts alone get none."""

import importlib.util
import re
import shutil
import sys
import unittest
from pathlib import Path

if not (importlib.util.find_spec('yaml') and shutil.which('promtool')):
    print('skipped: python3-yaml or promtool is not installed')
    sys.exit(77)

import evaluation
from incident import Scripted, Watch
from troubles import Troubled

ROOT = Path(__file__).resolve().parents[2]
WATCH = Watch(15, 1500, range(0), 15)
CLUSTERS = 3  # with other times of their scrapes


class StoryCase(unittest.TestCase):
    def assert_fires(self, steps, within):
        """Node 3 gets one alert at most so many seconds after the first step. It lasts until the last step."""
        for incident, times in self.firing(steps):
            self.assertTrue(times, incident)
            self.assertLessEqual(times[0] - min(incident.steps), within, incident)
            self.assertEqual(times, list(range(times[0], times[-1] + 1, WATCH.interval)), incident)
            self.assertIn(times[-1] - max(incident.steps), range(-WATCH.interval, 180), incident)

    def assert_silent(self, steps):
        self.assertEqual([times for _, times in self.firing(steps)], [[]] * CLUSTERS)

    def firing(self, steps):
        incidents = [Scripted(WATCH, number, f'cluster{number}', steps) for number in range(CLUSTERS)]
        firing = evaluation.firing(self.GROUPS, [group['name'] for group in self.GROUPS], WATCH,
                                   {name: samples for one in incidents for name, samples in one.series().items()})
        self.assertEqual([labels for alerts in firing.values() for labels in alerts
                          if not labels['instance'].endswith('-3:10056')], [])
        return [(one, [time for time, alerts in firing.items() for labels in alerts
                       if labels['instance'] in one.instances]) for one in incidents]


class CrashLoopTest(StoryCase):
    GROUPS = evaluation.groups_of(ROOT / 'deploy/prometheus', alerts=['QuorumLost'])
    CRASHES = [('kill', 3), 2, ('start', 3), 50] * 12

    def test_a_corosync_that_never_gets_quorum_is_critical(self):
        self.assert_fires([('kill', 3), ('cut', 3), *self.CRASHES, ('heal', 3)], within=180)

    def test_one_that_gets_it_after_each_start_is_not(self):
        self.assert_silent(self.CRASHES)


class ExporterRestartsTest(StoryCase):
    GROUPS = evaluation.groups_of(ROOT / 'deploy/prometheus', alerts=['Down'])
    RESTARTS = [('stop_exporter', 3), ('start_exporter', 3), 90] * 8

    def test_a_stopped_corosync_gets_its_warning(self):
        self.assert_fires([('stop', 3), *self.RESTARTS, ('start', 3)], within=330)

    def test_a_running_one_gets_none(self):
        self.assert_silent(self.RESTARTS)


class NewLabelTest(unittest.TestCase):
    """The targets of one cluster get the label `cluster` while Prometheus restarts. Their old series remain for five
    minutes, and a rule that fails on them ends its alerts in all clusters."""

    # Each target is scraped before the first evaluation. Otherwise that records the old name, and the next one ends it.
    WATCH = Watch(15, 1500, range(1080, 1111), 15)
    GROUPS = evaluation.groups_of(ROOT / 'deploy/prometheus', alerts=['Down', 'Hung'])
    FAULTS = {'CorosyncDown': [('stop', 3)], 'CorosyncHung': [('freeze', 3)]}

    def assert_alerts_go_on(self, label, own_alert=None):
        """`own_alert` names the fault of that cluster. Each fault also lasts in a cluster whose targets stay."""
        series, pause = {}, self.WATCH.pause
        for number, (alert, steps) in enumerate(self.FAULTS.items(), 1):
            series |= Scripted(self.WATCH, number, alert, steps, kind=Troubled).series()
        own = Scripted(self.WATCH, 0, 'east', self.FAULTS.get(own_alert, []), kind=Troubled)
        for name, samples in own.series().items():
            series[name] = {time: value for time, value in samples.items() if time < pause.start}
            series[name.replace('{', f'{{cluster="{label}",')] = {
                time: value for time, value in samples.items() if time >= pause.stop}
        firing = evaluation.firing(self.GROUPS, [group['name'] for group in self.GROUPS], self.WATCH, series)
        expected = sorted([(alert, alert) for alert in self.FAULTS] + [(own_alert, label)] * bool(own_alert))
        for time in filter(lambda time: time >= pause.stop, firing):
            self.assertEqual(sorted((alert['alertname'], alert['cluster']) for alert in firing[time]), expected, time)

    def test_the_alerts_of_other_clusters_go_on(self):
        self.assert_alerts_go_on('west')

    def test_its_own_alert_goes_on_with_that_label(self):
        for label in ('east', 'west'):
            for alert in self.FAULTS:
                with self.subTest(alert, label=label):
                    self.assert_alerts_go_on(label, alert)


class FirstAlertTest(StoryCase):
    """The expression in the README, with the `for` that it names."""

    README = (ROOT / 'README.md').read_text()
    GROUPS = [{'name': 'readme', 'rules': [{'alert': 'First', 'for': re.search(r'`for: (\w+)`', README)[1],
                                            'expr': re.search(r'(?s)```promql\n(.*?)\n```', README)[1]}]}]

    def test_it_goes_on_after_the_fencing(self):
        self.assert_fires([('cut', 3), 67, ('reset', 3), 300, ('heal', 3), ('start_exporter', 3), ('start', 3)],
                          within=70)

    def test_it_is_silent_at_quick_restarts(self):
        self.assert_silent([('stop', 3), 10, ('start', 3), 60, ('stop_exporter', 3), 10, ('start_exporter', 3)])


if __name__ == '__main__':
    unittest.main()
