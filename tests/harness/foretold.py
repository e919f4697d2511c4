# SPDX-License-Identifier: Apache-2.0
"""Compares the prediction for each node that stops with corosync-quorumtool after the stop."""

import collections
import json

import case
from prophecy import ANSWERS
from waiting import wait_until


class Foretold:
    """For a case.ClusterCase: nodes stop one after the other, cleanly or by a crash. Each exporter on the
    remaining nodes must have predicted the result."""

    ORDER = ()  # the nodes, in the order in which they stop
    UNKNOWN = frozenset()  # the causes that an unknown answer may have
    ANSWERED = (True, False)  # the test must get at least one of these answers
    PASSING = frozenset({'not_read', 'forming', 'busy', 'unreachable', 'no_proof'})  # causes that end by themselves
    CRASHES = (1, 3)  # of the stops, by number; the others are clean

    def setUp(self):
        super().setUp()
        self.exporters = {node: self.start_exporter(node) for node in self.lab.nodes}
        for exporter in self.exporters.values():
            exporter.wait_until_ready()
            self.assert_agrees(exporter)
        self.tally = collections.Counter()

    def test_each_stop_is_foretold(self):
        for number, node in enumerate(self.ORDER):
            left = [other for other in self.lab.nodes if self.lab.runs(other) and other != node]
            if not left or not self.lab.status(left[0]).quorate:
                break
            foretold = {other: self.ask(other, f'?node={node}') for other in left}
            own = self.ask(node)
            without = self.exporters[left[0]].page().find(
                'corosync_quorate_without_node', node_id=str(node), node=f'node{node}')
            is_crash = number in self.CRASHES
            (self.lab.kill if is_crash else self.lab.stop)(node)
            for other in left:
                self.assert_came_true(node, other, foretold[other], len(left))
            if is_crash and without is not None:
                self.assertEqual(self.lab.status(left[0]).quorate, without == 1, 'the metric foretold this')
            self.assertEqual(own['may_stop'], foretold[left[0]]['may_stop'], 'all nodes must agree')
            del self.exporters[node]
        print(f'{type(self).__name__}: {dict(self.tally)}')
        self.assertGreater(sum(self.tally[answer] for answer in self.ANSWERED), 0,
                           'the test must check at least one answer')

    def ask(self, node, query=''):
        """The answer of the node's exporter, after it has read the votes and rules of this membership."""
        self.exporters[node].wait_for('corosync_members', sum(map(self.lab.runs, self.lab.nodes)))
        self.exporters[node].wait_until_ready()

        def answer():
            said = self.exporters[node].get('/api/v1/may-stop' + query)
            document = json.loads(said.body)
            if document['cause'] in self.PASSING:
                return None
            document['may_stop'] = document.get('may_stop')
            self.assertEqual(document['may_stop'], ANSWERS[said.status], document)
            return document
        return wait_until(answer, case.RETURN_SECONDS, f'node {node} answers may-stop{query}')

    def assert_came_true(self, node, other, foretold, members):
        status = self.lab.status(other)
        self.assertEqual(status.members, members)
        self.tally[foretold['may_stop']] += 1
        if foretold['may_stop'] is None:
            self.assertIn(foretold['cause'], self.UNKNOWN, foretold)
        else:
            self.assertEqual(status.quorate, foretold['may_stop'],
                             f'node {other} had predicted for node {node}: {foretold}')
            if foretold['cause'] == 'votes' and not self.UNKNOWN:
                self.assertEqual((sum(votes for _, votes in status.votes), status.required),
                                 (foretold['votes_left'], foretold['votes_required']))
