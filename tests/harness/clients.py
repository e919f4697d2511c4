# SPDX-License-Identifier: Apache-2.0
"""Clients of CPG that freeze, read slowly, or come and go."""

import shutil
import signal
import subprocess
import sys

import traffic
from waiting import every

_CONNECT = '''
import ctypes, sys, time
cpg, handle, callbacks = ctypes.CDLL('libcpg.so.4'), ctypes.c_uint64(), (ctypes.c_void_p * 4)()
assert cpg.cpg_initialize(ctypes.byref(handle), callbacks) == 1
'''

# It crashes a corosync whose keys of this process are being listed.
RESTLESS = _CONNECT + '''
print(flush=True)
while True:
    if cpg.cpg_initialize(ctypes.byref(handle), callbacks) == 1:
        cpg.cpg_finalize(handle)
'''

_JOIN = _CONNECT + '''
class Name(ctypes.Structure):
    _fields_ = [('length', ctypes.c_uint32), ('value', ctypes.c_char * 128)]
while cpg.cpg_join(handle, ctypes.byref(Name(7, b'traffic'))) != 1:
    time.sleep(0.1)
assert cpg.cpg_dispatch(handle, 1) == 1  # its own join
print(flush=True)
'''

# Each further member of the group is one message for it.
DEAF = _JOIN + 'time.sleep(3600)'

SLOW = _JOIN + '''
while cpg.cpg_dispatch(handle, 1) == 1:
    time.sleep(0.1)
'''


class Clients:
    """For a ClusterCase. The end of the test kills them."""

    def client(self, node, *command):
        started = subprocess.Popen(self.lab.command(node, *command), stdout=subprocess.PIPE)
        self.addCleanup(started.communicate)
        self.addCleanup(started.kill)
        self.assertTrue(started.stdout.readline(), 'the client has not connected')
        return started

    def script(self, node, text):
        return self.client(node, sys.executable, '-c', text)

    def reader(self, node, name='reader'):
        """It reads all that comes, and sends one message a second."""
        program = self.work / name
        if not program.exists():
            shutil.copy(traffic.program(), program)
        return self.client(node, program, 'traffic', 1, 1)

    def frozen(self, node, name='reader'):
        started = self.reader(node, name)
        started.send_signal(signal.SIGSTOP)
        return started

    def send(self, node, messages_a_second, size):
        sender = traffic.Traffic(self.lab, [node], messages_a_second, size)
        self.addCleanup(sender.stop)
        sender.wait_until_joined()
        return sender

    def assert_no_client_is_stuck(self, exporter, seconds):
        for _ in every(0.5, seconds):
            self.assertEqual(warnings(exporter), [])


def warnings(exporter):
    return [warning['message'] for warning in exporter.status()['warnings'] if warning['kind'] == 'client_stuck']


def events(exporter):
    """Oldest first."""
    return [event for entry in reversed(exporter.status()['changes']) for event in entry['events']
            if event['kind'].startswith('client_stuck')]
