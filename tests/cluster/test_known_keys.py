#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The exporter reads keys by name, so its table must have each one that corosync and its quorum device have."""

import os
import pathlib
import re
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import health
from configurations import Configuration
from lab import IS_COROSYNC_2, skip_unless_built_for
from waiting import wait_until

SOURCES = pathlib.Path(__file__).resolve().parents[2] / 'exporter/config'
TABLE = re.findall(r'\{of_(totem|link), "([\w.]+)", (\w+)\}', (SOURCES / 'known_keys.cpp').read_text())
KNOWN = {('totem.' if section == 'totem' else 'totem.interface.N.') + name for section, name, _ in TABLE} | {
    'runtime.config.totem.' + name for section, name, when in TABLE if section == 'totem' and when != 'at_start'} | {
    'totem.interface.N.member.N'}


def vendors_files():
    """With each option of totem that the tool offers."""
    def file(totem, interface):
        return Configuration(totem, nodes=(1,), interfaces={0: interface})

    secure = {'crypto_cipher': 'aes256', 'crypto_hash': 'sha256'}
    timers = {'token': 5000, 'token_retransmits_before_loss_const': 10, 'join': 60, 'consensus': 6000,
              'max_messages': 20}
    of_pcs = timers | {
        'block_unlisted_ips': 'yes', 'downcheck': 1000, 'fail_recv_const': 2500, 'heartbeat_failures_allowed': 0,
        'hold': 180, 'max_network_delay': 50, 'merge': 200, 'miss_count_const': 5, 'send_join': 0,
        'seqno_unchanged_const': 30, 'token_coefficient': 650, 'token_retransmit': 238, 'window_size': 50,
        'cluster_uuid': '8a1c', 'ip_version': 'ipv4'}
    multicast = {'bindnetaddr': '10.77.0.0', 'mcastaddr': '239.1.2.3', 'mcastport': 5405, 'ttl': 1}
    knet_link = {'mcastport': 5405, 'knet_link_priority': 5, 'knet_ping_interval': 500, 'knet_ping_timeout': 1000,
                 'knet_ping_precision': 2048, 'knet_pong_count': 2, 'knet_transport': 'udp'}
    files = {
        'pcs, udp': file(of_pcs | {'transport': 'udp', 'netmtu': 1500}, multicast | {'broadcast': 'no'}),
        'crmsh 4': file(timers | {'transport': 'udpu', 'clear_node_high_bit': 'yes', 'rrp_mode': 'none',
                                  'secauth': 'off'}, multicast | {'ringnumber': 0}),
        'members': Configuration({'transport': 'udpu'}, nodes=(1,), interfaces={0: multicast}, has_members=True),
    }
    return files if IS_COROSYNC_2 else files | {
        'pcs, knet': file(of_pcs | secure | {
            'transport': 'knet', 'crypto_model': 'nss', 'link_mode': 'passive', 'knet_pmtud_interval': 30,
            'knet_compression_model': 'zlib', 'knet_compression_level': 1, 'knet_compression_threshold': 100},
            knet_link),
        'crmsh 5': file(timers | secure | {'transport': 'knet', 'ip_version': 'ipv4'}, knet_link),
        'Proxmox VE': file({'secauth': 'on', 'ip_version': 'ipv4-6', 'link_mode': 'passive', 'config_version': 1,
                            'token_coefficient': 125}, {'knet_link_priority': 5}),
    }


def compiled(name):
    """The bytes of a program. tests/versions puts a script of the same name before it."""
    files = (pathlib.Path(directory, name) for directory in os.get_exec_path())
    return next(content for file in files if file.exists() and (content := file.read_bytes()).startswith(b'\x7fELF'))


class KnownKeysTest(case.ClusterCase):
    NODES = 1

    def lacking(self):
        """Nothing needs the values that corosync derives for each link."""
        keys = {re.sub(r'\.\d+\b', '.N', key) for key in self.lab.cmap(1)
                if re.match(r'totem\.|runtime\.config\.totem\.(?!interface\.)', key)}
        self.assertIn('runtime.config.totem.token', keys)
        return keys - KNOWN

    def test_the_table_has_each_key_of_the_vendors_files(self):
        for name, file in vendors_files().items():
            with self.subTest(name):
                skip_unless_built_for(file.text())
                self.lab.restart(file.text())
                self.assertEqual(self.lacking(), set())
                self.lab.reload(file.text())
                self.assertEqual(self.lacking(), set(), 'after a reload')

    def test_the_table_has_each_key_in_the_program_of_the_quorum_device(self):
        program = compiled('corosync-qdevice').decode('latin-1')
        used = set(re.findall(r'\0(quorum\.device\.[a-z_.]*[a-z])(?=\0)', program))
        self.assertIn('quorum.device.net.host', used)
        self.assertEqual(used - set(re.findall(r'"([\w.]+)"', (SOURCES / 'known_keys.h').read_text())), set())

    def wait_for_changes(self, exporter, pattern):
        """Of restart_changes, after a whole reading that has compared the file."""
        def matches():
            configuration = exporter.status().get('configuration', {})
            self.assertEqual(configuration.get('not_compared'), None)
            self.assertRegex(''.join(f'{one["message"]} {one["advice"]}' for one in configuration.get('findings', ())
                                     if one['check'] == 'restart_changes'), pattern)
            return 'file' in configuration
        exporter.fresh_page()
        exporter.fresh_page()
        wait_until(matches, case.READ_SECONDS, 'the file is compared')

    def test_a_misspelt_line_that_is_corrected_and_reloaded_leaves_no_finding(self):
        self.lab.restart(self.lab.conf(totem={'jion': 60}))
        self.assertEqual(self.lacking(), {'totem.jion'})
        exporter = self.start_connected_exporter(1, health.OFTEN)
        self.wait_for_changes(exporter, '^$')
        self.lab.reload(self.lab.conf(totem={'join': 60}))
        self.wait_for_changes(exporter, '^$')

    def test_the_heartbeat_needs_a_restart(self):
        self.lab.restart(self.lab.conf())
        exporter = self.start_connected_exporter(1, health.OFTEN)
        for name in ('heartbeat_failures_allowed', 'max_network_delay'):
            self.lab.reload(self.lab.conf(totem={name: 60}))
            self.wait_for_changes(exporter, rf'totem.{name} from "\d+" to "60".*more than a reload')
        self.lab.reload(self.lab.conf())
        self.wait_for_changes(exporter, '^$')


if __name__ == '__main__':
    case.main('corosync-qdevice')
