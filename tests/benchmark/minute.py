# SPDX-License-Identifier: Apache-2.0
"""The cost of a minute while a real Prometheus scrapes: this exporter with its record, beside ha_cluster_exporter.

Corosync's own CPU time differs between nodes and from minute to minute by more than this exporter adds. So in each
turn, one node has this exporter, one the peer, and one none; after three turns each node has had each role.
"""

import contextlib
import dataclasses
import json
import math
import os
import statistics
import subprocess
import time

import bench
from bench import figure
from prometheus import Prometheus

NODES = 3
OURS, PEER, NONE = ROLES = ('corosync-exporter', 'ha_cluster_exporter', 'none')
PORTS = {OURS: 10056, PEER: 9664}
WORKS = {OURS: 'corosync_exporter_storage_up{{instance="{0}"}} * corosync_quorate{{instance="{0}"}}',
         PEER: 'ha_cluster_corosync_quorate{{instance="{0}"}}'}
SAMPLES_A_SECOND = 20


@dataclasses.dataclass(frozen=True)
class Pace:
    interval: int  # seconds between scrapes
    scrapes: int  # in a turn
    warm_up: int  # seconds; the first readings and the first scrape cost more

    @property
    def seconds(self):
        return self.interval * self.scrapes


@dataclasses.dataclass
class Cost:
    """Of one exporter in one turn. Times are in seconds."""

    own: float = 0.0  # CPU
    children: float = 0.0  # CPU, for each scrape
    corosync: list = None  # for each interval, the CPU of its corosync minus that of the node without an exporter
    durations: list = None  # of the scrapes
    scrape_cpu: list = None  # its own, for each scrape
    requests: int = 0  # on connections that it keeps
    connections: int = 0  # new ones
    resident: int = 0  # bytes


def measure(quick):
    pace = Pace(3, 2, 8) if quick else Pace(15, 4, 20)
    with bench.cluster(NODES) as cluster:
        prometheus = Prometheus.inside(cluster, bench.NODE, cluster.directory.parent, json.dumps({
            'global': {'scrape_interval': f'{pace.interval}s'},
            'scrape_configs': [{'job_name': role, 'static_configs': [
                {'targets': [_address(role, node) for node in cluster.nodes]}]} for role in PORTS]}))
        try:
            bench.wait_until(lambda: prometheus.now('up'), 60, 'Prometheus scrapes', pause=0.5)
            turns = []
            for turn in range(NODES):
                bench.note(f'minute: turn {turn + 1} of {NODES}')
                nodes = {role: (turn + offset) % NODES + 1 for offset, role in enumerate(ROLES)}
                turns.append(_turn(cluster, prometheus, nodes, pace))
        finally:
            prometheus.stop()
    return _report(pace, *zip(*turns))


def _address(role, node):
    return f'10.77.0.{node}:{PORTS[role]}'


def _turn(cluster, prometheus, nodes, pace):
    """Returns our Cost, the peer's, and the CPU seconds of the corosync without an exporter."""
    addresses = {role: _address(role, nodes[role]) for role in PORTS}
    costs = {role: Cost() for role in PORTS}
    corosyncs = {role: cluster.pid(node) for role, node in nodes.items()}
    started = time.time()
    with contextlib.ExitStack() as stack:
        processes = {
            OURS: stack.enter_context(bench.running(bench.exporter_command(
                cluster, addresses[OURS], stack.enter_context(bench.storage()), node=nodes[OURS]))),
            # It runs only the collectors whose tools are installed: those for corosync.
            PEER: stack.enter_context(bench.running(cluster.command(
                nodes[PEER], PEER, '--log.level=error', f'--web.listen-address={addresses[PEER]}')))}
        time.sleep(pace.warm_up)
        # These queries cost corosync more than a minute of readings, so they lie just outside of the samples.
        opened = {role: bench.ipc_connections(cluster, nodes[role])[1] for role in PORTS}
        asked = _requests(cluster, nodes[OURS], processes[OURS].pid)
        time.sleep(0.1)
        times, cpu = _sample([*corosyncs.values(), *(process.pid for process in processes.values())], pace.seconds)
        costs[OURS].requests = _requests(cluster, nodes[OURS], processes[OURS].pid) - asked
        for role, queries in ((OURS, 3), (PEER, 1)):
            costs[role].connections = bench.ipc_connections(cluster, nodes[role])[1] - opened[role] - queries
        for role, process in processes.items():
            if [value for _, value in prometheus.now(WORKS[role].format(addresses[role]))] != [1]:
                raise RuntimeError(f'{role} does not report a quorate cluster')
            costs[role].resident = bench.memory(process.pid)['resident']
            costs[role].children = _end(process)
    alone = _by_interval(cpu[corosyncs[NONE]], pace)
    for role, cost in costs.items():
        own = cpu[processes[role].pid]
        scrapes = _scrapes(prometheus, addresses[role], started)
        inside = {begin: took for begin, took in scrapes.items() if times[0] < begin and begin + took < times[-1]}
        if len(inside) < pace.scrapes - 1:
            raise RuntimeError(f'{role} answered {len(inside)} of {pace.scrapes} scrapes')
        cost.own = own[-1] - own[0]
        cost.children /= len(scrapes)
        cost.corosync = [beside - without for beside, without in zip(_by_interval(cpu[corosyncs[role]], pace), alone)]
        cost.durations = list(inside.values())
        cost.scrape_cpu = [_around(times, own, begin, begin + took) for begin, took in inside.items()]
    return costs[OURS], costs[PEER], sum(alone)


def _requests(cluster, node, pid):
    return sum(sum(counts) for counts in cluster.requests(node)[pid].values())


def _sample(pids, seconds):
    """Returns the times of the samples, and {pid: its CPU seconds at each}."""
    times, cpu = [], {pid: [] for pid in pids}
    begin = time.monotonic()
    for number in range(seconds * SAMPLES_A_SECOND + 1):
        time.sleep(max(0, begin + number / SAMPLES_A_SECOND - time.monotonic()))
        times.append(time.time())
        for pid in pids:
            cpu[pid].append(bench.own_cpu(pid))
    return times, cpu


def _by_interval(cpu, pace):
    edges = cpu[::pace.interval * SAMPLES_A_SECOND]
    return [after - before for before, after in zip(edges, edges[1:])]


def _around(times, cpu, begin, end):
    """The CPU seconds from the last sample before a scrape to the first one after it."""
    margin = 0.005  # Prometheus rounds the time of a scrape
    before = max((used for at, used in zip(times, cpu) if at < begin - margin), default=cpu[0])
    return min((used for at, used in zip(times, cpu) if at > end + margin), default=cpu[-1]) - before


def _end(process):
    """Ends the process, and returns the CPU seconds of all its children. /proc has them only in steps of 10 ms."""
    process.terminate()
    os.waitid(os.P_PID, process.pid, os.WEXITED | os.WNOWAIT)
    own = bench.own_cpu(process.pid)
    usage = os.wait4(process.pid, 0)[2]
    return max(0.0, usage.ru_utime + usage.ru_stime - own)


def _scrapes(prometheus, address, since):
    """The successful scrapes: {time: seconds}."""
    until = time.time()

    def values(expression):
        (_, series), = prometheus.over(expression % f'{{instance="{address}"}}', since, until)
        return [value for _, value in series]
    return {begin: took for begin, took, up in zip(
        values('timestamp(up%s)'), values('scrape_duration_seconds%s'), values('up%s')) if up and begin >= since}


class _Figures:
    """Of one exporter, in all turns. Times are in milliseconds, and for a minute unless they are a scrape's."""

    def __init__(self, costs, pace):
        scrapes = 60 / pace.interval
        children = statistics.fmean(cost.children for cost in costs) * 1e3
        self.own = statistics.fmean(cost.own for cost in costs) * 60e3 / pace.seconds
        self.whole = self.own + children * scrapes
        self.corosync = statistics.fmean(more for cost in costs for more in cost.corosync) * 1e3 * scrapes
        # Twice the standard error. The differences between nodes cancel out, so only the spread in a turn counts.
        variance = statistics.fmean(statistics.variance(cost.corosync) for cost in costs)
        self.noise = 2 * math.sqrt(variance / (len(costs) * pace.scrapes)) * 1e3 * scrapes
        self.duration = statistics.median(took for cost in costs for took in cost.durations) * 1e3
        self.scrape_cpu = statistics.median(used for cost in costs for used in cost.scrape_cpu) * 1e3 + children
        self.requests = statistics.median(cost.requests for cost in costs) * 60 / pace.seconds
        self.connections = statistics.median(cost.connections for cost in costs) * 60 / pace.seconds
        self.resident = statistics.median(cost.resident for cost in costs)

    def in_corosync(self):
        return f'{self.corosync:+.0f} ± {self.noise:.0f} ms' + (
            ': within the noise' if abs(self.corosync) <= self.noise else '')


def _report(pace, our_costs, peer_costs, alone):
    both = ours, peer = _Figures(our_costs, pace), _Figures(peer_costs, pace)
    # Debian's program prints no version with --version.
    version = subprocess.run(['dpkg-query', '--show', '--showformat=${source:Upstream-Version}',
                              'prometheus-hacluster-exporter'], capture_output=True, text=True).stdout

    def row(title, name):
        values = [getattr(figures, name) for figures in both]
        return [title, *(f'{figure(value)} ms' for value in values), f'{values[1] / values[0]:.1f}']
    head = ['', OURS, f'{PEER} {version}'.rstrip(), 'ratio']
    return '\n\n'.join([
        f'Prometheus scrapes every {pace.interval} s. One node has this exporter with its record, one {PEER}, and one '
        f'none; the roles rotate in {NODES} turns of {pace.seconds} s. Corosync alone used '
        f'{statistics.fmean(alone) * 60e3 / pace.seconds:.0f} ms a minute; ± is twice the standard error.',
        bench.table(head, [
            row('**CPU a minute, with child processes**', 'whole'),
            row('without child processes', 'own'),
            ['more CPU in corosync', ours.in_corosync(), peer.in_corosync(), ''],
            ['requests to corosync', f'{ours.requests:,.0f}', 'not counted', ''],
            ['new connections to corosync', *(f'{figures.connections:.0f}' for figures in both), ''],
            row('median scrape', 'duration'),
            ['memory (RSS)', *(bench.mebibytes(figures.resident) for figures in both),
             f'{peer.resident / ours.resident:.1f}']]),
        bench.REST,
        bench.table(head, [row('a scrape: median CPU, with child processes', 'scrape_cpu')])])
