#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Exporters must not harm corosync while two nodes do not hear each other.

Nodes 1 and 3 do not hear each other, and both hear node 2. This causes one sync after the other, and
none ends with a ring. If a request arrives that corosync may not read yet, corosync spins until it may.
"""

import contextlib
import math
import sys
import time

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
from exposition import Page
from ipc_trace import IpcTrace, longest
from look import Looker
from scraper import Scraper

# Turns without exporters alternate with turns with them: half a minute of each in total.
TURNS = 2
TURN_SECONDS = 15
# After each turn, corosync-quorumtool runs for this time. Not during the turn, as it costs CPU time, too.
LOOK_SECONDS = 8

SCRAPE_INTERVAL = 0.5
LOOK_INTERVAL = 1

# With exporters, all corosyncs together may use at most TIMES the CPU time that they use without them,
# plus MORE_SECONDS. The goal is 1.1 times, and tests/benchmark/harm.py measures it; in turns of 15 s,
# random differences are larger. Exporters that leave a request unread caused 18 and 25 times as much.
TIMES = 2
MORE_SECONDS = 0.5

# The default --corosync.stale-after.
STALE_SECONDS = 15

# The exporter cancels a request after 0.25 s. On a busy machine, this may take longer.
REQUEST_SECONDS = 0.5

# The largest difference between the time of an answer in the trace and on the page.
MOMENT_SECONDS = 0.25

# A page must show a change after this time at the latest.
LATE_SECONDS = 1

OF_A_SOURCE = {
    'votequorum': 'corosync_votequorum_present_votes',
    'cmap': 'corosync_config_token_timeout_seconds',
    'cfg': 'corosync_link_connected',
}


class HarmTest(case.ClusterCase):
    # A corosync that spins delays everything else. That is the fault that this test must notice.
    EXCUSED_SECONDS = math.inf
    WAITS = False

    def test_exporters_do_not_load_corosync_during_endless_syncs(self):
        alone = watched = 0
        for _ in range(TURNS):
            self.lab.mend()
            alone += self._turn()[0]
            self.lab.mend()
            with contextlib.ExitStack() as exporters:
                watched += self._watched_turn(exporters)
        print(f'corosync used {alone:.2f} s of CPU time without exporters, {watched:.2f} s with them')
        self.assertLess(watched, TIMES * alone + MORE_SECONDS)

    def _watched_turn(self, exporters):
        traces, started = {}, {}
        is_traced = IpcTrace.library().exists()
        for node in self.lab.nodes:
            traces[node] = IpcTrace(self.work / f'trace-{len(self._exporters)}')
            started[node] = self.start_exporter(
                node, run_as=traces[node].prefix() if is_traced else ())
            exporters.callback(started[node].stop)
            started[node].wait_until_ready()
        scrapers = {node: Scraper(exporter, SCRAPE_INTERVAL) for node, exporter in started.items()}
        for scraper in scrapers.values():
            exporters.callback(scraper.stop)
        taken, looks = self._turn()
        for node, scraper in scrapers.items():
            scrapes = scraper.take(time.time())
            self.assertGreater(len(scrapes), TURN_SECONDS / SCRAPE_INTERVAL / 2)
            with self.subTest(node=node):
                self._check_pages(scrapes, looks[node], traces[node] if is_traced else None)
        return taken

    def _check_pages(self, scrapes, looks, trace):
        self.assertTrue(any(look.answered for look in looks), 'corosync must answer at least one tool')
        answers = []
        if trace:
            requests = trace.requests()
            self.assertLess(longest(requests) - self.stalls.seconds(), REQUEST_SECONDS)
            since = time.time() - time.monotonic()
            answers = [since + request.end for request in requests]
        for scrape in scrapes:
            self.assertIsNotNone(scrape.text, scrape.error)
            page = Page(scrape.text)
            self.assertEqual(page.value('corosync_up'), 1)
            self.assertEqual(page.value('corosync_exporter_connects_total'), 1)
            for source, family in OF_A_SOURCE.items():
                age = page.value('corosync_exporter_source_age_seconds', source=source)
                self.assertEqual(family in page.families(), age <= STALE_SECONDS,
                                 f'{family}, read {age:.1f} s ago')
                if trace:
                    late = min(abs(scrape.end - age - answer) for answer in answers)
                    self.assertLess(late - self.stalls.seconds(), MOMENT_SECONDS,
                                    f'the page must have the correct age of {source}')
            self._check_against_looks(scrape, page, looks)

    def _check_against_looks(self, scrape, page, looks):
        """If a tool had the same output before and after the page, the page must agree with it."""
        before = [look for look in looks if look.end + LATE_SECONDS <= scrape.begin]
        after = [look for look in looks if look.begin >= scrape.end]
        if (before and after and before[-1].answered and before[-1].status == after[0].status
                and page.value('corosync_sync_in_progress') == 0):
            status = after[0].status
            self.assertEqual(page.value('corosync_quorate'), status.quorate)
            self.assertEqual(page.value('corosync_members'), status.members)
            self.assertEqual(page.value('corosync_ring_sequence'), status.ring_sequence)

    def _turn(self):
        """Returns the CPU seconds of all nodes' corosync, and the output of the tools on each node."""
        self.lab.deafen(1, 3)
        before = self._cpu_seconds()
        time.sleep(TURN_SECONDS)
        taken = self._cpu_seconds() - before
        lookers = {node: Looker(self.lab, node, LOOK_INTERVAL) for node in self.lab.nodes}
        try:
            time.sleep(LOOK_SECONDS)
        finally:
            for looker in lookers.values():
                looker.stop()
        self.lab.hear(1, 3)
        return taken, {node: looker.looks for node, looker in lookers.items()}

    def _cpu_seconds(self):
        return sum(self.lab.cpu_seconds(node) for node in self.lab.nodes)


if __name__ == '__main__':
    case.main('iptables')
