# SPDX-License-Identifier: Apache-2.0
"""The cost of a minute on a crowded node, beside that on a plain node of the same cluster.

To find a client that does not read, the exporter asks the kernel for all unix sockets. It skips that only while no
message and no connection moves, so there is one figure for calm and one for steady traffic.
"""

import contextlib
import statistics
import subprocess
import sys
import time

import bench
import namespaces
from exposition import Page
from traffic import Traffic

NODES = 3
PORT = 10056
CONNECTIONS, SOCKETS = 40, 2000
MESSAGES_A_SECOND, MESSAGE_BYTES = 10, 200
GOAL = 1.2  # for calm

# Holds the connections and the sockets until its input ends.
_CROWD = '''
import ctypes, resource, socket, sys
connections, sockets = map(int, sys.argv[1:])
resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
cpg, handle, callbacks = ctypes.CDLL('libcpg.so.4'), ctypes.c_uint64(), (ctypes.c_void_p * 4)()
for _ in range(connections):
    assert cpg.cpg_initialize(ctypes.byref(handle), callbacks) == 1
pairs = [socket.socketpair() for _ in range(sockets // 2)]
print(flush=True)
sys.stdin.read()
'''


def measure(quick):
    """Fails if the ratio of a calm minute misses the goal."""
    interval, scrapes, warm_up = (2, 3, 1) if quick else (15, 4, 20)
    with bench.cluster(NODES) as cluster:
        # The nodes swap their roles, so that differences between them cancel out.
        turns = [_turn(cluster, nodes, interval, scrapes, warm_up) for nodes in ((1, 2), (2, 1))]
    calm, busy = ([statistics.fmean(costs) for costs in zip(*phase)] for phase in zip(*turns))
    text = '\n\n'.join([
        f'One node has {CONNECTIONS} more connections to corosync and {SOCKETS:,} other unix sockets. The table has '
        f"the exporter's CPU time a minute, with its record and a scrape every {interval} s.",
        bench.table(['', 'plain node', 'crowded node', 'ratio'], [
            _row('calm', *calm), _row(f'{2 * MESSAGES_A_SECOND} CPG messages a second', *busy)])])
    if not quick and calm[1] > GOAL * calm[0]:
        raise bench.Failed(f'{text}\n\nThe goal for calm is {GOAL}.')
    return text


def _row(title, plain, crowded):
    return [title, bench.milliseconds(plain), bench.milliseconds(crowded), crowded / plain]


def _turn(cluster, nodes, interval, scrapes, warm_up):
    """`nodes` are the plain and the crowded one. Returns their costs in calm, and those with traffic."""
    with contextlib.ExitStack() as stack:
        stack.enter_context(_crowd(cluster, nodes[1]))
        pids = {node: stack.enter_context(bench.running(bench.exporter_command(
            cluster, f'127.0.0.1:{PORT}', stack.enter_context(bench.storage()), node=node))).pid for node in nodes}
        _wait_for_clients(cluster, nodes, (0, CONNECTIONS))
        time.sleep(warm_up)
        calm = _costs(cluster, pids, interval, scrapes)

        traffic = Traffic(cluster, nodes, MESSAGES_A_SECOND, MESSAGE_BYTES)
        stack.callback(traffic.stop)
        traffic.wait_until_joined()
        _wait_for_clients(cluster, nodes, (1, CONNECTIONS + 1))
        return calm, _costs(cluster, pids, interval, scrapes)


@contextlib.contextmanager
def _crowd(cluster, node):
    with subprocess.Popen(cluster.command(node, sys.executable, '-c', _CROWD, CONNECTIONS, SOCKETS),
                          stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        if not process.stdout.readline():
            raise RuntimeError('the crowd has not connected')
        yield


def _scrape(cluster, node):
    return namespaces.request(cluster.holder(node), PORT, '/metrics').body


def _wait_for_clients(cluster, nodes, counts):
    """An exporter that cannot ask the kernel would be cheap, too."""
    def seen(node):
        with contextlib.suppress(ConnectionRefusedError):
            return Page(_scrape(cluster, node)).find('corosync_ipc_clients', service='cpg')
        return None
    bench.wait_until(lambda: tuple(map(seen, nodes)) == counts, 40, f'the exporters see {counts} clients of CPG')


def _costs(cluster, pids, interval, scrapes):
    """The CPU seconds a minute of each exporter."""
    before = {node: bench.own_cpu(pid) for node, pid in pids.items()}
    begin = time.monotonic()
    for _ in range(scrapes):
        for node in pids:
            _scrape(cluster, node)
        time.sleep(interval)
    minutes = (time.monotonic() - begin) / 60
    return [(bench.own_cpu(pid) - before[node]) / minutes for node, pid in pids.items()]
