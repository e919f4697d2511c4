#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Corosync hangs: its connections stay open, but it does not answer."""

import sys
import time

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import lab
from waiting import READ_SECONDS, every, wait_until

SHORT_SECONDS = 20
LONG_SECONDS = 45

# The default of --corosync.stale-after.
STALE_SECONDS = 15

RECOVER_SECONDS = 5

SILENCE = 'corosync_exporter_silence_seconds'

# These need to know whether corosync runs, which nobody can tell while it hangs.
UNKNOWN = {'corosync_down_seconds', 'corosync_quorum_overdue_seconds'}
KEPT = case.KEPT_WHILE_UNKNOWN - UNKNOWN - {'corosync_up'}


class FrozenCorosyncTest(case.ClusterCase):
    # One test for both freezes, to save time: node 2 is frozen for a short time, and node 3 for longer.
    # Node 1 sees both leave.
    def test_the_state_of_a_frozen_corosync_is_unknown_until_it_is_thawed(self):
        witness = self.start_connected_exporter(1)
        briefly, long = self.start_connected_exporter(2), self.start_connected_exporter(3)
        stopped = [(3, self.start_connected_exporter(3)), (18, self.start_connected_exporter(3))]
        before = {exporter: exporter.page() for exporter in (briefly, long)}
        cancelled = {exporter: self._cancelled_calls(exporter) for exporter in before}
        positions = self.lab.log_ends()

        self.lab.freeze(2, wait=False)
        self.lab.freeze(3, wait=False)
        start = time.monotonic()
        newcomer = self.start_exporter(2)
        self._watch_while_frozen(before, start, SHORT_SECONDS, stopped)
        with self.subTest('an exporter that starts meanwhile knows nothing, and stops'):
            self.assert_unknown(newcomer.page())
            self.assertIn('corosync has not answered for', newcomer.get('/-/ready').body)
            self.start_exporter(2).stop()
        with self.subTest('the page shows how long corosync has been silent'):
            self._check_silence(briefly, start)
        with self.subTest('the page shows the call that hangs'):
            # The exporter cancels a request. It cannot cancel the connect that tests whether corosync is
            # alive.
            self.assertGreater(briefly.page().value('corosync_exporter_call_in_flight_seconds'),
                               SHORT_SECONDS - case.POLL_SECONDS - 1)
        with self.subTest('the other node sees the frozen nodes leave'):
            page = self.assert_agrees(witness)
            self.assertEqual(page.value('corosync_members'), 1)
            self.assertEqual(page.value('corosync_quorum_losses_total'), 1)

        calls = {briefly: self._cancelled_calls(briefly)}
        self.lab.thaw(2)
        with self.subTest('thawed after 20 s'):
            page = self._recovers(briefly, before.pop(briefly), positions[2], members=2)
            self.assert_changes_are_as_logged(page, 2, positions[2])
            self.assert_agrees(newcomer)

        self._watch_while_frozen(before, start, LONG_SECONDS)
        self._check_silence(long, start)
        calls[long] = self._cancelled_calls(long)
        self.lab.thaw(3)
        with self.subTest('thawed after 45 s'):
            page = self._recovers(long, before[long], positions[3], members=3)
            self.assert_changes_are_as_logged(page, 3, positions[3])

        for exporter in (briefly, long):
            with self.subTest('there was no failure, and the connection stayed', node=exporter.node):
                page = exporter.page()
                self.assertEqual(page.value('corosync_exporter_connects_total'), 1)
                # Only the first call of a reading is cancelled; the exporter skips the others. If votequorum had
                # answered just before the freeze, the next reading asks it once more.
                self.assertIn(calls[exporter] - cancelled[exporter], (1, 2))
                self.assertNotIn('reading failed', exporter.log())

        with self.subTest('the node that was not frozen counted everything'):
            witness.wait_for('corosync_members', 3)
            self.assert_history_is_as_logged(self.assert_agrees(witness), 1, positions[1])

    def test_after_a_pause_of_the_exporter_only_a_frozen_corosync_is_silent(self):
        healthy, frozen = self.start_connected_exporter(1), self.start_connected_exporter(3)
        wait_until(lambda: 1 < frozen.page().value(SILENCE) < 2, READ_SECONDS, 'it is between two readings')
        with frozen.suspended():
            self.lab.freeze(3)
            start = time.monotonic()
            healthy.wait_for('corosync_members', 2)
            healthy.fresh_page()  # no callback may be left to wake it
            with healthy.suspended():
                time.sleep(STALE_SECONDS + 1)
            pages = []

            def is_up():
                pages.append(healthy.page())
                return pages[-1].value('corosync_up')
            wait_until(is_up, case.NOTICE_SECONDS, 'the healthy corosync is up')
        self.assertEqual([seconds for page in pages for family in (SILENCE, 'corosync_exporter_call_in_flight_seconds')
                          for seconds in page.series(family).values() if seconds > STALE_SECONDS], [])

        least = time.monotonic() - start
        self.assertGreater(wait_until(lambda: frozen.page().find(SILENCE), case.NOTICE_SECONDS, 'a silence'), least)
        self.assertEqual(frozen.page().value('corosync_up'), 0)

    def _watch_while_frozen(self, before, start, until, stopped=()):
        """Scrapes the exporters of frozen nodes until `until` seconds after the freeze.

        `stopped` has exporters to stop meanwhile: [(seconds after the freeze, exporter)].
        """
        stopped = list(stopped)
        for _ in every(0.5, start + until - time.monotonic()):
            passed = time.monotonic() - start
            for exporter, unfrozen in before.items():
                self._check_frozen_page(exporter.page(), unfrozen, passed)
            if stopped and passed > stopped[0][0]:
                _, exporter = stopped.pop(0)
                exporter.stop()
        self.assertEqual(stopped, [])

    def _check_frozen_page(self, page, before, passed):
        if page.value('corosync_up') == 0:
            self.assert_unknown(page)
            self.assertEqual(page.families() & UNKNOWN, set())
        else:
            self.assertLess(passed, STALE_SECONDS + 1, 'corosync_up is still 1 after --corosync.stale-after')
        self.assertEqual(set(page.series('corosync_exporter_source_up').values()), {1})
        for family in KEPT:
            self.assertEqual(page.series(family), before.series(family), family)

    @staticmethod
    def _cancelled_calls(exporter):
        return exporter.page().total('corosync_exporter_calls_cancelled_total')

    def _check_silence(self, exporter, start):
        """Checks the time without an answer. The last one came up to a poll interval before the freeze."""
        earliest = time.monotonic() - start
        silence = exporter.page().value(SILENCE)
        latest = time.monotonic() - start
        self.assertGreater(silence, earliest - 1)
        self.assertLess(silence, latest + case.POLL_SECONDS + 1 + self.stalls.seconds())

    def _recovers(self, exporter, before, position, members):
        exporter.wait_for('corosync_up', 1, RECOVER_SECONDS)
        self.assert_agrees(exporter)
        # A thawed corosync first continues with its old state, and notices later what it missed.
        wait_until(lambda: lab.announcements(self.lab.log(exporter.node, position)),
                   case.NOTICE_SECONDS, 'corosync announces what it missed')
        exporter.wait_for('corosync_members', members)
        page = self.assert_agrees(exporter)
        for family in ('corosync_cluster_info', 'corosync_local_node_id'):
            self.assertEqual(page.series(family), before.series(family))
        self.assertEqual(page.value('corosync_quorate'), 1)
        self.assertEqual(exporter.get('/-/ready').status, 200)
        return page


if __name__ == '__main__':
    case.main()
