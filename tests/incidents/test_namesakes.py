#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Two clusters without a label share their name. CorosyncSplitBrain fires only for a split, also if scrapes fail."""

import importlib.util
import itertools
import math
import shutil
import sys
import unittest
from pathlib import Path

if not (importlib.util.find_spec('yaml') and shutil.which('promtool')):
    print('skipped: python3-yaml or promtool is not installed')
    sys.exit(77)

import evaluation
from incident import Scripted, Watch, each

EXAMPLES = Path(__file__).resolve().parents[2] / 'deploy' / 'prometheus'
THREE, PAIR = (3, 'majority'), (2, 'two_node')
END = 1260


class Unlucky(Scripted):
    """One scrape of each of these nodes fails: the first one from so many seconds after the first step.

    Unlike after `stop_exporter`, their exporters remember how long a node has been missing."""

    def __init__(self, nodes, seconds, *how):
        self._nodes, self._seconds = nodes, seconds
        super().__init__(*how)

    def _play(self):
        start, interval = min(self.steps) + self._seconds, self.watch.scrape_interval
        self._losses = {(instance, math.ceil((start - phase) / interval)) for instance, phase in self._phases.items()
                        if self.instances[instance] in self._nodes}
        super()._play()


class NamesakesTest(unittest.TestCase):
    INTERVAL = 15
    STEPS = 4  # a scrape that fails, one that works, the other node's, and an evaluation

    def groups(self):
        return evaluation.groups_of(EXAMPLES, alerts=['SplitBrain'])

    def pages(self, stories, pause=range(0), no_targets=()):
        """(the first cluster, when the alert fires) for each two clusters. A cluster is (shape, steps).

        `no_targets` has a node of the first cluster, and one of the second."""
        watch = Watch(self.INTERVAL, END, pause, self.INTERVAL)
        twins = [[Scripted(watch, 2 * number + twin, f'cluster{number}', steps, shape)
                  for twin, (shape, steps) in enumerate(story)] for number, story in enumerate(stories)]
        hidden = [f'"{one.number}-{node}:' for both in twins for one, node in zip(both, no_targets)]
        return self.pages_of(twins, watch, hidden)

    def pages_of(self, twins, watch, hidden=()):
        groups = self.groups()
        firing = evaluation.firing(groups, [group['name'] for group in groups], watch, {
            name: samples for both in twins for one in both for name, samples in one.series().items()
            if not any(instance in name for instance in hidden)})
        return [(one, [time for time, alerts in firing.items() if one.name in [alert['cluster'] for alert in alerts]])
                for one, _ in twins]

    def unseen(self, nodes):
        """Steps in which one scrape of these nodes fails."""
        return [*each(nodes, 'stop_exporter'), self.INTERVAL, *each(nodes, 'start_exporter')]

    def assert_silent(self, then, **how):
        """Node 2 is gone in one cluster, and node 1 in the other. So 1 and 2 seem to miss each other."""
        stories = [[(THREE, [('stop', 2), 420, *steps]), (THREE, [('stop', 1)])] for steps in then]
        pages = self.pages(stories, no_targets=(2, 1), **how)
        self.assertEqual([f'{one}: {times}' for one, times in pages if times], [])

    def test_a_failed_scrape_is_no_split(self):
        self.assert_silent([self.unseen([1]), self.unseen([3]), self.unseen([1, 3])])

    def test_a_restart_of_prometheus_is_no_split(self):
        self.assert_silent([[], self.unseen([1, 3])] * 3, pause=range(900, 990))

    def test_a_further_failure_is_no_split(self):
        self.assert_silent([[(failure, node)] for node in (1, 3) for failure in ('stop', 'reset', 'cut')] * 2)

    def test_a_pair_that_splits_is_told(self):
        for before, after, delay in (([], [], 0), ([], [5, *self.unseen([1])], 0), (self.unseen([1, 2]), [], 120)):
            for one, times in self.pages([(PAIR, [*before, ('cut', 2), *after]), namesake]
                                         for namesake in ((PAIR, []), (THREE, [('stop', 3)]))):
                with self.subTest(str(one)):
                    split = min(time for time, second in enumerate(one.truth) if second.is_split)
                    self.assertIn(min(times, default=END) - split, range(15, 15 + self.STEPS * self.INTERVAL + delay))
                    self.assertEqual(times, list(range(times[0], END + 1, self.INTERVAL)))

    def test_a_short_split_is_told_although_corosync_then_restarts(self):
        stories = [[(PAIR, [('cut', 2), 20 + self.INTERVAL, ('stop', 2), 2, ('start', 2)]), (PAIR, [])]] * 8
        self.assertEqual([str(one) for one, times in self.pages(stories) if not times], [])

    def test_a_split_outlasts_a_failed_scrape_of_either_part_or_of_both(self):
        failures = [*itertools.product(([1], [2]), (0, 40, 200)), *itertools.product([[1, 2]], range(0, 240, 26))]
        for scrape_interval in {self.INTERVAL, 60}:
            watch = Watch(self.INTERVAL, END, range(0), scrape_interval)
            twins = [[Unlucky(nodes, seconds, watch, 2 * number, f'cluster{number}', [('cut', 2)], PAIR),
                      Scripted(watch, 2 * number + 1, f'cluster{number}', [], PAIR)]
                     for number, (nodes, seconds) in enumerate(failures)]
            for one, times in self.pages_of(twins, watch):
                with self.subTest(str(one)):
                    self.assertTrue(one.lost and times)
                    self.assertEqual(times, list(range(times[0], END + 1, self.INTERVAL)))


class EachMinuteTest(NamesakesTest):
    INTERVAL = 60


class VmalertTest(NamesakesTest):
    STEPS = 6  # two recording rules come before the alert

    def groups(self):
        return evaluation.late(super().groups())


if __name__ == '__main__':
    unittest.main()
