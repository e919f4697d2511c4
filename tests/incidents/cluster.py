# SPDX-License-Identifier: Apache-2.0
"""A small model of a cluster: what is true in each second, and what each node's exporter shows of it.

Each node has one vote. tests/cluster/test_incident_model.py compares the pages with those of real exporters.
"""

import collections
import dataclasses

FAILURE_SECONDS = 7  # until a new ring, with corosync's default timeouts
JOIN_SECONDS = 2

# As in exporter/model/quorum_due.h and exporter/record/sampler.h.
DUE_AFTER_START, DUE_AFTER_END, BRIEF_LOSS = 90, 10, 6
CALM_SAMPLE_SECONDS = 60
REJOIN_SECONDS = 600  # as in exporter/exposition/alert_facts.cpp


@dataclasses.dataclass
class Reset:
    stopped: int
    last_entry: int
    quorum: str
    found: int | None = None  # when the exporter ran again
    in_a_row: int = 1


@dataclasses.dataclass
class Node:
    id: int
    name: str
    side: int = 0  # nodes hear each other if this is equal
    ring: frozenset | None = None  # None while corosync is down
    sequence: int = 0
    quorate: bool = False
    has_seen_all: bool = False
    exporter: 'Exporter | None' = None
    last_entry: int = 0  # of the record, apart from its samples
    resets: list = dataclasses.field(default_factory=list)


class Exporter:
    """What one run of an exporter remembers."""

    def __init__(self, now):
        self.counts = collections.Counter()
        self.has_connected = False
        self.down_since = now
        self.last_read = self.due = self.quorate_since = self.verdict = self.sequence = None
        self.quorum_changed = self.ring_changed = self.lost_since = None
        self.has_lost = False
        self.loss = 0  # before lost_since
        self.ring = None
        self.left = {}
        self.rejoins = {}  # (ring, time) of each node that this connection has seen leave; None until it is back

    def see(self, node, now):
        is_new = self.ring is None
        if is_new:
            self.counts['connects'] += 1
            self.has_connected, self.down_since, self.has_lost = True, None, False
            self.due, self.quorate_since, self.rejoins = now + DUE_AFTER_START, None, {}
        else:
            self.counts.update([('joins', other) for other in node.ring - self.ring])
            self.left |= dict.fromkeys(self.ring - node.ring, now)
            self.rejoins |= dict.fromkeys(self.ring - node.ring)
            self.rejoins |= dict.fromkeys((node.ring - self.ring) & self.rejoins.keys(), (node.sequence, now))
        if self.sequence not in (None, node.sequence):
            self.ring_changed = now
        if self.verdict not in (None, node.quorate):
            self.counts.update(changes=1, losses=not node.quorate)
            self.quorum_changed = now
        self.ring, self.sequence, self.verdict = node.ring, node.sequence, node.quorate
        if node.quorate:
            self._pause_loss(now)
            self.due, self.loss = None, 0
            self.quorate_since = now if self.quorate_since is None else self.quorate_since
        else:
            self.has_lost |= self.quorate_since is not None
            self.due, self.quorate_since = now if self.due is None else self.due, None
            self.lost_since = now if self.lost_since is None else self.lost_since

    def disconnect(self, was_needed, now):
        self._pause_loss(now)
        if self.due is None:
            self.due = now + DUE_AFTER_END if was_needed else None
        elif self.due > now:
            self.due = None
        self.ring, self.down_since, self.last_read = None, now, now - 2

    def _pause_loss(self, now):
        self.loss += self.losing(now)
        self.counts['lost'] += self.losing(now)
        self.lost_since = None

    def losing(self, now):
        return 0 if self.lost_since is None else now - self.lost_since


class Cluster:
    """`votes` is 'majority', 'two_node', or 'device' for a quorum device with the algorithm ffsplit."""

    def __init__(self, name, names, votes='majority', checksum=1):
        self.name, self.votes, self.checksum = name, votes, checksum
        self.nodes = {id: Node(id, name) for id, name in names.items()}
        self.now = -3600
        self._sequence = checksum
        self._next_ring = None
        for id in self.nodes:
            self.start(id)
        self.advance(-3500)
        for id in self.nodes:
            self.start_exporter(id)

    # --- what happens to a node ---

    def start(self, id):
        node = self.nodes[id]
        node.has_seen_all = False
        self._form([node], has_device=False)
        self._soon(JOIN_SECONDS)

    def stop(self, id, noticed=0):
        node = self.nodes[id]
        if node.ring is None:
            return
        if node.exporter:
            node.exporter.disconnect(node.quorate and not self._is_enough(len(node.ring) - 1, True), self.now)
        node.ring, node.quorate, node.last_entry = None, False, self.now
        self._soon(noticed)

    def kill(self, id):
        self.stop(id, FAILURE_SECONDS)

    def start_exporter(self, id):
        node = self.nodes[id]
        node.exporter, node.last_entry = Exporter(self.now), self.now
        if node.resets and node.resets[-1].found is None:
            node.resets[-1].found = self.now
        if node.ring:
            node.exporter.see(node, self.now)

    def stop_exporter(self, id):
        self.nodes[id].exporter = None

    def reset(self, id):
        node = self.nodes[id]
        last_entry = self.now - (self.now - node.last_entry) % CALM_SAMPLE_SECONDS
        is_next = node.resets and last_entry - node.resets[-1].last_entry <= 3600
        node.resets.append(Reset(self.now, last_entry, 'held' if node.quorate else 'lost' if node.ring else 'unknown',
                                 in_a_row=node.resets[-1].in_a_row + 1 if is_next else 1))
        self.stop_exporter(id)
        self.kill(id)

    def roll_back(self, id):
        """To a snapshot of the running machine from an hour before. Its record ends there."""
        self.reset(id)
        self.nodes[id].resets[:] = [Reset(self.now, self.now - 3600, 'held')]

    def cut(self, id):
        self.nodes[id].side = id
        self._soon(FAILURE_SECONDS)

    def heal(self, id):
        self.nodes[id].side = 0
        self._soon(JOIN_SECONDS)

    # --- rings ---

    def advance(self, now):
        if self._next_ring is not None and self._next_ring <= now:
            self.now, self._next_ring = self._next_ring, None
            sides = collections.defaultdict(list)
            for node in self.nodes.values():
                if node.ring:
                    sides[node.side].append(node)
            chosen = max(sides.values(), key=lambda nodes: (len(nodes), nodes[0].quorate), default=None)
            for nodes in sides.values():
                has_device = nodes is chosen
                ring = frozenset(node.id for node in nodes)
                if any(node.ring != ring or node.quorate != self._verdict(node, ring, has_device) for node in nodes):
                    self._form(nodes, has_device)
        self.now = now

    def _soon(self, seconds):
        self._next_ring = max(self.now + seconds, self._next_ring or self.now)

    def _form(self, nodes, has_device):
        self._sequence += 4
        ring = frozenset(node.id for node in nodes)
        for node in nodes:
            node.has_seen_all |= len(ring) == len(self.nodes)
            node.ring, node.sequence, node.last_entry = ring, self._sequence, self.now
            node.quorate = self._verdict(node, ring, has_device)
            if node.exporter:
                node.exporter.see(node, self.now)

    def _verdict(self, node, ring, has_device):
        waits = self.votes == 'two_node' and not node.has_seen_all and len(ring) < 2
        return self._is_enough(len(ring), has_device) and not waits

    def _is_enough(self, members, has_device):
        if self.votes == 'two_node':
            return members > 0
        device = self.votes == 'device'
        return members > 0 and 2 * (members + (device and has_device)) > len(self.nodes) + device

    def is_at_risk(self, node):
        """It has quorum, a node is missing, and the next failure may cost the quorum."""
        if not node.quorate or len(node.ring) == len(self.nodes):
            return False
        return self.votes == 'device' or len(node.ring) > 1 and not self._is_enough(len(node.ring) - 1, True)

    # --- the page ---

    def page(self, id):
        """{series: value} of the families that the rules about quorum and resets read, in any release."""
        node = self.nodes[id]
        page = dict(self._kept(node, node.exporter))
        page |= dict(self._present(node, node.exporter)) if node.ring else {}
        page |= dict(self._resets(node))
        return {f'corosync_{series}': int(value) for series, value in page.items() if value is not None}

    def _kept(self, node, seen):
        now, counts = self.now, seen.counts
        yield 'up', node.ring is not None
        yield 'down_seconds', 0 if node.ring else now - seen.down_since
        yield 'exporter_time_seconds', now
        yield 'exporter_connects_total', counts['connects']
        yield f'local_node_info{{cluster_name="{self.name}",{_labels(node)}}}', 1
        yield 'nodes', len(self.nodes)
        yield 'quorum_changes_total', counts['changes']
        yield 'quorum_losses_total', counts['losses']
        yield 'quorum_lost_seconds_total', counts['lost'] + seen.losing(now)
        yield 'quorum_last_change_timestamp_seconds', seen.quorum_changed
        yield 'membership_last_change_timestamp_seconds', seen.ring_changed
        if node.quorate:
            yield 'quorum_overdue_seconds', 0
        elif seen.due is not None and now - seen.due > (BRIEF_LOSS if node.ring and not seen.has_lost else 0):
            yield 'quorum_overdue_seconds', now - seen.due
        if seen.has_connected:
            yield f'cluster_info{{cluster_name="{self.name}",transport="knet",provider="corosync_votequorum"}}', 1
            yield 'local_node_id', node.id
            yield 'exporter_source_age_seconds{source="votequorum"}', 2 if node.ring else now - seen.last_read
            for other in self.nodes.values():
                yield f'node_joins_total{{{_labels(other)}}}', counts['joins', other.id]

    def _present(self, node, seen):
        yield 'quorate', node.quorate
        yield 'quorum_loss_seconds', seen.loss + seen.losing(self.now)
        yield 'quorum_lost_since_start', seen.has_lost
        yield 'members', len(node.ring)
        yield 'ring_leader_node_id', min(node.ring)
        yield 'config_checksum', self.checksum
        yield 'votequorum_waiting_for_all', self.votes == 'two_node' and not node.quorate
        yield 'votequorum_flag{flag="two_node"}', self.votes == 'two_node'
        for other in self.nodes.values():
            if (rejoin := seen.rejoins.get(other.id)) and self.now - rejoin[1] < REJOIN_SECONDS:
                yield f'node_rejoin_ring{{{_labels(other)}}}', rejoin[0]
            yield f'node_member{{{_labels(other)}}}', other.id in node.ring
            if node.quorate and other.id not in node.ring:
                since = max(seen.quorate_since, seen.left.get(other.id, seen.quorate_since))
                yield f'node_missing_seconds{{{_labels(other)}}}', self.now - since
        if node.quorate:
            yield 'quorum_at_risk', self.is_at_risk(node)

    def _resets(self, node):
        if node.resets:
            newest = node.resets[-1]
            yield f'host_last_reset_timestamp_seconds{{quorum="{newest.quorum}"}}', newest.last_entry
            yield 'host_last_reset_detected_timestamp_seconds', newest.found
            yield 'host_resets_in_a_row', newest.in_a_row


def _labels(node):
    return f'node_id="{node.id}",node="{node.name}"'
