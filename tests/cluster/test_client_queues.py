#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The exporter lists corosync's keys to name a stuck client, while others come and go.

COROSYNC_EXPORTER_RESTLESS_SECONDS makes the clients go on for longer, beside an exporter of the lowest priority. That
needs an idle machine."""

import os
import signal
import sys
import unittest

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import clients
import lab
from waiting import every, wait_until

QUEUED = 'corosync_ipc_queued_messages'
LONGER = float(os.environ.get('COROSYNC_EXPORTER_RESTLESS_SECONDS', 0))
HOSTILE = '<i>"a\\ b'


class ClientQueuesTest(clients.Clients, case.ClusterCase):
    NODES = 2

    @unittest.skipIf(lab.IS_COROSYNC_2, 'its keys are never listed')
    def test_a_stuck_client_is_named_and_corosync_lives(self):
        corosync = self.lab.pid(1)
        stuck = self.frozen(1, HOSTILE)
        restless = [self.script(1, clients.RESTLESS) for _ in range(2)]
        exporter = self.start_exporter(1, '--corosync.poll-interval=100ms', run_as=('nice', '-n', 19 if LONGER else 0))
        unlisted = self.start_exporter(1, '--corosync.poll-interval=1s', '--no-collector.client-queues')
        sender = self.send(2, 200, 4000)
        wait_until(lambda: exporter.page().find(QUEUED, process=HOSTILE), 3 * case.READ_SECONDS, 'the queue is shown')
        sender.stop()
        for _ in every(1, LONGER):
            self.assertEqual(self.lab.pid(1), corosync)
        for client in restless:
            self.assertIsNone(client.poll())
            client.kill()
            client.wait()

        def agrees():
            keys = self.lab.statistics(1, f'stats.ipcs.service2.{stuck.pid}.')
            queued, = (int(keys[key]) for key in keys if key.endswith('.queued'))
            return exporter.page().find(QUEUED, process=HOSTILE) == queued
        wait_until(agrees, case.READ_SECONDS, "the queue is corosync's")
        for each, named in ((exporter, [False, True]), (unlisted, [False])):
            wait_until(lambda: [HOSTILE in warning for warning in clients.warnings(each)] == named, case.READ_SECONDS,
                       f'these warnings name the client: {named}')
        self.assertNotIn(QUEUED, unlisted.page().families())
        page = exporter.get('/').body
        self.assertIn('runbook#corosyncclientstuck', page)
        self.assertNotIn('<i>"a', page)

        stuck.send_signal(signal.SIGCONT)
        wait_until(lambda: not clients.warnings(exporter), case.READ_SECONDS, 'the warnings end')
        self.assertNotIn(QUEUED, exporter.page().families())
        self.assertEqual([(event['kind'], event['process']) for event in clients.events(exporter)
                          if 'process' in event], [('client_stuck', HOSTILE), ('client_stuck_over', HOSTILE)])
        self.assertEqual(self.lab.pid(1), corosync)


class DatagramTest(clients.Clients, case.ClusterCase):
    NODES = 1
    CONF = {'system': {'qb_ipc_type': 'socket'}}

    def test_clients_are_counted_but_their_reads_are_unknown(self):
        self.reader(1)
        exporter = self.start_connected_exporter(1, '--corosync.poll-interval=1s')
        exporter.wait_for('corosync_ipc_clients', 0, service='cfg')
        exporter.wait_for('corosync_ipc_clients', 1, service='cpg')
        self.assertNotIn('corosync_ipc_unread_seconds', exporter.page().families())


if __name__ == '__main__':
    case.main(built=['cpg_traffic'])
