# SPDX-License-Identifier: Apache-2.0
"""The time from SIGTERM to the exporter's end, while clients hold connections."""

import contextlib
import time

import bench
from exporter import Exporter
from flood import DAWDLERS, Flood

SOURCES = [f'127.1.0.{number}' for number in range(1, 4)]
CONNECTIONS = 8 * len(SOURCES)  # one for each thread
SETTLE_SECONDS = 0.2


def seconds(quick):
    """The time of each end, beside no clients and beside each kind of slow ones."""
    with bench.cluster(1) as cluster:
        return [_stop_beside(cluster, how) for how in (None, {'says': b''}, *DAWDLERS.values())
                for _ in range(1 if quick else 3)]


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
