#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A fake quorum device: corosync does not announce its changes, and waits for it in every new ring."""

import subprocess
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import qdevice
from waiting import every

# Corosync waits this long for the device's vote on a new ring, so the test decides when the sync ends. Meanwhile,
# only votequorum answers.
SYNC_SECONDS = 600

# Longer than --corosync.stale-after, and the state must not become stale.
WATCHED_SECONDS = 16


class FakeQdeviceTest(case.ClusterCase):
    NODES = 2
    # The device votes for one ring. With the lab's shorter timeout, a machine that stalls for half a second
    # causes a new ring.
    CONF = {'device': {'votes': 1, 'timeout': SYNC_SECONDS * 1000, 'sync_timeout': SYNC_SECONDS * 1000},
            'totem': {'token': 4000}}

    def test_unannounced_changes_of_a_device_are_shown(self):
        own = self.start_connected_exporter(1)
        others = self.start_connected_exporter(2)
        device = self._start_device(1)

        device('vote', self.lab.status(1).ring)
        for exporter in (own, others):
            page = self.assert_agrees(exporter)
            self.assertEqual(page.value('corosync_qdevice_registered', node_id='1'), 1)
            self.assertEqual(page.value('corosync_qdevice_alive', node_id='1'), 1)
            self.assertEqual(page.value('corosync_qdevice_casting_vote', node_id='1'), 1)
            self.assertEqual(page.value('corosync_qdevice_registered', node_id='2'), 0)
        page = self.assert_agrees(own)
        self.assertEqual(page.value('corosync_qdevice_votes'), 1)
        self.assertEqual(page.value('corosync_votequorum_margin_votes'), 1)

        device('abstain', self.lab.status(1).ring)
        page = self.assert_agrees(own)
        self.assertEqual(page.value('corosync_qdevice_alive', node_id='1'), 1)
        self.assertEqual(page.value('corosync_qdevice_casting_vote', node_id='1'), 0)
        self.assertEqual(page.value('corosync_votequorum_margin_votes'), 0)

        device('leave')
        page = self.assert_agrees(own)
        self.assertEqual(page.value('corosync_qdevice_registered', node_id='1'), 0)

    # While a request has to wait for the device, corosync's main loop spins at realtime priority. So the
    # exporter must only send requests that get an answer.
    def test_the_exporter_does_not_load_a_corosync_that_waits_for_its_device(self):
        exporter = self.start_connected_exporter(1)
        device = self._start_device(1)
        device('vote', self.lab.status(1).ring)
        self.assert_agrees(exporter)
        device('silent')
        position = self.lab.log_end(1)

        self.lab.kill(2, wait=False)
        exporter.wait_for('corosync_sync_in_progress', 1, 2 * case.NOTICE_SECONDS)
        busy = self.lab.cpu_seconds(1)
        cancelled = exporter.page().total('corosync_exporter_calls_cancelled_total')
        for _ in every(0.5, WATCHED_SECONDS):
            page = exporter.page()
            self.assertEqual(page.value('corosync_up'), 1, 'votequorum answers')
            self.assertEqual(page.value('corosync_sync_in_progress'), 1)
            self.assertEqual(page.value('corosync_members'), 1, 'the members are known')
            self.assertEqual(page.value('corosync_quorate'), 1, 'there is no new verdict yet')
        busy = self.lab.cpu_seconds(1) - busy
        self.assertLess(busy, 0.2 * WATCHED_SECONDS, "seconds of corosync's CPU time")
        # On a busy machine, a call may wait for the CPU. Requests that corosync cannot answer would be more.
        self.assertLessEqual(page.total('corosync_exporter_calls_cancelled_total'), cancelled + 1)

        leader, sequence = (int(page.value(f'corosync_ring_{part}')) for part in ('leader_node_id', 'sequence'))
        device('abstain', f'{leader:x}.{sequence:x}')
        exporter.wait_for('corosync_sync_in_progress', 0)
        page = self.assert_agrees(exporter)
        self.assertEqual(page.value('corosync_quorate'), 0)
        exporter.wait_for_log(r'the sync of the new membership was slow" seconds=\d\d\.')
        self.assert_changes_are_as_logged(page, 1, position)
        device('leave')

    def _start_device(self, node):
        """Starts the device. Returns a function that sends commands to it."""
        device = subprocess.Popen(self.lab.command(node, '/usr/bin/python3', qdevice.FAKE),
                                  stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)

        def stop():
            device.stdin.close()
            device.wait(timeout=20)
            device.stdout.close()
        self.addCleanup(stop)

        def tell(*command):
            device.stdin.write(' '.join(command) + '\n')
            device.stdin.flush()
            self.assertEqual(device.stdout.readline(), 'ok\n')
        return tell


if __name__ == '__main__':
    case.main()
