#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""What corosync runs with, what it has loaded, and what is on the disk."""

import json
import subprocess
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import health
import lab
from exposition import labels
from maintenance import MaintenanceCase, address_of
from waiting import wait_until

CHECKSUM = 'corosync_config_checksum'
STRICT = ['--strict', '--local']


def findings(exporter):
    """{check: its message and its advice}"""
    return {finding['check']: f'{finding["message"]} {finding["advice"]}'
            for finding in exporter.status().get('configuration', {}).get('findings', ())}


class FileCase(MaintenanceCase):
    def write(self, node, text):
        file = self.lab.etc(node) / 'corosync.conf'
        self.addCleanup(file.write_text, self.lab.conf())
        file.write_text(text)

    def finding(self, exporter, check):
        return wait_until(lambda: findings(exporter).get(check), case.READ_SECONDS, f'there is {check}')

    def wait_for_none(self, exporter):
        def has_none():
            self.assertEqual(exporter.status()['configuration'].get('not_compared'), None)
            self.assertEqual(findings(exporter).keys() & {'restart_changes', 'will_not_start'}, set(),
                             findings(exporter))
            return True
        wait_until(has_none, case.READ_SECONDS, 'the file is what is in force')


class UdpuTest(FileCase):
    CONF = {'totem': lab.UDPU}

    def test_a_reload_does_not_encrypt(self):
        before = self.start_connected_exporter(1, health.OFTEN)
        checksum = before.page().value(CHECKSUM)
        self.assertIn('restart of the whole cluster', self.finding(before, 'not_encrypted'))
        self.lab.reload(self.lab.conf(totem={'transport': None}))
        self.assertEqual(self.lab.cmap(1)['totem.crypto_cipher'], 'aes256')
        before.wait_for('corosync_config_last_reload_successful', 1)
        self.assert_plain(before, checksum)
        before.stop()

        self.start_exporters()
        self.assert_plain(self.exporters[3], checksum)
        self.assertIn('may not come back: a restart changes totem.crypto_cipher from "none" to "aes256"',
                      self.wait_for_script(3, STRICT, 3))

    def assert_plain(self, exporter, checksum):
        self.assertRegex(self.finding(exporter, 'restart_changes'),
                         r'totem.transport from "udpu" to "knet".*restart the whole cluster')
        page = exporter.page()
        self.assertEqual(page.series('corosync_config_crypto_info'),
                         {labels(model='none', cipher='none', hash='none'): 1})
        self.assertEqual(page.value('corosync_cluster_info', cluster_name='lab', transport='udpu',
                                    provider='corosync_votequorum'), 1)
        self.assertEqual(page.value(CHECKSUM), checksum)
        self.assertIn('not_encrypted', findings(exporter))


class FileTest(FileCase):
    CONF = {'totem': {'config_version': 1}, 'log_to_file': True}

    def test_a_file_that_only_votequorum_refuses_gives_a_note(self):
        self.start_exporters()
        log = self.lab.log_file(1).with_name('corosync.log')
        position = log.stat().st_size
        self.wait_for_script(1, STRICT, 0)
        self.assertNotIn('exiting normally', log.read_text()[position:])
        self.write(1, self.lab.conf(quorum={'last_man_standing': 1}, device={'votes': 1}))
        self.finding(self.exporters[1], 'will_not_start')
        self.assertIn('because last_man_standing and a quorum device', self.wait_for_script(1, STRICT, 3))
        self.assertEqual(json.loads(self.exporters[1].get('/api/v1/may-stop').body)['note_codes'],
                         ['will_not_start', 'restart_changes'])

    def test_comments_order_and_logging_are_no_change_and_a_secret_stays_hidden(self):
        exporter = self.start_connected_exporter(1, '--corosync.poll-interval=1m', '--corosync.stale-after=2m')
        self.write(1, self.lab.conf(totem={'config_version': 1, 'key': 'hunter' * 30}))
        self.assertIn('totem.key', self.finding(exporter, 'restart_changes'))
        for path in ('/', '/metrics', '/api/v1/status', '/api/v1/may-stop'):
            self.assertNotIn('hunter', exporter.get(path).body + exporter.log())
        conf = self.lab.conf(debug=['KNET'])
        first = lab.entry_of(1, conf)
        self.write(1, '# new\n' + conf.replace(first, '').replace(lab.entry_of(3, conf), lab.entry_of(3, conf) + first))
        self.wait_for_none(exporter)

    def test_what_a_reload_applies_is_no_change(self):
        exporter = self.start_connected_exporter(1, health.OFTEN)
        steps = [(4, 1, {}), (3, 1, {'token': 1500}), (3, 1, {'config_version': 2})]
        for nodes, links, totem in steps + ([] if lab.IS_COROSYNC_2 else [(3, 2, {}), (3, 1, {})]):
            text = lab.corosync_conf(nodes, links, totem={'config_version': 1} | totem)
            self.write(1, text)
            self.assertIn('reload it', self.finding(exporter, 'restart_changes'))
            self.lab.reload(text)
            self.wait_for_none(exporter)
            late = self.start_exporter(1)
            late.wait_until_ready()
            self.wait_for_none(late)
            wait_until(lambda: late.page().value(CHECKSUM) == exporter.page().value(CHECKSUM), case.READ_SECONDS,
                       'both have the same checksum')
            late.stop()

    def test_a_name_that_gets_another_address_is_a_change(self):
        self.lab.restart(self.lab.conf().replace(address_of(1), 'node1'))
        exporter = self.start_connected_exporter(1)
        self.wait_for_none(exporter)
        hosts = self.work / 'hosts'
        self.addCleanup(hosts.write_text, hosts.read_text())
        hosts.write_text(hosts.read_text().replace(address_of(1), '127.0.1.1'))
        self.assertIn('ring0_addr of node1 from "10.77.0.1" to "node1 (127.0.1.1)"',
                      self.finding(exporter, 'restart_changes'))

    def test_a_file_that_cannot_be_read_is_no_finding(self):
        for flag, words in (('', 'corosync.conf was not compared'), ('/none', '/none was not compared')):
            exporter = self.start_connected_exporter(1, f'--corosync.config-file={flag}')
            wait_until(lambda: words in exporter.get('/').body, case.READ_SECONDS, 'the page says so')
            self.assertEqual(findings(exporter).keys(), {'single_link'})


if not lab.IS_COROSYNC_2:
    class OtherFileTest(FileCase):
        NODES = 1

        def test_it_takes_the_file_of_c(self):
            self.lab.stop(1)
            other = self.work / 'other.conf'
            other.write_text(self.lab.conf(totem={'token': 2000}))
            corosync = subprocess.Popen(self.lab.command(1, 'corosync', '-f', '-c', other), stderr=subprocess.DEVNULL)
            self.addCleanup(corosync.wait)
            self.addCleanup(corosync.terminate)
            exporter = self.start_connected_exporter(1)
            self.wait_for_none(exporter)
            self.assertEqual(exporter.status()['configuration']['file'], str(other))
            other.write_text('totem {\n')
            self.assertIn(f'line 1 of {other}', self.finding(exporter, 'will_not_start'))

    class ClearTest(case.ClusterCase):
        NODES = 2
        LINKS = 2

        def test_a_failure_after_clearing_counts(self):
            exporter = self.start_connected_exporter(1)
            link = {'node_id': '2', 'link': '1'}
            wait_until(lambda: exporter.page().value('corosync_link_transmit_packets_total', kind='ping', **link) > 50,
                       case.READ_SECONDS, 'the counters are so high that they will be lower afterwards')
            before = exporter.page()
            self.assertIsNotNone(self.lab.run(1, 'corosync-cmapctl', '-C', 'knet'))
            self.lab.cut(2, 1)
            self.lab.heal(2, 1)
            for family in ('corosync_link_ups_total', 'corosync_link_downs_total', 'corosync_link_failures_total'):
                after = exporter.wait_for(family, before.value(family, **link) + 1, **link)
            for family in before.families():
                for series, value in before.series(family).items() if family.endswith('_total') else ():
                    self.assertGreaterEqual(after.series(family)[series], value, (family, series))
else:
    del UdpuTest  # corosync 2 encrypts with every transport


if __name__ == '__main__':
    case.main('curl')
