# SPDX-License-Identifier: Apache-2.0
"""The cost of a request for a cached page, beside a server that only writes the same bytes. A client without pauses
nearly always meets a state that has been rendered already; minute.py measures the scrapes of Prometheus."""

import bench
from certificates import Authority

NODES = 3
GZIP, CLOSE = 'Accept-Encoding: gzip', 'Connection: close'
# Nothing else listens in the node's own network.
ADDRESS = {'exporter': '127.0.0.1:10056', 'secured': 'https://127.0.0.1:10057', 'static': '127.0.0.1:10058'}
# {title: (server, path, headers)}
ROWS = {'`/metrics`': ('exporter', '/metrics', ()),
        'the same bytes from civetweb alone': ('static', '/metrics', ()),
        '`/metrics` with gzip': ('exporter', '/metrics', (GZIP,)),
        '`/metrics` with gzip over HTTPS (RSA 2048)': ('secured', '/metrics', (GZIP,)),
        '`/`, which is rendered for each request': ('exporter', '/', ())}


def measure(quick):
    rounds = 1 if quick else 3
    with bench.cluster(NODES) as cluster, \
            bench.running(bench.exporter_command(cluster, ADDRESS['exporter'])) as exporter:
        work = cluster.directory.parent
        bench.wait_for_full_page(cluster, ADDRESS['exporter'], NODES)
        with bench.running(_secured(cluster, work)) as secured, bench.running(_static(cluster, work)) as static:
            pids = {'exporter': exporter.pid, 'secured': secured.pid, 'static': static.pid}
            for address in ADDRESS.values():
                bench.wait_for_full_page(cluster, address, NODES)
            taken = {title: ([], []) for title in ROWS}
            for _ in range(rounds):
                for title, (name, path, headers) in ROWS.items():
                    for results, more in zip(taken[title], ((), (CLOSE,))):
                        results.append(_measure(cluster, pids[name], ADDRESS[name], path, *headers, *more))
            sizes = {title: _size(cluster, *row) for title, row in ROWS.items()}
    return '\n\n'.join([
        'One client asks without pauses, so it gets the cached metrics. **This is not the cost of a scrape by '
        f'Prometheus**, but that of each further client. In µs; medians of {rounds} rounds of 1 s.',
        bench.table(['', 'bytes', 'kept connection: median', 'p99', 'CPU', 'new connection: CPU'], [
            [title, f'{sizes[title]:,}', *(bench.median(kept, what) for what in ('p50', 'p99', 'cpu')),
             bench.median(new, 'cpu')] for title, (kept, new) in taken.items()])])


def _secured(cluster, work):
    """The exporter with an RSA key of 2048 bits, like most certificates."""
    pair = Authority(work / 'authority').issue('server', 'rsa:2048')
    config = work / 'web.yml'
    config.write_text(
        f'tls_server_config: {{cert_file: {pair.certificate}, key_file: {pair.key}}}\n')
    return bench.exporter_command(cluster, ADDRESS['secured'].removeprefix('https://'), f'--web.config.file={config}')


def _static(cluster, work):
    answer = cluster.run(bench.NODE, 'curl', '-si', f"http://{ADDRESS['exporter']}/metrics")
    (work / 'answer').write_text(answer, newline='')
    return cluster.command(bench.NODE, bench.BUILD / 'tests' / 'benchmark' / 'static_answer',
                           ADDRESS['static'], work / 'answer')


def _size(cluster, name, path, headers):
    return int(cluster.run(bench.NODE, 'curl', '-kso', '/dev/null', '-w', '%{size_download}',
                           *(word for header in headers for word in ('-H', header)), bench.url(ADDRESS[name]) + path))


def _measure(cluster, pid, address, path, *headers):
    before = bench.own_cpu(pid)
    row = bench.wrk(cluster, address, 1, *headers, path=path)
    return row | {'cpu': (bench.own_cpu(pid) - before) / row['requests'] * 1e6}
