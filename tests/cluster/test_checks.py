#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The checks of the configuration on real corosyncs: each check beside a configuration that it must not report,
the configurations of the vendors' tools, and reloads."""

import pathlib
import re
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import lone_corosync
from lab import CLEAR_TEXT, IS_COROSYNC_2, corosync_conf, skip_unless_built_for
from lone_corosync import LoneCase, findings
from waiting import wait_until

WATCHDOG = '--fencing.watchdog-timeout=60s'
NO_COLLECTORS = ('--no-collector.totem', '--no-collector.links')
DEFAULTS = {'token': None, 'transport': None, 'crypto_cipher': None, 'crypto_hash': None}


def device(algorithm='ffsplit', host='10.77.0.100', **more):
    return more | {'net': {'host': host, 'algorithm': algorithm, 'tls': 'on'}}


def conf(nodes, links=2, **changes):
    return corosync_conf(nodes, links, **changes)


class EachCheck(LoneCase):
    def test_reports_its_configuration_and_not_the_neighbouring_one(self):
        # test_checks_at_start.py has will_not_start, with which corosync cannot start.
        # test_checks_of_nodes.py has the checks of the node list.
        for check, severity, reported, neighbour in (
                ('option_disabled', 'warning', conf(3, quorum={'auto_tie_breaker': 1}),
                 conf(3, quorum={'auto_tie_breaker': 1, 'wait_for_all': 1})),
                ('slower_than_watchdog', 'warning', conf(29, totem={'token': 3000}),
                 conf(29, totem={'token': 3000, 'token_coefficient': 125})),
                ('consensus_too_short', 'warning', conf(5, totem={'token': 5000, 'consensus': 6000}),
                 conf(5, totem={'token': 5001})),
                ('two_node_with_more_nodes', 'warning', conf(3, quorum={'two_node': 1}),
                 conf(2, quorum={'two_node': 1})),
                ('expected_votes_too_low', 'warning', conf(5, quorum={'expected_votes': 3}),
                 conf(5, quorum={'expected_votes': 4})),
                ('expected_votes_too_high', 'warning', conf(1, quorum={'expected_votes': 3}),
                 conf(1, quorum={'expected_votes': 1})),
                ('tie_breaker_unsafe', 'warning',
                 conf(4, quorum={'auto_tie_breaker': 1, 'auto_tie_breaker_node': '3 1'}),
                 conf(4, quorum={'auto_tie_breaker': 1, 'auto_tie_breaker_node': '3'})),
                ('two_node_without_wait_for_all', 'info', conf(2, quorum={'two_node': 1, 'wait_for_all': 0}),
                 conf(2, quorum={'two_node': 1, 'wait_for_all': 1})),
                ('qnetd_on_a_node', 'warning', conf(2, device=device(host='10.77.1.2', votes=1)),
                 conf(2, device=device(host='10.77.1.20', votes=1))),
                ('no_fault_tolerance', 'info', conf(3, votes={3: 3}), conf(4, votes={3: 2})),
                ('even_votes', 'info', conf(4), conf(4, quorum={'auto_tie_breaker': 1})),
                ('device_does_not_fit', 'info', conf(3, device=device(votes=1)), conf(3, device=device('lms'))),
                ('last_man_standing_unsafe', 'info', conf(3, quorum={'last_man_standing': 1}),
                 conf(3, quorum={'last_man_standing': 1, 'wait_for_all': 1})),
                ('single_link', 'info', conf(3, links=1), conf(1, links=1))):
            with self.subTest(check):
                self.assertEqual(self.found(reported, WATCHDOG, *NO_COLLECTORS), {check: severity})
                self.assertEqual(self.found(neighbour, WATCHDOG), {})

    def test_not_encrypted_reports_plain_traffic(self):
        self.assertEqual(self.found(conf(3)), {})
        self.assertEqual(self.found(conf(3, totem=CLEAR_TEXT), *NO_COLLECTORS), {'not_encrypted': 'info'})

    def test_flags_turn_checks_off(self):
        slow = conf(3, links=1, totem={'token': 30000})
        self.assertEqual(self.found(slow, '--fencing.watchdog-timeout=0'), {'single_link': 'info'})
        self.assertEqual(self.found(slow, WATCHDOG, '--config.ignore-check=single_link'),
                         {'slower_than_watchdog': 'warning'})

    def test_writing_defaults_into_the_file_changes_no_finding(self):
        token = {'token': None}
        with lone_corosync.started(self.lab, 1, conf(2, totem=token)):
            default_token = int(self.lab.cmap(1)['runtime.config.totem.token'])  # it differs between versions
        switches = dict.fromkeys(('two_node', 'last_man_standing', 'auto_tie_breaker', 'allow_downscale',
                                  'expected_votes_tracking'), 0) | {'auto_tie_breaker_node': 'lowest'}
        seen = set()
        for nodes, totem, quorum, arbiter, arbiter_defaults in (
                (2, {}, {'two_node': 1}, None, None),
                (3, {'consensus': default_token + 700}, {}, None, None),
                (5, {'consensus': default_token * 6 // 5}, {'last_man_standing': 1}, None, None),
                (4, {}, {'expected_votes': 2}, None, None),
                (3, {}, {}, {'votes': 1, 'net': {'host': 'arbiter'}}, device(host='arbiter', votes=1)),
                (3, {}, {}, device('lms'), device('lms', votes=2, timeout=10000, sync_timeout=30000))):
            with self.subTest(nodes=nodes, totem=totem, quorum=quorum, device=arbiter):
                expected = nodes + (arbiter_defaults or {}).get('votes', 0)
                found = self.found(conf(nodes, totem=token | totem, quorum=quorum, device=arbiter), WATCHDOG)
                self.assertEqual(found, self.found(conf(
                    nodes, totem={'token': default_token, 'token_coefficient': 650} | totem,
                    votes=dict.fromkeys(range(1, nodes + 1), 1), device=arbiter_defaults,
                    quorum=switches | {'expected_votes': expected, 'wait_for_all': quorum.get('two_node', 0)} | quorum,
                ), WATCHDOG))
                seen |= found.keys()
        self.assertEqual(seen, {'consensus_too_short', 'last_man_standing_unsafe', 'expected_votes_too_low',
                                'device_does_not_fit'})

    # --- the vendors' tools ---

    # The values are those of pve-cluster's Corosync.pm and pvecm.pm, of pcs's config_facade.py, and of crmsh's
    # corosync.py, qdevice.py and profiles.yml.
    CRMSH = {'token': 5000, 'join': 60, 'max_messages': 20, 'token_retransmits_before_loss_const': 10}

    def assert_no_warning(self, totem, *flags, two_node=True, expected_votes=False):
        for name, nodes, arbiter in (('two nodes', 2, None), ('three nodes', 3, None),
                                     ('two nodes and a device', 2, device(votes=1))):
            with self.subTest(name):
                is_pair = nodes == 2 and not arbiter
                quorum = {'two_node': 1} if two_node and is_pair else {}
                if expected_votes:
                    quorum = {'two_node': int(is_pair), 'expected_votes': nodes + bool(arbiter)}
                found = self.found(conf(nodes, links=1, totem=totem, quorum=quorum, device=arbiter), *flags)
                advice = {'single_link': 'info'}
                if is_pair and not two_node:
                    advice['no_fault_tolerance'] = 'info'
                self.assertIn(found, (advice, advice | {'not_encrypted': 'info'}))

    def test_pvecm(self):
        if IS_COROSYNC_2:
            self.skipTest('Proxmox VE has corosync 3')
        totem = DEFAULTS | {'secauth': 'on', 'config_version': 2, 'ip_version': 'ipv4-6', 'link_mode': 'passive'}
        self.assert_no_warning(totem, WATCHDOG, two_node=False)
        self.assert_no_warning(totem | {'token_coefficient': 125}, WATCHDOG, two_node=False)

    def test_pcs_cluster_setup(self):
        self.assert_no_warning({'token': None})

    def test_crm_cluster_init(self):
        self.assert_no_warning(self.CRMSH)

    def test_crm_cluster_init_up_to_version_4_3(self):
        self.assert_no_warning(self.CRMSH | {'consensus': 6000, 'crypto_hash': 'sha1'}, expected_votes=True)

    def test_the_other_quorum_options_of_these_tools(self):
        for name, text in (
                ('the first node of crm cluster init', conf(1, quorum={'expected_votes': 1, 'two_node': 0})),
                ('pcs stonith sbd enable', conf(2, quorum={'auto_tie_breaker': 1})),
                ('pcs quorum device add', conf(4, device=device('lms'))),
                ('pvecm qdevice setup', conf(4, device=device(votes=1))),
                ('pvecm qdevice setup --force', conf(3, device=device('lms', votes=2)))):
            with self.subTest(name):
                self.assertNotIn('warning', self.found(text, WATCHDOG).values())

    def test_a_quorum_device_with_a_shorter_watchdog(self):
        text = conf(2, totem=self.CRMSH, device=device(votes=1))
        self.assertEqual(self.found(text, '--fencing.watchdog-timeout=35s'), {})
        self.assertEqual(self.found(conf(2, device=device(votes=1)), '--fencing.watchdog-timeout=5s'),
                         {'slower_than_watchdog': 'warning'})

    def test_suse_on_azure(self):
        self.assert_no_warning(self.CRMSH | CLEAR_TEXT | {'token': 30000, 'consensus': 36000, 'transport': 'udpu'},
                               expected_votes=True)


class Reloads(case.ClusterCase):
    LINKS = 2

    def assert_finds(self, exporter, expected):
        """The JSON and the page must agree."""
        wait_until(lambda: findings(exporter.page()) == expected, case.READ_SECONDS, f'it finds {expected}')
        listed = exporter.status()['configuration']['findings']
        self.assertEqual({finding['check']: finding['severity'] for finding in listed}, expected)
        page = exporter.get('/').body
        self.assertEqual("class='configuration card unsafe'" in page, 'warning' in expected.values())
        for finding in listed:
            self.assertIn(f"<code>{finding['check']}</code>", page)

    def test_findings_come_and_go_with_a_reload(self):
        exporter = self.start_connected_exporter(1)
        self.assert_finds(exporter, {})
        self.lab.reload(self.lab.conf(quorum={'last_man_standing': 1, 'wait_for_all': 1}, device=device('lms')))
        # A reload applies neither of the two options.
        self.assert_finds(exporter, {'will_not_start': 'warning', 'restart_changes': 'warning'})
        self.lab.reload(self.lab.conf())
        self.assert_finds(exporter, {})

    def test_two_node_with_three_nodes_leaves_both_sides_of_a_split_quorate(self):
        exporter = self.start_connected_exporter(1)
        self.lab.reload(self.lab.conf(quorum={'two_node': 1}))
        self.assert_finds(exporter, {'two_node_with_more_nodes': 'warning'})
        self.lab.cut(1)
        self.assertEqual([self.lab.status(node).quorate for node in (1, 2)], [True, True])
        exporter.wait_until_ready()
        self.assert_finds(exporter, {'two_node_with_more_nodes': 'warning'})

    def test_a_rejected_reload_raises_no_false_finding(self):
        if IS_COROSYNC_2:
            self.skipTest('corosync 2 rejects no value of a reload')
        # Corosync removes the keys of the second link before it rejects the consensus timeout, which is less
        # than the join timeout.
        exporter = self.start_connected_exporter(1)
        file = self.lab.etc(1) / 'corosync.conf'
        file.write_text(conf(3, links=1, totem={'join': 500, 'consensus': 400}))
        self.lab.run(1, 'corosync-cfgtool', '-R')
        self.assertNotIn('nodelist.node.0.ring1_addr', self.lab.cmap(1))
        wait_until(lambda: not exporter.status()['configuration']['complete'], case.READ_SECONDS, 'it has noticed')
        # Both are about the file. There is no single_link.
        self.assert_finds(exporter, {'will_not_start': 'warning', 'restart_changes': 'warning'})
        self.lab.reload(self.lab.conf())
        wait_until(lambda: exporter.status()['configuration']['complete'], case.READ_SECONDS, 'it checks again')


class Edits(case.ClusterCase):
    NODES = 2
    LINKS = 2
    CONF = {'quorum': {'two_node': 1}}

    def finding_about(self, exporter, text, number):
        """The line with the number shows that the exporter has read this text."""
        def finding():
            found = {one['check']: one for one in exporter.status().get('configuration', {}).get('findings', ())}
            said = '{message} {advice}'.format(**found['restart_changes']) if 'restart_changes' in found else ''
            return f'to "{number}"' in said and said
        (self.lab.etc(1) / 'corosync.conf').write_text(f'{text}totem {{\nnetmtu: {number}\n}}\n')
        return wait_until(finding, case.READ_SECONDS, 'the edit is found')

    def test_an_edit_that_adds_a_warning_is_not_to_be_applied(self):
        pair = conf(2, **self.CONF)
        edits = {
            'will_not_start': [conf(2, device=device(votes=1), **self.CONF), pair.replace('version: 2', 'version: 3')],
            'restart_changes': [],
            'node_listed_twice': [pair.replace('name: node2', 'name: node1')],
            'loopback_address': [pair.replace('10.77.1.2', '127.0.0.2'), pair.replace('10.77.1.2', 'localhost')],
            'expected_votes_too_low': [conf(3, quorum={'expected_votes': 1})],
            'expected_votes_too_high': [conf(2, quorum={'two_node': 1, 'expected_votes': 3})],
            'option_disabled': [conf(3, quorum={'auto_tie_breaker': 1}),
                                conf(3, quorum={'auto_tie_breaker': 1, 'two_node': 1})],
            'slower_than_watchdog': [conf(2, totem={'token': 30000}, **self.CONF),
                                     conf(2, device=device(votes=1, timeout=50000, sync_timeout=60000))],
            'consensus_too_short': [conf(3, totem={'consensus': 1500})],
            'two_node_with_more_nodes': [conf(3, **self.CONF)],
            'tie_breaker_unsafe': [conf(2, quorum={'auto_tie_breaker': 1, 'auto_tie_breaker_node': '2 1'})],
            'qnetd_on_a_node': [conf(2, device=device(host=host, votes=1)) for host in ('10.77.1.2', 'localhost')],
            'no_fault_tolerance': [conf(2)],
            'even_votes': [conf(4)],
            'device_does_not_fit': [conf(3, device=device(votes=1))],
            'last_man_standing_unsafe': [conf(3, quorum={'last_man_standing': 1})],
            'two_node_without_wait_for_all': [conf(2, quorum={'two_node': 1, 'wait_for_all': 0})],
            'single_link': [conf(2, links=1, **self.CONF)],
            'not_encrypted': [conf(2, totem=CLEAR_TEXT, **self.CONF)],
        }
        only_in_force = ('no_fault_tolerance', 'even_votes', 'single_link', 'not_encrypted')
        table = pathlib.Path(__file__).resolve().parents[2] / 'exporter/checks/table.cpp'
        severities = dict(re.findall(r'\.name = "(\w+)",\s+\.severity = Severity::(\w+)', table.read_text()))
        self.assertCountEqual(edits, severities)

        self.addCleanup((self.lab.etc(1) / 'corosync.conf').write_text, self.lab.conf())
        exporter = self.start_connected_exporter(1, WATCHDOG)
        cases = [(check, text) for check, texts in edits.items() for text in texts]
        for number, (check, text) in enumerate(cases, start=1400):
            with self.subTest(check, number=number):
                skip_unless_built_for(text)
                said = self.finding_about(exporter, text.replace('totem {', 'totem {\nip_version: ipv4'), number)
                is_warning = severities[check] == 'warning'
                self.assertEqual(re.findall(r'fails the check (\w+)', said), [] if check in only_in_force else [check],
                                 said)
                self.assertIn('Do not apply this file' if is_warning else ', or apply it.', said)
                self.assertEqual('restart the whole cluster' in said, not is_warning, said)


class UntilRestart(case.ClusterCase):
    NODES = 2
    CONF = {'quorum': {'auto_tie_breaker': 1}}

    def test_a_removed_option_still_turns_others_off(self):
        self.lab.reload(self.lab.conf(quorum={'two_node': 1}))
        self.assertNotIn('2Node', self.lab.status(1).flags)
        self.assertIn('option_disabled', lone_corosync.findings_once(self.lab, 1))
        self.lab.reload(self.lab.conf(quorum={}, device=device('lms')))
        self.assertEqual(self.lab.cmap(1)['runtime.votequorum.qdevice_can_operate'], '0')
        self.assertIn('option_disabled', lone_corosync.findings_once(self.lab, 1))
        self.lab.reload(self.lab.conf(quorum={}))
        self.assertNotIn('option_disabled', lone_corosync.findings_once(self.lab, 1))


if __name__ == '__main__':
    case.main()
