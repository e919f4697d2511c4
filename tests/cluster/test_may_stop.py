#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Whether a node may stop: what the exporter predicts, and what corosync-quorumtool reports after the stop."""

import json
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import exporter
from foretold import Foretold
from maintenance import PASSING
from waiting import run, wait_until


class ThreeNodesTest(Foretold, case.ClusterCase):
    ORDER = (3, 1)

    def test_two_of_three_nodes_must_not_stop_together(self):
        answer = self.exporters[1].get('/api/v1/may-stop?node=node2&node=3')
        self.assertEqual(answer.status, 409)
        self.assertEqual(self.exporters[1].get('/api/v1/may-stop?node=node9').status, 404)
        self.assertEqual(self.exporters[1].get('/api/v1/may-stop?nodes=2').status, 400)

    def test_without_quorum_there_is_no_prediction(self):
        self.lab.cut(3)
        self.exporters[3].wait_for('corosync_quorate', 0)
        answer = self.exporters[3].get('/api/v1/may-stop')
        self.assertEqual((answer.status, json.loads(answer.body)['cause']), (503, 'no_quorum'))

    def test_no_yes_while_corosync_hangs(self):
        patient = self.start_connected_exporter(1, '--corosync.poll-interval=1s', '--corosync.stale-after=10m')

        def wait_for_answer(status, cause):
            def is_the_answer():
                answer = patient.get('/api/v1/may-stop?node=2')
                self.assertEqual((answer.status, json.loads(answer.body)['cause']), (status, cause))
                return True
            wait_until(is_the_answer, case.RETURN_SECONDS, 'the answer about node 2')
        wait_for_answer(200, 'votes')
        self.lab.freeze(1)
        wait_for_answer(503, 'busy')
        self.assertEqual(patient.page().value('corosync_up'), 1)
        self.lab.thaw(1)
        wait_for_answer(200, 'votes')

    def run_program(self, *arguments):
        def answer():
            done = run(self.lab.command(1, str(exporter.program()), *arguments))
            self.assertNotRegex(done.stdout, PASSING)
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
            exporter.wait_for('corosync_link_connected', value, case.READ_SECONDS, node_id=str(node),
                              link=str(link))

        self.lab.stop(3)
        exporter.wait_for('corosync_members', 2)
        self.lab.start(3)
        exporter.wait_for('corosync_members', 3)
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


class ExpectedVotesTest(case.ClusterCase):
    def test_expected_votes_raised_by_hand_count(self):
        watcher = self.start_connected_exporter(2)
        self.lab.run(1, 'corosync-quorumtool', '-e', '4')
        watcher.wait_for('corosync_votequorum_required_votes', 3)
        watcher.wait_for('corosync_quorate_without_node', 0, node_id='3', node='node3')
        self.assertEqual(watcher.get('/api/v1/may-stop?node=3').status, 409)
        self.lab.kill(3)
        self.assertFalse(self.lab.status(2).quorate)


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
