#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The exporter's main job on one real corosync, with no more rights than a container has."""

import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import lab
from exporter import Exporter
from networks import OwnNetwork

ROOT = pathlib.Path(__file__).resolve().parents[2]
SINGLE_NODE = ROOT / 'deploy' / 'single-node'
CONTAINER = ROOT / 'tests' / 'harness' / 'container'


class SingleNodeTest(unittest.TestCase):
    def setUp(self):
        corosync = self.enterContext(subprocess.Popen([SINGLE_NODE, 'run']))
        self.addCleanup(corosync.terminate)
        work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        network = OwnNetwork()
        self.exporter = Exporter(network, 1, port=network.free_port(), stderr=work / 'exporter.log')
        self.addCleanup(self.exporter.stop)
        self.exporter.wait_until_ready()

    def test_gauges_and_change_counter_follow_a_loss_of_quorum_and_its_end(self):
        self.assert_shows(quorate=1, expected=1, required=1, changes=0)
        subprocess.run([SINGLE_NODE, 'lose-quorum'], check=True)
        self.assert_shows(quorate=0, expected=3, required=2, changes=1)
        subprocess.run([SINGLE_NODE, 'regain-quorum'], check=True)
        self.assert_shows(quorate=1, expected=1, required=1, changes=2)

    def assert_shows(self, quorate, expected, required, changes):
        for family, value in (('corosync_quorate', quorate),
                              ('corosync_members', 1),
                              ('corosync_votequorum_present_votes', 1),
                              ('corosync_votequorum_expected_votes', expected),
                              ('corosync_votequorum_required_votes', required),
                              ('corosync_quorum_changes_total', changes)):
            self.exporter.wait_for(family, value)


if __name__ == '__main__':
    if not case.refusal_of(lab.PROGRAM):  # namespaces keep it away from the other corosyncs of this machine
        os.execv(CONTAINER, [CONTAINER, sys.executable, *sys.argv])
    case.main(cluster=SINGLE_NODE)
