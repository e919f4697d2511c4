#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""CorosyncLinkLatencyHigh on the mean that knet computes, after a boot and on a link that has long been up."""

import collections
import itertools
import pathlib
import shutil
import sys
import unittest

sys.path.insert(1, f'{sys.path[0]}/../incidents')

try:
    import yaml
except ImportError:
    print('skipped: python3-yaml is not installed')
    sys.exit(77)

import evaluation
from incident import Watch

RULES = pathlib.Path(__file__).resolve().parents[2] / 'deploy/prometheus/corosync.alerts.rules.yml'
RULE, = (rule for group in yaml.safe_load(RULES.read_text())['groups'] for rule in group['rules']
         if rule.get('alert') == 'CorosyncLinkLatencyHigh')

HOUR = 3600
PROMPTLY = 1 + 5  # minutes: the next evaluation, and the rule's `for`
PRECISION = 2048  # knet_ping_precision
FAST, EARLY = 110, 1_000_000  # round trips in µs: as before, and of a ping that has waited for the switch
PING_SECONDS = (0.91, 1.24, 5.6)  # with the default token, and 3, 5 and 32 nodes


def readings(trips, pongs, ping_seconds, scrape_seconds):
    """(time, mean, pongs): a fast hour, and then one with these round trips, of which the last repeats."""
    yield from ((time, FAST, 100_000) for time in range(0, HOUR, scrape_seconds))
    trips, mean, now = itertools.chain(trips, itertools.repeat(trips[-1])), FAST, HOUR
    for time in range(HOUR + 5, 2 * HOUR, scrape_seconds):
        while now < time:
            now, pongs = now + ping_seconds, pongs + 1
            count = min(pongs, PRECISION)
            mean = (mean * (count - 1) + next(trips)) // count
        yield time, mean, pongs


def minutes_until_alert(trips, pongs=0, pings=PING_SECONDS):
    """For each pace of the pings, of the scrapes and of corosync's own packets; None if it does not fire."""
    target = 'job="corosync",instance="a"'
    series = collections.defaultdict(dict)
    series[f'instance:corosync_cluster:info{{{target}}}'] = dict.fromkeys(range(0, 2 * HOUR, 60), 1)
    paces = list(itertools.product(pings, (15, 60), (0, 100)))
    for link, (ping_seconds, scrape_seconds, data) in enumerate(paces):
        labels = f'{target},node_id="2",link="{link}"'
        for time, mean, count in readings(trips, pongs, ping_seconds, scrape_seconds):
            series[f'corosync_link_latency_seconds{{{labels}}}'][time] = mean / 1e6
            for kind, packets in {'data': count * data, 'ping': count + 1, 'pong': count, 'pmtu': count // 15}.items():
                series[f'corosync_link_receive_packets_total{{{labels},kind="{kind}"}}'][time] = packets
    firing = evaluation.firing([{'name': 'a', 'rules': [RULE]}], ['a'], Watch(60, 2 * HOUR, range(0), 15), series)
    return [min(((time - HOUR) // 60 for time, alerts in firing.items() for labels in alerts
                 if labels['link'] == str(link)), default=None) for link in range(len(paces))]


class LatencyTest(unittest.TestCase):
    def assert_fires_within(self, limit, minutes):
        self.assertNotIn(None, minutes)
        self.assertLessEqual(max(minutes), limit, minutes)

    def test_one_early_ping_is_silent(self):
        self.assertEqual(set(minutes_until_alert([EARLY, FAST])), {None})

    def test_a_slower_link_fires_within_half_an_hour_although_its_mean_falls(self):
        for trip in (2400, 5000, 20_000):
            self.assert_fires_within(30, minutes_until_alert([EARLY, trip]))

    def test_without_the_early_ping_it_does_not_wait(self):
        self.assert_fires_within(PROMPTLY, minutes_until_alert([2400]))

    def test_a_slow_minute_on_an_old_link_fires_although_its_mean_falls(self):
        self.assert_fires_within(1 + PROMPTLY, minutes_until_alert([*[120_000] * 60, FAST], 100_000, PING_SECONDS[:1]))


if __name__ == '__main__':
    if not shutil.which('promtool'):
        print("skipped: promtool is not installed (Debian's package prometheus)")
        sys.exit(77)
    unittest.main()
