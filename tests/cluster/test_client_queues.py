#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Clients of corosync that fall behind with their messages, and those that only seem to."""

import pathlib
import re
import signal
import sys
import time

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import clients
import lab
import qdevice
from exposition import labels
from maintenance import MaintenanceCase
from waiting import every, wait_until

QUEUED = 'corosync_ipc_queued_messages'
UNREAD = 'corosync_ipc_unread_seconds'
RUNBOOK = pathlib.Path(__file__).resolve().parents[2] / 'docs/runbook.md'
TOLD_SECONDS = 60


def told(exporter):
    """The sockets of which the page warns."""
    return set(map(int, re.findall(r'\(socket (\d+)\)', str(clients.warnings(exporter)))))


class SlowClientsTest(clients.Clients, case.ClusterCase):
    NODES = 2

    def lagging(self, group, size):
        """It reads 20 of 100 messages a second."""
        client = self.script(1, clients.LAGGING, group)
        self.send(2, 100, size, group)
        return client

    def socket_of(self, client):
        command, = re.findall(r'(?s)```sh\n(ss -xp.*?)```', RUNBOOK.read_text())
        line = re.compile(rf'\* (\d+) .*pid={client.pid},')
        return int(wait_until(lambda: line.search(self.lab.run(1, 'sh', '-c', command)), case.READ_SECONDS,
                              'the command of the runbook names the client')[1])

    def test_only_clients_that_stay_behind_are_told(self):
        exporter = self.start_connected_exporter(1)
        turned_off = self.start_connected_exporter(1, '--no-collector.client-queues')
        self.reader(1, 'fast')
        self.send(2, 500, 200, 'fast')
        busy = self.script(1, clients.BUSY, 'busy')
        # Only chance shows the reads of large messages, so that client may also be told as stuck.
        large = self.lagging('large', 20000)
        small = self.lagging('small', 200)
        begin = time.monotonic()
        brief = self.lagging('brief', 200)
        sockets = [self.socket_of(large), self.socket_of(small)]
        for _ in every(1, 15):
            self.assertLessEqual(told(exporter), {sockets[0]})
        brief.send_signal(signal.SIGUSR1)

        wait_until(lambda: told(exporter) == set(sockets), TOLD_SECONDS - (time.monotonic() - begin),
                   'both slow clients are told')
        for _ in every(1, 2 * case.POLL_SECONDS):  # by then, the others would be told, too
            self.assertEqual(told(exporter), set(sockets))
        self.assertRegex(str(clients.warnings(exporter)), rf'\(socket {sockets[1]}\) is behind by at least \d+ ')
        self.assertIsNone(busy.poll())
        self.assertGreater(exporter.page().value(QUEUED, service='cpg'), 100)
        self.assertNotIn(QUEUED, turned_off.page().families())
        self.assertLessEqual(told(turned_off), {sockets[0]})
        self.assertNotIn('behind', str(clients.events(turned_off)))

        for client in (large, small):
            client.send_signal(signal.SIGUSR1)
        wait_until(lambda: not told(exporter), case.READ_SECONDS, 'they have caught up')
        self.assertNotIn(QUEUED, exporter.page().families())
        self.assertEqual([(event['kind'], event['socket'], event['behind']) for event in clients.events(exporter)
                          if event['socket'] != sockets[0]],
                         [('client_stuck', sockets[1], True), ('client_stuck_over', sockets[1], True)])


class ToolsTest(clients.Clients, MaintenanceCase):
    NODES = 4  # a strict yes must not rely on the device
    CONF = {'device': qdevice.CONF}

    def test_tools_that_leave_messages_unread_get_silence_and_a_strict_yes(self):
        device = qdevice.Qdevice(self.lab, self.work)
        self.addCleanup(device.stop)
        device.start_arbiter()
        device.start_voting(lab.SETTLE_SECONDS)
        self.start_exporters()
        monitor = self.client(1, 'stdbuf', '-oL', 'corosync-quorumtool', '-m')
        tracker = self.client(1, 'stdbuf', '-oL', 'corosync-cmapctl', '-T', 'config.')
        tracker.send_signal(signal.SIGSTOP)
        self.lab.reload(self.lab.conf())
        for tool in (monitor, tracker):
            wait_until(lambda: re.search(rf'ESTAB +([2-9]|\d\d+) .*pid={tool.pid},', self.lab.run(1, 'ss', '-xp')),
                       case.READ_SECONDS, f'several messages wait for {tool.args}')

        self.assert_no_client_is_stuck(self.exporters[1], 8)
        self.wait_for_script(2, ['--strict', '--local'], 0)
        self.assertEqual(self.exporters[1].page().series(UNREAD), {labels(service='cpg'): 0})
        self.assertEqual(clients.events(self.exporters[1]), [])


class DatagramTest(clients.Clients, case.ClusterCase):
    NODES = 1
    CONF = {'system': {'qb_ipc_type': 'socket'}}

    def test_reads_are_unknown_so_a_frozen_client_is_only_behind(self):
        self.frozen(1)
        exporter = self.start_connected_exporter(1, '--corosync.poll-interval=1s')
        exporter.wait_for('corosync_ipc_clients', 0, service='cfg')
        exporter.wait_for('corosync_ipc_clients', 1, service='cpg')
        self.reader(1)
        warning, = wait_until(lambda: clients.warnings(exporter), TOLD_SECONDS, 'the page warns')
        self.assertIn('is behind by at least 1 message', warning)
        self.assertNotIn(UNREAD, exporter.page().families())


if __name__ == '__main__':
    case.main(*qdevice.TOOLS, 'curl', 'ss', built=['cpg_traffic'])
