# SPDX-License-Identifier: Apache-2.0
"""Compares the cost of a cached page in the portable program and in Debian's build. They run in turns in one run,
so that the ratio is reliable on any machine."""

import contextlib
import shutil
import statistics
import subprocess

import bench
from certificates import Authority

NODES = 3
PROGRAMS = {'debian': bench.EXPORTER, 'portable': bench.ROOT / 'build' / 'portable' / 'corosync-exporter'}
# {title: (scheme, headers)}
WAYS = {'gzip, kept connection': ('http', ['Accept-Encoding: gzip']),
        'plain, new connection': ('http', ['Connection: close']),
        'gzip over HTTPS, kept connection': ('https', ['Accept-Encoding: gzip'])}


def measure(quick):
    if quick:  # the portable program takes minutes to build
        text = _compare(dict.fromkeys(PROGRAMS, bench.EXPORTER), 1)
        return f"Debian's build stands in for the portable program. {text}"
    if not shutil.which('micromamba'):
        return 'Not measured: deploy/portable needs micromamba.'
    subprocess.run([bench.ROOT / 'deploy' / 'portable'], stdout=subprocess.DEVNULL, check=True)
    return _compare(PROGRAMS, 9)


def _compare(programs, rounds):
    with bench.cluster(NODES) as cluster, contextlib.ExitStack() as stack:
        servers = _start(cluster, stack, programs)
        costs = {(way, name): [] for way in WAYS for name in PROGRAMS}
        for _ in range(rounds):
            for way, name in costs:
                scheme, headers = WAYS[way]
                costs[way, name].append(_microseconds_of_cpu(cluster, *servers[name, scheme], headers))
        resident = {name: bench.mebibytes(bench.memory(servers[name, 'http'][0])['resident']) for name in PROGRAMS}
    return '\n\n'.join([
        f'CPU of a request for the cached page; medians of {rounds} rounds of 1 s, and of their ratios.',
        bench.table(['', "Debian's build, CPU in µs", 'portable, CPU in µs', 'ratio'],
                    [_row(way, costs[way, 'debian'], costs[way, 'portable']) for way in WAYS]),
        f"The portable program has {programs['portable'].stat().st_size / 1e6:.1f} MB. Its resident memory is "
        f"{resident['portable']}, that of Debian's build {resident['debian']}."])


def _start(cluster, stack, programs):
    """Starts each program with HTTP and with HTTPS. Returns {(name, scheme): (pid, address)}."""
    work = cluster.directory.parent
    pair = Authority(work / 'authority').issue('server', 'rsa:2048')
    (work / 'web.yml').write_text(f'tls_server_config: {{cert_file: {pair.certificate}, key_file: {pair.key}}}\n')
    servers = {}
    for name, program in programs.items():
        for scheme, flags in (('http', []), ('https', [f'--web.config.file={work}/web.yml'])):
            address = f'127.0.0.1:{10056 + len(servers)}'
            process = stack.enter_context(bench.running(
                cluster.command(bench.NODE, program, f'--web.listen-address={address}', *flags)))
            bench.wait_for_full_page(cluster, f'{scheme}://{address}', NODES)
            servers[name, scheme] = process.pid, f'{scheme}://{address}'
    return servers


def _microseconds_of_cpu(cluster, pid, address, headers):
    before = bench.own_cpu(pid)
    requests = bench.wrk(cluster, address, 1, *headers)['requests']
    return (bench.own_cpu(pid) - before) / requests * 1e6


def _row(way, debian, portable):
    ratio = statistics.median(ours / theirs for ours, theirs in zip(portable, debian))
    return [way, statistics.median(debian), statistics.median(portable), ratio]
