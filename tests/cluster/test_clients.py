#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Clients of corosync that stop reading, and clients that come and go while the exporter looks for those."""

import shutil
import signal
import subprocess
import sys

import case
import health
import traffic
from waiting import wait_until

QUEUED = 'corosync_ipc_queued_messages'
HOSTILE = '<i>"a\\ b'

# Opens and closes a connection without a pause. It crashes a corosync whose keys of all clients are being listed.
RESTLESS = '''
import ctypes
cpg, handle, callbacks = ctypes.CDLL('libcpg.so.4'), ctypes.c_uint64(), (ctypes.c_void_p * 4)()
print(flush=True)
while True:
    if cpg.cpg_initialize(ctypes.byref(handle), callbacks) == 1:
        cpg.cpg_finalize(handle)
'''


class ClientsTest(case.ClusterCase):
    NODES = 2

    def client(self, *command):
        started = subprocess.Popen(self.lab.command(1, *command), stdout=subprocess.PIPE)
        self.addCleanup(started.communicate)
        self.addCleanup(started.kill)
        started.stdout.readline()
        return started

    def stuck_client(self):
        program = self.work / HOSTILE
        shutil.copy(traffic.program(), program)
        stuck = self.client(program, 'traffic', 1, 1)
        stuck.send_signal(signal.SIGSTOP)
        return stuck

    def send(self):
        sender = traffic.Traffic(self.lab, [2], 200, 4000)
        self.addCleanup(sender.stop)
        sender.wait_until_joined()
        return sender

    def test_a_stuck_client_is_named_while_others_come_and_go(self):
        corosync = self.lab.pid(1)
        stuck = self.stuck_client()
        restless = [self.client(sys.executable, '-c', RESTLESS) for _ in range(2)]
        exporter = self.start_connected_exporter(1, health.OFTEN)
        sender = self.send()
        wait_until(lambda: exporter.page().find(QUEUED, process=HOSTILE), case.READ_SECONDS, 'the queue is shown')
        sender.stop()
        for client in restless:
            client.kill()
            client.wait()

        def agrees():
            keys = self.lab.statistics(1, f'stats.ipcs.service2.{stuck.pid}.')
            queued, = (int(keys[key]) for key in keys if key.endswith('.queued'))
            return exporter.page().find(QUEUED, process=HOSTILE) == queued
        wait_until(agrees, case.READ_SECONDS, "the queue is corosync's")
        warning, = (warning for warning in exporter.status()['warnings'] if warning['kind'] == 'client_stuck')
        self.assertIn(HOSTILE, warning['message'])
        page = exporter.get('/').body
        self.assertIn('runbook#corosyncclientstuck', page)
        self.assertNotIn('<i>"a', page)

        stuck.send_signal(signal.SIGCONT)
        self.wait_for(exporter, QUEUED, None, case.READ_SECONDS, process=HOSTILE)
        self.assertEqual([(event['kind'], event['process']) for entry in exporter.status()['changes']
                          for event in entry['events'] if 'process' in event],
                         [('client_stuck_over', HOSTILE), ('client_stuck', HOSTILE)])
        self.assertEqual(self.lab.pid(1), corosync)


if __name__ == '__main__':
    case.main(built=['cpg_traffic'])
