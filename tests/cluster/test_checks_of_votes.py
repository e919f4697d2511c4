#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Files with which two parts of a cluster can both have quorum: what the exporter says before a split, and what
corosync does in it. test_checks_in_splits.py has many more."""

import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
from waiting import wait_until


class SplitCase(case.ClusterCase):
    def warnings(self, checks):
        """Waits until these are the warnings. Returns their sentences."""
        def said():
            findings = self.exporter.status().get('configuration', {}).get('findings', ())
            found = {each['check']: f"{each['message']} {each['advice']}"
                     for each in findings if each['severity'] == 'warning'}
            self.assertEqual(list(found), checks)
            return list(found.values())
        return wait_until(said, case.POLL_SECONDS, f'it warns of {checks}')

    def setUp(self):
        super().setUp()
        self.exporter = self.start_connected_exporter(2, '--corosync.poll-interval=200ms')

    def quorum_of_both_sides(self):
        """Of node 1, and of the others."""
        wait_until(lambda: [self.lab.status(node).members for node in (1, 2)] == [1, self.NODES - 1],
                   case.RETURN_SECONDS, 'the cluster has split', pause=0.25)
        return [self.lab.status(node).quorate for node in (1, 2)]

    def restart_first_node(self):
        self.lab.kill(1)
        self.lab.start(1)


class ExpectedVotes(SplitCase):
    CONF = {'quorum': {'expected_votes': 1}}

    def test_the_warning_comes_while_all_is_well_and_its_advice_helps(self):
        self.assertEqual(self.lab.status(2).expected, 3)
        self.assertEqual(self.warnings(['expected_votes_too_low']), [
            'expected_votes is 1, but the cluster has 3 votes. Nodes that restart while they are cut off gain quorum '
            'with 1 of them, so two parts of the cluster can both have quorum. Remove expected_votes.'])
        self.lab.cut(1)
        self.assertEqual(self.quorum_of_both_sides(), [False, True])
        self.restart_first_node()
        self.assertEqual(self.quorum_of_both_sides(), [True, True])
        for quorum in ({'expected_votes': 2}, {}):
            (self.lab.etc(1) / 'corosync.conf').write_text(self.lab.conf(quorum=quorum))
            self.restart_first_node()
            self.assertEqual(self.quorum_of_both_sides(), [False, True])


class TwoNodeAndTieBreaker(SplitCase):
    CONF = {'quorum': {'two_node': 1, 'auto_tie_breaker': 1}}
    SAID = 'Corosync turns two_node off, because auto_tie_breaker is configured, too.'
    IN_FORCE = {'Quorate', 'WaitForAll', 'AutoTieBreaker'}

    def test_the_findings_describe_what_is_in_force_and_their_advice_is_safe(self):
        self.assertEqual(self.lab.status(2).flags, self.IN_FORCE)
        self.assertEqual(self.warnings(['option_disabled']),
                         [f'{self.SAID} Remove two_node. Also remove auto_tie_breaker.'])
        self.lab.cut(1)
        self.assertEqual(self.quorum_of_both_sides(), [False, True])
        (self.lab.etc(1) / 'corosync.conf').write_text(
            self.lab.conf().replace('    two_node: 1\n', '').replace('    auto_tie_breaker: 1\n', ''))
        self.restart_first_node()
        self.assertEqual(self.quorum_of_both_sides(), [False, True])


class BothTurnedOff(TwoNodeAndTieBreaker):
    CONF = {'quorum': {'two_node': 1, 'auto_tie_breaker': 1, 'wait_for_all': 0}}
    SAID = (f'{TwoNodeAndTieBreaker.SAID} Corosync turns auto_tie_breaker off, because the number of votes is odd (3) '
            'and wait_for_all is off.')
    IN_FORCE = {'Quorate'}


class ListOfTieBreakers(SplitCase):
    NODES = 2
    CONF = {'quorum': {'auto_tie_breaker': 1, 'auto_tie_breaker_node': '2 1'}}

    def test_the_second_of_the_list_wins_the_tie_after_a_restart(self):
        self.assertIn('Set wait_for_all: 1', self.warnings(['tie_breaker_unsafe'])[0])
        self.lab.cut(1)
        self.assertEqual(self.quorum_of_both_sides(), [False, True])
        self.restart_first_node()
        self.assertEqual(self.quorum_of_both_sides(), [True, True])


class RaisedVotes(SplitCase):
    NODES = 2

    def advice_for(self, conf):
        file = self.lab.etc(2) / 'corosync.conf'
        self.addCleanup(file.write_text, self.lab.conf())
        file.write_text(conf)
        return self.warnings(['restart_changes'])[0]

    def test_no_reload_is_advised_that_can_cost_the_quorum(self):
        self.assertIn('needs more than a reload', self.advice_for(self.lab.conf(votes={1: 3})))

    def test_the_advised_reload_keeps_the_quorum(self):
        conf = self.lab.conf(votes={1: 2})
        self.assertIn('corosync-cfgtool -R', self.advice_for(conf))
        self.lab.reload(conf)
        self.exporter.wait_for('corosync_votequorum_present_votes', 3)
        self.assertEqual(self.exporter.page().value('corosync_quorum_losses_total'), 0)


if __name__ == '__main__':
    case.main()
