#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Tests from the fault to the notification, for some faults with quick alerts. long_alerts.py has all."""

import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import alert_table
import case
import faults
from alert_matrix import AlertCase

SECONDS = 150

SHORT = [faults.ALL_APART, faults.FROZEN, faults.QUORUM_LOST_BRIEFLY, faults.SPLIT_BRIEFLY, faults.NOTHING]


class AlertsTest(AlertCase):
    def test_a_fault_raises_only_its_own_alerts(self):
        self.assert_right(self.told(SHORT, lambda fault: SECONDS), lambda fault: SECONDS)

    def test_the_table_has_the_present_faults_and_alerts(self):
        written = alert_table.FILE.read_text(encoding='utf-8')
        self.assertEqual(alert_table.without_times(written),
                         alert_table.without_times(alert_table.page(faults.ALL, {})))


if __name__ == '__main__':
    case.main('prometheus', 'prometheus-alertmanager', 'promtool')
