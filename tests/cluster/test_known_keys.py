#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The exporter reads totem's keys by name, so its table must have each one that corosync has."""

import pathlib
import re
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import health
from configurations import Configuration
from lab import IS_COROSYNC_2
from waiting import wait_until

TABLE = re.findall(r'\{of_(totem|link), "([\w.]+)", (\w+)\}',
                   (pathlib.Path(__file__).resolve().parents[2] / 'exporter/config/known_keys.cpp').read_text())
KNOWN = {('totem.' if section == 'totem' else 'totem.interface.N.') + name for section, name, _ in TABLE} | {
    'runtime.config.totem.' + name for section, name, when in TABLE if (section, when) == ('totem', 'by_reload')} | {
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
            self.lab.restart(file.text())
            self.assertEqual(self.lacking(), set(), name)
            self.lab.reload(file.text())
            self.assertEqual(self.lacking(), set(), f'{name}, after a reload')

    def test_a_name_that_only_the_file_has_is_compared_but_not_in_the_checksum(self):
        def finding():
            configuration = exporter.status()['configuration']
            self.assertEqual(configuration.get('not_compared'), None)
            return ''.join(one['message'] for one in configuration['findings'] if one['check'] == 'restart_changes')

        usual = self.start_connected_exporter(1, health.OFTEN)
        checksum = usual.page().value('corosync_config_checksum')
        usual.stop()
        self.lab.restart(self.lab.conf(totem={'novel': 'old'}))
        self.assertEqual(self.lacking(), {'totem.novel'})
        file = self.lab.etc(1) / 'corosync.conf'
        file.write_text(self.lab.conf(totem={'novel': 'new'}))
        exporter = self.start_connected_exporter(1, health.OFTEN)
        wait_until(lambda: 'totem.novel from "hidden" to "another hidden value"' in finding(), case.READ_SECONDS,
                   'the edit is found')
        file.write_text(self.lab.conf(totem={'novel': 'old'}))
        wait_until(lambda: not finding(), case.READ_SECONDS, 'the file is what is in force')
        self.assertEqual(exporter.page().value('corosync_config_checksum'), checksum)


if __name__ == '__main__':
    case.main()
