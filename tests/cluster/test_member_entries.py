#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Edits that take the id or the address of a member out of corosync.conf. After a reload, both nodes of a pair would
be alone and have quorum."""

import re
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
from configuration_card import findings
from lab import CLEAR_TEXT, HAS_CLEAR_TEXT, IS_COROSYNC_2, UDPU, entry_of
from maintenance import MaintenanceCase
from waiting import wait_until

PLAIN = CLEAR_TEXT if HAS_CLEAR_TEXT else {}  # so that not_encrypted has steps, too
RELOADS = 'cfgtool -R'  # the edited file; an undo has other words
RELOAD_STEPS = 'corosync -t, as root on every member.*cfgtool -R'
SLIPS = (('ring0_addr: 10.77.0.2', 'ring0_adr: 10.77.0.2'), ('nodeid: 2', 'nodeid: 3'),
         ('10.77.0.2', '10.77.0.22'), ('node {', 'nod {'))


class PairCase(MaintenanceCase):
    NODES = 2

    def setUp(self):
        super().setUp()
        self.start_exporters()
        self.edits = 0

    def cards_for(self, text):
        """Gives each running node the file, with a line which shows that its exporter has read it."""
        def card(node):
            return wait_until(lambda: f'to "{2000 + self.edits}"' in (
                found := findings(self.exporters[node])).get('restart_changes', '') and found,
                case.READ_SECONDS, 'the edit is found')

        self.edits += 1
        running = list(filter(self.lab.runs, self.lab.nodes))
        for node in running:
            file = self.lab.etc(node) / 'corosync.conf'
            self.addCleanup(file.write_text, self.lab.conf())
            file.write_text(f'{text}totem {{\ndowncheck: {2000 + self.edits}\n}}\n')
        return [card(node) for node in running]

    def assert_no_slip_is_reloaded(self):
        conf = self.lab.conf()
        entry = entry_of(2, conf)
        for old, new in (*SLIPS, (entry, '')):
            with self.subTest(new):
                cards = self.cards_for(conf.replace(entry, entry.replace(old, new)))
                self.assertNotRegex(str(cards), RELOADS)
                self.assertRegex(cards[0]['restart_changes'], 'do not reload it|Do not apply|First correct')
        for card in self.cards_for(conf):
            self.assertRegex(card['restart_changes'], RELOAD_STEPS)


class TwoNode(PairCase):
    CONF = {'quorum': {'two_node': 1}, 'totem': PLAIN}

    def test_no_finding_advises_a_reload(self):
        self.assert_no_slip_is_reloaded()


class TieBreaker(PairCase):
    CONF = {'quorum': {'auto_tie_breaker': 1}, 'totem': PLAIN}

    def test_no_finding_advises_a_reload(self):
        self.assert_no_slip_is_reloaded()


class Removal(PairCase):
    """The steps of "Changes" in the runbook. Without two_node, they need a downtime."""

    def test_may_stop_is_asked_first_and_a_reload_then_removes_the_node(self):
        conf = self.lab.conf()
        alone = conf.replace(entry_of(2, conf), '')
        cards = self.cards_for(alone)
        self.assertIn('To remove that node, follow "Changes" in the runbook', cards[0]['restart_changes'])
        self.assertNotRegex(str(cards), f'{RELOADS}|[Ss]top|[Ss]hut')
        self.assertIn('must not stop', self.wait_for_script(1, ['node2'], 1))

        self.lab.stop(2)
        self.exporters[1].wait_for('corosync_members', 1)
        card, = self.cards_for(alone)
        self.assertRegex(card['restart_changes'], RELOAD_STEPS)
        self.assertIsNotNone(self.lab.run(1, 'corosync', '-t'))
        self.assert_quorate([1], False)
        self.lab.reload(alone)
        self.assert_quorate([1], True)


class TwoLinks(PairCase):
    LINKS = 2
    CONF = TwoNode.CONF

    def test_the_last_working_link_is_not_removed(self):
        def without(link):
            return re.sub(rf' *ring{link}_addr: .*\n', '', self.lab.conf())

        if IS_COROSYNC_2:
            self.skipTest('corosync 2 has no links of knet')
        self.lab.cut(2, 0)
        for node, other in ((1, '2'), (2, '1')):
            self.exporters[node].wait_for('corosync_link_connected', 0, node_id=other, link='0')
        for card in self.cards_for(without(1)):
            self.assertNotRegex(str(card), f'{RELOADS}|restart the')
            self.assertIn('First correct the link that is down', card['restart_changes'])
        for renumbered in (without(0).replace('ring1', 'ring0'), without(1).replace('ring0', 'ring2'),
                           self.lab.conf().replace('ring1', 'ring2')):
            for card in self.cards_for(renumbered):
                self.assertNotRegex(str(card), f'{RELOADS}|First correct')
                self.assertIn('restart the whole cluster', card['restart_changes'])
        for card in self.cards_for(without(0)):
            self.assertRegex(card['restart_changes'], RELOAD_STEPS)


class WithoutIds(PairCase):
    CONF = {'quorum': {'two_node': 1}, 'totem': UDPU}

    def test_new_addresses_are_applied_by_a_restart(self):
        conf = re.sub(r' *nodeid: .*\n', '', self.lab.conf())
        self.lab.restart(conf)
        for exporter in self.exporters.values():
            exporter.wait_until_ready()
        for card in self.cards_for(conf):
            self.assertRegex(card['restart_changes'], RELOAD_STEPS)
        for card in self.cards_for(conf.replace('10.77.0.2', '10.77.0.22')):
            self.assertNotRegex(str(card), f'{RELOADS}|Do not apply|First correct')
            self.assertRegex(card['restart_changes'], 'do not reload it.*corosync -t.*restart the whole cluster')


if __name__ == '__main__':
    case.main()
