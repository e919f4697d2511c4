# SPDX-License-Identifier: Apache-2.0
"""A cluster whose first node keeps a record, on a machine that can be reset."""

import datetime
import subprocess

import case
import exporter as exporters
import resets

# The exporter tries a failed write again after 5 s.
RETRY_SECONDS = 15

NO_RESETS = {'lost': 0, 'held': 0, 'unknown': 0}


def unix_time(text):
    return datetime.datetime.fromisoformat(text).timestamp()


class RecordCase(case.ClusterCase):
    def setUp(self):
        super().setUp()
        self.machine = self.make_machine(1)

    def make_machine(self, node):
        machine = resets.Machine(self.lab, node)
        self.addCleanup(machine.close)
        return machine

    def start(self, machine=None, node=1):
        started = self.start_exporter(node, (machine or self.machine).flag)
        self.wait_until_synced(started)
        return started

    def start_connected(self, machine=None, node=1):
        started = self.start(machine, node)
        started.wait_until_ready()
        self.wait_until_synced(started)
        return started

    def wait_until_synced(self, exporter):
        exporter.wait_for('corosync_exporter_storage_up', 1, RETRY_SECONDS)
        exporter.wait_for('corosync_exporter_storage_unsynced_seconds', 0, RETRY_SECONDS)

    def resets_of(self, exporter):
        page = exporter.page()
        return {state: page.value('corosync_host_resets_total', quorum=state) for state in NO_RESETS}

    def report(self, machine=None):
        machine = machine or self.machine
        return subprocess.run([exporters.program(), '--report', '--storage.path', machine.outside(machine.path)],
                              capture_output=True, text=True, check=True).stdout
