#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""will_not_start, option_disabled and expected_votes_too_low against corosync itself. Node 1 reloads each
configuration, and its exporter says what a restart will do. Node 2 is cut off, and really starts with it."""

import collections
import itertools
import random
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import lone_corosync
from lab import Status, corosync_conf
from waiting import wait_until

CHECKS = {'will_not_start', 'option_disabled', 'expected_votes_too_low'}
VOTEQUORUM_FAILED = 20  # corosync's exit status
SWITCHES = ('two_node', 'last_man_standing', 'auto_tie_breaker', 'allow_downscale')


def device(**votes):
    return votes | {'net': {'host': '10.77.0.100', 'algorithm': 'lms'}}


def option_combinations():
    """Each combination of the options and a device, with two and with three nodes."""
    for nodes, arbiter, waits, *values in itertools.product(
            (2, 3), (None, device()), (None, 0, 1), *[(0, 1)] * len(SWITCHES)):
        quorum = {name: 1 for name, is_on in zip(SWITCHES, values) if is_on}
        # Only two_node makes a difference between wait_for_all: 0 and no such line.
        if waits != 0 or 'two_node' in quorum:
            yield nodes, {'quorum': quorum | ({} if waits is None else {'wait_for_all': waits}), 'device': arbiter}


def with_expected_votes(combinations):
    """Each with a seeded value, from 1 to one more than the nodes have."""
    seeded = random.Random(1)
    for nodes, changes in combinations:
        quorum = changes['quorum'] | {'expected_votes': seeded.randint(1, nodes + 1)}
        yield nodes, {'quorum': quorum, 'device': changes['device'] and device(votes=1)}


def vote_combinations():
    for expected, arbiter, votes in itertools.product(
            ({}, {'expected_votes': 3}), (device(), device(votes=1), device(votes=2)), ({}, {2: 2})):
        yield 2, {'quorum': expected, 'device': arbiter, 'votes': votes}
    for nodes in (2, 3):  # the votes decide, not the nodes
        yield nodes, {'quorum': {'auto_tie_breaker': 1}, 'votes': {2: 2}}
    for node, arbiter in itertools.product(('highest', '2 1', 'node2', '0'), (None, device())):
        yield 2, {'quorum': {'auto_tie_breaker': 1, 'auto_tie_breaker_node': node}, 'device': arbiter}


class AtStart(case.ClusterCase):
    NODES = 2

    def outcome_of_a_start(self, conf, quorum):
        with lone_corosync.started(self.lab, 2, conf) as status:
            if not isinstance(status, Status):
                self.assertEqual(status, VOTEQUORUM_FAILED)
                return {'will_not_start'}
        is_off = any(quorum.get(name) and flag not in status.flags for name, flag in case.FLAGS.items())
        # The other nodes would start alone in the same way.
        expects_only_itself = status.quorate and status.expected == 1
        found = {'option_disabled': is_off, 'expected_votes_too_low': expects_only_itself}
        return {check for check, is_found in found.items() if is_found}

    def reload(self, conf):
        (self.lab.etc(1) / 'corosync.conf').write_text(conf)
        wait_until(lambda: self.lab.run(1, 'corosync-cfgtool', '-R') is not None, case.RETURN_SECONDS, 'it reloads')

    def assert_finds(self, exporter, expected):
        # A start alone can prove a split brain, but not rule one out; test_checks_in_splits.py has real splits.
        judged = CHECKS - {'expected_votes_too_low'} | expected
        wait_until(lambda: lone_corosync.findings(exporter.page()).keys() & judged == expected, case.POLL_SECONDS,
                   f'the exporter finds {expected or "neither"}')

    def test_the_checks_say_what_a_restart_does(self):
        self.lab.stop(2)
        self.lab.cut(2)
        self.addCleanup(self.reload, self.lab.conf())
        exporter = self.start_exporter(1, '--corosync.poll-interval=100ms')
        outcomes = collections.Counter()
        combinations = [*option_combinations(), *with_expected_votes(option_combinations()), *vote_combinations()]
        for version, (nodes, changes) in enumerate(combinations, 1):
            with self.subTest(nodes=nodes, **changes):
                conf = corosync_conf(nodes, totem={'config_version': version}, **changes)
                self.reload(conf)
                outcome = self.outcome_of_a_start(conf, changes['quorum'])
                exporter.wait_for('corosync_config_version', version)
                self.assert_finds(exporter, outcome)
                outcomes.update(outcome or {'starts'})
        print(dict(outcomes), end=' ')
        self.assertEqual(outcomes.keys(), CHECKS | {'starts'})


if __name__ == '__main__':
    case.main()
