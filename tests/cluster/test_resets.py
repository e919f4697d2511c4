#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""What real machines do around a reset: they boot with a wrong clock, return too early, and have watchdogs."""

import sys
import time

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import resets
from put_clock import PutClock
from record_case import NO_RESETS, RETRY_SECONDS, RecordCase, unix_time
from waiting import wait_until

BEHIND_SECONDS = 242 * 24 * 3600
DETECTED = 'corosync_host_last_reset_detected_timestamp_seconds'
BY_WATCHDOG = 'corosync_host_last_reset_by_watchdog'


def warnings(status):
    return [change['summary'] for change in status['changes'] + status['earlier_changes']
            if change['severity'] in ('warning', 'critical')]


class ResetsTest(RecordCase):
    def boot(self):
        """The exporter starts before corosync."""
        running = self.start()
        self.lab.start(1)
        running.wait_for('corosync_members', 3, case.RETURN_SECONDS)
        running.wait_until_ready()
        return running

    def test_an_ordinary_shutdown_and_boot_leave_no_warning(self):
        before = self.start_connected()
        self.lab.stop(1)
        before.wait_for('corosync_up', 0)
        before.stop()
        self.machine.boot()
        after = self.boot()
        self.assertEqual(self.resets_of(after), NO_RESETS)
        self.assertEqual(warnings(after.status()), [])
        self.wait_until_synced(after)
        report = self.report()
        self.assertRegex(report, r'(?s)node1 corosync ended \(\w+_dispatch: CS_ERR_LIBRARY\)\n.*the exporter stopped\n'
                                 r'.*node1 corosync is not running on this node \(')
        self.assertNotRegex(report + str(after.status()['changes']), r'node \d')

    def test_a_reset_after_an_early_return_does_not_hide_the_first(self):
        first = self.start_connected()
        self.lab.cut(1)
        first.wait_for('corosync_quorate', 0)
        self.wait_until_synced(first)
        self.machine.reset(first)
        self.lab.heal(1)

        second = self.boot()
        self.assertEqual(second.page().value('corosync_host_resets_in_a_row'), 1)
        self.assertNotIn(BY_WATCHDOG, second.page().families())
        with self.machine.watchdog(bootstatus=32):
            second.wait_for(BY_WATCHDOG, 1, RETRY_SECONDS)
        self.lab.kill(1)
        second.wait_for('corosync_up', 0)
        self.wait_until_synced(second)
        self.machine.reset(second)

        third = self.start()
        self.assertEqual(third.page().value('corosync_host_resets_in_a_row'), 2)
        self.assertNotIn(BY_WATCHDOG, third.page().families())
        self.assertRegex(third.get('/').body, '2 resets in a row.*It had been without quorum.*Its watchdog says.*'
                                              'node2 and node3 left.*Reset 2.*corosync ended')
        self.assertRegex(self.report(), 'without a shutdown; without quorum.*; its watchdog says')

    def test_a_clock_that_is_set_after_the_boot_places_the_reset_rightly(self):
        self.machine.reset(self.start_connected())
        clock = PutClock(self.work / 'clock')
        clock.put(-BEHIND_SECONDS)
        booted = time.time()
        running = self.start_exporter(1, self.machine.flag, run_as=clock.prefix())
        self.wait_until_synced(running)
        started = time.time()
        stored = self.machine.entries()

        clock.put(0)
        wait_until(lambda: running.page().value(DETECTED) > booted, RETRY_SECONDS, 'the time is corrected')
        self.assert_placed(running, booted, started)
        running.stop()
        self.assert_placed(self.start(), booted, started)
        self.assertEqual(self.machine.entries()[:len(stored)], stored)

    def assert_placed(self, exporter, booted, started):
        self.assertTrue(booted < exporter.page().value(DETECTED) < started)
        self.assertIn('This machine stopped without a shutdown', exporter.get('/').body)
        self.wait_until_synced(exporter)
        for times in ([line.split()[0] for line in self.report().splitlines() if not line.startswith('#')],
                      [change['at'] for change in reversed(exporter.status()['earlier_changes'])]):
            self.assertEqual(times, sorted(times))
            self.assertLess(unix_time(times[-1]), time.time())


if __name__ == '__main__':
    case.main(*resets.TOOLS, built=('libput_clock.so',))
