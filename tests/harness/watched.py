# SPDX-License-Identifier: Apache-2.0
"""A monitored cluster: an exporter on each node, and a network for Prometheus that is separate from the
links."""

import contextlib

import exporter
import lab
import resets

SERVE_PORT = 10056

# Corosync's default token timeout, because the lab's is shorter; and a version, for reloads.
CONF = {'totem': {'token': 3000, 'config_version': 1}}


class WatchedCluster:
    """`number` must be unique in the tower. Call down() at the end."""

    def __init__(self, tower, number, work, *, nodes=3, links=1, conf=None):
        self.lab = lab.Lab(work / 'lab', nodes, links, waits=False, **(CONF | (conf or {})))
        self.work = work
        self.exporters = {}  # {node: its newest exporter}
        self.machines = {}  # {node: resets.Machine}, after keep_records()
        self.cleanup = contextlib.ExitStack()  # undoes its faults
        self._tower = tower
        self._number = number
        self._addresses = {}
        work.mkdir()

    def up(self, prepare):
        """Starts the cluster, calls prepare(self), and starts an exporter on each node with a corosync."""
        self.lab.up()
        self.lab.mend()
        prepare(self)
        for node in self.lab.nodes:
            self._addresses[node] = self._tower.plug_in(self.lab.holder(node), self._number, node)
            if self.lab.runs(node):
                self.start_exporter(node)

    def down(self):
        self.cleanup.close()
        for started in self.exporters.values():
            started.kill()
        self.lab.down()

    def targets(self):
        """The addresses for Prometheus to scrape."""
        return [f'{self._addresses[node]}:{SERVE_PORT}' for node in self.exporters]

    def has_stalled(self):
        """Whether a corosync has logged that it was not scheduled."""
        return any('was not scheduled' in line.text for node in self.lab.nodes for line in self.lab.log(node))

    def pages(self):
        """The present pages of all targets: [(target, page)]."""
        return list(zip(self.targets(),
                        (started.page() for started in self.exporters.values())))

    # --- the exporter of a node ---

    def keep_records(self):
        """Gives each node a disk for the record, and a boot id. Call it before the exporters start."""
        self.machines = {node: resets.Machine(self.lab, node) for node in self.lab.nodes}

    def start_exporter(self, node, **how):
        storage = [self.machines[node].flag] if self.machines else []
        self.exporters[node] = exporter.Exporter(
            self.lab, node, f'--web.listen-address={self._addresses[node]}:{SERVE_PORT}', *storage,
            port=SERVE_PORT, stderr=self.work / f'exporter-{node}.log', **how)
        self.exporters[node].wait_until_serving()

    # --- the whole machine ---

    def unplug(self, node):
        """Cuts the machine off from the other nodes and from Prometheus."""
        self._tower.pull_out(self._number, node)
        self.lab.cut(node)

    def plug_in(self, node):
        self.lab.heal(node)
        self._tower.put_back(self._number, node)

    def reset(self, node):
        """Like switch_off(), and the disk loses what was not synced. Needs keep_records()."""
        self.unplug(node)
        self.machines[node].reset(self.exporters[node])

    def switch_off(self, node):
        """Ends the machine as if it had lost power."""
        self.unplug(node)
        self.exporters[node].kill()
        self.lab.kill(node)

    def shut_down(self, node):
        """Shuts the machine down cleanly, so that corosync leaves the cluster."""
        self.lab.stop(node)
        self.exporters[node].stop()
        self._tower.pull_out(self._number, node)

    def boot(self, node):
        """Starts the machine after shut_down() or reset()."""
        if self.machines:
            self.machines[node].boot()
        self.plug_in(node)
        self.start_exporter(node)
        self.lab.start(node)
