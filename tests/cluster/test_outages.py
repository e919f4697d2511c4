#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Corosync does not run, or ends and restarts: which values become unknown, and which are kept."""

import functools
import os
import resource
import sys
import time

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import lab
from waiting import every, wait_until

# The time that the exporter runs before corosync starts.
ABSENT_SECONDS = 20

# These families must be the same before, during and after an outage.
IDENTITY = ('corosync_cluster_info', 'corosync_local_node_id')
# These must be the same before and during an outage. The three others describe the outage.
KEPT = case.KEPT_WHILE_UNKNOWN - {'corosync_up', 'corosync_down_seconds', 'corosync_quorum_overdue_seconds'}


def without_clock(log):
    """The lines of the log, except for those about this machine's clock, which may be set at any time."""
    return [line for line in log.splitlines() if 'the system clock was set' not in line]


class OutageTest(case.ClusterCase):
    def test_an_exporter_that_started_first_connects_when_corosync_starts(self):
        self.lab.stop(1)
        exporter = self.start_exporter(1)

        for passed in every(0.5, ABSENT_SECONDS):
            page = exporter.page()
            self.assert_unknown(page)
            ready = exporter.get('/-/ready')
            self.assertEqual(ready.status, 503)
            self.assertIn('corosync', ready.body.lower(), 'the answer must have a reason')
            if passed < 5:
                said = without_clock(exporter.log())
        self.assertEqual(without_clock(exporter.log()), said, 'nothing happens, so nothing is logged')
        self.assertGreater(page.total('corosync_exporter_connect_errors_total'), 0)
        self.assertEqual(page.value('corosync_exporter_connects_total'), 0)

        self.lab.start(1)
        self.assert_reconnects(exporter)
        page = self.assert_agrees(exporter)
        self.assertEqual(page.value('corosync_exporter_connects_total'), 1)
        self.assertEqual(exporter.get('/-/ready').status, 200)

    def test_the_state_is_unknown_until_a_killed_corosync_restarts(self):
        self._go_through_an_outage(self.lab.kill)

    def test_the_state_is_unknown_until_a_stopped_corosync_restarts(self):
        self._go_through_an_outage(self.lab.stop)

    def _go_through_an_outage(self, end):
        exporter = self.start_connected_exporter(1)
        # Add an event whose counters must be kept: node 3 leaves.
        self.lab.kill(3)
        exporter.wait_for('corosync_members', 2)
        before = self.assert_agrees(exporter)
        self.assertEqual(before.value('corosync_down_seconds'), 0)
        self.assertEqual(before.value('corosync_quorum_overdue_seconds'), 0)

        ended = time.monotonic()
        end(1, wait=False)
        down = exporter.wait_for('corosync_up', 0)
        self.assert_unknown(down)
        self.assertEqual(exporter.get('/-/ready').status, 503)
        for family in KEPT:
            self.assertEqual(down.series(family), before.series(family), family)
        self.assertIsNone(down.find('corosync_quorum_overdue_seconds'), 'quorum is not due at once')
        lasted = wait_until(lambda: exporter.page().find('corosync_down_seconds'), case.NOTICE_SECONDS,
                            'the time without corosync grows')
        self.assertLess(lasted, time.monotonic() - ended)

        self.lab.start(1)
        self.assert_reconnects(exporter)
        # The new corosync is alone in its first seconds, so quorum may change several times.
        exporter.wait_for('corosync_quorate', 1, lab.SETTLE_SECONDS)
        after = self.assert_agrees(exporter)
        for family in IDENTITY:
            self.assertEqual(after.series(family), before.series(family), family)
        self.assertEqual(after.value('corosync_exporter_connects_total'), 2)
        self.assertGreater(after.value('corosync_membership_changes_total'),
                           before.value('corosync_membership_changes_total'))
        self.assertEqual(after.value('corosync_quorum_changes_total'),
                         2 * after.value('corosync_quorum_losses_total'),
                         'each loss was followed by a recovery')
        self.assert_nothing_leaks(exporter, before)

    def test_the_time_without_quorum_does_not_grow_while_the_state_is_unknown(self):
        # It needs no poll to notice the end of corosync.
        exporter = self.start_connected_exporter(3, '--corosync.poll-interval=5m', '--corosync.stale-after=15m')
        self.lab.cut(3)
        exporter.wait_for('corosync_quorate', 0)

        self.lab.kill(3)
        down = exporter.wait_for('corosync_up', 0)
        for _ in every(0.25, 2):
            self.assertEqual(exporter.page().series('corosync_quorum_lost_seconds_total'),
                             down.series('corosync_quorum_lost_seconds_total'))

    def test_quick_restarts_are_all_reported_and_leak_nothing(self):
        exporter = self.start_connected_exporter(1)
        before = exporter.page()

        for end in (self.lab.stop, self.lab.kill, self.lab.stop):
            end(1, wait=False)
            self.lab.start(1)
            self.assert_reconnects(exporter)
        exporter.wait_for('corosync_members', 3, lab.SETTLE_SECONDS)

        after = self.assert_agrees(exporter)
        self.assertEqual(after.value('corosync_exporter_connects_total'), 4)
        self.assertGreater(after.value('corosync_membership_changes_total'),
                           before.value('corosync_membership_changes_total'))
        self.assert_nothing_leaks(exporter, before)

    def test_without_corosync_the_exporter_stops_cleanly(self):
        self.lab.stop(1)
        exporter = self.start_exporter(1)
        wait_until(lambda: exporter.page().total('corosync_exporter_connect_errors_total'), 5,
                   'the exporter tries to connect')

        exporter.stop()

    def test_a_try_to_connect_without_free_descriptors_leaves_descriptor_0_open(self):
        """libqb would close it. Its next failure would end the connection that then has the number 0."""
        exporter = self.start_connected_exporter(1)
        limit = functools.partial(resource.prlimit, exporter.pid, resource.RLIMIT_NOFILE)
        usual = limit()
        limit((3, usual[1]))

        self.lab.stop(1)  # after a kill, its files in /dev/shm would stay, and fail the next tests

        exporter.wait_for_log('cannot connect')
        limit(usual)
        self.assertEqual(os.readlink(f'/proc/{exporter.pid}/fd/0'), os.devnull)

    def assert_reconnects(self, exporter):
        exporter.wait_for('corosync_up', 1)
        # If corosync is killed while a client connects, that connection's files remain, because only
        # corosync knows their names. So wait until the exporter has made all its connections.
        exporter.wait_until_ready()

    def assert_nothing_leaks(self, exporter, before):
        """Nothing remains of the exporter's connections to corosyncs that have ended."""
        node = exporter.node
        # The running corosync has the files of its connections mapped. All others belong to dead ones.
        wait_until(lambda: self.lab.shm_files(node) == self.lab.shm_files_in_use(node), 10,
                   '/dev/shm has no file of a dead connection')
        self.assertTrue(self.lab.shm_files(node), '/dev/shm must have the files of the live connection')
        wait_until(lambda: exporter.page().value('process_open_fds')
                   <= before.value('process_open_fds'), 10, 'no descriptor has leaked')


class SocketsTest(case.ClusterCase):
    """Corosync uses sockets instead of shared memory. Then its end does not wake the exporter."""

    CONF = {'system': {'qb_ipc_type': 'socket'}}

    def test_a_poll_notices_that_corosync_was_killed(self):
        exporter = self.start_connected_exporter(1)
        for file in self.lab.shm_files(1):
            self.assertIn('-control-', file, 'there must be no buffers in shared memory')

        self.lab.kill(1)
        self.assert_unknown(exporter.wait_for('corosync_up', 0))

        self.lab.cut(1)
        self.lab.start(1)
        exporter.wait_for('corosync_up', 1)
        page = self.assert_agrees(exporter)
        self.assertEqual(page.value('corosync_quorate'), 0)
        self.assertEqual(page.value('corosync_exporter_connects_total'), 2)


if __name__ == '__main__':
    case.main()
