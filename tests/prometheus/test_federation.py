#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A central Prometheus with the example for federation, and that of a site with the shipped recording rules."""

import http.server
import json
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import threading
import unittest
import urllib.parse
import urllib.request

sys.path.insert(1, f'{sys.path[0]}/../harness')

try:
    import yaml
except ImportError:
    print('skipped: python3-yaml is not installed')
    sys.exit(77)

from waiting import wait_until

ROOT = pathlib.Path(__file__).resolve().parents[2]
EXAMPLES, PAGES = ROOT / 'deploy/prometheus', ROOT / 'tests/unit/golden'
SECONDS = 60  # far less than the five minutes for which Prometheus looks back


class Exporter(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.send_header('Content-Type', 'text/plain; version=0.0.4')
        self.end_headers()
        self.wfile.write((PAGES / self.server.page).read_bytes())

    def log_message(self, *_):
        pass


class FederationTest(unittest.TestCase):
    def start_prometheus(self, configuration):
        """Returns its address."""
        work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (work / 'prometheus.yml').write_text(json.dumps(
            configuration | {'global': {'scrape_interval': '1s', 'evaluation_interval': '1s'}}))
        with open(work / 'log', 'w') as log:
            process = self.enterContext(subprocess.Popen(
                ['prometheus', f'--config.file={work}/prometheus.yml', f'--storage.tsdb.path={work}/data',
                 '--web.listen-address=127.0.0.1:0'], stderr=log))
        self.addCleanup(process.kill)

        def address_once_ready():
            text = (work / 'log').read_text()  # two goroutines write these lines, in either order
            self.assertIn('Server is ready', text)
            return re.search(r'"Listening on" address=(\S+)\s', text) or self.fail(text)

        return wait_until(address_once_ready, SECONDS, 'Prometheus is ready')[1]

    def test_the_quorum_of_a_cluster_ends_with_its_corosync(self):
        node = self.enterContext(http.server.ThreadingHTTPServer(('127.0.0.1', 0), Exporter))
        node.page = 'quorate.prom'
        threading.Thread(target=node.serve_forever, args=[0.01]).start()
        self.addCleanup(node.shutdown)
        site = self.start_prometheus({
            'rule_files': [str(EXAMPLES / 'corosync.recording.rules.yml')],
            'scrape_configs': [{'job_name': 'corosync',
                                'static_configs': [{'targets': [f'127.0.0.1:{node.server_port}']}]}]})
        job, = yaml.safe_load((EXAMPLES / 'prometheus-federation.yml').read_text())['scrape_configs']
        central = self.start_prometheus({'scrape_configs': [job | {'static_configs': [{'targets': [site]}]}]})

        def shows(query):
            url = f'http://{central}/api/v1/query?{urllib.parse.urlencode({"query": query})}'
            with urllib.request.urlopen(url) as answer:
                return json.load(answer)['data']['result']

        wait_until(lambda: shows('cluster:corosync_quorate:max{job="corosync"} == 1'), SECONDS, 'it shows the quorum')
        node.page = 'disconnected.prom'
        wait_until(lambda: shows('cluster:corosync_up:sum == 0 unless cluster:corosync_quorate:max'), SECONDS,
                   'it shows that corosync is down, and no quorum')


if __name__ == '__main__':
    if not shutil.which('prometheus'):
        print('skipped: prometheus is not installed')
        sys.exit(77)
    unittest.main()
