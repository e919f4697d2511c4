#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The token goes round, but messages do not reach a node. Corosync's tools show a healthy cluster."""

import re
import subprocess
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import lab
from maintenance import DECIDE_SECONDS, MaintenanceCase
from traffic import Traffic
from waiting import wait_until

STRICT = ['--strict', '--local']


class MessagesCase(MaintenanceCase):
    def send(self, node, size):
        traffic = Traffic(self.lab, [node], 10, size)
        self.addCleanup(traffic.stop)
        traffic.wait_until_joined()

    def drop(self, node, *rule):
        subprocess.run(self.lab.command(node, 'iptables', '-A', 'INPUT', *rule, '-j', 'DROP'), check=True)
        self.addCleanup(subprocess.run, self.lab.command(node, 'iptables', '-F', 'INPUT'), check=True)

    def assert_restarts_in_turn_keep_the_yes(self, *nodes):
        for node in nodes:
            self.lab.stop(node)
            self.lab.start(node)
            self.lab.wait_for_all_members()
            notes = re.findall(r'; note: ([^;\n]*)', self.wait_for_script(1, ['--local'], 0))
            self.assertEqual([note for note in notes if not note.startswith('the membership changed')], [])

    def assert_no_yes(self, node, words):
        def is_refused():
            done = self.run_script(node, STRICT)
            return done.returncode == 3 and words in done.stdout
        wait_until(is_refused, DECIDE_SECONDS, f'may-stop says "{words}"')
        self.assertEqual({(status.quorate, status.members) for status in map(self.lab.status, self.lab.nodes)},
                         {(True, self.NODES)})


class KnetTest(MessagesCase):
    CONF = {'totem': {'knet_mtu': 1397}}

    def test_a_port_with_a_smaller_mtu_than_the_fixed_one_gives_a_note(self):
        self.start_exporters()
        self.send(1, 1200)
        self.assert_restarts_in_turn_keep_the_yes(2, 3)
        self.drop(3, '-p', 'udp', '-m', 'length', '--length', '1000:')
        self.assert_no_yes(2, 'node1 sends messages again and again')
        self.assertIn('retransmits', self.warnings(1))
        for about in (1, 2, 3):
            self.assertIn('retransmits', self.wait_for_answer(1, about, True, 'votes')['note_codes'])

        # As may-stop.md says for the faulty node itself.
        self.assertNotIn('retransmits', self.warnings(3))
        self.wait_for_script(3, ['--local'], 0)
        self.lab.kill(3)
        self.assert_quorate([1, 2], True)


class MulticastTest(MessagesCase):
    CONF = {'totem': lab.UDPU | {'transport': 'udp'}}

    def test_a_switch_that_drops_multicast_ends_the_yes(self):
        self.start_exporters()
        self.wait_for_script(3, STRICT, 0, self.with_the_program())
        for node in self.lab.nodes:
            self.drop(node, '-i', 'link0', '-d', '224.0.0.0/4')
        self.assert_no_yes(3, 'no recent proof')
        self.lab.stop(3, wait=False)
        self.assert_quorate([1], False)

    def test_a_healthy_cluster_keeps_it(self):
        self.start_exporters()
        self.send(1, 100)
        self.assert_restarts_in_turn_keep_the_yes(2, 3)


class PairTest(MessagesCase):
    NODES = 2
    CONF = {'totem': lab.UDPU, 'quorum': {'two_node': 1}}

    def test_a_firewall_that_knows_only_the_flow_of_the_token_ends_the_yes(self):
        self.start_exporters()
        self.wait_for_script(2, STRICT, 0, self.with_the_program())
        # Only the token is sent from corosync's port, so only its packets look like answers.
        self.drop(2, '-i', 'link0', '-p', 'udp', '!', '--sport', '5405')
        self.assert_no_yes(2, 'no recent proof')

    def test_a_healthy_pair_keeps_it(self):
        self.start_exporters()
        self.assert_restarts_in_turn_keep_the_yes(2, 1)


if __name__ == '__main__':
    case.main('curl', 'iptables', built=['cpg_traffic'])
