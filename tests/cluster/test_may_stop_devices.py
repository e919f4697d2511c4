#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Whether a node may stop if a real qnetd decides, and what corosync-quorumtool reports after the stop."""

import subprocess
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import lab
import qdevice
from maintenance import MaintenanceCase, address_of, url_of
from waiting import wait_until


def device(votes=1, **net):
    return qdevice.CONF | {'votes': votes, 'net': qdevice.CONF['net'] | net}


class DeviceCase(MaintenanceCase):
    NODES = 2
    QNETD_NODE = None
    IP_VERSION = 4

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.device = qdevice.Qdevice(cls.lab, cls.work)
        cls.addClassCleanup(cls.device.stop)

    def setUp(self):
        self.start_daemons()  # with wait_for_all, the cluster is not whole before the device votes
        super().setUp()
        self.start_exporters()

    def start_daemons(self):
        self.device.start_arbiter(self.QNETD_NODE, self.IP_VERSION)
        self.lab.undo_faults()
        self.device.start_voting(lab.SETTLE_SECONDS)  # the ring must form first

    def assert_yes_comes_true(self, node, remaining, stop):
        for asked in (node, *remaining):
            answer = self.wait_for_answer(asked, node, True, 'device')
            self.assertIn('relies on qnetd', answer['reason'])
        self.wait_for_metric(remaining[0], node, 1)
        self.wait_for_script(node, ['--local'], 0)
        losses = self.exporters[remaining[0]].page().value('corosync_quorum_losses_total')
        stop(node)
        self.assert_quorate(remaining, True)
        self.assertEqual(self.exporters[remaining[0]].fresh_page().value('corosync_quorum_losses_total'), losses,
                         'quorum must not be lost even for a moment')

    def lose_power(self, node):
        """qnetd gets no end of the connection, and must wait for the node's heartbeat."""
        self.lab.cut(node, wait=False)
        self.lab.kill(node)

    def separate(self, node):
        """From the other nodes, but not from qnetd."""
        others = [other for other in self.lab.nodes if other != node]
        self.lab.deafen(node, *others)
        self.assert_quorate(others, True)


class FfsplitTest(DeviceCase):
    """The tie breaker and the heuristics are against node 2, and wait_for_all would make any loss last."""

    CONF = {'quorum': {'wait_for_all': 1},
            'device': device(tie_breaker='lowest') | {'heuristics': {'mode': 'on', 'exec_fail': '/bin/false'}}}

    def test_one_of_two_may_stop_and_return(self):
        self.assert_yes_comes_true(1, [2], self.lab.stop)
        self.start_daemons()
        self.assertEqual(self.exporters[2].page().value('corosync_quorum_losses_total'), 0)

    def test_one_of_two_may_lose_power(self):
        self.assert_yes_comes_true(1, [2], self.lose_power)

    def test_without_qnetd_none_may_stop(self):
        self.device.kill_arbiter()
        self.assertIn('the vote of the quorum device is missing', self.wait_for_answer(2, 1, False, 'votes')['reason'])
        self.lab.stop(1)
        self.assert_quorate([2], False)


class FfsplitWithAnAbsentNodeTest(DeviceCase):
    NODES = 4
    CONF = {'device': device()}

    def test_less_than_a_half_is_no_rival(self):
        self.separate(1)
        self.assert_yes_comes_true(2, [3, 4], self.lab.stop)
        self.wait_for_answer(4, 3, False, 'votes')
        self.lab.stop(3)
        self.assert_quorate([4], False)


class QnetdOnANodeTest(DeviceCase):
    CONF = {'device': device(host=address_of(1))}
    QNETD_NODE = 1

    def test_that_node_must_not_stop(self):
        for asked in self.lab.nodes:
            self.wait_for_answer(asked, 1, False, 'qnetd_stops')
        self.wait_for_metric(2, 1, 0)
        self.wait_for_answer(1, 2, True, 'device')
        self.device.kill_arbiter()
        self.lab.stop(1)
        self.assert_quorate([2], False)


class QnetdOnAnotherAddressOfANodeTest(DeviceCase):
    """corosync.conf does not show whose address that is."""

    ADDRESS = '10.77.0.101'
    CONF = {'device': device(host=ADDRESS)}
    QNETD_NODE = 1

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        subprocess.run(cls.lab.command(1, 'ip', 'address', 'add', f'{cls.ADDRESS}/24', 'dev', 'link0'), check=True)
        # As on nodes with a load balancer. Node 2 can then bind to the address, although it does not have it.
        subprocess.run(cls.lab.command(2, 'sh', '-c', 'echo 1 >/proc/sys/net/ipv4/ip_nonlocal_bind'), check=True)

    def test_only_its_own_exporter_knows_so_the_script_says_no(self):
        self.wait_for_answer(1, 1, False, 'qnetd_stops')
        self.wait_for_answer(2, 2, True, 'device')
        self.assertIn('qnetd would stop', self.wait_for_script(2, ['node1'], 1))
        self.assertIn('node 1: is a member, but', self.wait_for_script(2, ['node1', url_of(2)], 3))
        self.lab.stop(1)
        self.device.kill_arbiter()
        self.assert_quorate([2], False)


class QnetdOnALinkLocalAddressTest(DeviceCase):
    """Node 2 has the same address, but in another zone."""

    CONF = {'device': device(host='fe80::1%link0')}
    QNETD_NODE = 1
    IP_VERSION = 6

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        for node, zone in ((1, 'link0'), (2, 'lo')):
            subprocess.run(cls.lab.command(node, 'ip', 'address', 'add', 'fe80::1/64', 'dev', zone, 'nodad'),
                           check=True)

    def test_that_node_must_not_stop(self):
        self.wait_for_answer(1, 1, False, 'qnetd_stops')
        self.wait_for_answer(2, 2, True, 'device')
        self.assertIn('qnetd would stop', self.wait_for_script(2, ['node1'], 1))


class QnetdWithASimilarNameTest(DeviceCase):
    HOSTS = f'{qdevice.ARBITER} node1.site-b.example\n'
    CONF = {'device': device(host='node1.site-b.example')}

    def test_another_machine_is_no_node(self):
        self.wait_for_answer(1, 1, True, 'device')
        self.assertIsNone(self.exporters[1].page().find('corosync_config_finding', severity='warning'))
        self.assert_yes_comes_true(1, [2], self.lab.stop)


class QnetdWithAnotherNameOfANodeTest(DeviceCase):
    HOSTS = f'{address_of(1)} arbiter.example\n'
    CONF = {'device': device(host='arbiter.example')}
    QNETD_NODE = 1

    def test_its_address_shows_the_node(self):
        for asked in self.lab.nodes:
            self.wait_for_answer(asked, 1, False, 'qnetd_stops')


class LmsTest(DeviceCase):
    NODES = 3
    CONF = {'device': device(votes=2, algorithm='lms')}

    def test_an_absent_node_may_win(self):
        self.separate(1)
        self.wait_for_answer(2, 3, None, 'vote_contested')
        self.lab.stop(3)
        self.assert_quorate([2], False)

    def test_all_but_one_may_stop_together(self):
        self.wait_for_script(3, ['node1,node2'], 0)
        self.assert_yes_comes_true(1, [2, 3], self.lab.stop)
        self.lab.stop(2)
        self.assert_quorate([3], True)


class LmsWithWaitForAllTest(DeviceCase):
    CONF = {'quorum': {'wait_for_all': 1}, 'device': device(algorithm='lms')}

    def test_the_vote_proves_nothing(self):
        def is_connected(node):
            return 'Connected' in self.lab.run(node, 'corosync-qdevice-tool', '-s')
        self.assertTrue(is_connected(2))
        self.device.kill_arbiter()
        wait_until(lambda: not any(map(is_connected, self.lab.nodes)), qdevice.VOTE_SECONDS, 'qnetd is lost')
        self.assertEqual(self.device.casting(), {1, 2})
        self.wait_for_answer(2, 1, None, 'vote_unproven')
        self.wait_for_metric(2, 1, None)
        self.assertIn('vote proves nothing', self.exporters[2].get('/').body)
        self.wait_for_script(1, ['--local'], 3)
        self.lab.stop(1)
        self.assert_quorate([2], False)


if __name__ == '__main__':
    case.main(*qdevice.TOOLS, 'curl')
