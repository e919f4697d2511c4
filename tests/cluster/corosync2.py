#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""What only corosync 2.4 has, on a real cluster. `tests/versions --program FILE --corosync DIR` runs it.

Debian has no corosync 2.4, so CI has these cases as unit tests: tests/unit/corosync2_test.cpp.
"""

import json
import re
import subprocess
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import lab
from exposition import labels
from maintenance import MaintenanceCase
from waiting import wait_until

OFTEN = '--corosync.poll-interval=1s'

# Corosync marks a ring as faulty about 9 s after a cut, and tests it again every second.
RING_SECONDS = 60


def warnings(exporter):
    return [warning['message'] for warning in exporter.status()['warnings'] if warning['kind'] == 'ring_faulty']


def findings(page):
    return {dict(series)['check'] for series in page.series('corosync_config_finding')}


def events(exporter):
    """The kinds of the events in the timeline, newest first."""
    return [event['kind'] for change in exporter.status()['changes'] for event in change['events']]


def may_stop(exporter):
    return json.loads(exporter.get('/api/v1/may-stop').body)


class RingsTest(case.ClusterCase):
    LINKS = 2

    def test_a_cut_ring_is_faulty_until_it_works_again(self):
        exporter = self.start_connected_exporter(1, OFTEN)
        page = exporter.wait_for('corosync_rrp_ring_faulty', 0, ring='1')
        self.assertEqual(findings(page), set())

        self.lab.cut(3, 1)
        page = exporter.wait_for('corosync_rrp_ring_faulty', 1, RING_SECONDS, ring='1')
        self.assertEqual(self.lab.faulty_rings(1), {0: False, 1: True})
        self.assertEqual(page.value('corosync_rrp_ring_faulty', ring='0'), 0)
        self.assertEqual(page.value('corosync_members'), 3)
        self.assertEqual(len(warnings(exporter)), 1)
        self.assertIn('Ring 1 is faulty', exporter.get('/').body)

        self.lab.heal(3)
        exporter.wait_for('corosync_rrp_ring_faulty', 0, RING_SECONDS, ring='1')
        self.assertEqual(warnings(exporter), [])
        self.assertEqual([kind for kind in events(exporter) if 'ring_' in kind], ['ring_recovered', 'ring_faulty'])


class DefaultsTest(case.ClusterCase):
    CONF = {'totem': {'crypto_cipher': None, 'crypto_hash': None}}

    def test_it_has_totem_and_encrypts_but_has_no_links(self):
        exporter = self.start_connected_exporter(1, OFTEN)
        wait_until(lambda: 'corosync_totem_retransmits_total' in exporter.page().families(), 5, 'statistics')
        key = 'runtime.totem.pg.mrp.srp.operational_entered'
        page = wait_until(lambda: (page := exporter.page()).value(
            'corosync_totem_phase_entries_total', phase='operational') == int(self.lab.cmap(1)[key]) and page,
            5, 'the same statistics as corosync-cmapctl')

        self.assertEqual(page.series('corosync_config_crypto_info'),
                         {labels(model='nss', cipher='aes256', hash='sha1'): 1})
        self.assertEqual([name for name in page.families() if re.match('corosync_(link|rrp|node_reach)', name)], [])
        self.assertEqual(findings(page), {'single_link'})

    def test_a_frozen_node_that_thaws_has_left_and_joined_on_both_sides(self):
        exporters = {node: self.start_connected_exporter(node, OFTEN) for node in (1, 3)}
        self.lab.freeze(3)
        exporters[1].wait_for('corosync_members', 2)
        self.lab.thaw(3)
        exporters[1].wait_for('corosync_members', 3)
        exporters[3].wait_for('corosync_scheduling_pauses_total', 1)

        for node, other in ((1, 3), (3, 1)):
            page = self.assert_agrees(exporters[node])
            self.assertEqual(page.value('corosync_node_leaves_total', node_id=str(other)), 1, node)
            self.assertEqual(page.value('corosync_node_joins_total', node_id=str(other)), 1, node)

    def test_a_crash_is_explained_by_counters_that_are_newer_than_it(self):
        exporters = [self.start_connected_exporter(node, OFTEN) for node in (1, 2)]
        self.lab.kill(3)

        def observed(exporter):
            return [event for change in exporter.status()['changes'] for event in change['events']
                    if event['kind'] == 'departure_observed']
        signs = [wait_until(lambda each=each: observed(each), case.RETURN_SECONDS, 'the signs')[0]
                 for each in exporters]
        self.assertTrue(any(each['token_lost'] or each['consensus_timed_out'] for each in signs), signs)

    def test_may_stop_says_what_then_happens(self):
        exporters = {node: self.start_connected_exporter(node, OFTEN) for node in (2, 3)}
        for node, quorum_stays in ((3, True), (2, False)):
            wait_until(lambda: may_stop(exporters[node])['may_stop'] is quorum_stays, case.RETURN_SECONDS,
                       f'may-stop of node {node} is {quorum_stays}')
            self.lab.stop(node)
            wait_until(lambda: self.lab.status(1).members == node - 1, case.NOTICE_SECONDS, 'it has left')
            self.assertEqual(self.lab.status(1).quorate, quorum_stays)


class ReloadTest(case.ClusterCase):
    def test_a_reload_is_followed_and_harms_nothing(self):
        exporter = self.start_connected_exporter(1, OFTEN)
        pid = self.lab.pid(1)
        self.lab.reload(self.lab.conf(totem={'token': 2000}))

        page = exporter.wait_for('corosync_config_token_timeout_seconds', 2.65)
        self.assertNotIn('corosync_config_last_reload_successful', page.families())
        self.assertEqual(self.lab.pid(1), pid)

        (self.lab.etc(1) / 'corosync.conf').write_text('totem {\n')
        self.assertIsNone(self.lab.run(1, 'corosync-cfgtool', '-R'))
        exporter.wait_for('corosync_config_last_reload_successful', 0)
        self.assertEqual([kind for kind in events(exporter) if 'reload' in kind], ['reload_failed', 'reloaded'])


class MayStopTest(MaintenanceCase):
    CONF = {'totem': {'config_version': 1}}

    def test_strict_says_yes_only_if_the_node_comes_back(self):
        for _ in range(2):
            self.lab.reload(self.lab.conf())
        self.start_exporters()
        self.wait_for_script(1, ['--strict', '--local'], 0)
        self.wait_for_script(2, ['--strict', 'node1'], 0)  # its exporter has judged the file

        (self.lab.etc(1) / 'corosync.conf').write_text(self.lab.conf().rstrip()[:-1])
        self.assertIn('Missing closing brace', self.wait_for_script(1, ['--strict', '--local'], 3))
        self.lab.run(1, 'corosync-cfgtool', '-R')
        self.exporters[1].wait_for('corosync_config_last_reload_successful', 0)
        self.assertIn('last reload of corosync.conf failed on', self.wait_for_script(2, ['--strict', 'node1'], 3))

        self.lab.reload(self.lab.conf(totem={'config_version': 2}), others={1: self.lab.conf()})
        wait_until(lambda: 'config_version is lower on node1' in self.run_script(2, ['node1']).stdout,
                   case.NOTICE_SECONDS, 'a note names the old version')
        (self.lab.etc(2) / 'corosync.conf').write_text(self.lab.conf(totem={'join': 10}))
        self.assertIn('join timeout', self.wait_for_script(2, ['--strict', '--local'], 3))


class ClearTextTest(MaintenanceCase):
    CLEAR = {'secauth': 'off', 'crypto_cipher': None, 'crypto_hash': None}
    ENCRYPTED = CLEAR | {'crypto_cipher': 'aes256', 'crypto_hash': 'sha1'}
    CONF = {'totem': CLEAR}

    def assert_unproven(self, installed):
        self.assertRegex(self.wait_for_script(1, ['--strict', '--local'], 3, installed),
                         'as root: .*nothing shows whether corosync runs with "totem.crypto_cipher: aes256"')
        page = self.exporters[1].fresh_page()
        self.assertIn('corosync_config_checksum', page.families())
        self.assertNotIn('corosync_config_crypto_info', page.families())
        self.assertEqual(findings(page), {'single_link'})

    def test_a_new_cipher_after_two_reloads_is_no_claim_and_no_yes(self):
        self.lab.restart(self.lab.conf())
        for _ in range(2):
            self.lab.reload(self.lab.conf())
        (self.lab.etc(1) / 'corosync.conf').write_text(self.lab.conf(totem=self.ENCRYPTED))
        self.start_exporters()
        installed = self.with_the_program()
        self.assert_unproven(installed)
        self.wait_for_script(2, ['--strict', '--local'], 0, installed)

    def test_a_cipher_that_is_put_back_raises_no_warning(self):
        self.lab.restart(self.lab.conf(totem=self.ENCRYPTED))
        self.lab.reload(self.lab.conf())
        self.lab.reload(self.lab.conf(totem=self.ENCRYPTED))
        self.start_exporters()
        self.assert_unproven(self.with_the_program())

    def test_the_advised_command_tests_a_file_at_another_path(self):
        self.lab.restart(self.lab.conf())
        other = self.home / 'other file.conf'
        other.write_text(self.lab.conf())
        self.lab.stop(1)
        corosync = subprocess.Popen(self.lab.command(1, 'env', f'COROSYNC_MAIN_CONFIG_FILE={other}', 'corosync', '-f'),
                                    stderr=subprocess.DEVNULL)
        self.addCleanup(corosync.wait)
        self.addCleanup(corosync.terminate)
        exporter = self.start_connected_exporter(1)
        other.write_text(self.lab.conf(totem=self.ENCRYPTED))
        command = wait_until(lambda: re.search('file with (.*?file.conf.*?), as root', json.dumps(exporter.status())),
                             case.READ_SECONDS, 'it advises a test')[1]
        self.assertIsNotNone(self.lab.run(1, 'sh', '-c', command))
        other.write_text('totem {\n')
        self.assertIsNone(self.lab.run(1, 'sh', '-c', command))


class WithoutNodeIdsTest(case.ClusterCase):
    def test_nodes_have_their_names_even_if_they_were_never_seen(self):
        self.lab.restart(re.sub(r' *nodeid: .*\n', '', self.lab.conf()))
        for node in self.lab.nodes:
            self.lab.stop(node)
        self.lab.start(1)
        exporter = self.start_exporter(1)

        page = exporter.wait_for('corosync_local_node_id', self.own_id())
        self.assertEqual(page.series('corosync_node_member'),
                         {labels(node_id=self.own_id() + node - 1, node=f'node{node}'): node == 1
                          for node in self.lab.nodes})

    def own_id(self):
        return self.lab.status(1).node


class NamesWithoutIdsTest(MaintenanceCase):
    def test_a_deleted_node_is_no_longer_missing(self):
        def missing():
            return [dict(node)['node'] for node, value in exporter.page().series('corosync_node_member').items()
                    if not value]
        conf = re.sub(r' *nodeid: .*\n', '', self.lab.conf()).replace('ring0_addr: 10.77.0.', 'ring0_addr: node')
        self.lab.restart(conf)
        exporter = self.start_exporter(1, OFTEN)
        exporter.wait_for('corosync_members', 3)
        self.lab.stop(3, wait=False)
        wait_until(lambda: missing() == ['10.77.0.3'], case.NOTICE_SECONDS, 'node 3 is missing')
        self.lab.reload(conf.replace(lab.entry_of(3, conf), ''))
        exporter.wait_for('corosync_votequorum_expected_votes', 2)
        wait_until(lambda: not missing(), case.READ_SECONDS, 'no node is missing')
        self.lab.stop(2, wait=False)
        wait_until(lambda: missing() == ['10.77.0.2'], case.NOTICE_SECONDS, 'only node 2 is missing')


class SecondRingTest(MaintenanceCase):
    def test_a_reload_adds_no_ring(self):
        def wait_for_findings(exporter, *checks):
            wait_until(lambda: findings(exporter.page()) == set(checks), case.READ_SECONDS, f'there are {checks}')
        early = self.start_connected_exporter(1, OFTEN)
        wait_for_findings(early, 'single_link')
        self.lab.reload(re.sub(r'( *)ring0_addr: 10.77.0.(.*)\n', r'\g<0>\1ring1_addr: 10.77.1.\2\n', self.lab.conf()))
        for exporter in (early, self.start_exporter(2, OFTEN)):
            wait_for_findings(exporter, 'single_link', 'restart_changes', 'will_not_start')
        self.assertIsNone(self.lab.run(1, 'corosync', '-t'))


if __name__ == '__main__':
    if not lab.IS_COROSYNC_2:
        print('skipped: this is not corosync 2')
        sys.exit(case.SKIPPED)
    case.main()
