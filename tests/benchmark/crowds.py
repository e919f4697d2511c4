# SPDX-License-Identifier: Apache-2.0
"""The duration of a scrape while slow clients hold connections from many addresses."""

import statistics
import time

import bench
from certificates import Authority
from exporter import TRY_SECONDS, Exporter
from flood import DAWDLERS, HALF_A_HANDSHAKE, Flood
from namespaces import Client
from stalls import Stopwatch

CROWDS = ((24, 8), (200, 1))  # addresses, and connections of each; the exporter accepts 8
PAUSE = 0.05


def measure(quick):
    seconds, crowds = (1, CROWDS[:1]) if quick else (5, CROWDS)
    cells = {}
    with bench.cluster(1) as cluster:
        work = cluster.directory.parent
        work.chmod(0o755)
        authority = Authority(work / 'authority')
        pair = authority.issue('server', 'rsa:2048')
        config = work / 'web.yml'
        config.write_text(
            f'tls_server_config: {{cert_file: {pair.certificate}, key_file: {pair.key}}}\n')
        for scheme, flags, tls in (('HTTP', (), None), (
                'HTTPS', (f'--web.config.file={config}',), authority.client_context())):
            kinds = {name: how | {'tls': tls} for name, how in DAWDLERS.items()}
            for kind, how in (kinds | (HALF_A_HANDSHAKE if tls else {})).items():
                bench.note(f'crowds: {scheme}, {kind}')
                cells[kind, scheme] = [_beside(cluster, flags, tls, how, crowd, seconds) for crowd in crowds]
    schemes = ('HTTP', 'HTTPS')
    return '\n\n'.join([
        'Slow clients hold connections (addresses × connections of each), and replace those that are closed. Another '
        f'address scrapes a cached page of 256 nodes for {seconds} s, on new connections: median and longest, in ms.',
        bench.table(['', *(f'{scheme}, {count} × {each}' for scheme in schemes for count, each in crowds)], [
            [kind, *(cell for scheme in schemes for cell in cells.get((kind, scheme), [None] * len(crowds)))]
            for kind in DAWDLERS | HALF_A_HANDSHAKE])])


def _beside(cluster, flags, tls, how, crowd, seconds):
    count, each = crowd
    server = Exporter(cluster, bench.NODE, *flags, port=10056, binary=bench.BUILD / 'tests' /
                      'harness' / 'large_page', stderr=cluster.directory.parent / 'exporter.log',
                      client=Client(source='127.0.0.2', tls=tls))
    try:
        server.wait_until_serving()
        sources = [f'127.1.0.{number}' for number in range(1, count + 1)]
        times = []
        failures = 0
        with Flood(server, each * count, sources=sources, **how):
            end = time.monotonic() + seconds
            while time.monotonic() < end:
                try:
                    watch = Stopwatch()
                    answer = server.get('/metrics', timeout=TRY_SECONDS)
                    times.append(watch.seconds())
                    assert answer.status == 200, answer.body
                except OSError:
                    failures += 1
                time.sleep(PAUSE)
    finally:
        server.stop()
    text = f'{statistics.median(times) * 1e3:.0f}, {max(times) * 1e3:.0f}' if times else '–'
    return text + (f'; {failures} of {failures + len(times)} failed' if failures else '')
