# SPDX-License-Identifier: Apache-2.0
"""Clients of CPG that freeze or read slowly."""

import signal
import subprocess
import sys

import traffic
from waiting import every

_JOIN = '''
import ctypes, sys, time
cpg, handle, callbacks = ctypes.CDLL('libcpg.so.4'), ctypes.c_uint64(), (ctypes.c_void_p * 4)()
assert cpg.cpg_initialize(ctypes.byref(handle), callbacks) == 1
class Name(ctypes.Structure):
    _fields_ = [('length', ctypes.c_uint32), ('value', ctypes.c_char * 128)]
while cpg.cpg_join(handle, ctypes.byref(Name(len(sys.argv[1]), sys.argv[1].encode()))) != 1:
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

# It keeps four messages under way, and works for 20 ms on each.
BUSY = _JOIN + '''
class Vector(ctypes.Structure):
    _fields_ = [('base', ctypes.c_char_p), ('length', ctypes.c_size_t)]
def send():
    while cpg.cpg_mcast_joined(handle, 2, ctypes.byref(Vector(b'request', 7)), 1) != 1:
        time.sleep(0.02)
for _ in range(4):
    send()
while cpg.cpg_dispatch(handle, 1) == 1:
    send()
    time.sleep(0.02)
'''

# It reads 20 messages a second, and after SIGUSR1 all that come.
LAGGING = '''
import signal
signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGUSR1])
''' + _JOIN + '''
while not signal.sigtimedwait([signal.SIGUSR1], 0.05):
    cpg.cpg_dispatch(handle, 1)
cpg.cpg_dispatch(handle, 3)
'''


class Clients:
    """For a ClusterCase. The end of the test kills them."""

    def client(self, node, *command):
        started = subprocess.Popen(self.lab.command(node, *command), stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self.addCleanup(started.communicate)
        self.addCleanup(started.kill)
        self.assertTrue(started.stdout.readline(), 'the client has not connected')
        return started

    def script(self, node, text, group=traffic.GROUP):
        return self.client(node, sys.executable, '-c', text, group)

    def reader(self, node, group=traffic.GROUP):
        """It reads all that comes, and sends one message a second."""
        return self.client(node, traffic.program(), group, 1, 1)

    def frozen(self, node):
        started = self.reader(node)
        started.send_signal(signal.SIGSTOP)
        return started

    def send(self, node, messages_a_second, size, group=traffic.GROUP):
        sender = traffic.Traffic(self.lab, [node], messages_a_second, size, group)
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
