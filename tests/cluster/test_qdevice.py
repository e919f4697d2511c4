#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A real quorum device: corosync-qdevice on each node, and corosync-qnetd outside of the nodes.

If the two nodes are separated, it votes for one of them. Corosync does not announce changes of its votes.
"""

import json
import subprocess
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import clients
from qdevice import CONF, SYNC_TIMEOUT_SECONDS, TOOLS, VOTE_SECONDS, Qdevice
from waiting import every, wait_until

OFTEN = '--corosync.poll-interval=1s'

MISSED_ON_BOTH = [('no_vote_to_spare', None), ('qdevice_not_voting', 1), ('qdevice_not_voting', 2)]


def warnings(exporter):
    """The warnings in the status: [(kind, node id)]. The machine may stall, so one about that does not count."""
    return [(warning['kind'], warning.get('node_id'))
            for warning in exporter.status()['warnings']
            if warning['kind'] != 'scheduling_pause']


class QdeviceTest(case.ClusterCase):
    NODES = 2
    # With the lab's shorter timeout, a machine that stalls for half a second causes warnings and new rings.
    CONF = {'device': CONF, 'totem': {'token': 4000}}

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.device = Qdevice(cls.lab, cls.work)
        cls.addClassCleanup(cls.device.stop)

    def setUp(self):
        super().setUp()
        self.device.start_arbiter()
        self.device.start_voting()

    def test_the_cut_of_a_node_cannot_take_the_hardware_address_of_qnetd_with_it(self):
        links = json.loads(subprocess.check_output(self.lab.switch_command('ip', '-json', 'link')))
        own, = (link['address'] for link in links if link['ifname'] == 'link0')
        self.assertEqual([link['ifname'] for link in links if link['address'] == own], ['link0'])

    def test_a_device_that_votes_is_shown_on_each_node(self):
        for node in self.lab.nodes:
            with self.subTest(node=node):
                page = self.start_connected_exporter(node).page()

                for member in '12':
                    for family in ('registered', 'alive', 'casting_vote'):
                        self.assertEqual(
                            page.value(f'corosync_qdevice_{family}', node_id=member), 1, family)
                    self.assertEqual(
                        page.value('corosync_qdevice_master_wins', node_id=member), 0)
                self.assertEqual(page.value('corosync_qdevice_votes'), 1)
                self.assertEqual(page.value('corosync_votequorum_present_votes'), 3)
                self.assertEqual(page.value('corosync_votequorum_margin_votes'), 1)

    def test_an_unannounced_loss_of_the_devices_vote_is_shown(self):
        exporter = self.start_connected_exporter(1, OFTEN)
        told = self._told(exporter.page())

        self.device.kill_arbiter()
        page = self._wait_for_vote(exporter, 0)
        self.assertEqual(page.value('corosync_qdevice_registered', node_id='1'), 1)
        self.assertEqual(page.value('corosync_qdevice_alive', node_id='1'), 1)
        self.assertEqual(page.value('corosync_votequorum_present_votes'), 2)
        self.assertEqual(page.value('corosync_votequorum_margin_votes'), 0)
        self.assertEqual(page.value('corosync_quorate'), 1)

        self.device.start_arbiter()
        page = self._wait_for_vote(exporter, 1)
        self.assertEqual(page.value('corosync_votequorum_margin_votes'), 1)
        self.assertEqual(self._told(page), told, 'corosync must not announce it')

    def test_a_killed_device_does_not_vote_until_it_restarts(self):
        exporter = self.start_connected_exporter(1, OFTEN)

        self.device.kill(1)
        page = self._wait_for_vote(exporter, 0)
        self.assertEqual(page.value('corosync_qdevice_alive', node_id='1'), 0)
        self.assertEqual(page.value('corosync_qdevice_casting_vote', node_id='2'), 1)

        self.device.start(1)
        page = self._wait_for_vote(exporter, 1)
        self.assertEqual(page.value('corosync_qdevice_alive', node_id='1'), 1)

    def test_a_frozen_device_does_not_vote_and_is_no_stuck_client(self):
        exporter = self.start_connected_exporter(1, OFTEN)
        self.addCleanup(self.device.kill, 1)
        self.device.freeze(1)
        self.lab.stop(2)  # its messages about this stay unread
        wait_until(lambda: ('qdevice_not_voting', 1) in warnings(exporter), case.READ_SECONDS, 'the page warns')
        for _ in every(0.5, 8):
            self.assertEqual(clients.warnings(exporter), [])

    def test_the_devices_vote_keeps_quorum_for_the_remaining_node(self):
        exporter = self.start_connected_exporter(1, OFTEN)
        position = self.lab.log_end(1)

        self.lab.kill(2)
        exporter.wait_for('corosync_members', 1, 2 * case.NOTICE_SECONDS)
        exporter.wait_for('corosync_sync_in_progress', 0, SYNC_TIMEOUT_SECONDS + 2)
        page = self.assert_agrees(exporter)
        self.assertEqual(page.value('corosync_quorate'), 1)
        self.assertEqual(page.value('corosync_votequorum_present_votes'), 2)
        self.assertEqual(page.value('corosync_qdevice_casting_vote', node_id='1'), 1)
        self.assert_changes_are_as_logged(page, 1, position)
        self.assertEqual(page.value('corosync_quorum_losses_total'), 0)
        for family in ('registered', 'alive', 'casting_vote', 'master_wins'):
            self.assertIsNone(page.find(f'corosync_qdevice_{family}', node_id='2'),
                              'the state of a dead node is unknown')
        self.assertEqual(page.value('corosync_node_votes', node_id='2'), 1)

        self.device.kill_arbiter()
        exporter.wait_for('corosync_quorate', 0, VOTE_SECONDS)
        page = self.assert_agrees(exporter)
        self.assertEqual(page.value('corosync_qdevice_casting_vote', node_id='1'), 0)
        self.assertEqual(page.value('corosync_quorum_losses_total'), 1)

    def test_a_node_that_starts_while_it_is_cut_off_points_to_the_other_one(self):
        self.lab.stop(2)
        self.lab.cut(2)
        self.lab.start(2)
        exporter = self.start_exporter(2, OFTEN)
        exporter.wait_for('corosync_votequorum_expected_votes', 2, case.READ_SECONDS)
        wait_until(lambda: 'It may have quorum: look at its page' in exporter.get('/').body, case.READ_SECONDS,
                   'the page points to node 1')
        self.assertTrue(self.lab.status(1).quorate)

    def test_a_stopped_device_is_missing_until_it_is_removed_from_the_configuration(self):
        exporter = self.start_connected_exporter(1, OFTEN)
        self.assertEqual(warnings(exporter), [])

        self.device.leave(2)
        self._wait_for_vote(exporter, 0, node=2)
        self.assertEqual(warnings(exporter), [('qdevice_not_voting', 2)])

        self.device.leave(1)
        page = self._wait_for_vote(exporter, 0)
        self.assertEqual(page.value('corosync_qdevice_votes'), 1)
        self.assertEqual(warnings(exporter), MISSED_ON_BOTH)

        self.lab.reload(self.lab.conf(device=None))
        exporter.wait_for('corosync_qdevice_info', None)
        self.assert_agrees(exporter)
        self.assertEqual(warnings(exporter), [])

    def _told(self, page):
        return page.series('corosync_exporter_notifications_total')

    def _wait_for_vote(self, exporter, casting, node=1):
        """Waits until the page shows that the node's device votes (1) or not (0). Returns the page."""
        exporter.wait_for('corosync_qdevice_casting_vote', casting, VOTE_SECONDS, node_id=str(node))
        return self.assert_agrees(exporter)


class AbsentDeviceTest(case.ClusterCase):
    """The device is configured, but its daemon was never started."""

    NODES = 2
    CONF = QdeviceTest.CONF

    def test_each_node_warns_only_about_the_missing_device(self):
        for node in self.lab.nodes:
            exporter = self.start_connected_exporter(node)
            self.assertEqual(warnings(exporter), MISSED_ON_BOTH)
            answer = json.loads(exporter.get('/api/v1/may-stop').body)
            self.assertEqual((answer['may_stop'], answer['cause']), (False, 'votes'))


if __name__ == '__main__':
    case.main(*TOOLS)
