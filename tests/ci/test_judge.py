#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Tests of the judge that test_truth.py uses, and of the comparison of predictions with the log."""

import dataclasses
import datetime
import sys
import tempfile
import unittest

sys.path.insert(0, f'{sys.path[0]}/../harness')

from judge import Fate, Judge, Said, Settings, Span
from lab import LogLine
from look import Look
from prophecy import Prophecy, outcome
from told import Log
from unannounced import Change, changes_in

SETTINGS = Settings(stale_after=5, poll_interval=1)
PID = 42

# What the corosync of node 1 logs, with the seconds since the start. It starts alone; the exporter
# subscribes; nodes 2 and 3 join; both leave, and quorum is lost; one joins in a sync that is interrupted;
# both are back; a tool connects. Corosync is stopped at 20 s, started at 25 s, and frozen from 40 s to
# 52 s.
STORY = [
    (0.0, 'MAIN', 'Corosync Cluster Engine 3.1.7 starting up'),
    (1.0, 'QUORUM', 'Sync members[1]: 1'),
    (1.0, 'QUORUM', 'Sync joined[1]: 1'),
    (1.0, 'QUORUM', 'sending nodelist notification to (nil), length = 60'),
    (1.0, 'QUORUM', 'sending quorum notification to (nil), length = 52/60'),
    (1.0, 'MAIN', 'Completed service synchronization, ready to provide service.'),
    (2.0, 'QB', 'IPC credentials authenticated (/dev/shm/qb-7-42-30-abcdef/qb)'),
    (2.0, 'QUORUM', 'lib_init_fn: conn=0xa'),
    (2.0, 'QUORUM', 'got trackstart request on 0xa'),
    (2.0, 'QUORUM', 'sending initial status to 0xa'),
    (2.0, 'QUORUM', 'sending nodelist notification to 0xa, length = 60'),
    (2.0, 'QUORUM', 'sending quorum notification to 0xa, length = 52/60'),
    (3.0, 'QUORUM', 'Sync members[3]: 1 2 3'),
    (3.0, 'QUORUM', 'Sync joined[2]: 2 3'),
    (3.0, 'QUORUM', 'sending nodelist notification to (nil), length = 76'),
    (3.0, 'QUORUM', 'This node is within the primary component and will provide service.'),
    (3.0, 'QUORUM', 'sending quorum notification to (nil), length = 60/68'),
    (3.0, 'MAIN', 'Completed service synchronization, ready to provide service.'),
    (10.0, 'QUORUM', 'Sync members[1]: 1'),
    (10.0, 'QUORUM', 'Sync left[2]: 2 3'),
    (10.0, 'QUORUM', 'sending nodelist notification to (nil), length = 60'),
    (10.0, 'QUORUM', 'This node is within the non-primary component and will NOT provide any '
                     'services.'),
    (10.0, 'QUORUM', 'sending quorum notification to (nil), length = 52/60'),
    (10.0, 'MAIN', 'Completed service synchronization, ready to provide service.'),
    (12.0, 'QUORUM', 'Sync members[2]: 1 2'),
    (12.0, 'QUORUM', 'Sync joined[1]: 2'),
    (13.0, 'QUORUM', 'Sync members[3]: 1 2 3'),
    (13.0, 'QUORUM', 'Sync joined[2]: 2 3'),
    (13.0, 'QUORUM', 'sending nodelist notification to (nil), length = 76'),
    (13.0, 'QUORUM', 'This node is within the primary component and will provide service.'),
    (13.0, 'QUORUM', 'sending quorum notification to (nil), length = 60/68'),
    (13.0, 'MAIN', 'Completed service synchronization, ready to provide service.'),
    (15.0, 'QB', 'IPC credentials authenticated (/dev/shm/qb-7-43-30-abcdef/qb)'),
    (15.0, 'QUORUM', 'lib_init_fn: conn=0xb'),
    (15.0, 'QUORUM', 'got trackstart request on 0xb'),
    (15.0, 'QUORUM', 'sending nodelist notification to 0xb, length = 60'),
    (15.0, 'QUORUM', 'sending quorum notification to 0xb, length = 52/60'),
    (15.0, 'QUORUM', 'lib_exit_fn: conn=0xb'),
    (20.1, 'QUORUM', 'lib_exit_fn: conn=0xa'),
    (20.1, 'MAIN', 'Corosync Cluster Engine exiting normally'),
    (25.0, 'MAIN', 'Corosync Cluster Engine 3.1.7 starting up'),
    (26.0, 'QUORUM', 'Sync members[1]: 1'),
    (26.0, 'QUORUM', 'Sync joined[1]: 1'),
    (26.0, 'QUORUM', 'sending nodelist notification to (nil), length = 60'),
    (26.0, 'QUORUM', 'sending quorum notification to (nil), length = 52/60'),
    (26.0, 'MAIN', 'Completed service synchronization, ready to provide service.'),
    (27.0, 'QB', 'IPC credentials authenticated (/dev/shm/qb-8-42-30-abcdef/qb)'),
    (27.0, 'QUORUM', 'lib_init_fn: conn=0xa'),
    (27.0, 'QUORUM', 'got trackstart request on 0xa'),
    (27.0, 'QUORUM', 'sending nodelist notification to 0xa, length = 60'),
    (27.0, 'QUORUM', 'sending quorum notification to 0xa, length = 52/60'),
    (30.0, 'QUORUM', 'Sync members[3]: 1 2 3'),
    (30.0, 'QUORUM', 'Sync joined[2]: 2 3'),
    (30.0, 'QUORUM', 'sending nodelist notification to (nil), length = 76'),
    (30.0, 'QUORUM', 'This node is within the primary component and will provide service.'),
    (30.0, 'QUORUM', 'sending quorum notification to (nil), length = 60/68'),
    (30.0, 'MAIN', 'Completed service synchronization, ready to provide service.'),
    (53.0, 'QUORUM', 'Sync members[3]: 1 2 3'),
    (53.0, 'QUORUM', 'Sync joined[2]: 2 3'),
    (53.0, 'QUORUM', 'Sync left[2]: 2 3'),
    (53.0, 'QUORUM', 'sending nodelist notification to (nil), length = 84'),
    (53.0, 'QUORUM', 'sending quorum notification to (nil), length = 60/68'),
    (53.0, 'MAIN', 'Completed service synchronization, ready to provide service.'),
]
DEATH, FROZEN, THAWED = Span(20, 20.1), Span(40, 40.1), Span(52, 52.1)

MIDNIGHT = datetime.datetime.combine(datetime.date.today(), datetime.time())


def moment(seconds):
    return (MIDNIGHT + datetime.timedelta(seconds=seconds)).timestamp()


def span(seconds):
    return Span(moment(seconds.begin), moment(seconds.end))


ALL, ALONE = {1, 2, 3}, {1}


def page(seconds, members, changes, losses, memberships, lost, joins, leaves, up=True):
    """`joins` and `leaves` are the counts of node 2, and also of node 3."""
    return Said(
        moment(seconds), moment(seconds + 0.01), up, len(members) > 1 if up else None,
        len(members) if up else None, {node: node in members for node in ALL} if up else {}, True,
        changes, losses, memberships, lost, {1: 0, 2: joins, 3: joins},
        {1: 0, 2: leaves, 3: leaves})


# The pages of a correct exporter at these times.
PAGES = [
    page(1.5, ALONE, 0, 0, 0, 0, 0, 0, up=False),
    page(2.5, ALONE, 0, 0, 0, 0.5, 0, 0),
    page(5, ALL, 1, 0, 1, 1, 1, 0),
    page(10.5, ALONE, 2, 1, 2, 1.5, 1, 1),
    page(12.5, ALONE, 2, 1, 2, 3.5, 1, 1),
    page(16, ALL, 3, 1, 3, 4, 2, 1),
    page(22, ALL, 3, 1, 3, 4, 2, 1, up=False),
    page(28.5, ALONE, 4, 2, 4, 5.5, 2, 1),
    page(36, ALL, 5, 2, 5, 7, 3, 1),
    page(43, ALL, 5, 2, 5, 7, 3, 1),
    page(48, ALL, 5, 2, 5, 7, 3, 1, up=False),
    page(55, ALL, 5, 2, 6, 7, 4, 2),
]


# Even after a long freeze, the connection still exists, and gets the notifications that it missed.
LONG_FREEZE = [Span(40, 40.1), Span(100, 100.1)]
LONG_FREEZE_STORY = [line for line in STORY if line[0] < 40] + [
    (101.0, 'QUORUM', 'Sync members[3]: 1 2 3'),
    (101.0, 'QUORUM', 'Sync joined[2]: 2 3'),
    (101.0, 'QUORUM', 'Sync left[2]: 2 3'),
    (101.0, 'QUORUM', 'sending nodelist notification to (nil), length = 84'),
    (101.0, 'QUORUM', 'sending quorum notification to (nil), length = 60/68'),
    (101.0, 'MAIN', 'Completed service synchronization, ready to provide service.'),
]
LONG_FREEZE_PAGES = PAGES[:-1] + [
    page(90, ALL, 5, 2, 5, 7, 3, 1, up=False),
    page(103.5, ALL, 5, 2, 6, 7, 4, 2),
]

# The same, but the exporter ended the connection during the freeze, and made another one.
GIVEN_UP = [
    (100.2, 'QUORUM', 'lib_exit_fn: conn=0xa'),
    (102.0, 'QB', 'IPC credentials authenticated (/dev/shm/qb-8-42-30-abcdef/qb)'),
    (102.0, 'QUORUM', 'lib_init_fn: conn=0xc'),
    (102.0, 'QUORUM', 'got trackstart request on 0xc'),
    (102.0, 'QUORUM', 'sending nodelist notification to 0xc, length = 76'),
    (102.0, 'QUORUM', 'sending quorum notification to 0xc, length = 60/68'),
]


@dataclasses.dataclass(frozen=True)
class Seen:
    """The values of corosync-quorumtool that the judge uses."""

    quorate: bool
    members: int


def look(seconds, status=Seen(True, 3)):
    return Look(moment(seconds - 0.1), moment(seconds), status)


def log_of(story):
    with tempfile.NamedTemporaryFile('w') as file:
        for seconds, subsystem, text in story:
            at = MIDNIGHT + datetime.timedelta(seconds=seconds)
            file.write(f'{at:%b %d %H:%M:%S}.{at.microsecond // 1000:03} [7] vm corosync debug   '
                       f'[{subsystem:6}] {text}\n')
        file.flush()
        log = Log(file.name)
        log.read()
    return log


def verdicts(story=tuple(STORY), pages=tuple(PAGES), pid=PID, freeze=(FROZEN, THAWED), starved=(),
             stalls=(), looks=()):
    """The complaints of the judge about each page."""
    log = log_of(story)
    fate = Fate([span(DEATH)], [list(map(span, freeze))], list(starved))
    judge = Judge(pid, log, fate, SETTINGS, [(moment(begin), moment(end)) for begin, end in stalls])
    return [judge.hold(said, looks) for said in pages]


def is_noticed(**doctored):
    return any(verdicts(**doctored))


def again(said, seconds):
    """The same page at a later time. If a loss lasts, its time grows."""
    lost = 0 if said.quorate else moment(seconds) - said.begin
    return dataclasses.replace(said, begin=moment(seconds), end=moment(seconds + 0.01),
                               lost_seconds=said.lost_seconds + lost)


def late(index, seconds):
    """The pages of an exporter that still shows the page with this index after `seconds`."""
    return [*PAGES[:index + 1], again(PAGES[index], seconds),
            *(said for said in PAGES if said.begin > moment(seconds))]


class JudgeTest(unittest.TestCase):
    def test_correct_pages_are_accepted(self):
        self.assertEqual(verdicts(), [[]] * len(PAGES))

    def test_the_log_may_lack_the_first_line_of_a_tool_but_not_of_the_exporter(self):
        self.assertFalse(is_noticed(story=[line for line in STORY if line[2] != 'lib_init_fn: conn=0xb']))
        self.assertTrue(is_noticed(story=[line for line in STORY if line[2] != 'lib_init_fn: conn=0xa']))

    def test_a_page_with_a_wrong_value_is_noticed(self):
        for index, said in enumerate(PAGES):
            for field, value in self._wrong_values(said):
                with self.subTest(page=index, field=field, value=value):
                    pages = PAGES[:]
                    pages[index] = dataclasses.replace(said, **{field: value})
                    self.assertTrue(is_noticed(pages=pages))

    def _wrong_values(self, said):
        for field in ('quorum_changes', 'quorum_losses', 'membership_changes'):
            yield field, getattr(said, field) + 1
            yield field, getattr(said, field) - 1
        for field in ('joins', 'leaves'):
            counts = getattr(said, field)
            yield field, counts | {2: counts[2] + 1}
            yield field, counts | {1: 1}
            # Before the first connection, no node has a name.
            if said is not PAGES[0]:
                yield field, {}
        # At most one loss is new since the page before.
        yield 'lost_seconds', said.lost_seconds + 0.07
        yield 'lost_seconds', said.lost_seconds - 0.07
        if said.up:
            yield 'quorate', not said.quorate
            yield 'members', said.members - 1
            yield 'is_member', said.is_member | {2: not said.is_member[2]}
            yield 'is_member', {node: is_member for node, is_member in said.is_member.items()
                                if node != 1}
        else:
            yield 'quorate', True
            yield 'members', 1
            yield 'is_member', {1: True}

    def test_a_loss_may_differ_by_the_time_in_which_the_exporter_waited_for_a_cpu(self):
        # The third page is the first one after a loss, and the fourth is in the next loss.
        for index in (2, 3):
            for waited, is_wrong in ((0.03, False), (0.01, True)):
                with self.subTest(page=index, waited=waited):
                    pages = [dataclasses.replace(said, waited=waited if at >= index else 0.0)
                             for at, said in enumerate(PAGES)]
                    pages[index] = dataclasses.replace(
                        pages[index], lost_seconds=pages[index].lost_seconds + 0.07)
                    self.assertEqual(bool(verdicts(pages=pages)[index]), is_wrong)

    def test_a_page_with_the_wrong_value_of_corosync_up_is_noticed(self):
        for index, said in enumerate(PAGES):
            # At 43 s, the last answer may be more than 5 s old, or not.
            if said.begin == moment(43):
                continue
            with self.subTest(page=index):
                pages = PAGES[:]
                doctored = {'up': False, 'quorate': None, 'members': None, 'is_member': {}}
                if not said.up:
                    doctored = {'up': True, 'quorate': True, 'members': 3,
                                'is_member': dict.fromkeys(ALL, True)}
                pages[index] = dataclasses.replace(said, **doctored)
                self.assertTrue(is_noticed(pages=pages))

    def test_a_page_that_is_late_is_noticed(self):
        for index, seconds in ((1, 4.5), (2, 11.5), (4, 15), (5, 22), (7, 32)):
            with self.subTest(seconds=seconds):
                self.assertTrue(is_noticed(pages=late(index, seconds)))

    def test_a_page_may_be_late_only_by_the_length_of_a_stall(self):
        pages = late(2, 11.5)  # 0.5 s too late
        for stalls, is_excused in (
                ([], False), ([(10.2, 10.9)], True), ([(10.2, 10.4), (10.5, 10.9)], True),
                ([(10.2, 10.6)], False), ([(8.5, 9.9)], False), ([(11.2, 12.5)], False)):
            with self.subTest(stalls=stalls):
                self.assertEqual(not is_noticed(pages=pages, stalls=stalls), is_excused)

    def test_a_page_that_is_down_although_a_tool_got_an_answer_is_noticed(self):
        # During a sync that does not end, requests may wait, so corosync may count as silent.
        story = [*STORY, (60.0, 'QUORUM', 'Sync members[3]: 1 2 3')]
        pages = [*PAGES, page(70, ALL, 5, 2, 6, 7, 4, 2, up=False)]
        for looks, is_excused in (
                ([], True), ([look(69.8)], False), ([look(69.8, None)], True),
                ([look(69)], True), ([look(70.2)], True)):
            with self.subTest(looks=looks):
                self.assertEqual(not is_noticed(story=story, pages=pages, looks=looks), is_excused)
        starved = [[moment(69), moment(72)]]
        self.assertFalse(is_noticed(story=story, pages=pages, looks=[look(69.8)], starved=starved))

    def test_a_page_may_be_down_for_a_moment_after_a_thaw(self):
        for seconds, is_excused in ((52.3, True), (52.9, True), (53.6, False)):
            pages = [*PAGES[:-1], page(seconds + 0.1, ALL, 5, 2, 5, 7, 3, 1, up=False), PAGES[-1]]
            if seconds > 53:
                pages[-2] = page(seconds + 0.1, ALL, 5, 2, 6, 7, 4, 2, up=False)
            with self.subTest(seconds=seconds):
                self.assertEqual(not is_noticed(pages=pages, looks=[look(seconds)]), is_excused)

    def test_a_page_that_a_tool_contradicts_is_noticed(self):
        # The tool must have had the same output before and after the page, with no change in between.
        for before, after, is_excused in (
                (look(6), look(9), True), (look(6, Seen(False, 3)), look(9, Seen(False, 3)), False),
                (look(6, Seen(True, 2)), look(9, Seen(True, 2)), False),
                (look(6, Seen(True, 2)), look(9), True),
                (look(6, Seen(True, 2)), look(11, Seen(True, 2)), True),
                (look(7.5, Seen(True, 2)), look(9, Seen(True, 2)), True),
                (look(6, None), look(9, None), True)):
            pages = [*PAGES[:3], again(PAGES[2], 8), *PAGES[3:]]
            with self.subTest(before=before, after=after):
                self.assertEqual(not is_noticed(pages=pages, looks=[before, after]), is_excused)

    def test_each_loss_has_its_own_tolerance(self):
        story, pages = STORY[:], PAGES[:]
        for number in range(1, 31):
            begin = 50 + 10 * number
            for seconds, verdict in ((begin, 'the non-primary component and will NOT'),
                                     (begin + 2, 'the primary component and will')):
                story += [(seconds, 'QUORUM', f'This node is within {verdict} provide'),
                          (seconds, 'QUORUM', 'sending quorum notification to (nil), length = 60')]
            pages.append(page(begin + 5, ALL, 5 + 2 * number, 2 + number, 6,
                              7 + 2.04 * number, 4, 2))
        self.assertFalse(is_noticed(story=story, pages=pages))
        for error in (0.3, -0.3):
            last = dataclasses.replace(pages[-1], lost_seconds=pages[-1].lost_seconds + error)
            self.assertTrue(is_noticed(story=story, pages=[*pages[:-1], last]))
        # Between two losses, the time without quorum must not change at all.
        moved = again(pages[-1], 358)
        self.assertFalse(is_noticed(story=story, pages=[*pages, moved]))
        moved = dataclasses.replace(moved, lost_seconds=moved.lost_seconds + 0.001)
        self.assertTrue(is_noticed(story=story, pages=[*pages, moved]))

    def test_a_connection_outlasts_a_long_freeze(self):
        long = {'story': LONG_FREEZE_STORY, 'freeze': LONG_FREEZE}
        self.assertFalse(is_noticed(pages=LONG_FREEZE_PAGES, **long))
        for doctored in ({'joins': {1: 0, 2: 3, 3: 3}}, {'membership_changes': 5}, {'up': False}):
            with self.subTest(doctored):
                last = dataclasses.replace(LONG_FREEZE_PAGES[-1], **doctored)
                self.assertTrue(is_noticed(pages=[*LONG_FREEZE_PAGES[:-1], last], **long))
        # A new connection gets only the members, not who joined or left.
        story = sorted([*LONG_FREEZE_STORY, *GIVEN_UP], key=lambda line: line[0])
        missed = dataclasses.replace(LONG_FREEZE_PAGES[-1], joins={1: 0, 2: 3, 3: 3},
                                     leaves={1: 0, 2: 1, 3: 1})
        for last in (LONG_FREEZE_PAGES[-1], missed):
            self.assertTrue(is_noticed(story=story, freeze=LONG_FREEZE,
                                       pages=[*LONG_FREEZE_PAGES[:-1], last]))

    def test_missing_nodes_are_noticed_once_they_have_names(self):
        for index, said in enumerate(PAGES[1:], 1):
            pages = PAGES[:]
            pages[index] = dataclasses.replace(said, is_member={}, joins={}, leaves={})
            with self.subTest(page=index):
                self.assertTrue(is_noticed(pages=pages))
                pages[index].is_named = False
                self.assertFalse(is_noticed(pages=pages))
                # The nodes that are on the page must still agree with the log.
                pages[index].joins = {2: said.joins[2] + 1}
                self.assertTrue(is_noticed(pages=pages))

    def test_a_log_with_other_events_is_noticed(self):
        for index, (seconds, _, text) in enumerate(STORY):
            # Skip the lines of a tool's connection, and lines that have no effect on any page. Without
            # lib_init, the judge cannot parse the rest.
            if '0xb' in text or '-43-' in text or text.startswith((
                    'Completed', 'sending initial', 'Corosync', 'lib_exit', 'lib_init')):
                continue
            if seconds in (1, 12, 26) or (seconds == 53 and 'quorum notification' in text):
                continue
            with self.subTest(f'without {text!r} at {seconds}'):
                self.assertTrue(is_noticed(story=STORY[:index] + STORY[index + 1:]))

    def test_a_connection_that_ends_without_a_reason_is_noticed(self):
        anew = [(6.0, subsystem, text) for seconds, subsystem, text in STORY if seconds == 2]
        story = sorted([*STORY, (5.9, 'QUORUM', 'lib_exit_fn: conn=0xa'), *anew],
                       key=lambda line: line[0])
        self.assertTrue(is_noticed(story=story))
        starved = [[moment(5), moment(7)]]
        self.assertTrue(is_noticed(story=story, starved=starved), 'an open connection needs no new descriptor')

    def test_a_starved_exporter_may_give_up_a_connection_that_it_cannot_complete(self):
        story = [*(line for line in STORY if line[0] < 5), (5.9, 'QUORUM', 'lib_exit_fn: conn=0xa')]
        pages = [page(seconds, ALONE, 0, 0, 0, 0, 0, 0, up=False) for seconds in (1.5, 9)]
        self.assertTrue(is_noticed(story=story, pages=pages))
        self.assertFalse(is_noticed(story=story, pages=pages, starved=[[moment(1.5), moment(7)]]))

    def test_an_exporter_that_connected_while_starved_may_be_down(self):
        silent = page(9, ALL, 1, 0, 1, 1, 1, 0, up=False)
        pages = [*PAGES[:3], silent, *PAGES[3:]]
        for starved, is_excused in (([], False), ([[moment(1.5), moment(9.5)]], True),
                                    ([[moment(2.5), moment(9.5)]], False),
                                    ([[moment(1.5), moment(6)]], False)):
            with self.subTest(starved=starved):
                self.assertEqual(not is_noticed(pages=pages, starved=starved), is_excused)

    def test_the_log_of_another_exporter_is_noticed(self):
        self.assertTrue(is_noticed(pid=43))


class ProphecyTest(unittest.TestCase):
    def outcome(self, stopping, left=(3,), asked=9.0, votes_changed=(), verdict='non-primary', pid=PID):
        """The nodes in `left` leave the cluster of nodes 1 to 3 at 10 s."""
        members = [node for node in (1, 2, 3) if node not in left]
        log = log_of([line for line in STORY if line[0] < 10] + [
            (10.0, 'QUORUM', f'Sync members[{len(members)}]: {" ".join(map(str, members))}'),
            (10.0, 'QUORUM', f'Sync left[{len(left)}]: {" ".join(map(str, left))}'),
            (10.0, 'QUORUM', 'sending nodelist notification to (nil), length = 60'),
            (10.0, 'QUORUM', f'This node is within the {verdict} component and will'),
            (10.0, 'QUORUM', 'sending quorum notification to (nil), length = 52/60')])
        prophecy = Prophecy(1, pid, stopping, True, moment(asked), moment(asked + 0.01))
        return outcome(prophecy, log, list(map(span, votes_changed)))

    def test_the_outcome_is_the_verdict_after_that_node_has_left(self):
        self.assertIs(self.outcome(3), False)
        self.assertIs(self.outcome(3, verdict='primary'), True)

    def test_there_is_no_outcome_if_anything_else_happened_in_between(self):
        self.assertIsNone(self.outcome(2))
        self.assertIsNone(self.outcome(3, left=(2, 3)))
        self.assertIsNone(self.outcome(3, pid=PID + 1))
        self.assertIsNone(self.outcome(3, asked=3.5))  # node 3 had just joined
        self.assertIsNone(self.outcome(3, votes_changed=[Span(9.5, 9.6)]))
        self.assertIsNone(self.outcome(3, votes_changed=[Span(7.5, 9.5)]))
        self.assertIs(self.outcome(3, votes_changed=[Span(5, 6)]), False)


class ChangesTest(unittest.TestCase):
    def test_a_sync_that_ends_in_a_recovery_is_not_that_of_the_new_ring(self):
        gather, ring, synced = 'entering GATHER state from 2', 'A new membership', 'Completed service synchronization'
        texts = (gather, ring, synced, gather, ring, gather, synced, ring, synced)
        lines = [LogLine(time, 'notice', 'TOTEM', text) for time, text in enumerate(texts)]
        self.assertEqual(changes_in(lines), [Change(0, 2), Change(3, 6), Change(7, 8)])


if __name__ == '__main__':
    unittest.main()
