#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Tests every fault from the fault to the notification.

UPDATE_GOLDEN=1 repeats faults with a critical alert three times, and writes the results to
docs/alert-matrix.md; test_alerts.py compares that table with the faults.
"""

import dataclasses
import os
import statistics
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import alert_table
import case
import faults
import qdevice
import resets
from alert_matrix import AlertCase, latest

RUNS = 3 if os.environ.get('UPDATE_GOLDEN') else 1

# Each fault is watched for at least this time, to notice unexpected alerts. Most rules wait for up to two
# minutes.
LEAST_SECONDS = 200

# docs/alert-time.md says how to get alerts in this time.
QUICK_SECONDS = 10
QUICKLY = dataclasses.replace(
    faults.ALL_APART, conf={'totem': {'token': 1000, 'token_coefficient': 125, 'config_version': 1}},
    goals=faults.critical('CorosyncClusterQuorumLost', QUICK_SECONDS))


def _seconds(fault):
    least = LEAST_SECONDS if fault in faults.ALL else 0
    return max([least, fault.watched, *[latest(alert, waits) for alert, waits in (fault.told | fault.quiet).items()]])


def _again(fault):
    """The same fault, but only the alerts with a goal are checked."""
    return dataclasses.replace(fault, told={alert: fault.told[alert] for alert in fault.goals}, quiet={},
                               over=frozenset(), maybe=fault.maybe | fault.told.keys() | fault.quiet.keys())


class AllAlertsTest(AlertCase):
    def test_every_fault_raises_only_its_own_alerts(self):
        again = [_again(fault) for fault in faults.ALL if fault.goals for _ in range(RUNS - 1)]
        found = self.told([*faults.ALL, *again], _seconds)
        outcomes = {fault.name: [] for fault in faults.ALL}
        for fault, outcome in found:
            outcomes[fault.name].append(outcome)
        if os.environ.get('UPDATE_GOLDEN'):
            alert_table.FILE.write_text(alert_table.page(faults.ALL, outcomes), encoding='utf-8')
        for fault in faults.ALL:
            self._assert_in_time(fault, outcomes[fault.name])
        self.assert_right(found, _seconds)

    def test_alerts_are_faster_with_short_intervals(self):
        found = self.told([QUICKLY] * RUNS, lambda fault: 2 * QUICK_SECONDS, interval='1s', group_wait='0s')
        self._assert_in_time(QUICKLY, [outcome for _, outcome in found])

    def _assert_in_time(self, fault, outcomes):
        for alert, goal in fault.goals.items():
            with self.subTest(fault.name, alert=alert):
                times = [outcome.told.get(alert, float('inf')) for outcome in outcomes]
                print(f'{fault.name}: {alert[1]} {statistics.median(times):.1f} s, at most '
                      f'{max(times):.1f}; goal {goal}')
                self.assertLessEqual(max(times), goal)


if __name__ == '__main__':
    case.main('iptables', 'prometheus', 'prometheus-alertmanager', 'promtool', *qdevice.TOOLS, *resets.TOOLS,
              built=['cpg_traffic'])
