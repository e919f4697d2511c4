# SPDX-License-Identifier: Apache-2.0
"""The cost of exporters for corosync during faults: the CPU time of corosync, in turns without exporters
and with one on each node, and the time that their requests wait in corosync. While corosync may not read
a waiting request yet, its main loop spins at realtime priority."""

import contextlib
import dataclasses
import functools
import statistics
import subprocess
import sys
import threading
import time

import bench
from bench import wait_until

# pylint: disable=wrong-import-order
import namespaces
from exposition import Page
from ipc_trace import IpcTrace, longest
from look import Look
from traffic import Traffic

NODES = 3
_PORT = 10056
_ADDRESS = f'127.0.0.1:{_PORT}'

_SCRAPE_SECONDS = 5
_LOOK_SECONDS = 1.5

# The pause between the exporters' first full page and the fault; also in turns without exporters.
_REST_SECONDS = 3


class Condition:
    """A fault. lap() takes `seconds`, and restores its first state."""

    title = None
    conf = {}

    def __init__(self, cluster):
        self.cluster = cluster

    def begin(self):
        pass

    def lap(self, seconds):
        time.sleep(seconds)

    def end(self):
        pass


class Loss(Condition):
    """Flow control: while its own queue is full, corosync reads no requests."""

    title = '10 % of the packets to node 2 are lost, with traffic'
    lossy, percent = 2, 10
    senders, messages_a_second, size = (1, 3), 20, 900

    def begin(self):
        self._traffic = Traffic(self.cluster, self.senders, self.messages_a_second, self.size)
        self._traffic.wait_until_joined()
        self.cluster.lose(self.lossy, self.percent)

    def end(self):
        self._traffic.stop()
        self.cluster.lose(self.lossy, 0)


class Partition(Condition):
    """Two nodes do not hear each other: syncs repeat, and none ends with a ring."""

    title = 'nodes 1 and 3 do not hear each other'

    def begin(self):
        self.cluster.deafen(1, 3)

    def end(self):
        self.cluster.hear(1, 3)


class SilentDevice(Condition):
    """Each new ring waits for the device's vote, and corosync reads no requests meanwhile."""

    title = 'silent quorum device, node 3 leaves and joins'
    conf = {'device': {'votes': 1, 'sync_timeout': 8000}}

    # Corosync loses a node that is cut off after 4 s, and finds it again after 2 s; then the sync follows.
    _step_seconds = 15

    def begin(self):
        self._device = subprocess.Popen(
            self.cluster.command(1, sys.executable, bench.ROOT / 'tests/harness/fake_qdevice.py'),
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)

    def lap(self, seconds):
        begin = time.monotonic()
        count = 2 * max(1, int(seconds // (2 * self._step_seconds)))
        for number in range(count):
            # Corosync waits only for a device that has voted before.
            self._vote()
            self._tell('silent')
            (self.cluster.heal if number % 2 else self.cluster.cut)(3)
            time.sleep(max(0, begin + (number + 1) * seconds / count - time.monotonic()))

    def end(self):
        self.cluster.heal(3)
        self._tell('leave')
        self._device.stdin.close()
        self._device.wait(timeout=20)
        self._device.stdout.close()

    def _vote(self):
        def is_accepted():
            status = self.cluster.status(1)
            return self._tell('vote', f'{status.ring_leader}.{status.ring_sequence:x}') == 'ok'
        wait_until(is_accepted, 30, "votequorum accepts the device's vote")

    def _tell(self, *words):
        print(*words, file=self._device.stdin, flush=True)
        answer = self._device.stdout.readline().strip()
        if not answer:
            raise RuntimeError(f"the fake device has ended: {' '.join(words)}")
        return answer


class Freezes(Condition):
    """A frozen corosync reads no requests."""

    title = 'node 2 frozen for 10 s'
    _freeze_seconds = 10
    _rest_seconds = 10

    def lap(self, seconds):
        begin = time.monotonic()
        count = max(1, int(seconds // (self._freeze_seconds + self._rest_seconds)))
        for number in range(count):
            self.cluster.freeze(2)
            time.sleep(self._freeze_seconds)
            self.cluster.thaw(2)
            time.sleep(max(0, begin + (number + 1) * seconds / count - time.monotonic()))


@dataclasses.dataclass
class Turn:
    cpu: dict  # {node: CPU time of its corosync}, in seconds a minute
    request: float = 0.0  # the longest request, in seconds
    connection: float = 0.0  # the longest attempt to connect, in seconds
    connections: float = 0.0  # of each exporter, in a minute
    pages: int = 0
    pages_down: int = 0  # pages with corosync_up 0
    looks: int = 0  # runs of corosync-quorumtool
    answered: int = 0  # looks with an answer
    denied: int = 0  # answered looks after which the page had corosync_up 0


def loss(quick):
    seconds, look_seconds, turns = (6, 3, 1) if quick else (20, 6, 6)
    return _report_loss(seconds, *_by_turns(Loss, seconds, look_seconds, turns))


def faults(quick):
    """These faults leave the cores idle, so they run side by side."""
    # {condition: (lap, lap with looks)}
    laps = {Partition: (40, 15), SilentDevice: (30, 30), Freezes: (40, 20)}
    turns = 2
    if quick:
        laps, turns = dict.fromkeys(laps, (6, 3)), 1
    results = bench.side_by_side([functools.partial(_by_turns, condition, *seconds, turns)
                                  for condition, seconds in laps.items()])
    text = _report_faults(turns, dict(zip(laps, results)))
    if None in results:
        raise bench.Failed(text)
    return text


def _by_turns(condition, seconds, look_seconds, turns):
    """Each turn gets a new cluster: after lost packets, corosync may retransmit for good."""
    alone, watched = [], []
    for number in range(turns):
        for kind, taken in (('without', alone), ('with', watched)):
            bench.note(f'harm: {condition.title}, {kind} exporters, {number + 1} of {turns}')
            with bench.cluster(NODES, **condition.conf) as cluster:
                taken.append(_turn(condition(cluster), taken is watched, seconds, look_seconds))
    return alone, watched


def _turn(condition, is_watched, seconds, look_seconds):
    cluster = condition.cluster
    traces = {}
    with contextlib.ExitStack() as stack:
        if is_watched:
            for node in cluster.nodes:
                traces[node] = IpcTrace(_new(cluster.directory.parent / f'trace-{node}'))
                stack.enter_context(bench.running(bench.exporter_command(
                    cluster, _ADDRESS, stack.enter_context(bench.storage()), node=node,
                    before=traces[node].prefix())))
            for node in cluster.nodes:
                wait_until(lambda: _has_read_all(cluster, node), 30,
                           f'the exporter of node {node} has read all sources')
        time.sleep(_REST_SECONDS)
        begin, before = time.monotonic(), _cpu(cluster)
        condition.begin()
        # corosync-quorumtool also costs corosync CPU time, so it runs in a separate lap.
        with _meanwhile(cluster, _scrape, _SCRAPE_SECONDS, is_watched) as pages:
            condition.lap(seconds)
        end = time.monotonic()
        minutes = (end - begin) / 60
        turn = Turn({node: (taken - before[node]) / minutes
                     for node, taken in _cpu(cluster).items()})
        with _meanwhile(cluster, _look, _LOOK_SECONDS, is_watched) as looks:
            condition.lap(look_seconds)
        condition.end()
        # Read the traces before the exporters end: a request that still waits counts until now.
        by_node = [trace.requests() for trace in traces.values()]
        connections = [wait for trace in traces.values() for wait in trace.connections()]
    turn.connection = longest(connections)
    turn.request = longest([wait for waits in by_node for wait in waits])
    turn.connections = sum(begin <= wait.begin <= end for wait in connections) / minutes / len(cluster.nodes)
    turn.looks, turn.answered = len(looks), sum(answered for answered, _ in looks)
    turn.denied = sum(answered and up == 0 for answered, up in looks)
    ups = [up for up in (*pages, *(up for _, up in looks)) if up is not None]
    turn.pages, turn.pages_down = len(ups), ups.count(0)
    return turn


def _new(file):
    file.write_text('')
    return file


def _cpu(cluster):
    return {node: cluster.cpu_seconds(node) for node in cluster.nodes}


def _page(cluster, node):
    return Page(namespaces.request(cluster.holder(node), _PORT, '/metrics').body)


def _has_read_all(cluster, node):
    with contextlib.suppress(ConnectionRefusedError):
        return _page(cluster, node).find('corosync_totem_retransmits_total') is not None


def _scrape(cluster, node, is_watched):
    return _page(cluster, node).value('corosync_up') if is_watched else None


def _look(cluster, node, is_watched):
    """Whether corosync-quorumtool got an answer, and the value of corosync_up after that."""
    answered = Look.at(cluster, node).answered
    return answered, _scrape(cluster, node, is_watched)


@contextlib.contextmanager
def _meanwhile(cluster, action, interval, is_watched):
    """Repeats `action` on each node during a with block. Returns a list that collects the results."""
    over = threading.Event()
    results, errors = [], []

    def run(node):
        try:
            while not over.wait(interval):
                results.append(action(cluster, node, is_watched))
        except Exception as error:  # pylint: disable=broad-except; raised below
            errors.append(error)
    threads = [threading.Thread(target=run, args=(node,), daemon=True) for node in cluster.nodes]
    for thread in threads:
        thread.start()
    try:
        yield results
    finally:
        over.set()
        for thread in threads:
            thread.join()
    if errors:
        raise errors[0]


# --- output ---


def _report_loss(seconds, alone, watched):
    def spread(turns, node):
        return min(turn.cpu[node] for turn in turns), max(turn.cpu[node] for turn in turns)
    spreads = {node: (spread(alone, node), spread(watched, node)) for node in alone[0].cpu}
    overlap = all(max(low for low, _ in both) <= min(high for _, high in both) for both in spreads.values())
    return '\n\n'.join([
        f'Node {Loss.lossy} loses {Loss.percent} % of its packets, while two nodes send {Loss.messages_a_second} '
        f"messages a second each. The table has corosync's CPU seconds a minute in {len(alone)} turns of {seconds} s."
        + (' The ranges overlap, so any effect of the exporters is lost in the noise.' if overlap else ''),
        bench.table(['', 'without exporters', 'with exporters'], [
            [f'node {node}', *(f'{low:.1f} to {high:.1f}' for low, high in both)] for node, both in spreads.items()]),
        bench.REST,
        f'The longest request of an exporter took {max(turn.request for turn in watched):.2f} s. '
        + _availability(alone, watched),
        'Under packet loss, three corosyncs at realtime priority can fill two cores. A real node runs only one.'])


def _report_faults(turns, results):
    rows, waits, all_alone, all_watched = [], [], [], []
    for condition, result in results.items():
        if not result:
            rows.append([condition.title, 'the measurement failed', None])
            continue
        alone, watched = result
        all_alone += alone
        all_watched += watched
        worst = max(alone[0].cpu, key=lambda node: _median(watched, node) / _median(alone, node))
        rows.append([condition.title, _median(alone, worst), _median(watched, worst)])
        waits.append([condition.title, f'{statistics.median(turn.connections for turn in watched):.0f}',
                      *(f'{max(getattr(turn, name) for turn in watched):.2f} s' for name in ('request', 'connection'))])
    return '\n\n'.join([
        f"Corosync's CPU seconds a minute, on the node with the largest increase. With only {turns} turns, a part of "
        'that is noise. ' + _availability(all_alone, all_watched),
        bench.table(['', 'without exporters', 'with exporters'], rows),
        bench.table(['', 'connections a minute', 'longest request', 'longest connect'], waits)])


def _median(turns, node):
    return statistics.median(turn.cpu[node] for turn in turns)


def _availability(alone, watched):
    def answered(turns):
        return f'{100 * sum(turn.answered for turn in turns) / max(1, sum(turn.looks for turn in turns)):.0f} %'
    down = sum(turn.pages_down for turn in watched)
    return (f'Without exporters, corosync-quorumtool got {answered(alone)} of its answers within 2 s; with them, '
            f'{answered(watched)}.' + (f' `corosync_up` was 0 on {down} of {sum(turn.pages for turn in watched)} pages, '
                                       f'{sum(turn.denied for turn in watched)} of them after such an answer.' if down else ''))
