#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Tests every fault from the fault to the notification.

UPDATE_GOLDEN=1 writes the results to docs/alert-matrix.md; test_alerts.py compares that table with the faults.
"""

import dataclasses
import os
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import alert_table
import case
import faults
import lab
import qdevice
import resets
from alert_matrix import AlertCase, latest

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


class AllAlertsTest(AlertCase):
    def test_every_fault_raises_only_its_own_alerts(self):
        possible = []
        for fault in faults.ALL:
            with self.subTest(fault.name):
                lab.skip_unless_built_for(lab.corosync_conf(fault.nodes, fault.links, **fault.conf))
                possible.append(fault)
        found = self.told(possible, _seconds)
        if os.environ.get('UPDATE_GOLDEN'):
            self.assertEqual(len(possible), len(faults.ALL), 'the table needs a corosync that allows each fault')
            outcomes = {fault.name: outcome for fault, outcome in found}
            alert_table.FILE.write_text(alert_table.page(faults.ALL, outcomes), encoding='utf-8')
        self._assert_in_time(found)
        self.assert_right(found, _seconds)

    def test_alerts_are_faster_with_short_intervals(self):
        self._assert_in_time(self.told([QUICKLY], lambda fault: 2 * QUICK_SECONDS, interval='1s', group_wait='0s'))

    def _assert_in_time(self, found):
        for fault, outcome in found:
            for alert, goal in fault.goals.items():
                with self.subTest(fault.name, alert=alert):
                    seconds = outcome.told.get(alert, float('inf'))
                    print(f'{fault.name}: {alert[1]} {seconds:.1f} s; goal {goal}')
                    self.assertLessEqual(seconds, goal)


if __name__ == '__main__':
    case.main('iptables', 'prometheus', 'prometheus-alertmanager', 'promtool', *qdevice.TOOLS, *resets.TOOLS,
              built=['cpg_traffic'])
