#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Unusual configurations: nodes without names, no quorum provider, and changes by a reload."""

import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import lab
from exposition import labels
from waiting import wait_until


class NodesWithoutNamesTest(case.ClusterCase):
    NODES = 2
    CONF = {'named': False}

    def test_the_address_is_the_name_of_a_node_without_a_name(self):
        page = self.start_connected_exporter(1).page()

        self.assertEqual(page.value('corosync_node_member', node_id='1', node='10.77.0.1'), 1)
        self.assertEqual(page.value('corosync_node_member', node_id='2', node='10.77.0.2'), 1)


class ClusterWithoutANameTest(case.ClusterCase):
    NODES = 2
    CONF = {'totem': {'cluster_name': None}}

    def test_the_page_leaves_out_the_missing_name(self):
        exporter = self.start_connected_exporter(1)
        page = exporter.get('/').body
        self.assertIn('<title>✓ Quorate · node1 · Corosync</title>', page)
        self.assertIn("<p class='speaker'><b>node1</b></p>", page)

    def test_the_ring_is_written_like_in_corosync(self):
        exporter = self.start_connected_exporter(1)
        # The sequence grows by 4 with each ring. Continue until it ends with a hexadecimal letter.
        while self.ring()[-1].isdigit():
            before = self.ring()
            self.lab.run(1, 'corosync-cmapctl', '-s', 'runtime.force_gather', 'str', 'yes')
            wait_until(lambda: self.ring() != before, case.NOTICE_SECONDS, 'a new ring')
        self.assert_agrees(exporter)
        cluster = exporter.status()['cluster']
        self.assertEqual(cluster['ring'], self.ring())
        self.assertEqual(f"{cluster['ring_leader_node_id']:x}.{cluster['ring_sequence']:x}",
                         self.ring())
        self.assertIn(f'<dt>Ring</dt><dd>{self.ring()}</dd>', exporter.get('/').body)

    def ring(self):
        return self.lab.status(1).ring


class NoProviderTest(case.ClusterCase):
    NODES = 2
    CONF = {'provider': False}

    def test_without_a_provider_there_are_members_and_neither_votes_nor_a_verdict(self):
        exporter = self.start_connected_exporter(1)
        page = self.assert_agrees(exporter)

        self.assertEqual(exporter.get('/-/ready').status, 200)
        self.assertEqual(page.labels('corosync_cluster_info')['provider'], '')
        self.assertEqual(page.families() & case.VOTES_FAMILIES, set())
        self.assertNotIn('corosync_quorate', page.families())
        self.assertEqual(page.find('corosync_sync_in_progress') or 0, 0, 'there is no verdict')
        self.assertEqual(page.total('corosync_exporter_connect_errors_total'), 0,
                         'the missing votequorum is not an error')

    def test_without_a_provider_joins_and_leaves_are_counted(self):
        exporter = self.start_connected_exporter(1)
        position = self.lab.log_end(1)

        self.lab.kill(2)
        exporter.wait_for('corosync_members', 1)
        page = self.assert_agrees(exporter)
        self.assertEqual(page.value('corosync_node_leaves_total', node_id='2'), 1)

        self.lab.start(2)
        exporter.wait_for('corosync_members', 2)
        page = self.assert_agrees(exporter)
        self.assertEqual(page.value('corosync_node_joins_total', node_id='2'), 1)
        self.assert_changes_are_as_logged(page, 1, position)

    def test_without_a_provider_the_state_is_unknown_until_corosync_restarts(self):
        exporter = self.start_connected_exporter(1)

        self.lab.kill(1)
        self.assert_unknown(exporter.wait_for('corosync_up', 0))

        self.lab.start(1)
        exporter.wait_for('corosync_members', 2)
        self.assert_agrees(exporter)


class ReloadTest(case.ClusterCase):
    NODES = 2

    def test_a_node_is_shown_only_while_it_is_configured(self):
        exporter = self.start_connected_exporter(1)

        conf = self.lab.conf()
        node_2 = lab.entry_of(2, conf)
        # The new node is first, so that the other nodes get new positions in the list.
        node_9 = node_2.replace('node2', 'node9').replace('nodeid: 2', 'nodeid: 9').replace(
            '10.77.0.2', '10.77.0.9')
        self.lab.reload(conf.replace('nodelist {\n', 'nodelist {\n' + node_9))
        page = self.assert_agrees(exporter)
        self.assertEqual(page.value('corosync_node_member', node_id='9', node='node9'), 0)
        self.assertEqual(page.value('corosync_votequorum_expected_votes'), 3)

        self.lab.reload(conf)
        page = self.assert_agrees(exporter)
        self.assertEqual(page.value('corosync_votequorum_expected_votes'), 2)

    def test_a_node_that_left_and_was_removed_is_not_shown_as_missing(self):
        exporter = self.start_connected_exporter(1)
        self.lab.stop(2)
        exporter.wait_for('corosync_members', 1)
        page = self.assert_agrees(exporter)
        self.assertEqual(page.value('corosync_node_member', node_id='2', node='node2'), 0)

        conf = self.lab.conf()
        node_2 = lab.entry_of(2, conf)
        self.lab.reload(conf.replace(node_2, ''))
        page = self.assert_agrees(exporter)
        self.assertEqual({dict(key)['node_id'] for key in page.series('corosync_node_member')}, {'1'})


class ShrunkTest(case.ClusterCase):
    NODES = 4

    def test_stopped_and_removed_nodes_leave_nothing_behind(self):
        before = self.start_connected_exporter(1)
        for node in 4, 3:
            self.lab.stop(node)
            before.wait_for('corosync_members', node - 1)
        self.assert_knows(before, '1234')

        conf = self.lab.conf()
        for node in 3, 4:
            conf = conf.replace(lab.entry_of(node, conf), '')
        self.lab.reload(conf)
        self.assert_agrees(before)
        self.assertIn('node3 and node4 were removed from the configuration',
                      [change['summary'] for change in before.status()['changes']])

        # Until corosync restarts, it keeps these nodes, also as voters, and reports them to a new exporter.
        self.assertEqual(self.lab.cmap(1).get('runtime.members.3.status'), 'left')
        after = self.start_connected_exporter(1)
        for exporter in before, after:
            self.assert_knows(exporter, '12')

        for node in 1, 2:
            self.lab.kill(node)
        for exporter in before, after:
            exporter.wait_for('corosync_up', 0)
            self.assert_knows(exporter, '12')

    def assert_knows(self, exporter, nodes):
        """The page and the JSON have exactly these nodes."""
        page = exporter.page()
        named = {dict(series)['node_id'] for _, series in page.values if 'node_id' in dict(series)}
        self.assertEqual(named, set(nodes))
        self.assertEqual([node['id'] for node in exporter.status()['nodes']],
                         [int(node) for node in nodes])


class LongValuesTest(case.ClusterCase):
    """It needs its own cluster: after a reload, the exporter does not take the provider from cmap."""

    NODES = 2

    def set(self, key, kind, value):
        self.assertIsNotNone(self.lab.run(1, 'corosync-cmapctl', '-s', key, kind, value),
                             f'cannot set {key}')

    def test_very_long_values_do_not_affect_others(self):
        self.addCleanup(self.set, 'quorum.provider', 'str', 'corosync_votequorum')
        self.addCleanup(self.lab.run, 1, 'corosync-cmapctl', '-d', 'totem.config_version')
        self.set('totem.config_version', 'str', 600 * '1')  # a string, not a number
        for length in 600, 16 * 1024:
            with self.subTest(length):
                provider = length * 'p'
                self.set('quorum.provider', 'str', provider)
                exporter = self.start_exporter(1)
                page = exporter.wait_until_ready()
                self.assertEqual(page.value('corosync_cluster_info', provider=provider), 1)
                self.assertIn(labels(node_id=2, node='node2'), page.series('corosync_node_member'))
                self.assertNotIn('corosync_config_version', page.families())
                self.assertNotIn('CS_ERR_INVALID_PARAM', exporter.log())


if __name__ == '__main__':
    case.main()
