#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The options of votequorum that let "quorate" mean something else than a majority."""

import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
from waiting import wait_until


class TwoNodeTest(case.ClusterCase):
    NODES = 2
    CONF = {'quorum': {'two_node': 1}}

    def test_both_of_two_separated_nodes_stay_quorate(self):
        exporters = {node: self.start_connected_exporter(node) for node in self.lab.nodes}

        self.lab.cut(2)
        for exporter in exporters.values():
            exporter.wait_for('corosync_members', 1)
        pages = {node: self.assert_agrees(exporter) for node, exporter in exporters.items()}

        for node, page in pages.items():
            with self.subTest(node=node):
                self.assertEqual(page.value('corosync_quorate'), 1)
                self.assertEqual(page.value('corosync_quorum_losses_total'), 0)
                self.assertEqual(page.value('corosync_ring_leader_node_id'), node)
                self.assertEqual(page.value('corosync_votequorum_flag', flag='two_node'), 1)
                self.assertEqual(page.value('corosync_votequorum_required_votes'), 1)
                self.assertEqual(page.value('corosync_votequorum_margin_votes'), 0)

    def test_after_a_start_the_first_of_two_nodes_waits_for_the_other(self):
        self.lab.stop(1)
        self.lab.stop(2)
        exporter = self.start_exporter(1)

        self.lab.start(1)
        exporter.wait_for('corosync_votequorum_waiting_for_all', 1)
        page = self.assert_agrees(exporter)
        self.assertEqual(page.value('corosync_quorate'), 0)
        self.assertEqual(page.value('corosync_votequorum_margin_votes'), 0, 'votes alone would do')

        self.lab.start(2)
        exporter.wait_for('corosync_quorate', 1)
        page = self.assert_agrees(exporter)
        self.assertEqual(page.value('corosync_votequorum_waiting_for_all'), 0)
        self.assertEqual(page.value('corosync_quorum_changes_total'), 1)


class AutoTieBreakerTest(case.ClusterCase):
    NODES = 2
    CONF = {'quorum': {'auto_tie_breaker': 1}}

    def test_the_half_with_the_lowest_node_wins_a_tie(self):
        favoured = self.start_connected_exporter(1)
        other = self.start_connected_exporter(2)

        self.lab.cut(2)
        favoured.wait_for('corosync_members', 1)
        other.wait_for('corosync_quorate', 0)

        page = self.assert_agrees(favoured)
        self.assertEqual(page.value('corosync_votequorum_flag', flag='auto_tie_breaker'), 1)
        self.assertEqual(page.value('corosync_quorate'), 1)
        self.assertEqual(page.value('corosync_quorum_changes_total'), 0)
        self.assertEqual(self.assert_agrees(other).value('corosync_quorum_losses_total'), 1)


class LastManStandingTest(case.ClusterCase):
    NODES = 4
    CONF = {'quorum': {'wait_for_all': 1, 'last_man_standing': 1, 'last_man_standing_window': 1000}}

    def test_unannounced_lower_expected_votes_are_shown(self):
        exporter = self.start_connected_exporter(1)

        self.lab.kill(4)
        exporter.wait_for('corosync_members', 3)
        wait_until(lambda: self.lab.status(1).expected == 3, 5, 'corosync expects 3 votes')

        page = self.assert_agrees(exporter)
        self.assertEqual(page.value('corosync_votequorum_flag', flag='last_man_standing'), 1)
        self.assertEqual(page.value('corosync_votequorum_expected_votes'), 3)
        self.assertEqual(page.value('corosync_votequorum_required_votes'), 2)
        self.assertEqual(page.value('corosync_node_member', node_id='4'), 0)

        # When node 4 returns, each node raises its own expected votes, and does not report this to the others.
        self.lab.start(4)
        exporter.wait_for('corosync_votequorum_expected_votes', 4)
        self.assert_agrees(exporter)
        warnings = exporter.status()['warnings']
        self.assertEqual([warning for warning in warnings if warning['kind'] == 'expected_votes_differ'], [])

    def start_all_but_the_last(self):
        """Restarts nodes 1 to 3, which then wait for node 4. Returns an exporter of node 1."""
        for node in self.lab.nodes:
            self.lab.stop(node)
        exporter = self.start_exporter(1)
        for node in (1, 2, 3):
            self.lab.start(node)
        exporter.wait_for('corosync_members', 3)
        return exporter

    def test_a_majority_that_waits_for_all_is_not_quorate(self):
        exporter = self.start_all_but_the_last()
        page = self.assert_agrees(exporter)
        self.assertEqual(page.value('corosync_quorate'), 0)
        self.assertEqual(page.value('corosync_votequorum_waiting_for_all'), 1)
        self.assertEqual(page.value('corosync_votequorum_margin_votes'), 0, 'votes alone would do')
        self.assertEqual(page.value('corosync_node_member', node_id='4'), 0, 'never seen')

        self.lab.start(4)
        exporter.wait_for('corosync_quorate', 1)
        page = self.assert_agrees(exporter)
        self.assertEqual(page.value('corosync_votequorum_waiting_for_all'), 0)

    def test_the_wait_can_be_cancelled_while_the_exporter_is_connected(self):
        """Corosync 3.1.7 and 3.1.9 crash at this command if a client tracks all keys of quorum."""
        exporter = self.start_all_but_the_last()
        exporter.wait_for('corosync_votequorum_waiting_for_all', 1)
        exporter.wait_until_ready()
        # This is what `pcs quorum unblock` runs.
        cancelled = self.lab.run(1, 'corosync-cmapctl', '-s', 'quorum.cancel_wait_for_all', 'u8', '1')
        self.assertIsNotNone(cancelled, 'corosync has crashed')
        exporter.wait_for('corosync_quorate', 1)
        self.assertEqual(exporter.page().value('corosync_exporter_connects_total'), 1)

    def test_a_node_that_is_cut_off_has_lost_quorum_and_does_not_wait_for_all(self):
        exporter = self.start_connected_exporter(4)
        self.lab.cut(4)
        exporter.wait_for('corosync_quorate', 0)
        wait_until(lambda: self.lab.cmap(4).get('runtime.votequorum.wait_for_all_status') == '1', 5,
                   "corosync's own status says that it waits")
        page = self.assert_agrees(exporter)
        self.assertEqual(page.value('corosync_votequorum_waiting_for_all'), 0, 'there are too few votes')
        self.assertGreater(page.value('corosync_quorum_loss_seconds'), 0)

        # The others have quorum, so this node does not need all nodes to get it back.
        wait_until(lambda: self.lab.status(1).expected == 3, 5, 'the others expect 3 votes')
        self.lab.stop(3)
        self.lab.heal(4)
        exporter.wait_for('corosync_quorate', 1)


if __name__ == '__main__':
    case.main()
