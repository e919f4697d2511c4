#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Clusters that look sound from some nodes: the answer before a stop, and what corosync does after it."""

import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import lab
import qdevice
from maintenance import DECIDE_SECONDS, MaintenanceCase
from waiting import wait_until


class HazardCase(MaintenanceCase):
    def setUp(self):
        super().setUp()
        self.start_exporters()

    def assert_quorum_ends(self, nodes):
        """Nodes that cannot agree on a ring keep their old verdict, and corosync-quorumtool may get no answer."""
        def has_working_quorum(node):
            status = self.lab.find_status(node)
            return status and status.quorate and {member for member, _ in status.votes} <= set(nodes)
        wait_until(lambda: any((status := self.lab.find_status(node)) and not status.quorate for node in nodes),
                   DECIDE_SECONDS, 'a remaining node loses its quorum')
        self.assertFalse(all(map(has_working_quorum, nodes)))

    def wait_for_note(self, asked, about, words):
        def is_noted():
            notes = self.wait_for_answer(asked, about, True, 'votes').get('notes', [])
            return any('the node may not come back' in note and words in note for note in notes)
        wait_until(is_noted, case.READ_SECONDS, f'node {asked} notes "{words}"')
        self.assertIn(words, self.wait_for_script(about, ['--local', '--strict'], 3))

    def assert_does_not_come_back(self, node, complaint):
        self.lab.stop(node)
        position = self.lab.log_end(node)
        try:
            self.lab.start(node)
        except RuntimeError as error:
            if complaint in str(error):
                return
        wait_until(lambda: any(complaint in line.text for line in self.lab.log(node, position)),
                   case.RETURN_SECONDS, f'corosync logs "{complaint}"')
        wait_until(lambda: not self.lab.answers(node), case.NOTICE_SECONDS, 'corosync has ended')


class UnknownMemberTest(HazardCase):
    NODES = 4

    def test_a_node_that_missed_the_new_file_warns_and_does_not_say_yes(self):
        new = self.lab.conf()
        old = new.replace(lab.entry_of(4, new), '')
        self.lab.stop(4)
        self.lab.reload(old)
        self.lab.reload(new, others={2: old})
        self.lab.start(4)
        self.exporters[2].wait_for('corosync_members', 4, DECIDE_SECONDS)

        self.wait_for_answer(2, 3, None, 'unknown_member')
        self.wait_for_metric(2, 3, None)
        self.assertIn('unknown_member', self.warnings(2))
        self.assertIn('4 nodes are members, but corosync.conf lists 3', self.exporters[2].get('/').body)
        self.wait_for_answer(1, 3, True, 'votes')  # it cannot see that
        self.assertIn("not in the answering node's corosync.conf", self.wait_for_script(1, ['node3'], 3))
        self.lab.stop(3, wait=False)
        self.assert_quorum_ends([1, 2, 4])


class RingThroughOneNodeTest(HazardCase):
    """The token goes from node 1 to 2, 3 and 4, so it needs no path between 2 and 4."""

    NODES = 4

    def test_the_script_hears_the_nodes_that_cannot_reach_each_other(self):
        self.wait_for_script(3, ['--local'], 0)
        # Only corosync's packets, so that the script can ask all exporters.
        for node, other in ((2, 4), (4, 2)):
            self.lab.run(node, 'iptables', '-A', 'INPUT', '-p', 'udp', '-s', f'10.77.0.{other}', '-j', 'DROP')
        self.wait_for_answer(2, 3, None, 'unreachable')
        self.wait_for_metric(2, 3, None)
        self.wait_for_answer(3, 3, True, 'votes')  # it cannot see that
        self.assertIn('another member is not reachable', self.wait_for_script(3, ['--local'], 3))
        self.lab.stop(3, wait=False)
        self.assert_quorum_ends([1, 2, 4])


class OldVersionTest(HazardCase):
    CONF = {'totem': {'config_version': 1}}

    def test_a_node_with_a_lower_config_version_does_not_come_back(self):
        self.lab.reload(self.lab.conf(totem={'config_version': 2}), others={2: self.lab.conf()})
        self.wait_for_note(1, 2, 'config_version is lower on node2')
        wait_until(lambda: 'notes' not in self.wait_for_answer(1, 3, True, 'votes'), case.READ_SECONDS,
                   'there is no note about node 3')
        self.assert_does_not_come_back(2, 'is different than my config version')
        self.exporters[1].wait_for('corosync_node_config_outdated', 1, node_id='2')
        wait_until(lambda: 'node2 last had config_version 1, and the members have 2' in self.exporters[1].get('/').body,
                   case.READ_SECONDS, 'the page says why node 2 is missing, once it has left again')


class RefusedConfigurationTest(HazardCase):
    NODES = 2
    CONF = {'quorum': {'two_node': 1}}

    def test_a_node_with_a_device_beside_two_node_does_not_come_back(self):
        self.lab.reload(self.lab.conf(device=qdevice.CONF))
        self.wait_for_note(1, 2, 'corosync will not start')
        self.assert_does_not_come_back(2, 'two_node and quorum device cannot be configured')


class ThreeNodesTest(HazardCase):
    def test_a_failed_reload_gives_a_note(self):
        self.lab.reload(self.lab.conf(), others={2: self.lab.conf() + 'totem {\n'})
        self.wait_for_note(2, 2, 'the last reload')
        self.assertIn('the last reload', self.wait_for_script(1, ['node2'], 0))

    def test_the_page_warns_of_forced_quorum_until_the_nodes_are_back(self):
        self.lab.cut(1)
        self.assert_quorate([1], False)
        self.assertNotIn('expected_votes_lowered', self.warnings(1))
        self.lab.run(1, 'corosync-quorumtool', '-e', '1')
        self.assert_quorate([1], True)
        self.assert_quorate([2, 3], True)
        wait_until(lambda: 'expected_votes_lowered' in self.warnings(1), case.READ_SECONDS, 'node 1 warns')
        page = self.exporters[1].get('/').body
        self.assertIn('Quorum is forced: the expected votes were lowered from 3 to 1', page)
        self.assertIn('They may have quorum', page)
        self.assertNotIn('expected_votes_lowered', self.warnings(2))
        self.lab.heal(1)
        self.exporters[1].wait_for('corosync_votequorum_present_votes', 3)
        self.assertNotIn('expected_votes_lowered', self.warnings(1))


if __name__ == '__main__':
    case.main('curl', 'iptables')
