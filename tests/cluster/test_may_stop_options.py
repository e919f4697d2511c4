#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The same predictions as in test_may_stop.py, with each option of votequorum and with quorum devices."""

import struct
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import qdevice
from foretold import Foretold

WINDOW_SECONDS = 1


class TheHeaviestNodeTest(Foretold, case.ClusterCase):
    CONF = {'votes': {1: 1, 2: 1, 3: 3}}
    ORDER = (3,)
    CRASHES = (0, 2)


class FourNodesTest(Foretold, case.ClusterCase):
    NODES = 4
    ORDER = (4, 3)


class FiveNodesTest(Foretold, case.ClusterCase):
    NODES = 5
    ORDER = (5, 1, 2)


class TwoNodeWithoutWaitForAllTest(Foretold, case.ClusterCase):
    NODES = 2
    CONF = {'quorum': {'two_node': 1, 'wait_for_all': 0}}
    ORDER = (2,)


class LowestBreaksTheTieTest(Foretold, case.ClusterCase):
    NODES = 4
    CONF = {'quorum': {'auto_tie_breaker': 1}}
    ORDER = (4, 3, 2)


class HighestBreaksTheTieTest(Foretold, case.ClusterCase):
    NODES = 4
    CONF = {'quorum': {'auto_tie_breaker': 1, 'auto_tie_breaker_node': 'highest'}}
    ORDER = (2, 4, 3)
    CRASHES = (0, 2)


class AListBreaksTheTieTest(Foretold, case.ClusterCase):
    NODES = 4
    CONF = {'quorum': {'auto_tie_breaker': 1, 'auto_tie_breaker_node': '3 1'}}
    ORDER = (2, 1, 4)


class LastManStandingTest(Foretold, case.ClusterCase):
    NODES = 4
    CONF = {'quorum': {'wait_for_all': 1, 'last_man_standing': 1,
                       'last_man_standing_window': 1000 * WINDOW_SECONDS}}
    ORDER = (4, 3, 2)
    UNKNOWN = frozenset({'last_man_standing'})
    PASSING = Foretold.PASSING | UNKNOWN


class LastManStandingInItsWindowTest(Foretold, case.ClusterCase):
    NODES = 4
    CONF = {'quorum': {'wait_for_all': 1, 'last_man_standing': 1,
                       'last_man_standing_window': 20000}}
    ORDER = (4, 3)
    UNKNOWN = frozenset({'last_man_standing'})


class AllowDownscaleTest(Foretold, case.ClusterCase):
    """Corosync lowers the expected votes only to the number that the cluster began with: here, to 3. It does so
    only for clean stops."""

    NODES = 5
    CONF = {'quorum': {'allow_downscale': 1}}
    ORDER = (5, 4, 3, 2)
    CRASHES = ()

    def setUp(self):
        super().setUp()
        for node in self.lab.nodes:
            self.lab.stop(node)
        for node in self.lab.nodes:
            file = self.lab.directory / f'node{node}' / 'state' / 'ev_tracking'
            file.write_bytes(struct.pack('=I', 3))
        self.lab.mend()


class AllowDownscaleWithATieBreakerTest(Foretold, case.ClusterCase):
    NODES = 4
    CONF = {'quorum': {'allow_downscale': 1, 'auto_tie_breaker': 1}}
    ORDER = (4, 3)
    UNKNOWN = frozenset({'allow_downscale'})


class AllowDownscaleWithATieBreakerAfterACrashTest(AllowDownscaleWithATieBreakerTest):
    """The stop of node 3 seems to leave a tie that the other two win, but it costs the quorum: a clean stop lowers the
    expected votes, with which votequorum detects a tie."""

    def setUp(self):
        super().setUp()
        self.lab.kill(4)
        del self.exporters[4]
        self.exporters[1].wait_for('corosync_votequorum_present_votes', 3)

    def test_each_stop_is_foretold(self):
        foretold = self.ask(1, '?node=3')
        self.assertEqual((foretold['may_stop'], foretold['cause']), (None, 'allow_downscale'))
        self.lab.stop(3)
        self.exporters[1].wait_for('corosync_quorate', 0)


class WithAQuorumDevice(case.ClusterCase):
    """corosync-qdevice runs on each node, and corosync-qnetd outside of the nodes."""

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.device = qdevice.Qdevice(cls.lab, cls.work)
        cls.addClassCleanup(cls.device.stop)
        cls.device.start_arbiter()

    def setUp(self):
        super().setUp()
        self.device.start_voting()


class ADeviceForOneHalfTest(Foretold, WithAQuorumDevice):
    """3 of 5 votes are needed. Without the device, three of the four nodes have them, two do not."""

    NODES = 4
    CONF = {'device': qdevice.CONF}
    ORDER = (4, 3, 2)


class ADeviceForTheLastManStandingTest(Foretold, WithAQuorumDevice):
    """The device has one vote less than the number of nodes. Without it, no node may stop."""

    CONF = {'device': qdevice.CONF | {
        'votes': 2, 'net': qdevice.CONF['net'] | {'algorithm': 'lms'}}}
    ORDER = (3, 2)
    UNKNOWN = frozenset({'vote_contested'})


if __name__ == '__main__':
    case.main(*qdevice.TOOLS)
