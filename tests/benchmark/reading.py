# SPDX-License-Identifier: Apache-2.0
"""The duration and the CPU time of readings in a large real cluster."""

import re
import statistics
import time

import bench


def measure(quick):
    nodes, seconds = (3, 11) if quick else (16, 60)
    with bench.cluster(nodes) as cluster:
        log = cluster.directory.parent / 'log'
        with log.open('w') as file, bench.running(
                cluster.command(bench.NODE, bench.EXPORTER, '--log.level=debug'), file) as exporter:
            bench.wait_until(lambda: _readings(log), 30, 'the exporter has read all sources')
            before = bench.own_cpu(exporter.pid)
            time.sleep(seconds)
            cpu = (bench.own_cpu(exporter.pid) - before) * 60 / seconds
        # The first reading also connects and reads the nodelist.
        first, *times = _readings(log)
    return (f'A reading is the series of requests to corosync at one poll. On one of {nodes} real nodes with one link, the '
            f'first reading also connects, and takes {bench.figure(first)} ms. The next {len(times)} readings take a median of '
            f'{bench.figure(statistics.median(times))} ms each (longest: {bench.figure(max(times))} ms). '
            f'Without scrapes, the exporter uses {bench.milliseconds(cpu)} of CPU a minute there.')


def _readings(log):
    """The duration of each reading so far, in milliseconds."""
    return [float(value) * 1e3 for value in
            re.findall(r'msg=read statistics=true seconds=(\S+)', log.read_text())]
