#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Three nodes start, are killed, stopped, cut off and reconnected; and votes are changed manually."""

import sys
import unittest

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import lab
from waiting import wait_until


class MembershipTest(case.ClusterCase):
    def test_every_node_of_a_cluster_agrees_with_corosync(self):
        for node in self.lab.nodes:
            with self.subTest(node=node):
                page = self.start_connected_exporter(node).page()

                self.assertEqual(page.value('corosync_quorate'), 1)
                self.assertEqual(page.value('corosync_members'), 3)
                self.assertEqual(page.value('corosync_exporter_connects_total'), 1)
                self.assertEqual(page.value('corosync_exporter_source_up', source='votequorum'), 1)
                self.assertEqual(page.value('corosync_exporter_source_up', source='cmap'), 1)

    def test_the_first_state_that_the_exporter_sees_is_not_a_change(self):
        page = self.start_connected_exporter(1).page()

        self.assertEqual(page.value('corosync_quorum_changes_total'), 0)
        self.assertEqual(page.value('corosync_quorum_losses_total'), 0)
        self.assertEqual(page.value('corosync_quorum_lost_seconds_total'), 0)
        self.assertEqual(page.value('corosync_membership_changes_total'), 0)
        self.assertNotIn('corosync_quorum_last_change_timestamp_seconds', page.families())
        self.assertNotIn('corosync_membership_last_change_timestamp_seconds', page.families())
        for node in '123':
            self.assertEqual(page.value('corosync_node_joins_total', node_id=node), 0)
            self.assertEqual(page.value('corosync_node_leaves_total', node_id=node), 0)

    def test_formation_is_seen_as_it_happens(self):
        for node in self.lab.nodes:
            self.lab.stop(node)
        exporter = self.start_exporter(1)
        self.lab.start(1)
        exporter.wait_for('corosync_quorate', 0)
        alone = self.assert_agrees(exporter)
        position = self.lab.log_end(1)

        self.lab.start(2)
        self.lab.start(3)
        exporter.wait_for('corosync_members', 3)
        page = self.assert_agrees(exporter)

        self.assertEqual(alone.value('corosync_quorum_changes_total'), 0)
        self.assertEqual(page.value('corosync_quorum_changes_total'), 1)
        self.assertEqual(page.value('corosync_quorum_losses_total'), 0)
        self.assert_changes_are_as_logged(page, 1, position)
        for node, joins in (('1', 0), ('2', 1), ('3', 1)):
            self.assertEqual(page.value('corosync_node_joins_total', node_id=node), joins)

    def test_quorum_members_votes_and_the_counter_follow_without_a_poll(self):
        exporter = self.start_connected_exporter(1, '--corosync.poll-interval=1h', '--corosync.stale-after=2h')

        def assert_shows(quorate, members, present, expected, changes):
            for family, value in (('corosync_quorate', quorate), ('corosync_members', members),
                                  ('corosync_votequorum_present_votes', present),
                                  ('corosync_votequorum_expected_votes', expected),
                                  ('corosync_quorum_changes_total', changes)):
                exporter.wait_for(family, value)
        self.lab.stop(3)
        assert_shows(quorate=1, members=2, present=2, expected=3, changes=0)
        self.lab.stop(2)
        assert_shows(quorate=0, members=1, present=1, expected=3, changes=1)
        self.lab.start(2)
        self.lab.start(3)
        assert_shows(quorate=1, members=3, present=3, expected=3, changes=2)
        # Only votequorum announces this.
        self.addCleanup(self.lab.run, 1, 'corosync-quorumtool', '-e', 3)
        wait_until(lambda: self.lab.run(1, 'corosync-quorumtool', '-e', 4) is not None, case.RETURN_SECONDS,
                   'corosync expects four votes')
        assert_shows(quorate=1, members=3, present=3, expected=4, changes=2)

    def test_a_killed_node_is_missing_until_it_returns(self):
        self._lose_and_regain_node_3(self.lab.kill)

    def test_a_stopped_node_is_missing_until_it_returns(self):
        self._lose_and_regain_node_3(self.lab.stop)

    def _lose_and_regain_node_3(self, end):
        exporter = self.start_connected_exporter(1)
        position = self.lab.log_end(1)

        end(3)
        exporter.wait_for('corosync_members', 2)
        page = self.assert_agrees(exporter)
        self.assertEqual(page.value('corosync_node_member', node_id='3', node='node3'), 0)
        self.assertEqual(page.value('corosync_node_leaves_total', node_id='3'), 1)
        self.assertEqual(page.value('corosync_node_joins_total', node_id='3'), 0)
        self.assertEqual(page.value('corosync_votequorum_margin_votes'), 0)

        self.lab.start(3)
        exporter.wait_for('corosync_members', 3)
        page = self.assert_agrees(exporter)
        self.assertEqual(page.value('corosync_node_joins_total', node_id='3'), 1)
        self.assertEqual(page.value('corosync_node_leaves_total', node_id='3'), 1)
        self.assertEqual(page.value('corosync_node_leaves_total', node_id='2'), 0)
        self.assertEqual(page.value('corosync_quorum_changes_total'), 0)
        self.assert_changes_are_as_logged(page, 1, position)

    def test_both_halves_of_a_split_cluster_report_their_own_state(self):
        majority = self.start_connected_exporter(1)
        minority = self.start_connected_exporter(3)
        position = self.lab.log_end(3)

        self.lab.cut(3)
        minority.wait_for('corosync_quorate', 0)
        majority.wait_for('corosync_members', 2)
        first = self.assert_agrees(minority)
        self.assertEqual(self.assert_agrees(majority).value('corosync_quorate'), 1)
        self.assertEqual(first.value('corosync_members'), 1)
        self.assertEqual(first.value('corosync_quorum_losses_total'), 1)
        later = minority.page()
        self.assertGreater(later.value('corosync_quorum_lost_seconds_total'),
                           first.value('corosync_quorum_lost_seconds_total'),
                           'the time without quorum grows while it lasts')

        self.lab.mend()
        page = self.assert_agrees(minority)
        self.assert_history_is_as_logged(page, 3, position)
        for other in '12':
            self.assertEqual(page.value('corosync_node_leaves_total', node_id=other), 1)
            self.assertEqual(page.value('corosync_node_joins_total', node_id=other), 1)
        page = self.assert_agrees(majority)
        self.assertEqual(page.value('corosync_quorum_changes_total'), 0)
        self.assertEqual(page.value('corosync_quorum_lost_seconds_total'), 0)

    def test_a_quorum_loss_between_two_scrapes_is_shown_by_the_next(self):
        exporter = self.start_connected_exporter(3)
        position = self.lab.log_end(3)

        # Wait for corosync's log and not for the page, because the test must not scrape meanwhile.
        self.lab.cut(3)
        self.lab.mend()
        self.assertEqual(self._flips(3, position), [False, True])

        page = self.assert_agrees(exporter)
        self.assertEqual(page.value('corosync_quorate'), 1)
        self.assert_history_is_as_logged(page, 3, position)

    def _flips(self, node, position):
        return [quorate for _, quorate in lab.verdicts(self.lab.log(node, position))]

    @unittest.skipIf(lab.IS_COROSYNC_2, 'corosync 2 has no runtime.force_gather')
    def test_a_new_ring_of_the_same_members_is_a_change_without_joins(self):
        exporter = self.start_connected_exporter(1)
        position = self.lab.log_end(1)

        self.lab.run(1, 'corosync-cmapctl', '-s', 'runtime.force_gather', 'str', 'yes')
        wait_until(lambda: lab.announcements(self.lab.log(1, position)),
                   case.NOTICE_SECONDS, 'a new ring')

        page = self.assert_agrees(exporter)
        self.assertGreaterEqual(page.value('corosync_membership_changes_total'), 1)
        self.assert_changes_are_as_logged(page, 1, position)
        self.assertEqual(page.value('corosync_quorum_changes_total'), 0)
        self.assertEqual(page.total('corosync_node_joins_total'), 0)
        self.assertEqual(page.total('corosync_node_leaves_total'), 0)

    def test_expected_votes_set_by_hand_are_shown(self):
        exporter = self.start_connected_exporter(1)
        self.addCleanup(self.lab.run, 1, 'corosync-quorumtool', '-e', 3)

        self.lab.run(1, 'corosync-quorumtool', '-e', 5)
        exporter.wait_for('corosync_votequorum_expected_votes', 5)
        page = self.assert_agrees(exporter)

        self.assertEqual(page.value('corosync_votequorum_expected_votes'), 5)
        self.assertEqual(page.value('corosync_votequorum_required_votes'), 3)
        self.assertEqual(page.value('corosync_votequorum_margin_votes'), 0)
        self.assertGreaterEqual(page.value('corosync_exporter_notifications_total',
                                           service='votequorum', kind='expected_votes'), 1)

    def test_votes_set_by_hand_are_shown_even_if_unannounced(self):
        exporter = self.start_connected_exporter(1)

        # Corosync announces a change that raises the expected votes, but not one that lowers them.
        for votes in (3, 1):
            with self.subTest(votes=votes):
                self.lab.run(1, 'corosync-quorumtool', '-n', 2, '-v', votes)
                exporter.wait_for('corosync_node_votes', votes, node_id='2')
                self.assert_agrees(exporter)

    def test_an_absent_node_has_the_votes_of_the_node_list(self):
        exporter = self.start_connected_exporter(1)
        self.lab.stop(3)
        self.lab.reload(self.lab.conf(votes={3: 0}))
        self.addCleanup(self.lab.reload, self.lab.conf())  # before node 3 returns

        exporter.wait_for('corosync_node_votes', 0, node_id='3')
        self.assertEqual([node['votes'] for node in exporter.status()['nodes']], [1, 1, 0])


if __name__ == '__main__':
    case.main()
