#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Edits of corosync.conf whose reload would cut a node off, above all those that take the id or the address of a
member. Both nodes of a pair would then be alone and have quorum."""

import re
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import configuration_card
from configuration_card import findings
from lab import CLEAR_TEXT, HAS_CLEAR_TEXT, IS_COROSYNC_2, UDPU, entry_of
from maintenance import MaintenanceCase
from waiting import wait_until

PLAIN = CLEAR_TEXT if HAS_CLEAR_TEXT else {}  # so that not_encrypted has steps, too
RELOADS = 'cfgtool -R'  # the edited file; an undo has other words
RELOAD_STEPS = 'corosync -t, as root on every member.*cfgtool -R'
CANNOT_JUDGE = 'this card cannot tell whether a reload or a restart is safe'
MAY_FORCE = 'This node has no quorum.*"Starts".*"Forcing".*or apply it'
SLIPS = (('ring0_addr: 10.77.0.2', 'ring0_adr: 10.77.0.2'), ('nodeid: 2', 'nodeid: 3'),
         ('10.77.0.2', '10.77.0.22'), ('node {', 'nod {'))


class CardsCase(MaintenanceCase):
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

    def without_link(self, link):
        return re.sub(rf' *ring{link}_addr: .*\n', '', self.lab.conf())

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


class TwoNode(CardsCase):
    CONF = {'quorum': {'two_node': 1}, 'totem': PLAIN}

    def test_no_finding_advises_a_reload(self):
        self.assert_no_slip_is_reloaded()


class TieBreaker(CardsCase):
    CONF = {'quorum': {'auto_tie_breaker': 1}, 'totem': PLAIN}

    def test_no_finding_advises_a_reload(self):
        self.assert_no_slip_is_reloaded()


class Removal(CardsCase):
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


class TwoLinks(CardsCase):
    LINKS = 2
    CONF = TwoNode.CONF

    def test_the_last_working_link_is_not_removed(self):
        without = self.without_link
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


class ThreeNodes(CardsCase):
    NODES = 3
    LINKS = 2

    def setUp(self):
        if IS_COROSYNC_2:
            self.skipTest('corosync 2 has no links of knet')
        super().setUp()

    def test_no_reload_is_advised_after_a_rejected_one(self):
        conf = self.lab.conf()
        self.cards_for(conf.replace('10.77.1.2', '10.77.1.22'))
        self.addCleanup(self.lab.reload, conf)
        self.lab.run(1, 'corosync-cfgtool', '-R')  # in 3.1.9, it exits with 0 all the same
        for exporter in self.exporters.values():
            wait_until(lambda asked=exporter: configuration_card.card(asked).get('complete') is False,
                       case.READ_SECONDS, 'it has noticed the rejection')
        for edited in (self.without_link(0), self.without_link(0).replace('ring1', 'ring0'), conf):
            for card in self.cards_for(edited):
                self.assertIn(CANNOT_JUDGE, card['restart_changes'])
                self.assertNotRegex(str(card), f'{RELOADS}|and reload')
        late = self.start_exporter(1)
        wait_until(lambda: CANNOT_JUDGE in late.get('/').body, case.READ_SECONDS, 'a new exporter says so, too')

        self.lab.reload(conf)
        wait_until(lambda: CANNOT_JUDGE not in self.exporters[1].get('/').body, case.READ_SECONDS, 'it judges again')
        self.assertRegex(self.cards_for(conf)[0]['restart_changes'], RELOAD_STEPS)

    def test_only_a_node_without_quorum_is_warned_of_a_file_that_deletes_the_others(self):
        def assert_only_node_1_is_warned():
            cut_off, *others = self.cards_for(alone)
            self.assertRegex(cut_off['restart_changes'], MAY_FORCE)
            self.assertNotIn('Forcing', str(others + self.cards_for(conf.replace(entry_of(1, conf), ''))[1:]))
            self.assertNotIn('Forcing', str(self.cards_for(conf)))
            (self.lab.etc(1) / 'corosync.conf').write_text(conf)
            wait_until(lambda: 'restart_changes' not in findings(self.exporters[1]), case.READ_SECONDS,
                       'it has read the unedited file')
            self.assertNotIn('Forcing', str(configuration_card.card(self.exporters[1])))

        conf = self.lab.conf()
        alone = conf.replace(entry_of(2, conf), '').replace(entry_of(3, conf), '')
        self.assertNotIn('Forcing', str(self.cards_for(alone)))
        self.addCleanup(self.lab.restart, conf)
        self.lab.cut(1)
        self.addCleanup(self.lab.heal, 1)
        self.exporters[1].wait_for('corosync_quorate', 0)
        self.exporters[2].wait_for('corosync_members', 2)
        assert_only_node_1_is_warned()

        self.cards_for(alone.replace('10.77.1.1', '10.77.1.11'))
        self.lab.run(1, 'corosync-cfgtool', '-R')
        wait_until(lambda: configuration_card.card(self.exporters[1]).get('complete') is False,
                   case.READ_SECONDS, 'it has noticed the rejection')
        assert_only_node_1_is_warned()

        self.cards_for(alone)
        self.lab.run(1, 'corosync-cfgtool', '-R')
        self.assert_quorate([1], True)
        self.assert_quorate([2, 3], True)

    def test_a_link_that_only_two_other_nodes_need_shows_on_their_cards(self):
        rule = ('INPUT', '-s', '10.77.0.3', '-j', 'DROP')
        self.lab.run(2, 'iptables', '-A', *rule)
        self.addCleanup(self.lab.run, 2, 'iptables', '-D', *rule)
        for node, other in ((2, '3'), (3, '2')):
            self.exporters[node].wait_for('corosync_link_connected', 0, node_id=other, link='0')
        first, *others = self.cards_for(self.without_link(1))
        self.assertRegex(first['restart_changes'], f"member's card advises against this reload.*{RELOADS}")
        for card in others:
            self.assertIn('First correct the link that is down', card['restart_changes'])

    def test_a_node_that_is_off_keeps_its_address(self):
        self.lab.stop(3)
        self.exporters[1].wait_for('corosync_members', 2)
        conf = self.lab.conf()
        entry = entry_of(3, conf)
        for card in self.cards_for(conf.replace(entry, entry.replace('_addr', '_adr'))):
            self.assertRegex(card['restart_changes'], 'First correct the edited file, in which node3 has no address.$')

    def test_a_node_that_has_missed_a_new_cipher_restarts_alone(self):
        def switch(node):
            self.lab.stop(node)
            (self.lab.etc(node) / 'corosync.conf').write_text(conf)
            self.lab.start(node)

        def advice(node):
            (self.lab.etc(node) / 'corosync.conf').write_text(conf)
            return wait_until(lambda: findings(self.exporters[node]).get('restart_changes'), case.READ_SECONDS,
                              'the edit is found')

        conf = self.lab.conf(totem={'crypto_cipher': 'aes128'})
        self.addCleanup(self.lab.restart, self.lab.conf())
        switch(1)
        self.exporters[3].wait_for('corosync_members', 2)
        self.assertNotIn('only on this node', advice(3), 'node 2 would lose the quorum')
        switch(2)
        self.assert_quorate([1, 2], True)
        self.exporters[3].wait_for('corosync_quorate', 0)
        self.assertIn('restart corosync only on this node', advice(3))
        switch(3)
        self.assert_quorate([1, 2, 3], True)


class WithoutIds(CardsCase):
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
