#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""What the card advises for an edit of corosync.conf that is not applied yet. test_checks.py has an edit for each
check; these are the edits that need more than their check."""

import contextlib
import re
import select
import socket
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import lone_corosync
import namespaces
from configuration_card import card, findings
from lab import CLEAR_TEXT, IS_COROSYNC_2, corosync_conf, skip_unless_built_for
from waiting import wait_until

APPLY = ', or apply it.'
HELD_BACK = 'Do not apply this file'
FOR_THE_DEVICE = 'corosync-qdevice reads them only when it starts; first see "Devices"'
PAIR = {'two_node': 1}
TIE_BREAKER = {'auto_tie_breaker': 1}


def conf(nodes, links=2, **changes):
    return corosync_conf(nodes, links, **changes)


def device(votes=1, heuristics='off', **net):
    return {'votes': votes, 'net': {'host': '10.77.0.100', 'algorithm': 'ffsplit'} | net,
            'heuristics': {'mode': heuristics}}


class EditsTest(lone_corosync.LoneCase):
    @contextlib.contextmanager
    def running(self, text, **how):
        skip_unless_built_for(text)
        with lone_corosync.started(self.lab, 1, text):
            self.exporter = self.start_exporter(1, **how)
            self.edits = 0
            self.exporter.wait_until_ready()
            wait_until(lambda: (shown := card(self.exporter)).get('file') and 'not_compared' not in shown,
                       case.READ_SECONDS, 'it has compared the file')
            yield
            self.exporter.stop()

    def write(self, text):
        """Returns the words which show that the exporter has read this text. A reload may apply that line."""
        self.edits += 1
        (self.lab.etc(1) / 'corosync.conf').write_text(f'{text}totem {{\ndowncheck: {2000 + self.edits}\n}}\n')
        return f'to "{2000 + self.edits}"'

    def card_for(self, text):
        mark = self.write(text)
        return wait_until(lambda: mark in (found := findings(self.exporter)).get('restart_changes', '') and found,
                          case.READ_SECONDS, 'the edit is found')

    def assert_verdict(self, text, verdict, *failed):
        said = self.card_for(text)['restart_changes']
        self.assertEqual([words for words in (APPLY, HELD_BACK) if words in said], [verdict], said)
        self.assertEqual(re.findall(r'fails the check (\w+)', said), list(failed), said)
        return said

    def test_a_file_without_its_provider_is_held_back(self):
        with self.running(conf(3)):
            for text in (conf(3, provider=False), conf(3).replace('provider:', 'provder:'),
                         conf(3).replace('quorum {', 'qourum {')):
                self.assertIn('each part of a split has quorum', self.assert_verdict(text, HELD_BACK))
            self.assertNotIn('split', self.assert_verdict(conf(3).replace('corosync_votequorum', 'votequorum'),
                                                          HELD_BACK, 'will_not_start'))
            self.assert_verdict(conf(3), APPLY)

    def test_not_encrypted_has_no_steps_for_a_file_without_its_provider(self):
        with self.running(conf(3, totem=CLEAR_TEXT)):
            self.assertRegex(self.card_for(conf(3, totem=CLEAR_TEXT, provider=False))['not_encrypted'],
                             'First correct the edited file, which has no quorum provider.$')

    def test_a_second_vote_beside_ffsplit_is_named_and_not_held_back(self):
        with self.running(conf(2, device=device())):
            self.assert_verdict(conf(2, device=device(), votes={2: 2}), APPLY, 'device_does_not_fit')

    def test_a_host_or_an_algorithm_with_which_the_device_cannot_vote_is_held_back(self):
        with self.running(conf(2, device=device())):
            for net in ({'host': '10.77.0.100:5403'}, {'host': '10.77.0.100 # arbiter'}, {'algorithm': 'fsplit'}):
                said = self.assert_verdict(conf(2, device=device(**net)), HELD_BACK, 'device_does_not_fit')
                self.assertIn(f'cannot vote with its settings, because its {min(net)} ', said)
            self.assert_verdict(conf(2, device=device(host='fd00::100', algorithm='2nodelms')), APPLY)

    def test_a_device_that_goes_or_comes_is_one_change(self):
        lms, pair = conf(2, device=device(algorithm='lms', tls='off')), conf(2, quorum=PAIR)
        for loaded, edited, changes in (
                (lms, pair, 'quorum.device.model from "net" to unset, quorum.two_node from "0" to "1"'),
                (pair, lms, 'quorum.device.model from unset to "net", quorum.two_node from "1" to "0"')):
            with self.running(loaded):
                said = self.assert_verdict(edited, APPLY)
                self.assertIn(f'would change {changes}, totem.downcheck ', said)
                self.assertIn('add or remove a device only in a downtime', said)

    def test_the_settings_of_the_device_need_more_than_a_reload(self):
        with self.running(conf(2, device=device())):
            for edited, needs_more in ((device(host='10.77.0.101'), True), (device(algorithm='lms'), True),
                                       (device() | {'timeout': 12000}, True),
                                       (device(heuristics='on'), False), (device(), False)):
                with self.subTest(edited):
                    said = self.assert_verdict(conf(2, device=edited), APPLY)
                    self.assertEqual(FOR_THE_DEVICE in said, needs_more, said)
                    self.assertEqual(said.endswith('"Devices" in the runbook.'), needs_more, said)

            lms = device(algorithm='lms')
            said = self.assert_verdict(conf(2, device=lms, totem={'token': 2000}), APPLY)
            self.assertIn('Then reload once more', said)
            self.assertIn(FOR_THE_DEVICE, said)
            said = self.assert_verdict(conf(2, device=lms, totem={'crypto_cipher': 'aes128'}), APPLY)
            self.assertRegex(said, 'Do not reload a new encryption.*restart the whole cluster')
            self.assertNotIn('cfgtool', said)

    def test_ffsplit_without_its_one_vote_is_held_back(self):
        def without_votes(algorithm):
            return conf(2, device={'net': device(algorithm=algorithm)['net']})

        with self.running(without_votes('lms')):
            self.assert_verdict(without_votes('ffsplit'), HELD_BACK, 'device_does_not_fit')
            self.assert_verdict(conf(2, device=device()), APPLY)

    def test_a_node_may_be_replaced_beside_a_tie_breaker(self):
        with self.running(conf(4, quorum=TIE_BREAKER)):
            for nodes in (3, 5):
                said = self.assert_verdict(conf(nodes, quorum=TIE_BREAKER), APPLY, 'option_disabled')
                self.assertIn(f'the number of votes is odd ({nodes})', said)
            self.assert_verdict(conf(3, quorum=TIE_BREAKER | PAIR), HELD_BACK, 'option_disabled')
            self.assert_verdict(conf(5, quorum=TIE_BREAKER, totem={'consensus': 1500}), HELD_BACK,
                                'option_disabled', 'consensus_too_short')
            self.assert_verdict(conf(4, quorum=TIE_BREAKER, votes={2: 2}), HELD_BACK, 'option_disabled')
        with self.running(conf(3, quorum=TIE_BREAKER)):
            self.assert_verdict(conf(4, quorum=TIE_BREAKER), APPLY)
            self.assert_verdict(conf(3, quorum=TIE_BREAKER), APPLY)
            self.assert_verdict(conf(3, quorum=TIE_BREAKER | PAIR), HELD_BACK, 'option_disabled')

    def test_a_new_second_link_does_not_fail_single_link(self):
        with self.running(conf(1, links=1)):
            self.assert_verdict(conf(2, quorum=PAIR), APPLY)

    def test_a_comment_behind_an_address_is_no_matter_for_the_name_server(self):
        with self.running(conf(3)):
            for address, advice in (('10.77.0.2 # rack 2', 'Correct the file: '), ('nowhere', 'Make the name')):
                self.assertIn(advice, self.card_for(conf(3).replace('10.77.0.2', address))['restart_changes'])

    def test_an_unsafe_file_is_held_back_after_a_refused_reload(self):
        if IS_COROSYNC_2:
            self.skipTest('corosync 2 rejects no value of a reload')
        with self.running(conf(3)):
            self.write(conf(3, totem={'join': 500, 'consensus': 400}))
            self.lab.run(1, 'corosync-cfgtool', '-R')
            wait_until(lambda: card(self.exporter).get('complete') is False, case.READ_SECONDS, 'it has noticed')
            self.assert_verdict(conf(3, quorum=PAIR), HELD_BACK, 'two_node_with_more_nodes')
            self.assert_verdict(conf(3, provider=False), HELD_BACK)

    def test_a_new_host_for_qnetd_is_not_approved_before_its_name_has_resolved(self):
        with namespaces.network_of(self.lab.holder(1)):
            server = self.enterContext(socket.socket(type=socket.SOCK_DGRAM))
        server.bind(('127.0.0.1', 53))
        resolver = self.work / 'resolv.conf'
        resolver.write_text('nameserver 127.0.0.1\noptions timeout:30\n')

        def answer_with_the_second_node(check='restart_changes'):
            while select.select([server], [], [], 0)[0]:
                query, client = server.recvfrom(512)
                record = b'\xc0\x0c\0\1\0\1\0\0\0\0\0\4' + socket.inet_aton('10.77.0.2')
                count = int(query.endswith(b'\0\1\0\1'))
                server.sendto(query[:2] + bytes([0x81, 0x80, 0, 1, 0, count, 0, 0, 0, 0]) + query[12:] + record * count,
                              client)
            return findings(self.exporter).get(check)

        with_resolver = ('unshare', '--mount', '--propagation', 'unchanged',
                         'sh', '-c', f'mount --bind {resolver} /etc/resolv.conf && exec "$@"', '-')
        for loaded in (device(), None):
            with self.subTest(loaded), self.running(conf(2, device=loaded), run_as=with_resolver):
                self.write(conf(2, device=device(host='arbiter.example')))
                wait_until(lambda: card(self.exporter).get('not_compared') == 'a name server has not answered yet',
                           case.READ_SECONDS, 'it waits for the name')
                self.assertNotIn('restart_changes', findings(self.exporter))
                said = wait_until(answer_with_the_second_node, case.READ_SECONDS, 'the name has resolved')
                self.assertRegex(said, f'fails the check qnetd_on_a_node.*{HELD_BACK}')

        named = device(host='arbiter.example')
        with self.subTest('the same host needs no new answer'), self.running(conf(2, device=named),
                                                                             run_as=with_resolver):
            wait_until(lambda: answer_with_the_second_node('qnetd_on_a_node'), case.READ_SECONDS, 'it has resolved')
            self.assert_verdict(conf(2, device=named | {'model': 'nte'}), APPLY)


if __name__ == '__main__':
    case.main()
