#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Clients of corosync that stop reading, and those that only seem to."""

import signal
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import clients
import health
import maintenance
from record_case import RecordCase
from waiting import wait_until

CLIENTS = 'corosync_ipc_clients'
UNREAD = 'corosync_ipc_unread_seconds'
WARNING_SECONDS = 12  # two polls

# Makes socket(AF_NETLINK, …) fail, as RestrictAddressFamilies= does.
WITHOUT_NETLINK = '''
import ctypes, errno, os, socket, sys
seccomp = ctypes.CDLL('libseccomp.so.2')
seccomp.seccomp_init.restype = ctypes.c_void_p
allow, refuse, equal = 0x7fff0000, 0x50000 | errno.EAFNOSUPPORT, 4
rules = ctypes.c_void_p(seccomp.seccomp_init(allow))
first_is_netlink = (ctypes.c_uint32 * 2)(0, equal)
argument = (ctypes.c_uint64 * 3)(ctypes.c_uint64.from_buffer(first_is_netlink).value, socket.AF_NETLINK, 0)
assert seccomp.seccomp_rule_add_array(rules, refuse, seccomp.seccomp_syscall_resolve_name(b'socket'), 1, argument) == 0
assert seccomp.seccomp_load(rules) == 0
os.execv(sys.argv[1], sys.argv[1:])
'''


class FrozenTest(clients.Clients, RecordCase):
    def test_one_message_that_waits_is_told_and_explains_a_reset(self):
        deaf = self.script(1, clients.DEAF)
        before = self.start_connected()
        self.assertEqual(before.page().value(CLIENTS, service='cpg'), 1)
        self.assertEqual(before.page().value(UNREAD, service='cpg'), 0)
        self.assert_no_client_is_stuck(before, 2 * case.POLL_SECONDS)  # until the cluster counts as at rest

        self.script(2, clients.DEAF)
        warning, = wait_until(lambda: clients.warnings(before), WARNING_SECONDS, 'the page warns')
        event, = wait_until(lambda: [one for one in self.machine.entries() if one['kind'] == 'client_stuck'],
                            case.READ_SECONDS, 'the record has the event')
        self.assertIn(f'a client of cpg (socket {event["socket"]}) has read none', warning)
        self.assertRegex(self.lab.run(1, 'ss', '-xp'), rf'ESTAB +1 +0 +\* {event["socket"]} .*pid={deaf.pid},')
        self.assertGreaterEqual(before.page().value(UNREAD, service='cpg'), 4)

        other = self.frozen(1)
        self.script(2, clients.DEAF)
        wait_until(lambda: len(clients.warnings(before)) == 2, case.READ_SECONDS, 'a second client is stuck')
        other.send_signal(signal.SIGCONT)
        wait_until(lambda: len(clients.warnings(before)) == 1, case.READ_SECONDS, 'it has recovered')
        self.wait_until_synced(before)
        self.machine.reset(before)
        after = self.start()
        self.assertIn(f'a client of cpg (socket {event["socket"]}) has stopped reading', after.get('/').body)
        self.assertEqual([(sign['kind'], sign['socket']) for sign in after.status()['last_reset']['before']
                          if sign['kind'].startswith('client')][0], ('client_stuck', event['socket']))


class ClientsTest(clients.Clients, maintenance.MaintenanceCase):
    def test_a_stuck_client_speaks_against_the_stop_of_another_node(self):
        self.start_exporters()
        self.wait_for_script(3, ['--strict', '--local'], 0)
        stuck = self.frozen(2)
        self.reader(1)
        self.assertIn('note: a client of corosync on node2 does not read',
                      self.wait_for_script(3, ['--strict', '--local'], 3))
        self.wait_for_script(2, ['--strict', '--local'], 0)
        self.wait_for_the_same_notes(2, 3, 'client_stuck')
        self.wait_for_the_same_notes(2, 2)

        self.assertEqual(self.exporters[2].page().value(CLIENTS, service='cpg'), 1)
        stuck.kill()
        self.exporters[2].wait_for(CLIENTS, 0, service='cpg')
        self.assertEqual(clients.warnings(self.exporters[2]), [])

    def test_clients_that_read_raise_no_warning(self):
        exporter = self.start_connected_exporter(1, '--corosync.poll-interval=100ms')
        for service in ('cfg', 'cpg'):
            exporter.wait_for(CLIENTS, 0, service=service)
        self.reader(1)
        flood = self.send(2, 2000, 100)
        self.assert_no_client_is_stuck(exporter, 6)
        flood.stop()

        slow = self.script(1, clients.SLOW)
        self.send(2, 20, 100)
        self.assert_no_client_is_stuck(exporter, 6)
        slow.kill()

        self.lab.kill(3)
        exporter.wait_for('corosync_members', 2)
        self.lab.start(3)
        exporter.wait_for('corosync_members', 3)
        self.assertEqual(clients.events(exporter), [])

    def test_without_the_kernel_only_the_clients_are_unknown(self):
        exporter = self.start_exporter(1, health.OFTEN, run_as=(sys.executable, '-c', WITHOUT_NETLINK))
        exporter.wait_until_ready(failing=['kernel'])
        self.assertEqual(self.assert_agrees(exporter).families() & {CLIENTS, UNREAD}, set())
        self.assertEqual([(warning['kind'], warning['source']) for warning in exporter.status()['warnings']],
                         [('source_failing', 'kernel')])


if __name__ == '__main__':
    case.main('curl', 'ss', 'mkfs.ext4', built=['cpg_traffic'])
