#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""deploy/may-stop on a node that forwards packets. Corosync does not see whether these are its own."""

import os
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import qdevice
import routing
from maintenance import MaintenanceCase, address_of

STRICT = ['--strict', '--local']
DETOUR = 'routing: note: this node forwards packets, and reaches the others through different interfaces'
TUNNEL = 'routing: note: this node forwards packets, and reaches the others through the tunnel vpn'


class RoutingCase(MaintenanceCase):
    def with_program(self, name, commands):
        """A prefix with which the script finds these commands in place of a program."""
        directory = self.home / name
        directory.mkdir(exist_ok=True)
        (directory / name).write_text(f'#!/bin/sh\n{commands}\n')
        (directory / name).chmod(0o755)
        return ('env', f'PATH={directory}:{os.environ["PATH"]}')

    def assert_yes_without_a_wait(self, node):
        self.assertNotIn('waits', self.wait_for_script(node, STRICT, 0, self.with_program('sleep', 'echo waits')))


class SwitchTest(RoutingCase):
    LINKS = 2

    def test_a_node_that_routes_for_a_guest_may_stop(self):
        self.start_exporters()
        no_ip = self.with_program('ip', 'exit 127')
        self.wait_for_script(1, STRICT, 0, no_ip)
        with routing.guest(self.lab, 1, 2):
            self.assertIn('forwards packets, and cannot look up its routes', self.wait_for_script(1, STRICT, 3, no_ip))
            self.assert_yes_without_a_wait(1)


class MeshCase(RoutingCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.mesh = routing.Mesh(cls.lab)

    def setUp(self):
        super().setUp()
        self.addCleanup(self.mesh.mend)


class MeshTest(MeshCase):
    def test_the_node_between_two_others_gets_a_note(self):
        self.start_exporters()
        self.assert_yes_without_a_wait(1)
        self.mesh.cut(2, 3, via=1)
        self.assertRegex(self.wait_for_script(1, STRICT, 3), f'(?s){DETOUR} \\(to2, to3\\).*What to do')
        self.assertIn(DETOUR, self.wait_for_script(1, ['--local'], 0))
        self.assertIn(DETOUR, self.wait_for_script(1, ['--strict', 'node1'], 3))
        self.wait_for_script(1, ['--strict', 'node2'], 0)
        self.assert_yes_without_a_wait(2)
        self.mesh.mend()
        self.wait_for_script(1, STRICT, 0)

    def test_without_that_node_the_quorum_ends(self):
        self.mesh.cut(2, 3, via=1)
        self.lab.stop(1)
        self.assert_quorate([2, 3], True)
        self.mesh.switch_off(1)
        self.assert_quorate([2], False)


class LargerMeshTest(MeshCase):
    """With IPv6. corosync.conf has a name as the address of node 2, and numbers for the others."""

    NODES = 4
    HOSTS = f'{routing.ipv6_of(2)} mesh2\n'

    def test_only_the_node_between_two_others_gets_a_note(self):
        conf = self.lab.conf().replace(address_of(2), 'mesh2')
        for node in self.lab.nodes:
            conf = conf.replace(address_of(node), routing.ipv6_of(node))
        self.lab.restart(conf)
        self.start_exporters()
        self.assert_yes_without_a_wait(1)
        self.mesh.cut(2, 4, via=1)
        self.assertIn(f'{DETOUR} (to2, to3, to4)', self.wait_for_script(1, STRICT, 3))
        self.assert_yes_without_a_wait(3)


class VpnTest(RoutingCase):
    def test_only_the_hub_gets_a_note_and_its_stop_ends_the_quorum(self):
        switch_off = self.enterContext(routing.vpn(self.lab, hub=1))
        self.start_exporters()
        self.assertIn(TUNNEL, self.wait_for_script(1, STRICT, 3))
        self.assert_yes_without_a_wait(2)
        self.lab.stop(1)
        switch_off()
        self.assert_quorate([2], False)


class VpnPairTest(RoutingCase):
    NODES = 2
    CONF = {'device': qdevice.CONF}

    def test_only_the_hub_on_the_way_to_qnetd_gets_a_note(self):
        device = qdevice.Qdevice(self.lab, self.work)
        self.addCleanup(device.stop)
        self.enterContext(routing.vpn(self.lab, hub=1, server=qdevice.ARBITER))
        device.start_arbiter()
        device.start_voting()
        self.start_exporters()
        self.assertIn(f'{TUNNEL}; they may reach each other or qnetd only through it',
                      self.wait_for_script(1, STRICT, 3))
        self.assert_yes_without_a_wait(2)


if __name__ == '__main__':
    case.main('curl', *qdevice.TOOLS)
