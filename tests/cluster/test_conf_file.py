#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The exporter reads corosync.conf as corosync does: files as people save them, and as the vendors' tools write
them. If corosync refuses a file, so does the exporter; if it starts, the file does not differ from what is in force."""

import re
import subprocess
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import lone_corosync
from exposition import Page
from lab import IS_COROSYNC_2, UDPU, Status, corosync_conf, entry_of, skip_unless_built_for
from lone_corosync import LoneCase

ABOUT_THE_FILE = {'will_not_start', 'restart_changes'}

# By default they follow from the token. Debian 13's knet takes no timeout below 200 ms, which `corosync -t` cannot see.
KNET_TIMEOUTS = 'interface {\nlinknumber: 0\nknet_ping_interval: 200\nknet_ping_timeout: 400\n}'


def variants(conf):
    def changed(old, new):
        assert old in conf, old
        return conf.replace(old, new, 1)

    def in_totem(lines):
        return changed('totem {\n', f'totem {{\n{lines}\n')

    def in_logging(lines):
        return conf + f'logging {{\n{lines}\n}}\n'

    def before_second_node(text, lines):
        second = entry_of(2, text)
        return text.replace(second, f'node {{\n{lines}\n}}\n{second}')

    def without_ids(text):
        return re.sub(r' *nodeid: .*\n', '', text)
    udpu = corosync_conf(2, totem=UDPU)
    high_links = {
        **{f'ring{link}_addr': corosync_conf(2, 2).replace('ring1_', f'ring{link}_') for link in (7, 8, 10)},
        **{f'linknumber {link} {rest}': in_totem(f'interface {{\n{rest}\nlinknumber: {link}\n}}')
           for link in (8, 10) for rest in ('', 'knet_link_priority: 5')}}
    forgotten_links = {f'a node without link 1 of {links}': corosync_conf(2, links).replace('ring1_addr: 10.77.1.2', '')
                       for links in (2, 3)}
    nodelist = re.search(r'(?s)nodelist \{.*?\n\}\n', conf)[0]
    return {
        'CRLF': conf.replace('\n', '\r\n'),
        'two CRs': conf.replace('\n', '\r\r\n'),
        'no last line end': conf.rstrip(),
        'tabs and trailing blanks': conf.replace('    ', '\t').replace('\n', ' \t\n'),
        'odd spacing': conf.replace(': ', '  :').replace(' {', '{'),
        'comments': '# a {\n' + in_totem('  # token: } x'),
        'a comment after a number': changed('token: 1000', 'token: 1000 # ms'),
        'a comment after a name': changed('cluster_name: lab', 'cluster_name: lab # ours'),
        'a comment after an opening brace': changed('totem {', 'totem { # the ring'),
        'a comment after a closing brace': changed('\n}\n', '\n} # totem\n'),
        'a brace on its own line': changed('totem {', 'totem\n{'),
        'a section on one line': conf + 'resources { watchdog_device: off }\n',
        'a colon before the brace': changed('totem {', 'totem: {'),
        'a byte order mark': '\ufeff' + conf,
        'a no-break space': changed('    token', '\u00a0token'),
        'an equals sign': changed('token: 1000', 'token=1000'),
        'a semicolon': changed('token: 1000', 'token: 1000;'),
        'quotes': changed('crypto_cipher: aes256', 'crypto_cipher: "aes256"'),
        'a sign and zeros': changed('token: 1000', 'token: +01000'),
        'a negative number': changed('token: 1000', 'token: -1'),
        'an empty value': in_totem('remark:'),
        'an empty number': in_totem('join:'),
        'a long comment': '#' * 600 + '\n' + conf,
        'the longest line': '#' * 510 + '\n' + conf,
        'a zero byte': in_totem('remark: a\0b'),
        'a setting twice': in_totem('token: 2000'),
        'repeated sections': conf + 'totem {\ntoken: 2000\n}\nquorum {\nwait_for_all: 1\n}\n',
        'a second node list': conf + nodelist.replace('node2', 'other'),
        'unknown settings': in_totem('novel: 1').replace('nodeid: 1\n', 'nodeid: 1\nsite: a\n')
        .replace('quorum {\n', 'quorum {\nnovel: b\n'),
        'a missing brace': conf.rstrip()[:-1],
        'a brace too many': conf + '}\n',
        'no version': changed('    version: 2\n', ''),
        'a short timeout': in_totem('join: 10'),
        'a token in seconds': changed('token: 1000', 'token: 10'),
        'a token too short for its retransmits': changed('token: 1000', 'token: 125'),
        'the shortest token': changed('token: 1000', 'token: 210' if IS_COROSYNC_2 else f'token: 126\n{KNET_TIMEOUTS}'),
        'a short hold': in_totem('hold: 13'),
        'a join longer than the consensus': in_totem('join: 1201'),
        'a join as long as the consensus': in_totem('join: 1200'),
        'IPv4 and IPv6': changed('10.77.0.2', 'fd00::2'),
        'a cipher without a hash': changed('crypto_hash: sha256', 'crypto_hash: none'),
        'a wrong value in logging': changed('to_syslog: no', 'debug: yes'),
        **{line: in_logging(line) for line in (
            'timestamp: yes', 'to_logfile: true', 'to_stderr: 1', 'syslog_priority: warn', 'logfile_priority: 3',
            'syslog_facility: LOCAL0', 'fileline: yes', 'function_name: no', 'blackbox: no',
            'logger_subsys {\nsubsys: CPG\ndebug: yes\n}', 'logging_daemon {\nname: corosync\nto_syslog: 0\n}')},
        'values that logging allows': in_logging(
            'debug: yes\ndebug: off\nsyslog_priority: WARNING\nsyslog_facility: local7\nfileline: on\n'
            'logger_subsys {\nsubsys: CPG\ntimestamp: yes\n}\nlogging_daemon {\nname: other\ndebug: yes\n}'),
        'an empty node': before_second_node(conf, '# nodeid: 3'),
        'an empty node, and two links': before_second_node(corosync_conf(2, 2), ''),
        'a node with only its name': before_second_node(conf, 'name: spare'),
        **{f'the id {id}': changed('nodeid: 2', f'nodeid: {id}') for id in (65535, 65536)},
        'udpu without ids': without_ids(udpu),
        'ids without their high bit': without_ids(corosync_conf(2, totem=UDPU | {'clear_node_high_bit': 'yes'}))
        .replace('10.77.0.2', '128.10.0.2'),
        'IPv6 without ids': without_ids(corosync_conf(2, totem=UDPU | {'ip_version': 'ipv6'}))
        .replace('10.77.0.1', '::1').replace('10.77.0.2', 'fd00::2'),
        'an address by name and by number': without_ids(before_second_node(
            corosync_conf(2, totem=UDPU | {'ip_version': 'ipv4'}), 'ring0_addr: localhost'))
        .replace('10.77.0.2', '127.0.0.1'),
        'an id that another address makes': udpu.replace('nodeid: 1\n', 'nodeid: 172818434\n')
        .replace('nodeid: 2\n', ''),
        **({} if IS_COROSYNC_2 else high_links | forgotten_links),
        'a comment after an address': changed('10.77.0.2', '10.77.0.2 # rack 2'),
        'a second link without rrp_mode': corosync_conf(2, 2, totem={'rrp_mode': None}),
        **{f'compression {model}': in_totem(f'knet_compression_model: {model}') for model in ('none', 'zlib')},
        'a huge number under a dotted name': conf + 'totem.token_retransmits_before_loss_const: 3689348814741910323\n',
        'a subsystem without its name': changed('        subsys: QUORUM\n', ''),
    }


class ConfFileTest(LoneCase):
    def started(self, text):
        skip_unless_built_for(text)
        return lone_corosync.started(self.lab, 1, text)

    def about_the_file(self, *flags):
        return lone_corosync.findings_once(self.lab, 1, *flags).keys() & ABOUT_THE_FILE

    def about_a_copy(self, text):
        """The file with which corosync has started has no finding, however the exporter reads it."""
        copy = self.work / 'copy.conf'
        copy.write_text(text, newline='')
        return self.about_the_file(f'--corosync.config-file={copy}')

    def is_accepted(self, file):
        how = ('env', f'COROSYNC_MAIN_CONFIG_FILE={file}', 'corosync', '-t') if IS_COROSYNC_2 else (
            'corosync', '-t', '-c', file)
        return subprocess.run(self.lab.command(1, *how), capture_output=True).returncode == 0

    def test_files_as_people_save_them(self):
        plain = corosync_conf(2)
        file = self.work / 'variant.conf'
        accepted = {}
        with lone_corosync.started(self.lab, 1, plain):
            for name, text in variants(plain).items():
                file.write_text(text, newline='')
                if self.is_accepted(file):
                    accepted[name] = text
                    continue
                with self.subTest(refused=name):
                    skip_unless_built_for(text)
                    self.assertIn('will_not_start', self.about_the_file(f'--corosync.config-file={file}'))
        self.assertLessEqual({'CRLF', 'comments', 'repeated sections'}, accepted.keys())
        self.assertNotIn('a missing brace', accepted)
        for name, text in accepted.items():
            with self.subTest(accepted=name), lone_corosync.started(self.lab, 1, text) as status:
                self.assertIsInstance(status, Status, 'corosync must start')
                self.assertEqual(self.about_a_copy(text), set())

    def test_what_prevents_the_start_although_it_passes_the_test_of_corosync_3(self):
        plain = corosync_conf(2)
        texts = {'an empty first node': plain.replace('nodelist {\n', 'nodelist {\nnode {\n}\n'),
                 'a wrong provider': plain.replace('corosync_votequorum', 'votequorum')}
        if not IS_COROSYNC_2:
            texts['a wrong priority'] = corosync_conf(2, system={'priority': 'high'})
        for name, text in texts.items():
            with self.subTest(name):
                with lone_corosync.started(self.lab, 1, plain):
                    self.assertIn('will_not_start', self.about_a_copy(text))
                with lone_corosync.started(self.lab, 1, text) as status:
                    self.assertNotIsInstance(status, Status)

    def test_the_files_of_the_vendors_do_not_differ_from_themselves_nor_after_a_reload(self):
        plain = {'crypto_cipher': None, 'crypto_hash': None, 'transport': None, 'token': None}
        if IS_COROSYNC_2:
            files = {'pcs': (plain | {'secauth': 'off', 'transport': 'udpu'}, ''),
                     'crmsh': ({'transport': None, 'clear_node_high_bit': 'yes', 'join': 60, 'secauth': 'on'},
                               'ringnumber: 0\nbindnetaddr: 10.77.0.0\nmcastaddr: 239.1.2.3\nmcastport: 5405\nttl: 1'),
                     'multicast by default': ({'transport': None}, '')}
        else:
            files = {'pvecm': (plain | {'secauth': 'on', 'config_version': 2, 'ip_version': 'ipv4-6',
                                        'link_mode': 'passive'}, 'linknumber: 0'),
                     'pcs': ({'token': None, 'cluster_uuid': '8a1c'}, ''),
                     'crmsh': ({'join': 60, 'max_messages': 20, 'token_retransmits_before_loss_const': 10}, ''),
                     'multicast': (plain | {'transport': 'udp'}, '')}
        for name, (totem, interface) in files.items():
            text = corosync_conf(2, totem=totem, quorum={'two_node': 1}, votes={1: 1, 2: 1})
            text += f'totem {{\ninterface {{\n{interface}\n}}\n}}\n' if interface else ''
            with self.subTest(name), self.started(text):
                self.assertEqual(self.about_a_copy(text), set())
                checksum = re.search(r'(?m)^corosync_config_checksum .*', self.once())[0]
                self.assertIsNotNone(self.lab.run(1, 'corosync-cfgtool', '-R'))
                self.assertEqual(self.about_a_copy(text), set())
                self.assertIn(checksum, self.once())

    def test_a_broadcast_on_the_first_link_moves_the_port_of_the_second(self):
        if IS_COROSYNC_2:
            self.skipTest('it has no knet')
        text = corosync_conf(2, 2, totem={'interface': {'linknumber': 0, 'broadcast': 'yes'}})
        with lone_corosync.started(self.lab, 1, text):
            self.assertIn('10.77.1.1:5407', self.lab.run(1, 'ss', '-uln'))
            self.assertIsNotNone(self.lab.run(1, 'corosync-cfgtool', '-R'))
            self.assertEqual(self.about_a_copy(text), set())

    def test_the_checksums_stay_the_same(self):
        """Otherwise CorosyncConfigsDiffer fires while the exporters of a cluster are upgraded."""
        if IS_COROSYNC_2:
            self.skipTest('the values are those of corosync 3')
        pvecm = {'crypto_cipher': None, 'crypto_hash': None, 'transport': None, 'token': None, 'secauth': 'on',
                 'config_version': 2, 'ip_version': 'ipv4-6', 'link_mode': 'passive'}
        pcs = {'token': None, 'cluster_uuid': '8a1c'}
        device = {'votes': 1, 'net': {'host': '10.77.0.100', 'algorithm': 'ffsplit', 'tls': 'on'}}
        plain = {'crypto_cipher': None, 'crypto_hash': None}
        for name, text, checksum in (
                ('pvecm', corosync_conf(3, 2, totem=pvecm, votes={1: 1, 2: 1, 3: 1}), 17235439047332),
                ('pvecm without the default link_mode',
                 corosync_conf(3, 2, totem=pvecm | {'link_mode': None}, votes={1: 1, 2: 1, 3: 1}), 17235439047332),
                ('pvecm with a device', corosync_conf(2, totem=pvecm, device=device), 123331347454905),
                ('pcs', corosync_conf(2, totem=pcs, quorum={'two_node': 1}), 202790722337743),
                ('pcs with a device', corosync_conf(2, totem=pcs, device=device), 107351283341545),
                ('udpu', corosync_conf(3, totem=plain | {'transport': 'udpu', 'netmtu': 1400}), 123640176568557),
                ('multicast', corosync_conf(3, totem=plain | {'transport': 'udp'}), 219531842668708)):
            with self.subTest(name), self.started(text):
                self.assertEqual(Page(self.once()).value('corosync_config_checksum'), checksum)

    def once(self):
        return self.lab.run(1, case.exporter.program(), '--once')


if __name__ == '__main__':
    case.main()
