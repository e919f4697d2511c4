#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Prometheus and other real clients keep their connections between requests, over HTTP and HTTPS, while
certificates are replaced."""

import http.client
import os
import pathlib
import shutil
import subprocess
import sys
import time

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import namespaces
from certificates import Authority
from prometheus import WithPrometheus
from waiting import every, wait_until

CONFIG = '''
tls_server_config:
  cert_file: server.crt
  key_file: server.key
  client_auth_type: RequireAndVerifyClientCert
  client_ca_file: ca.crt
'''

PROMETHEUS = '''
global:
  scrape_interval: {interval}s
scrape_configs:
  - job_name: corosync
    scheme: https
    tls_config:
      ca_file: {ca}
      cert_file: {client.certificate}
      key_file: {client.key}
    static_configs:
      - targets: ['127.0.0.1:{port}']
'''

# `tests/run --all` sets an hour, with one scrape a minute.
SECONDS = int(os.environ.get('COROSYNC_EXPORTER_KEPT_SECONDS', 60))
INTERVAL = 5 if SECONDS == 60 else 60
RENEWALS = (SECONDS / 3, SECONDS * 2 / 3)  # after the start

# The exporter checks the files every second, and the connections every two seconds.
RETIRE_SECONDS = 8

ESTABLISHED = '01'


class KeptTest(WithPrometheus, case.ClusterCase):
    NODES = 1

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.authority = Authority(cls.work / 'authority')
        cls.server = cls.authority.issue('server')
        cls.client = cls.authority.issue('client')

    def setUp(self):
        super().setUp()
        (self.home / 'web.yml').write_text(CONFIG)
        shutil.copy(self.authority.certificate, self.home / 'ca.crt')
        self.install(self.server)

    def install(self, pair):
        for name, source in (('server.crt', pair.certificate), ('server.key', pair.key)):
            self.replace(name, source)

    def replace(self, name, source):
        """Replaces the file in one step, like tools that renew certificates."""
        fresh = self.home / 'new'
        shutil.copy(source, fresh)
        os.replace(fresh, self.home / name)

    def start_secured_exporter(self):
        return self.start_exporter(
            1, f'--web.config.file={self.home / "web.yml"}',
            client=namespaces.Client(tls=self.authority.client_context(self.client)))

    def clients_of(self, exporter):
        """The client ports of the established connections to the exporter."""
        table = pathlib.Path(f'/proc/{exporter.pid}/net/tcp').read_text().splitlines()[1:]
        ends = [line.split()[1:4] for line in table]
        return {own.split(':')[1] for own, other, state in ends
                if state == ESTABLISHED and int(other.split(':')[1], 16) == exporter.port}

    def test_prometheus_keeps_its_connection_and_loses_no_scrape_while_certificates_change(self):
        exporter = self.start_secured_exporter()
        self.start_prometheus(PROMETHEUS.format(
            interval=INTERVAL, ca=self.authority.certificate, client=self.client, port=exporter.port))
        wait_until(lambda: self.query('up{job="corosync"}') == [1], 15 + INTERVAL, 'Prometheus scrapes')

        connections = set()
        renewals = list(RENEWALS)
        start = time.monotonic()
        for _ in every(0.1, SECONDS):
            connections |= self.clients_of(exporter)
            if renewals and time.monotonic() - start > renewals[0]:
                self.install(self.authority.issue(f'renewed-{renewals.pop(0)}'))
        self.assertEqual(renewals, [])

        self.assertEqual(self.query(f'min_over_time(up{{job="corosync"}}[{SECONDS}s])'), [1])
        (scrapes,) = self.query(f'count_over_time(up{{job="corosync"}}[{SECONDS}s])')
        self.assertGreaterEqual(scrapes, SECONDS / INTERVAL - 1)
        self.assertEqual(len(connections), 1 + len(RENEWALS), 'one for each certificate')

    def test_a_client_that_is_no_longer_trusted_loses_its_connection(self):
        exporter = self.start_secured_exporter()
        with exporter.client.tls.wrap_socket(exporter.connect(),
                                             server_hostname='127.0.0.1') as connection:
            connection.sendall(b'GET /-/healthy HTTP/1.1\r\nHost: x\r\n\r\n')
            self.assertIn(b'\r\nConnection: keep-alive\r\n', connection.recv(4096))

            self.replace('ca.crt', Authority(self.home / 'others').certificate)
            connection.settimeout(RETIRE_SECONDS)
            self.assertEqual(connection.recv(1), b'')

    def test_real_clients_keep_their_connections(self):
        self.check_real_clients(self.start_exporter(1), 'http')

    def test_real_clients_keep_their_connections_over_https(self):
        self.check_real_clients(
            self.start_secured_exporter(), 'https',
            curl=['--cacert', self.authority.certificate,
                  '--cert', self.client.certificate, '--key', self.client.key],
            wget=[f'--ca-certificate={self.authority.certificate}',
                  f'--certificate={self.client.certificate}', f'--private-key={self.client.key}'])

    def check_real_clients(self, exporter, scheme, curl=(), wget=()):
        url = f'{scheme}://127.0.0.1:{exporter.port}/metrics'

        with self.subTest('curl'):
            said = self.lab.run(1, 'curl', '--silent', '--write-out', '%{num_connects} ', *curl,
                                *(2 * ['--output', '/dev/null', url]))
            self.assertEqual(said.split(), ['1', '0'])
        with self.subTest('wget'):
            done = subprocess.run(
                self.lab.command(1, 'wget', '--output-document=/dev/null', *wget, url, url),
                capture_output=True, text=True, env={**os.environ, 'LC_ALL': 'C'})
            self.assertEqual(done.returncode, 0, done.stderr)
            self.assertIn('Reusing existing connection', done.stderr)
        with self.subTest('Python'):
            connection = http.client.HTTPConnection('127.0.0.1', exporter.port)
            socket = exporter.connect()
            if tls := exporter.client.tls:
                socket = tls.wrap_socket(socket, server_hostname='127.0.0.1')
            connection.sock = socket
            for _ in range(3):
                connection.request('GET', '/metrics')
                self.assertIn(b'corosync_up', connection.getresponse().read())
                self.assertIs(connection.sock, socket)
            connection.close()


if __name__ == '__main__':
    case.main('curl', 'openssl', 'prometheus', 'wget', https=True)
