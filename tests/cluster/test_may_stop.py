#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Whether a node may stop: what the exporter predicts, and what corosync-quorumtool reports after the stop."""

import json
import subprocess
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import exporter
from foretold import FORM_SECONDS, Foretold
from waiting import wait_until


class ThreeNodesTest(Foretold, case.ClusterCase):
    ORDER = (3, 1)

    def test_two_of_three_nodes_must_not_stop_together(self):
        answer = self.exporters[1].get('/api/v1/may-stop?node=node2&node=3')
        self.assertEqual(answer.status, 409)
        self.assertEqual(self.exporters[1].get('/api/v1/may-stop?node=node9').status, 404)
        self.assertEqual(self.exporters[1].get('/api/v1/may-stop?nodes=2').status, 400)

    def test_without_quorum_there_is_no_prediction(self):
        self.lab.cut(3)
        self.wait_for(self.exporters[3], 'corosync_quorate', 0)
        answer = self.exporters[3].get('/api/v1/may-stop')
        self.assertEqual((answer.status, json.loads(answer.body)['cause']), (503, 'no_quorum'))

    def run_program(self, *arguments):
        def answer():
            done = subprocess.run(self.lab.command(1, str(exporter.program()), *arguments),
                                  capture_output=True, text=True, timeout=60)
            self.assertNotIn('corosync is busy', done.stdout)
            return done
        return wait_until(answer, case.NOTICE_SECONDS, 'corosync answers in time')

    def test_the_program_asks_corosync_itself(self):
        for node, said, code in (('', 'this node: may stop: 2 of 3 votes would remain, 2 needed\n', 0),
                                 ('=node2', 'node2: may stop: 2 of 3 votes would remain, 2 needed\n', 0),
                                 ('=2,3', '2 and 3: must not stop: 1 of 3 votes would remain, 2 needed\n',
                                  1)):
            done = self.run_program('--may-stop' + node)
            self.assertEqual((done.stdout, done.returncode), (said, code), done.stderr)
        done = self.run_program('--may-stop=node9')
        self.assertEqual(done.returncode, 2)
        self.assertIn('no member has the name or id node9', done.stderr)
        self.lab.kill(1)
        done = self.run_program('--may-stop')
        self.assertEqual(done.returncode, 3)
        self.assertIn('corosync does not answer', done.stdout)


class NotesTest(case.ClusterCase):
    """Notes in the answer: no reasons against a stop, but useful to know before it."""

    LINKS = 2

    def notes(self, exporter, query):
        def yes():
            answer = exporter.get('/api/v1/may-stop' + query)
            self.assertEqual(answer.status, 200, answer.body)
            return json.loads(answer.body)
        return wait_until(yes, case.READ_SECONDS, 'everything about this membership is read').get('notes', [])

    def test_the_other_nodes_may_not_be_ready_to_take_over(self):
        exporter = self.start_connected_exporter(1)

        def wait_until_connected(node, link, value):
            self.wait_for(exporter, 'corosync_link_connected', value, case.NOTICE_SECONDS, node_id=str(node),
                          link=str(link))

        self.lab.stop(3)
        self.wait_for(exporter, 'corosync_members', 2)
        self.lab.start(3)
        self.wait_for(exporter, 'corosync_members', 3)
        # A node joins as soon as one link connects. The others can take some seconds longer.
        for node in (2, 3):
            for link in range(self.LINKS):
                wait_until_connected(node, link, 1)
        changed = self.notes(exporter, '')
        self.assertEqual(len(changed), 1, changed)
        self.assertRegex(changed[0], r'^the membership changed \d+ s ago$')

        self.lab.cut(2, 1)
        wait_until_connected(2, 1, 0)
        self.assertIn('only one link to node2 is up', self.notes(exporter, '?node=3'))
        self.assertNotIn('only one link to node2 is up', self.notes(exporter, '?node=2'),
                         'there must be no note about the node that stops')
        self.lab.heal(2, 1)
        wait_until_connected(2, 1, 1)
        self.assertNotIn('only one link to node2 is up', self.notes(exporter, '?node=3'))


class OldMembershipTest(case.ClusterCase):
    """Corosync counts a node that is gone for 23 s. Its link is down after 2 s, the last token is too old to prove
    anything after 5 s, and a new ring begins to form after 11 s."""

    CONF = {'totem': {'token': 10000,
                      'interface': {'linknumber': 0, 'knet_ping_interval': 200, 'knet_ping_timeout': 2000}}}

    def setUp(self):
        super().setUp()
        self.exporter = self.start_connected_exporter(1, '--corosync.poll-interval=1s', '--corosync.stale-after=1m')
        self.wait_for_answer(2, 200, 'votes')

    def wait_for_answer(self, node, status, cause):
        def is_the_answer():
            answer = self.exporter.get(f'/api/v1/may-stop?node={node}')
            self.assertEqual((answer.status, json.loads(answer.body)['cause']), (status, cause))
            return True
        wait_until(is_the_answer, FORM_SECONDS, f'the answer about node {node}')

    def test_no_yes_while_another_member_is_not_reachable(self):
        self.lab.cut(3)
        self.wait_for_answer(2, 503, 'unreachable')
        self.wait_for_answer(3, 503, 'no_proof')
        for node in (2, 3):
            self.wait_for_answer(node, 503, 'forming')
        page = self.exporter.page()
        self.assertEqual(page.value('corosync_members'), 3)
        self.assertIsNone(page.find('corosync_quorate_without_node', node_id='2'))
        self.lab.heal(3)
        self.wait_for_answer(2, 200, 'votes')

    def test_no_yes_while_corosync_hangs(self):
        self.lab.freeze(1)
        self.wait_for_answer(2, 503, 'busy')
        self.assertEqual(self.exporter.page().value('corosync_up'), 1)
        self.lab.thaw(1)
        self.wait_for_answer(2, 200, 'votes')


class ExpectedVotesTest(case.ClusterCase):
    def test_expected_votes_raised_by_hand_count(self):
        watcher = self.start_connected_exporter(2)
        self.lab.run(1, 'corosync-quorumtool', '-e', '4')
        self.wait_for(watcher, 'corosync_votequorum_required_votes', 3)
        page = watcher.page()
        self.assertEqual(page.value('corosync_quorate_without_node', node_id='3', node='node3'), 0)
        self.assertEqual(watcher.get('/api/v1/may-stop?node=3').status, 409)
        self.lab.kill(3)
        wait_until(lambda: (status := self.lab.status(2)) and not status.quorate, FORM_SECONDS,
                   'node 2 has lost quorum')


class UnequalVotesTest(Foretold, case.ClusterCase):
    CONF = {'votes': {1: 1, 2: 1, 3: 3}}
    ORDER = (1, 2)


class TwoNodeTest(Foretold, case.ClusterCase):
    NODES = 2
    CONF = {'quorum': {'two_node': 1}}
    ORDER = (1,)
    CRASHES = (0, 2)


if __name__ == '__main__':
    case.main()
