#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Two links between the nodes: cut, slow, added and removed; and transports without links."""

import re
import sys
import time

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import health
import lab
from waiting import every, wait_until
from wire import Wire

# With the shipped pace, which --corosync.poll-interval turns off.
OLDEST_SECONDS = 20

DELAY_SECONDS = 0.02

# Corosync's log must have no errors for this time after a change of its configuration: several polls.
QUIET_SECONDS = 4

# knet tries each packet size for some time before it decides that the size is too large.
MTU_SECONDS = 30

CONNECTED = 'corosync_link_connected'
REACHABLE = 'corosync_node_reachable'
DOWNS = 'corosync_link_downs_total'
UPS = 'corosync_link_ups_total'


class LinksTest(health.HealthCase):
    LINKS = 2

    def test_every_node_reports_the_same_links_as_corosync(self):
        exporters = [self.start_polling_exporter(node) for node in self.lab.nodes]
        for exporter in exporters:
            with self.subTest(node=exporter.node):
                page = self.assert_health_agrees(exporter)

                self.assertEqual(len(page.series(CONNECTED)), 4, 'two links to two nodes')
                self.assertIsNone(page.find(REACHABLE, node_id=str(exporter.node)),
                                  'a node has no link to itself')
                for source in ('votequorum', 'cmap', 'cfg'):
                    self.assertEqual(page.value('corosync_exporter_source_up', source=source), 1)

    def test_a_link_that_is_cut_is_down_while_its_node_stays(self):
        exporter = self.start_polling_exporter(1)
        link = {'node_id': '3', 'node': 'node3', 'link': '1'}
        before = self.assert_health_agrees(exporter)

        def turns(page, family):  # all links go down and up once more if the machine stalls
            return page.value(family, **link) - before.value(family, **link)

        self.lab.cut(3, 1)
        exporter.wait_for(CONNECTED, 0, **link)
        page = self.assert_health_agrees(exporter)
        self.assertEqual(turns(page, DOWNS), turns(page, UPS) + 1)
        self.assertEqual(page.total(CONNECTED), 3, 'the other links are up')
        self.assertEqual(page.value('corosync_link_enabled', **link), 1)
        self.assertIsNone(page.find('corosync_link_latency_seconds', **link))
        self.assertEqual(page.value(REACHABLE, node_id='3'), 1)
        self.assertEqual(page.value('corosync_node_member', node_id='3'), 1)

        self.lab.heal(3, 1)
        exporter.wait_for(CONNECTED, 1, **link)
        page = self.assert_health_agrees(exporter)
        self.assertGreater(turns(page, DOWNS), 0)
        self.assertEqual(turns(page, DOWNS), turns(page, UPS))
        self.assertEqual(page.total('corosync_node_leaves_total'), 0)

    def test_without_flags_no_counter_that_moves_is_older_than_20_s(self):
        # The exporter leaves a link out if the answers are slow, so other tests must delay neither side.
        self.addCleanup(self.lab.run, 1, 'chrt', '--all-tasks', '--other', '--pid', 0, self.lab.pid(1))
        self.assertIsNotNone(self.lab.run(1, 'chrt', '--all-tasks', '--rr', '--pid', 2, self.lab.pid(1)))
        exporter = self.start_connected_exporter(1, run_as=('chrt', '--rr', 1))
        samples = []  # (time, corosync's counters)
        for _ in every(1, 2 * OLDEST_SECONDS):
            counters = health.counters(self.lab, 1)
            samples.append((time.monotonic(), counters))
            due = [counters for taken, counters in samples if taken < time.monotonic() - OLDEST_SECONDS]
            if due:
                shown = exporter.page().values
                self.assertEqual({key: (shown[key], count) for key, count in due[-1].items() if shown[key] < count}, {})
        moved = {family for (family, labels), count in due[-1].items() if count > due[0][family, labels]}
        self.assertLessEqual({'corosync_link_receive_packets_total', 'corosync_link_transmit_bytes_total',
                              'corosync_totem_messages_received_total', 'corosync_totem_messages_transmitted_total'},
                             moved)

    def test_a_node_that_is_cut_off_is_unreachable_on_all_its_links(self):
        witness, lonely = self.start_polling_exporter(1), self.start_polling_exporter(3)

        self.lab.cut(3)
        for exporter, lost in ((witness, '3'), (lonely, '1'), (lonely, '2')):
            for link in '01':
                exporter.wait_for(CONNECTED, 0, node_id=lost, link=link)
        witness.wait_for('corosync_members', 2)
        lonely.wait_for('corosync_members', 1)
        page = self.assert_health_agrees(witness)
        self.assertEqual(page.value(REACHABLE, node_id='3'), 0)
        self.assertEqual(page.value(REACHABLE, node_id='2'), 1)
        self.assertEqual(page.total(CONNECTED), 2)
        self.assertGreater(page.value('corosync_totem_token_losses_total', phase='operational'), 0)
        page = self.assert_health_agrees(lonely)
        self.assertEqual(page.total(REACHABLE), 0)
        self.assertEqual(page.total(CONNECTED), 0)

        self.lab.heal(3)
        witness.wait_for('corosync_members', 3)
        for link in '01':
            page = witness.wait_for(CONNECTED, 1, node_id='3', link=link)
        self.assertEqual(page.value(REACHABLE, node_id='3'), 1)
        self.assert_health_agrees(witness)

    def test_a_delay_is_shown_as_latency(self):
        # The latency is the mean of up to 2048 pings, so it changes slowly. A restart of node 1 resets it.
        self.lab.stop(1)
        self.addCleanup(Wire(self.lab, 2, 1, DELAY_SECONDS / 2).remove)  # half of it in each direction
        # Before the removal, which can lose a ping: knet would then declare the link down during the next test.
        self.addCleanup(self.lab.stop, 2)
        self.lab.start(1)
        exporter = self.start_exporter(1, health.OFTEN)
        exporter.wait_for(CONNECTED, 1, node_id='2', link='1')
        exporter.wait_for('corosync_members', 3)

        self.assert_health_agrees(exporter)

        def assert_shows():
            page = exporter.page()
            latency = page.value('corosync_link_latency_seconds', node_id='2', link='1')
            self.assertGreater(latency, DELAY_SECONDS * 0.75, 'the latency is that of the round trip')
            self.assertLess(latency, DELAY_SECONDS * 2)
            self.assertLess(page.value('corosync_link_latency_seconds', node_id='2', link='0'),
                            DELAY_SECONDS / 2, 'the other link has no delay')
            return True
        # A single slow ping has less effect the more pings follow, so wait.
        wait_until(assert_shows, 30, 'the page shows the delay')

    def test_a_path_that_drops_large_packets_lowers_the_mtu_of_the_sender(self):
        # By default, knet searches the MTU only every 30 s; with encryption, a search takes minutes.
        conf = lab.corosync_conf(len(self.lab.nodes), len(self.lab.links),
                                 totem={'knet_pmtud_interval': 1} | lab.CLEAR_TEXT)
        lab.skip_unless_built_for(conf)
        self.lab.restart(conf)
        exporters = [self.start_polling_exporter(node) for node in (1, 2)]

        def mtus():
            return [exporter.page().find('corosync_link_mtu_bytes', node_id=other, link='1')
                    for exporter, other in zip(exporters, '21')]

        def kinds(exporter):
            return [event['kind'] for entry in exporter.status()['changes']
                    for event in entry['events'] if event['kind'].startswith('mtu_')]

        def warned(exporter):
            return [(warning['node_id'], warning['link']) for warning in exporter.status()['warnings']
                    if warning['kind'] == 'link_mtu_low']
        wait_until(lambda: None not in mtus(), MTU_SECONDS, 'knet has measured the MTU')
        whole = self.assert_health_agrees(exporters[0]).value(
            'corosync_link_mtu_bytes', node_id='2', link='1')
        self.assertEqual(mtus(), [whole, whole])
        self.assertEqual(kinds(exporters[0]), [], 'the first search for the MTU is not a change')

        self.lab.narrow(2, 1, link=1)
        self.addCleanup(self.lab.widen, 2, 1, link=1)
        wait_until(lambda: mtus()[0] < 1000, MTU_SECONDS, 'the MTU to node 2 is low')
        self.assertEqual(mtus()[1], whole, 'the MTU in the other direction is unchanged')
        self.assert_health_agrees(exporters[0])
        self.assertEqual(warned(exporters[0]), [(2, 1)])
        self.assertIn(f'MTU of link 1 to node2 fell from {whole:.0f} to ',
                      exporters[0].get('/').body)
        self.assertIn(f', was {whole:.0f}', exporters[0].get('/').body)
        self.assertEqual(warned(exporters[1]), [])

        self.lab.widen(2, 1, link=1)
        wait_until(lambda: mtus() == [whole, whole], MTU_SECONDS, 'the MTU is restored')
        self.assertEqual(kinds(exporters[0]), ['mtu_rose', 'mtu_fell'])
        self.assertEqual(warned(exporters[0]), [])

    def test_removed_links_disappear_and_added_links_appear(self):
        exporter = self.start_polling_exporter(1)
        positions = self.lab.log_ends()

        self.lab.reload(re.sub(r'^ *ring1_addr: .*\n', '', self.lab.conf(), flags=re.MULTILINE))
        page = self.assert_health_agrees(exporter)
        for family in self.health_of(page, 'corosync_link_'):
            self.assertEqual({dict(key)['link'] for key in page.series(family)}, {'0'}, family)
        self._assert_nobody_complains(exporter, positions)

        self.lab.reload(self.lab.conf())
        for node_id in '23':
            exporter.wait_for(CONNECTED, 1, node_id=node_id, link='1')
        wait_until(lambda: len(exporter.page().series('corosync_link_mtu_bytes')) == 4, case.READ_SECONDS,
                   'knet has measured the new links')
        page = self.assert_health_agrees(exporter)
        for family in self.health_of(page, 'corosync_link_'):
            self.assertEqual({dict(key)['link'] for key in page.series(family)}, {'0', '1'}, family)
        self._assert_nobody_complains(exporter, positions)
        self.assert_agrees(exporter)

    def test_an_added_node_is_unreachable_and_disappears_once_removed(self):
        exporter = self.start_polling_exporter(1)
        positions = self.lab.log_ends()
        conf = self.lab.conf()
        node_3 = lab.entry_of(3, conf)
        node_9 = node_3.replace('node3', 'node9').replace('nodeid: 3', 'nodeid: 9')
        node_9 = re.sub(r'(10\.77\.\d)\.3', r'\1.9', node_9)

        # The new node is first, so that the other nodes get new positions in the list.
        self.lab.reload(conf.replace('nodelist {\n', 'nodelist {\n' + node_9))
        page = self.assert_health_agrees(exporter)
        self.assertEqual(page.value(REACHABLE, node_id='9', node='node9'), 0)
        for link in '01':
            self.assertEqual(page.value(CONNECTED, node_id='9', node='node9', link=link), 0)
        self.assertEqual(page.total(CONNECTED), 4, 'the links to the others are up')
        self._assert_nobody_complains(exporter, positions)

        self.lab.reload(conf)
        page = self.assert_health_agrees(exporter)
        self.assertEqual({dict(key)['node_id'] for key in page.series(REACHABLE)}, {'2', '3'})
        # A reload can come between the reading of the node list and the question about a node.
        self._assert_nobody_complains(exporter, positions, once='host: Unable to find host 9: Invalid argument')
        self.assert_agrees(exporter)

    def _assert_nobody_complains(self, exporter, positions, once=None):
        """There are no errors in the logs of corosync and the exporter, now and during the next polls.

        `once` is a line that the exporter's own corosync may log one time.
        """
        for _ in every(0.5, QUIET_SECONDS):
            for node, position in positions.items():
                errors = [line.text for line in self.lab.log(node, position)
                          if line.level in ('error', 'crit', 'alert', 'emerg')]
                self.assertIn(errors, ([], [once]) if node == exporter.node else ([],))
            self.assertEqual(self.complaints(exporter), [])


class NoLinksTest(health.HealthCase):
    """A transport that has only one link, does not monitor it, and does not encrypt."""

    NODES = 2
    TRANSPORT = 'udpu'
    CONF = {'totem': {'transport': TRANSPORT, 'crypto_cipher': None, 'crypto_hash': None}}

    def test_without_links_there_are_no_link_metrics_and_no_errors(self):
        exporter = self.start_polling_exporter(1)
        position = self.lab.log_end(1)

        page = self.assert_health_agrees(exporter)
        self.assertEqual(page.labels('corosync_cluster_info')['transport'], self.TRANSPORT)
        self.assertEqual(self.health_of(page, health.LINK_FAMILIES), set())

        self.lab.kill(2)
        exporter.wait_for('corosync_members', 1)
        page = self.assert_health_agrees(exporter)
        self.assertEqual(self.health_of(page, health.LINK_FAMILIES), set())
        for source in ('votequorum', 'cmap', 'cfg'):
            self.assertEqual(page.value('corosync_exporter_source_up', source=source), 1)
        self.assertNotRegex(exporter.log(), 'level=error')
        self.assertEqual([line.text for line in self.lab.log(1, position)
                          if line.level == 'error'], [])


class NoLinksByMulticastTest(NoLinksTest):
    TRANSPORT = 'udp'
    CONF = {'totem': NoLinksTest.CONF['totem'] | {'transport': TRANSPORT}}


if __name__ == '__main__':
    case.main('iptables')
