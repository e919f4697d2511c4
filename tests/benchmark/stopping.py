# SPDX-License-Identifier: Apache-2.0
"""The time from SIGTERM to the exporter's end, while clients hold connections."""

import contextlib
import statistics
import time

import bench
from exporter import Exporter
from flood import DAWDLERS, Flood

SOURCES = [f'127.1.0.{number}' for number in range(1, 4)]
CONNECTIONS = 8 * len(SOURCES)  # one for each thread
SETTLE_SECONDS = 0.2


def measure(quick):
    turns = 1 if quick else 9
    lines = []
    with bench.cluster(1) as cluster:
        for kind, how in {'none': None, 'silent': {'says': b''}, **DAWDLERS}.items():
            times = [_stop_beside(cluster, how) for _ in range(turns)]
            lines.append([kind, f'{statistics.median(times):.3f}', f'{max(times):.3f}'])
    return '\n\n'.join([
        f'Seconds from SIGTERM to the end of the process, {turns} times beside each kind of client. The clients hold '
        f'{CONNECTIONS} connections.',
        bench.table(['clients', 'median', 'longest'], lines)])


def _stop_beside(cluster, how):
    server = Exporter(cluster, bench.NODE, port=10056, stderr=cluster.directory.parent / 'exporter.log')
    try:
        server.wait_until_serving()
        with Flood(server, CONNECTIONS, sources=SOURCES, **how) if how else contextlib.nullcontext():
            time.sleep(SETTLE_SECONDS)
            begin = time.monotonic()
            server.stop()
            return time.monotonic() - begin
    finally:
        server.stop()
