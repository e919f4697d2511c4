# SPDX-License-Identifier: Apache-2.0
"""Causes faults in a cluster and its exporters, with deploy/lab and by other means, and records when."""

import collections
import contextlib
import os
import pathlib
import resource
import sys
import time

import lab
from judge import Fate, Span
from traffic import Traffic
from waiting import wait_until
from wire import Wire

# No interface has this address. Packets to it are lost, and the sender gets no error.
_NOBODY = '02:00:00:00:00:00'

# Without this limit, a tool waits for as long as corosync waits for its cluster.
_TOOL_SECONDS = 5

_WHOLE_SECONDS = 60

# Without any loss of packets, a ring is stuck if it sends the same messages this often within this time.
_STUCK_RETRANSMITS = 10
_STUCK_SECONDS = 20

# The traffic of each sender while another node loses packets. With more traffic, corosync's queue would
# be full most of the time.
_MESSAGES_A_SECOND = 20
_MESSAGE_BYTES = 900


class Faults:
    """Causes faults in the nodes of a lab, and keeps a list of them to undo them and to judge the pages.

    It calls `before_end` with the node before it ends a corosync. `votes_read_seconds` after a change of
    votes, all exporters must have read it.
    """

    def __init__(self, cluster, before_end, votes_read_seconds):
        self.lab = cluster
        self._before_end = before_end
        self._votes_read_seconds = votes_read_seconds
        self.fates = {node: Fate() for node in cluster.nodes}
        self.off = set()
        self.frozen = set()
        self.cut = set()
        self.wires = {}
        self.parted = set()  # (from, to)
        self.deaf = set()  # pairs of nodes
        self.blocked = set()
        self.losing = {}  # {node: the traffic of the others}
        self.full = set()  # nodes without free shared memory
        self.starved = {}  # {node of an exporter without free descriptors: its previous limits}
        self.more_nodes = False  # corosync.conf has an additional node that does not exist
        self.votes_changed = []  # a Span for each change: until exporters have read it

    # --- corosync ---

    def kill(self, node):
        self._end(node, self.lab.kill)

    def stop(self, node):
        self._end(node, self.lab.stop)

    def _end(self, node, end):
        self._before_end(node)
        died = _timed(end, node)
        self.fates[node].deaths.append(died)
        self.off.add(node)
        if node in self.frozen:
            self.fates[node].freezes[-1][1] = died
            self.frozen.discard(node)

    def start(self, node):
        if node not in self.full:
            # Each corosync leaves a black box of 8 MiB behind.
            for file in pathlib.Path(f'/proc/{self.lab.holder(node)}/root/dev/shm').glob(
                    'qb-corosync-*-blackbox-*'):
                file.unlink()
        self.lab.start(node)
        self.off.discard(node)

    def freeze(self, node):
        self.fates[node].freezes.append([_timed(self.lab.freeze, node), None])
        self.frozen.add(node)

    def thaw(self, node):
        self.fates[node].freezes[-1][1] = _timed(self.lab.thaw, node)
        self.frozen.discard(node)

    def set_votes(self, node, votes):
        return self._tool(node, 'corosync-quorumtool', '-v', votes, '-n', node)

    def expect(self, node, votes):
        return self._tool(node, 'corosync-quorumtool', '-e', votes)

    def reload(self, node):
        """Adds a node that does not exist to corosync.conf, or removes it again."""
        self.more_nodes = not self.more_nodes
        conf = self.lab.conf()
        if self.more_nodes:
            nobody = lab.entry_of(3, conf)
            for ours, theirs in (('node3', 'node9'), ('nodeid: 3', 'nodeid: 9'), ('.3\n', '.9\n')):
                nobody = nobody.replace(ours, theirs)
            conf = conf.replace('nodelist {\n', 'nodelist {\n' + nobody)
        return self._read_anew(node, conf)

    def _read_anew(self, node, conf):
        for each in self.lab.nodes:
            (self.lab.etc(each) / 'corosync.conf').write_text(conf)
        return self._tool(node, 'corosync-cfgtool', '-R')

    def _tool(self, node, *command):
        """Runs a tool of corosync that changes votes. Returns whether it succeeded."""
        begin = time.time()
        done = self.lab.run(node, 'timeout', _TOOL_SECONDS, *command) is not None
        self.votes_changed.append(Span(begin, time.time() + self._votes_read_seconds))
        return done

    def votes_are_read(self):
        """Call this when all exporters show the present votes."""
        now = time.time()
        self.votes_changed = [Span(change.begin, min(change.end, now)) for change in self.votes_changed]

    # --- the network ---

    def cut_off(self, node):
        self.lab.cut(node)
        self.cut.add(node)

    def heal(self, node):
        self.lab.heal(node)
        self.cut.discard(node)

    def lengthen(self, node, delay, loss):
        self.wires[node] = Wire(self.lab, node, 0, delay, loss)

    def shorten(self, node):
        self.wires.pop(node).remove()

    def part(self, sender, receiver):
        """Drops all packets from one node to another, in this direction only."""
        self._neighbour(sender, 'replace', receiver, 'lladdr', _NOBODY, 'nud', 'permanent')
        self.parted.add((sender, receiver))

    def join(self, sender, receiver):
        self._neighbour(sender, 'delete', receiver)
        self.parted.discard((sender, receiver))

    def _neighbour(self, node, what, other, *how):
        if self.lab.run(node, 'ip', 'neighbour', what, f'10.77.0.{other}', 'dev', 'link0',
                        *how) is None:
            raise RuntimeError(f'ip neighbour {what} failed on node {node}')

    def deafen(self, node, other):
        """The two nodes do not hear each other, but all others hear both. This causes endless syncs."""
        self.lab.deafen(node, other)
        self.deaf.add((node, other))

    def hear(self, node, other):
        self.lab.hear(node, other)
        self.deaf.discard((node, other))

    def block(self, node, least_bytes):
        self.lab.block(node, least_bytes)
        self.blocked.add(node)

    def unblock(self, node):
        self.lab.unblock(node)
        self.blocked.discard(node)

    def lose(self, node, percent):
        """Drops this percentage of packets to the node, while others send messages: their queues fill."""
        self.lab.lose(node, percent)
        senders = [other for other in self.lab.nodes
                   if other not in self.off | self.frozen | {node}]
        self.losing[node] = Traffic(self.lab, senders, _MESSAGES_A_SECOND, _MESSAGE_BYTES)

    def lose_none(self, node):
        self.losing.pop(node).stop()
        self.lab.lose(node, 0)

    def end_traffic(self):
        for traffic in self.losing.values():
            traffic.stop()

    # --- resources ---

    def fill_shm(self, node):
        """Limits the node's /dev/shm to its present use."""
        # If a client connects at the same time, the kernel refuses the size as too small.
        wait_until(lambda: self._limit_shm(node, self._used_shm(node)), _TOOL_SECONDS,
                   f"node {node}'s /dev/shm is full")
        self._begin_starving(node)
        self.full.add(node)

    def free_shm(self, node):
        if not self._limit_shm(node, '50%'):
            raise RuntimeError(f"cannot raise the limit of node {node}'s /dev/shm")
        self.full.discard(node)
        self._end_starving(node)

    def _used_shm(self, node):
        shm = os.statvfs(f'/proc/{self.lab.holder(node)}/root/dev/shm')
        # A size of 0 means no limit, and the kernel then refuses to set one again.
        return max(1, shm.f_blocks - shm.f_bfree) * shm.f_bsize

    def _limit_shm(self, node, size):
        return self.lab.run(node, 'mount', '-o', f'remount,size={size}', '/dev/shm') is not None

    def starve(self, exporter, spare):
        """Limits the exporter to `spare` more descriptors than it has open."""
        open_ones = {int(file.name) for file in pathlib.Path(f'/proc/{exporter.pid}/fd').iterdir()}
        free = [number for number in range(max(open_ones) + spare + 2) if number not in open_ones]
        before = resource.prlimit(exporter.pid, resource.RLIMIT_NOFILE)
        resource.prlimit(exporter.pid, resource.RLIMIT_NOFILE, (free[spare], before[1]))
        self._begin_starving(exporter.node)
        self.starved[exporter.node] = before

    def feed(self, exporter):
        before = self.starved.pop(exporter.node)
        with contextlib.suppress(ProcessLookupError):
            resource.prlimit(exporter.pid, resource.RLIMIT_NOFILE, before)
        self._end_starving(exporter.node)

    def _begin_starving(self, node):
        if node not in self.full and node not in self.starved:
            self.fates[node].starved.append([time.time(), None])

    def _end_starving(self, node):
        if node not in self.full and node not in self.starved:
            self.fates[node].starved[-1][1] = time.time()

    # --- repair ---

    def undo(self):
        """Undoes all faults, except for starved exporters: the caller must call feed() for them."""
        for node in sorted(self.wires):
            self.shorten(node)
        for node in sorted(self.cut):
            self.heal(node)
        for pair in sorted(self.parted):
            self.join(*pair)
        for pair in sorted(self.deaf):
            self.hear(*pair)
        for node in sorted(self.blocked):
            self.unblock(node)
        for node in sorted(self.losing):
            self.lose_none(node)
        for node in sorted(self.full):
            self.free_shm(node)
        for node in sorted(self.frozen):
            self.thaw(node)
        for node in sorted(self.off):
            self.start(node)
        try:
            self._restore_conf()
        except AssertionError:
            if not any(map(self._is_stuck, self.lab.nodes)):
                raise
            # tests/run repeats such a line at its end, even if the test passes.
            print('\nnote: totem delivered no messages any more, so all nodes were restarted', file=sys.stderr)
            for step in self.kill, self.start:
                for node in self.lab.nodes:
                    step(node)
            self._restore_conf()
        # Restore the votes and the expected votes of corosync.conf.
        for node in self.lab.nodes:
            self.set_votes(node, 1)
        self.expect(1, len(self.lab.nodes))
        self.lab.mend()

    def _restore_conf(self):
        for node in self.lab.nodes:
            wait_until(lambda: self._sees_all(node), _WHOLE_SECONDS, f'node {node} sees all others')
        self.more_nodes = False
        wait_until(lambda: self._read_anew(1, self.lab.conf()), _WHOLE_SECONDS,
                   'all read corosync.conf again')

    def _is_stuck(self, node):
        """Whether the node retransmits the same messages again and again. Corosync 3.1.7 once did so for minutes
        after packets had been lost, and kept its membership."""
        recent = collections.Counter(line.text for line in self.lab.log(node)
                                     if 'Retransmit List' in line.text and line.time > time.time() - _STUCK_SECONDS)
        return any(count >= _STUCK_RETRANSMITS for count in recent.values())

    def _sees_all(self, node):
        return lab.members(self.lab.cmap(node)) == set(self.lab.nodes)


def _timed(do, *what):
    begin = time.time()
    do(*what)
    return Span(begin, time.time())
