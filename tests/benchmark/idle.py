# SPDX-License-Identifier: Apache-2.0
"""The exporter's memory, and the duration of its start and its end."""

import statistics
import subprocess
import sys

import bench
import stopping
from bench import mebibytes

ADDRESS = '127.0.0.1:10056'
_PORT = int(ADDRESS.partition(':')[2])
NODES = 3
_SCRAPES = 100


def measure(quick):
    starts = 3 if quick else 21
    with bench.cluster(NODES) as cluster:
        shm, (connections, _) = bench.shm_bytes(cluster), bench.ipc_connections(cluster)
        with bench.running(bench.exporter_command(cluster, ADDRESS)) as exporter:
            bench.wait_for_full_page(cluster, ADDRESS, NODES)
            shm, connections = bench.shm_bytes(cluster) - shm, bench.ipc_connections(cluster)[0] - connections
            requests = sum(bench.wrk(cluster, ADDRESS, 1, 'Connection: close', path=path)['requests']
                           for path in ('/metrics', '/', '/api/v1/status'))
            plain = bench.memory(exporter.pid)
        tls = _memory_with_tls(cluster)
        times = [_start(cluster) for _ in range(starts)]
    ends = stopping.seconds(quick)
    return '\n\n'.join([
        f"Without a record, RSS is {mebibytes(plain['resident'])} after {requests:,} requests, and "
        f"{mebibytes(tls['resident'])} with TLS. Of that, {mebibytes(plain['anonymous'])} and "
        f"{mebibytes(tls['anonymous'])} are not shared. Corosync allocates {mebibytes(shm)} in /dev/shm for the "
        f"exporter's {connections} connections. The metrics are complete {statistics.median(times):.0f} ms after the start.",
        bench.REST,
        f'Beside slow clients, the process ends {statistics.median(ends) * 1e3:.0f} ms after SIGTERM (median).'])


def _memory_with_tls(cluster):
    from certificates import Authority  # pylint: disable=import-outside-toplevel
    work = cluster.directory.parent
    authority = Authority(work / 'ca')
    shown = authority.issue('node1')
    (work / 'web.yml').write_text(
        f'tls_server_config: {{cert_file: {shown.certificate}, key_file: {shown.key}}}\n')
    with bench.running(bench.exporter_command(
            cluster, ADDRESS, f"--web.config.file={work / 'web.yml'}")) as exporter:
        def scraped():
            return cluster.run(bench.NODE, 'curl', '-sf', '--cacert', authority.certificate,
                               f'https://{ADDRESS}/metrics')
        bench.wait_until(lambda: 'corosync_totem' in (scraped() or ''), 30, 'HTTPS answers')
        for _ in range(_SCRAPES):
            assert scraped()
        return bench.memory(exporter.pid)


# Measures the time from the start of the program to the first complete page. It runs inside the node,
# because entering the node for each attempt would take longer.
_FIRST_PAGE = '''
import socket, subprocess, sys, time
port, *command = sys.argv[1:]
def page():
    with socket.create_connection(('127.0.0.1', int(port)), timeout=5) as client:
        client.sendall(b'GET /metrics HTTP/1.1\\r\\nHost: node\\r\\nConnection: close\\r\\n\\r\\n')
        return b''.join(iter(lambda: client.recv(65536), b''))
start = time.monotonic()
process = subprocess.Popen(command, stdout=subprocess.DEVNULL)
try:
    while True:
        try:
            text = page()
            if b'\\ncorosync_quorate 1' in text and b'\\ncorosync_totem_retransmits_total' in text \\
                    and b'\\ncorosync_link_connected' in text:
                break
        except ConnectionRefusedError:
            pass
        if time.monotonic() - start > 10:
            sys.exit('no full page within 10 s')
        time.sleep(0.0005)
    print(time.monotonic() - start)
finally:
    process.terminate()
    process.wait()
'''


def _start(cluster):
    """The milliseconds until the first complete page."""
    done = subprocess.run(
        cluster.command(bench.NODE, sys.executable, '-c', _FIRST_PAGE, _PORT, bench.EXPORTER,
                        f'--web.listen-address={ADDRESS}', '--log.level=warn'),
        stdout=subprocess.PIPE, text=True, check=True, cwd=bench.ROOT)
    return float(done.stdout) * 1e3
