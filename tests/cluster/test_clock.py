#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The system clock is set forward and back while the exporter runs, for example by NTP after a boot, or
after a virtual machine was suspended. Displayed times follow the clock; durations stay correct."""

import datetime
import re
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import lab
from put_clock import PutClock
from waiting import wait_until

DAY_SECONDS = 25 * 3600

# The longest time between reading a page and reading the clock.
LOOK_SECONDS = 1


class ClockTest(case.ClusterCase):
    def test_displayed_times_follow_the_present_clock(self):
        clock = PutClock(self.work / 'clock')
        exporter = self.start_connected_exporter(3, run_as=clock.prefix())
        position = self.lab.log_end(3)
        self.lab.cut(3)
        exporter.wait_for('corosync_quorate', 0)
        ((lost_at, _),) = lab.verdicts(self.lab.log(3, position))
        self.assert_shows(exporter, clock, lost_at)

        steps = []
        for ahead, summary in ((DAY_SECONDS, 'The system clock was set forward by 1 d 1 h'),
                               (-10, 'The system clock was set back by 1 d 1 h')):
            steps.insert(0, summary)
            with self.subTest(ahead):
                clock.put(ahead)
                # The page must be correct at once, even though the loop may notice the step only at a poll.
                self.assert_status_shows(exporter, clock, lost_at)
                wait_until(lambda: self.steps(exporter) == steps,
                           case.NOTICE_SECONDS, f'the timeline has: {summary}')
                self.assert_shows(exporter, clock, lost_at)
        self.assertEqual(self.steps(exporter), steps, 'the timeline has each step once')

    def assert_shows(self, exporter, clock, lost_at):
        """The page has the time of the quorum loss by this clock, and its correct duration."""
        page = self.assert_agrees(exporter)
        self.assertAlmostEqual(page.value('corosync_quorum_last_change_timestamp_seconds'),
                               lost_at + clock.ahead, delta=self.log_seconds(exporter.node))
        self.assert_status_shows(exporter, clock, lost_at)

    def assert_status_shows(self, exporter, clock, lost_at):
        status = exporter.status()
        late = LOOK_SECONDS + self.stalls.seconds()
        self.assertEqual(status['verdict'], 'not_quorate')
        self.assertAlmostEqual(seconds(status['answered']), clock.now(), delta=late)
        self.assertAlmostEqual(seconds(status['since']), lost_at + clock.ahead, delta=late)
        self.assertAlmostEqual(status['loss_so_far_seconds'], clock.now() - clock.ahead - lost_at,
                               delta=late)
        # The page's "for 12 s", and "for 1 min 2 s so far".
        ages = re.findall(r'for <span[^>]*>(?:(\d+) min)? ?(?:(\d+) s)?<',
                          exporter.get('/').body)
        self.assertEqual(len(ages), 2)
        for minutes, rest in ages:
            self.assertAlmostEqual(60 * int(minutes or 0) + int(rest or 0),
                                   clock.now() - clock.ahead - lost_at, delta=1 + late)

    def steps(self, exporter):
        """The steps of the clock in the timeline, newest first."""
        return [change['summary'] for change in exporter.status()['changes']
                if 'clock' in change['summary']]


def seconds(rfc3339):
    return datetime.datetime.fromisoformat(rfc3339.replace('Z', '+00:00')).timestamp()


if __name__ == '__main__':
    case.main(built=('libput_clock.so',))
