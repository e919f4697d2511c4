#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Changes one setting of corosync.conf(5), and asks `may-stop --strict --local`: before a reload, after it, and with
exporters that started after it. Each yes is put to the test by a restart of that node.

COROSYNC_EXPORTER_SETTINGS selects others than SAMPLE: SEED:COUNT, or all."""

import contextlib
import os
import random
import re
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import lab
from maintenance import PASSING, MaintenanceCase, address_of
from waiting import wait_until

NODE = 3


def totem(**values):
    return lambda conf: conf + lab.conf_lines({'totem': values})


def link(**values):
    return totem(interface={'ringnumber' if lab.IS_COROSYNC_2 else 'linknumber': 0} | values)


def quorum(**values):
    return lambda conf: conf + lab.conf_lines({'quorum': values})


def text(old, new):
    return lambda conf: conf.replace(old, new)


CHANGES = {
    **{f'{name}: {value}': totem(**{name: value}) for name, value in (
        ('version', 3), ('cluster_name', 'other'), ('config_version', 4), ('config_version', 6), ('transport', 'udp'),
        ('ip_version', 'ipv6'), ('crypto_cipher', 'aes128'), ('crypto_cipher', 'none'), ('crypto_hash', 'sha512'),
        ('crypto_model', 'openssl'), ('keyfile', '/none'), ('link_mode', 'rr'), ('link_mode', 'none'),
        ('netmtu', 1200), ('knet_compression_model', 'zlib'), ('token', 2000), ('token', 20), ('token_coefficient', 0),
        ('consensus', 40), ('join', 100), ('hold', 1), ('max_messages', 5), ('block_unlisted_ips', 'no'),
        ('clear_node_high_bit', 'yes'), ('threads', 2))},
    **{f'interface {name}: {value}': link(**{name: value}) for name, value in (
        ('mcastport', 5500), ('ttl', 2), ('knet_transport', 'sctp'), ('knet_link_priority', 5),
        ('knet_pong_count', 3))},
    **{f'{name}: {value}': quorum(**{name: value}) for name, value in (
        ('expected_votes', 9), ('two_node', 1), ('wait_for_all', 1), ('last_man_standing', 1),
        ('auto_tie_breaker', 1), ('allow_downscale', 1), ('provider', 'other'))},
    'udpu': lambda conf: totem(**lab.UDPU)(conf),
    'no transport': lambda conf: conf.replace('    transport: knet\n', '').replace('    transport: udpu\n', ''),
    'no encryption': lambda conf: ''.join(line for line in conf.splitlines(True) if 'crypto_' not in line),
    'no provider': text('    provider: corosync_votequorum\n', ''),
    'a device': quorum(device={'model': 'net'}, last_man_standing=1),
    'its address': text(address_of(NODE), '10.77.0.33'),
    "another node's address": text(address_of(1), '10.77.0.11'),
    'its name as address': text(address_of(NODE), f'node{NODE}'),
    'its id': text(f'nodeid: {NODE}', 'nodeid: 7'),
    'its name': text(f'name: node{NODE}', 'name: other'),
    'its votes': text(f'nodeid: {NODE}\n', f'nodeid: {NODE}\nquorum_votes: 2\n'),
    'its entry': lambda conf: conf.replace(lab.entry_of(NODE, conf), ''),
    'a log file in no directory': text('/var/log/corosync/', '/none/'),
}

# With the answers that they must get. A reload applies those with a yes.
SAMPLE = {
    'token: 2000': [False, True, True],
    'config_version: 6': [False, True, True],
    'crypto_hash: sha512': [False] + 2 * [not lab.IS_COROSYNC_2],
    'provider: other': [False] * 3,
    'its entry': [False] * 3,
}


def chosen():
    choice = os.environ.get('COROSYNC_EXPORTER_SETTINGS')
    if not choice:
        return list(SAMPLE)
    if choice == 'all':
        return list(CHANGES)
    seed, count = map(int, choice.split(':'))
    return random.Random(seed).sample(list(CHANGES), count)


class RestartsTest(MaintenanceCase):
    CONF = {'totem': {'config_version': 5}, 'log_to_file': True}

    def start_anew(self):
        for exporter in self._exporters:
            exporter.stop()
        self._exporters = []
        self.start_exporters(ready=False)

    def write(self, conf):
        """Returns once the exporters have read it. They show no version of the file, so a broken one comes first."""
        for text, is_broken in (('totem {\n', True), (conf, False)):
            for node in self.lab.nodes:
                new = self.lab.etc(node) / 'new'
                new.write_text(text)
                new.replace(new.with_name('corosync.conf'))
            for exporter in self.exporters.values():
                wait_until(lambda: ('line 1 of' in str(exporter.status()['configuration'])) == is_broken,
                           case.READ_SECONDS, 'the exporter has read the file')

    def says_yes(self):
        """Some changes end corosync, or keep it busy for good. The script must then still say no."""
        def answer():
            return self.run_script(NODE, ['--strict', '--local'])

        with contextlib.suppress(AssertionError):
            for exporter in self.exporters.values():
                exporter.fresh_page()
            return wait_until(lambda: not re.search(f'{PASSING}|answered yet', (done := answer()).stdout) and done,
                              case.NOTICE_SECONDS, 'the answer lasts', pause=0.5).returncode == 0
        return answer().returncode == 0

    def assert_it_comes_back(self):
        self.lab.stop(NODE)
        self.lab.start(NODE)
        for node in self.lab.nodes:
            wait_until(lambda: (status := self.lab.status(node)).quorate and status.members == 3,
                       lab.SETTLE_SECONDS, f'node {node} sees all nodes again', pause=0.25)

    def try_out(self, conf):
        """Returns the three answers."""
        self.wait_for_script(NODE, ['--strict', '--local'], 0)
        self.write(conf)
        answers = [self.says_yes()]
        if answers[0]:
            self.assert_it_comes_back()
            self.start_anew()
        self.lab.run(1, 'timeout', '10', 'corosync-cfgtool', '-R')
        answers.append(self.says_yes())
        self.start_anew()
        answers.append(self.says_yes())
        if any(answers[1:]):
            self.assert_it_comes_back()
        return answers

    def test_after_a_yes_the_node_comes_back(self):
        self.start_anew()
        self.assertEqual(self.try_out(self.lab.conf() + '# a comment\n'), [True] * 3)
        for name in chosen():
            with self.subTest(name):
                self.lab.restart(self.lab.conf(), kills=True)
                self.start_anew()
                answers = self.try_out(CHANGES[name](self.lab.conf()))
                print(f'{name}: {answers}', flush=True)
                if name in SAMPLE:
                    self.assertEqual(answers, SAMPLE[name])


if __name__ == '__main__':
    case.main('curl')
