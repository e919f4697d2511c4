#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Random faults (a storm) on real clusters: every page must agree with the notifications in corosync's log.

An exporter on each node is scraped continuously, and judge.py checks each page. corosync-quorumtool runs
at the same time; while it gets an answer, corosync_up must not be 0. Before a corosync ends, the exporters
of the other nodes predict whether this will lose quorum. unannounced.py checks whether the membership is settled,
and the counters after each fault. After each storm, the pages must also agree with
corosync's tools. The test first prints the command that repeats the same storm.
"""

import argparse
import collections
import contextlib
import math
import os
import random
import sys
import time

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import lab
import unannounced
from exposition import Page
from mischief import Faults
from judge import LATE_SECONDS, Judge, Said, Settings
from look import Looker
from prophecy import Prophecy, outcome
from scraper import Scraper
from storm import Storm
from told import Log
from waiting import wait_until

SETTINGS = Settings(stale_after=5, poll_interval=1)
FLAGS = (f'--corosync.stale-after={SETTINGS.stale_after}s',
         f'--corosync.poll-interval={SETTINGS.poll_interval}s')

SCRAPE_INTERVAL = 0.25
LOOK_INTERVAL = 1.5

# The longest time until corosync has written its log to the file.
WRITTEN_SECONDS = 1

# The longest time after the last fault until all is normal. An exporter without access to corosync, or without
# free resources, tries again after 30 s.
CONNECT_SECONDS = 40

# A failure report contains this much of the log before and after the failure.
AROUND_SECONDS = 30


class Watch:
    """An exporter, its scraper, and the judge of its pages."""

    def __init__(self, exporter, log, fate, stalls):
        self.exporter = exporter
        self.scraper = Scraper(exporter, SCRAPE_INTERVAL)
        self.judge = Judge(exporter.pid, log, fate, SETTINGS, stalls)
        self.unannounced = unannounced.Judge(fate, SETTINGS, stalls)


class TruthCase(case.ClusterCase):
    # With a priority of 0, corosync would keep the caller's.
    CONF = {'debug': ('QB', 'TOTEM'), 'system': {'priority': 1}}
    WAITS = False

    # The judge itself takes the stalls of the machine into account. Other faults would come in a second storm.
    EXCUSED_SECONDS = math.inf

    def start(self):
        self.faults = Faults(self.lab, self._foretell, SETTINGS.poll_interval + LATE_SECONDS)
        self.prophecies = []
        self.addCleanup(self.faults.end_traffic)
        self.lookers = {node: Looker(self.lab, node, LOOK_INTERVAL) for node in self.lab.nodes}
        self.addCleanup(lambda: [looker.stop() for looker in self.lookers.values()])
        self.logs = {node: Log(self.lab.log_file(node)) for node in self.lab.nodes}
        self.counts = {node: [] for node in self.lab.nodes}
        self.judges = []  # those of unannounced.py
        self.scrapes = 0
        self.storm = Storm(OPTIONS.seed, self.faults, self)
        self.watches = {}
        self.retired = []  # the watches of exporters that have ended, but still have pages to judge
        self.addCleanup(lambda: [watch.scraper.stop() for watch in self.watches.values()])
        for node in self.lab.nodes:
            self._watch(node)

    def _watch(self, node):
        exporter = self.start_exporter(node, *FLAGS)
        self.watches[node] = Watch(
            exporter, self.logs[node], self.faults.fates[node], self.stalls)
        self.judges.append(self.watches[node].unannounced)

    def count(self):
        for node in set(self.lab.nodes) - self.faults.off - self.faults.frozen:
            self.counts[node].append(unannounced.Count.of(self.lab, node))

    # --- faults of exporters ---

    def kill(self, node):
        self._restart(node, lambda exporter: exporter.kill())

    def stop(self, node):
        self._restart(node, lambda exporter: exporter.stop())

    def _restart(self, node, end):
        if node in self.faults.starved:
            self.feed(node)
        watch = self.watches[node]
        watch.scraper.stop()
        self.retired.append(watch)
        end(watch.exporter)
        self._watch(node)

    def starve(self, node, spare):
        self.watches[node].scraper.excused = True
        self.faults.starve(self.watches[node].exporter, spare)

    def feed(self, node):
        watch = self.watches[node]
        self.faults.feed(watch.exporter)
        wait_until(watch.exporter.answers, case.NOTICE_SECONDS, 'the exporter answers again')
        watch.scraper.excused = False

    def feed_all(self):
        for node in sorted(self.faults.starved):
            self.feed(node)

    def _foretell(self, stopping):
        """Asks the exporters of all other nodes whether the node may stop."""
        for node, watch in self.watches.items():
            if node != stopping and node not in self.faults.off | self.faults.frozen | set(
                    self.faults.starved):
                if prophecy := Prophecy.of(watch.exporter, stopping):
                    self.prophecies.append(prophecy)

    # --- the storm ---

    def weather(self):
        print(self._command(), file=sys.stderr)
        self.start()
        end = time.monotonic() + OPTIONS.duration
        try:
            while time.monotonic() < end:
                self.storm.burst()
                if self.storm.wants_calm():
                    self._calm()
                self._judge_all()
            self._calm()
            self._judge_all()
            self._stop_one()
            self._judge_all()
        except Exception as error:
            raise AssertionError(self._story(error)) from error
        self._report()
        self._assert_prophecies_came_true()

    def _calm(self):
        self.storm.calm()
        for watch in self.watches.values():
            wait_until(lambda: watch.exporter.page().value('corosync_up'), CONNECT_SECONDS,
                       f'the exporter of node {watch.exporter.node} is connected')
            watch.exporter.wait_until_ready()
            # On a busy machine, corosync may form new rings for a while.
            self.assert_agrees(watch.exporter)
            watch.exporter.wait_for(unannounced.GAUGE, 0, CONNECT_SECONDS)
        self.count()
        self.faults.votes_are_read()

    def _stop_one(self):
        """In the storm, other faults soon follow, so most predictions cannot be judged. This one can."""
        *others, last = self.lab.nodes
        time.sleep(LATE_SECONDS)
        self.faults.stop(last)
        wait_until(lambda: all(self.lab.status(node).members == len(others) for node in others),
                   CONNECT_SECONDS, f'node {last} has left')

    def _judge_all(self):
        until = time.time()
        for node, watch in self.watches.items():
            wait_until(lambda: watch.scraper.excused or watch.scraper.newest > until,
                       case.NOTICE_SECONDS, f'the exporter of node {node} is scraped')
        time.sleep(WRITTEN_SECONDS)
        for watch in [*self.retired, *self.watches.values()]:
            self._judge(watch, until)
        self.retired = [watch for watch in self.retired
                        if watch.exporter.node in self.faults.frozen]

    def _judge(self, watch, until):
        """Judges all pages so far. Those of a frozen node wait until corosync has written its log."""
        node = watch.exporter.node
        if node in self.faults.frozen:
            until = min(until, self.faults.fates[node].freezes[-1][0].begin - WRITTEN_SECONDS)
        self.logs[node].read()
        looks = self.lookers[node].looks[:]
        changes = unannounced.changes_in(
            self.lab.log(node, containing=(b'GATHER state', b'A new membership', b'Completed service')))
        for scrape in watch.scraper.take(until):
            self.scrapes += 1
            if scrape.text is None:
                self.assertTrue(scrape.excused,
                                f'node {node} at {_clock(scrape.begin)}: {scrape.error}')
                continue
            page = Page(scrape.text)
            said = Said.by(page, scrape.begin, scrape.end, scrape.waited)
            if wrong := (watch.judge.hold(said, looks)
                         or watch.unannounced.hold(page, scrape, changes, self.counts[node])):
                raise Untrue(watch.exporter, said, wrong)

    def _assert_prophecies_came_true(self):
        tally = collections.Counter()
        for prophecy in self.prophecies:
            stayed = outcome(prophecy, self.logs[prophecy.witness], self.faults.votes_changed)
            if stayed is None:
                tally['overtaken by another fault'] += 1
            elif prophecy.may_stop is None:
                tally['unknown'] += 1
            else:
                self.assertEqual(
                    prophecy.may_stop, stayed,
                    f'whether quorum remains without node {prophecy.stopping}: node {prophecy.witness} '
                    f'made a wrong prediction at {_clock(prophecy.begin)}: {self._story("")}')
                tally['quorum stays' if stayed else 'quorum is lost'] += 1
        print(f'predictions: {dict(tally)}', file=sys.stderr)
        self.assertGreater(tally['quorum stays'] + tally['quorum is lost'], 0)

    def _report(self):
        stalls = [end - begin for begin, end in self.stalls.spans]
        faults = sum(step.is_fault and not step.refused for step in self.storm.steps)
        print(f'seed {OPTIONS.seed}: {len(self.storm.steps)} steps, {faults} faults, '
              f'{self.scrapes} scrapes. The machine stalled {len(stalls)} times, '
              f'for {sum(stalls):.1f} s in all, {max(stalls, default=0):.1f} s at most',
              file=sys.stderr)
        compared = sum(judge.compared_counters for judge in self.judges)
        print(f'{sum(judge.unsettled_pages for judge in self.judges)} pages in a long change of the membership; '
              f'{compared} counters compared', file=sys.stderr)
        self.assertGreater(compared, 0)

    # --- the report of a failure ---

    def _command(self):
        return (f'tests/cluster/test_truth.py --seed {OPTIONS.seed} --nodes {self.NODES} '
                f'--duration {OPTIONS.duration:g}' + (' --udpu' if 'totem' in self.CONF else ''))

    def _story(self, error):
        lines = [f'{self._command()}:', str(error), 'The steps were:']
        lines += [f'  {_clock(step.begin)} to {_clock(step.end) if step.end else "now"}: '
                  f'{step.text}{" (refused)" if step.refused else ""}'
                  for step in self.storm.steps]
        concerned = [(watch.exporter, time.time()) for watch in self.watches.values()]
        if isinstance(error, Untrue):
            concerned = [(error.exporter, error.said.end)]
        for exporter, moment in concerned:
            lines.append(f"Node {exporter.node}'s corosync logged around {_clock(moment)}:")
            lines += [f'  {_clock(line.time)} [{line.subsystem}] {line.text}'
                      for line in self.lab.log(exporter.node)
                      if abs(line.time - moment) < AROUND_SECONDS
                      and line.subsystem in ('QUORUM', 'MAIN', 'TOTEM')]
            lines.append('Its exporter:')
            lines.append(exporter.log())
        return '\n'.join(lines)

    def tell_what_was_logged(self):
        pass  # _story() already has the logs


class Untrue(AssertionError):
    def __init__(self, exporter, said, wrong):
        super().__init__('\n'.join(
            [f"node {exporter.node}'s page of {_clock(said.begin)} to {_clock(said.end)} is wrong:",
             *(f'  {each}' for each in wrong)]))
        self.exporter = exporter
        self.said = said


def _clock(moment):
    return time.strftime('%H:%M:%S', time.localtime(moment)) + f'{moment % 1:.3f}'[1:]


class ThreeNodesTest(TruthCase):
    NODES = 3

    def test_every_page_is_correct(self):
        self.weather()


class UdpuTest(ThreeNodesTest):
    CONF = TruthCase.CONF | {'totem': lab.UDPU}


class FiveNodesTest(TruthCase):
    NODES = 5

    def test_every_page_is_correct(self):
        self.weather()


def seed(text):
    return random.randrange(1_000_000) if text == 'new' else int(text)


def options():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('--seed', type=seed, default=1,
                        help='a number, or "new"; $COROSYNC_EXPORTER_STORM may contain this and the other options')
    parser.add_argument('--duration', type=float, default=60, metavar='SECONDS')
    parser.add_argument('--nodes', type=int, choices=(3, 5), default=3)
    parser.add_argument('--udpu', action='store_true', help='with three nodes, in place of knet')
    chosen, rest = parser.parse_known_args(
        os.environ.get('COROSYNC_EXPORTER_STORM', '').split() + sys.argv[1:])
    three = 'UdpuTest' if chosen.udpu else 'ThreeNodesTest'
    rest += {3: [three], 5: ['FiveNodesTest']}[chosen.nodes]
    sys.argv[1:] = rest
    return chosen


def come_first():
    """Raises the priority of this process and the exporters, so that other load does not slow them down."""
    with contextlib.suppress(PermissionError):
        os.setpriority(os.PRIO_PROCESS, 0, -20)


if __name__ == '__main__':
    OPTIONS = options()
    come_first()
    case.main('iptables', built=['cpg_traffic'])
