#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Endpoints, signals and --once, with a corosync that runs and with one that does not."""

import json
import pathlib
import shutil
import signal
import subprocess
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import exporter
import namespaces
from exposition import Page
from waiting import wait_until

TESTS = pathlib.Path(__file__).resolve().parents[1]

PROCESS_FAMILIES = {
    'process_cpu_seconds_total',
    'process_max_fds',
    'process_open_fds',
    'process_resident_memory_bytes',
    'process_start_time_seconds',
    'process_virtual_memory_bytes',
    'process_virtual_memory_max_bytes',
}


# A client that accepts gzip, like Prometheus.
GUNZIP = '''
import gzip, sys, urllib.request
asked = urllib.request.Request(sys.argv[1], headers={"Accept-Encoding": "gzip"})
with urllib.request.urlopen(asked) as answer:
    assert answer.headers["Content-Encoding"] == "gzip"
    print(gzip.decompress(answer.read()).decode(), end="")
'''


class EndpointsTest(case.ClusterCase):
    NODES = 1

    def test_the_page_has_the_format_of_its_content_type(self):
        answer = self.start_connected_exporter(1).get('/metrics')

        self.assertEqual(answer.headers['Content-Type'], 'text/plain; version=0.0.4; charset=utf-8')
        self.assertLessEqual(PROCESS_FAMILIES, Page(answer.body).families())

    def test_the_compressed_page_is_the_same(self):
        exporter = self.start_connected_exporter(1)
        exporter.page()  # the first scrape adds the series that counts answers
        series = list(exporter.page().values)
        url = f'http://127.0.0.1:{exporter.port}/metrics'
        for client in (('curl', '-sS', '--compressed'), ('wget', '-qO-', '--compression=gzip'),
                       ('python3', '-c', GUNZIP)):
            with self.subTest(client[0]):
                if not shutil.which(client[0]):
                    self.skipTest(f'{client[0]} is missing')
                self.assertEqual(list(Page(self.lab.run(1, *client, url)).values), series)

    def test_head_has_the_same_headers_as_get(self):
        exporter = self.start_connected_exporter(1)
        for path, coding in (('/runbook', 'gzip'), ('/-/healthy', None)):
            client = namespaces.Client(headers={'Accept-Encoding': 'gzip'})
            head = exporter.get(path, 'HEAD', client)
            self.assertEqual(head.headers['Content-Encoding'], coding)
            self.assertEqual(head.headers['Vary'], 'Accept-Encoding')
            plain = exporter.get(path)
            self.assertIsNone(plain.headers['Content-Encoding'])
            (self.assertLess if coding else self.assertEqual)(
                int(head.headers['Content-Length']), len(plain.body.encode()))

    def test_two_pages_have_the_same_series_in_the_same_order(self):
        exporter = self.start_connected_exporter(1)
        # The first scrape adds the series that counts answers.
        exporter.page()

        self.assertEqual(list(exporter.page().values), list(exporter.page().values))

    def test_ready_follows_corosync_and_healthy_does_not(self):
        exporter = self.start_connected_exporter(1)
        self.assertEqual(exporter.get('/-/ready').status, 200)
        self.assertEqual(exporter.get('/-/healthy').status, 200)

        self.lab.stop(1)
        wait_until(lambda: exporter.get('/-/ready').status == 503, case.NOTICE_SECONDS, 'no longer ready')
        wait_until(lambda: exporter.get('/-/ready').body.startswith(
            'Not ready: corosync is not running on this node.\n'), case.NOTICE_SECONDS,
            'the answer has the reason')
        status = exporter.status()
        self.assertEqual(status['reason'], 'corosync is not running on this node')
        self.assertEqual(status['failure'], {
            'call': 'cmap_initialize', 'error': 'CS_ERR_LIBRARY',
            'detail': 'Connection refused'})
        self.assertEqual(exporter.get('/-/healthy').status, 200)

        self.lab.start(1)
        wait_until(lambda: exporter.get('/-/ready').status == 200, case.NOTICE_SECONDS, 'ready again')

    def test_clients_that_gave_up_while_it_was_stopped_do_not_count(self):
        exporter = self.start_connected_exporter(1)
        with exporter.suspended():
            for _ in range(20):  # more than one address may have open at a time
                with exporter.connect() as connection:
                    connection.sendall(b'GET / HTTP/1.1\r\nHost: node1\r\n\r\n')
        wait_until(exporter.answers, 5, 'it answers again')
        self.assertIsNone(exporter.page().find('corosync_exporter_http_requests_total', code='429'))
        self.assertNotIn('too many connections', exporter.log())

    def test_a_hangup_without_a_web_configuration_does_nothing(self):
        exporter = self.start_connected_exporter(1)
        exporter.hang_up()
        exporter.wait_for_log('nothing to reload')
        page = self.assert_agrees(exporter)
        self.assertEqual(page.value('corosync_exporter_connects_total'), 1)

    def test_the_log_has_the_bound_addresses_and_warns_of_a_name_for_loopback(self):
        hosts = self.work / 'hosts'
        hosts.write_text('127.0.0.1 localhost\n127.0.1.1 node1\n10.77.0.1 node1.example\n')
        bound = {'node1': '127.0.1.1', 'localhost': '127.0.0.1', 'node1.example': '10.77.0.1', '127.0.1.2': '127.0.1.2'}
        subprocess.run(self.lab.command(1, 'mount', '--bind', hosts, '/etc/hosts'), check=True)
        self.addCleanup(self.lab.run, 1, 'umount', '/etc/hosts')
        started = self.start_exporter(1, *(f'--web.listen-address={host}:10055' for host in bound))
        started.wait_for_log('connected to corosync')
        for address in bound.values():
            self.assertIn(f'msg=listening address={address}:10055 ', started.log())
        warning, = (line for line in started.log().splitlines() if 'loopback' in line)
        self.assertRegex(warning, 'level=warn .* name=node1 address=127.0.1.1:10055$')

    def test_the_status_agrees_with_corosync_and_follows_its_schema(self):
        answer = self.start_connected_exporter(1).get('/api/v1/status')
        self.assertEqual(answer.headers['Content-Type'], 'application/json')
        said, truth = json.loads(answer.body), self.lab.status(1)
        self.assertEqual(said['verdict'], 'quorate' if truth.quorate else 'not_quorate')
        self.assertEqual(said['cluster']['local_node_id'], truth.node)
        self.assertEqual(said['cluster']['members'], truth.members)
        self.assertEqual(said['votes']['present'], truth.total)
        self.assertEqual(said['votes']['required'], truth.required)

        (self.work / 'status').mkdir(exist_ok=True)
        (self.work / 'status' / 'real.json').write_text(answer.body)
        done = subprocess.run([TESTS / 'check-status-schema',
                               TESTS.parent / 'deploy' / 'status.schema.json',
                               self.work / 'status'], capture_output=True, text=True)
        if done.returncode == case.SKIPPED:
            self.skipTest(done.stdout)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def test_once_prints_the_page_if_corosync_runs(self):
        done = self._once()
        self.assertEqual(done.returncode, 0, done.stderr)

        page = Page(done.stdout)
        expected = case.votequorum_families(self.lab, 1)
        self.assertEqual({family: page.series(family) for family in expected}, expected)

    def test_once_fails_if_corosync_does_not_run(self):
        self.lab.stop(1)
        done = self._once()

        self.assertEqual(done.returncode, 3, done.stderr)
        self.assert_unknown(Page(done.stdout))

    def test_closing_the_terminal_ends_once(self):
        self.lab.freeze(1)
        once = subprocess.Popen(self.lab.command(1, exporter.program(), '--once'),
                                stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        self.addCleanup(once.wait)
        self.addCleanup(once.kill)
        # The path may differ, because the node has its own mounts.
        running = pathlib.Path(f'/proc/{once.pid}/exe')
        wait_until(lambda: running.samefile(exporter.program()), 5, 'it runs')
        once.send_signal(signal.SIGHUP)
        self.assertEqual(once.wait(timeout=5), -signal.SIGHUP)

    def test_once_fails_if_it_cannot_print_the_page(self):
        for flag in ('--version', '--help', '--once'):
            with self.subTest(flag=flag), open('/dev/full', 'wb') as full:
                done = subprocess.run(self.lab.command(1, exporter.program(), flag),
                                      stdout=full, stderr=subprocess.PIPE, text=True, timeout=exporter.HANG_SECONDS)
                self.assertEqual(done.returncode, 1)
                self.assertIn('cannot write to stdout', done.stderr)

    def _once(self):
        return subprocess.run(self.lab.command(1, exporter.program(), '--once'),
                              capture_output=True, text=True, timeout=exporter.HANG_SECONDS)


if __name__ == '__main__':
    case.main()
