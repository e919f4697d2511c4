#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Slow, persistent and faulty clients must not keep others from their scrapes. long_crowds.py has such clients from
many addresses, and tests/benchmark/crowds.py measures the delays."""

import contextlib
import os
import pathlib
import random
import re
import socket
import sys
import time

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
from flood import HALF_A_REQUEST, Flood, client_hello
from namespaces import Client
from torture_case import TortureCase
from waiting import every, wait_until

# Prometheus's default timeout. If 500 incomplete requests got the threads in turn, a scrape would wait for 40 s.
SCRAPE_SECONDS = 10

ATTACK_SECONDS = 5

# During an attack, the exporter logs each kind of warning at most every 10 s.
MOST_LINES = 3

# The memory may grow by this many bytes in this many turns. Each turn sends all of NONSENSE.
MOST_GROWTH = 4 << 20
TURNS = 4

# After this many turns, the memory must have stopped growing. An allocator needs some turns until each
# thread has blocks of each size, above all that of AddressSanitizer. With a leak, it never stops.
MOST_TURNS = 20

# More addresses than are necessary to keep all threads of the server busy.
MANY_SOURCES = [f'127.0.1.{number}' for number in range(1, 9)]

# By default, AddressSanitizer keeps freed memory for some time, which would look like a leak.
NO_QUARANTINE = ('env', 'ASAN_OPTIONS=' + ':'.join(
    [*filter(None, [os.environ.get('ASAN_OPTIONS')]),
     'quarantine_size_mb=0', 'thread_local_quarantine_size_kb=0']))

REQUEST = b'GET /metrics HTTP/1.1\r\n%b\r\n'


def noise(number):
    source = random.Random(number)
    return source.randbytes(source.choice((1, 10, 1000, 100_000)))


# Faulty requests, and other data in place of a request.
NONSENSE = {
    'no method': b' /metrics HTTP/1.1\r\n\r\n',
    'no target': b'GET\r\n\r\n',
    'no version': b'GET /metrics\r\n\r\n',
    'HTTP/0.9': b'GET /metrics\r\n',
    'an empty line': b'\r\n\r\n',
    'spaces': b' ' * 10_000 + b'\r\n\r\n',
    'spaces between words': b'GET   /metrics   HTTP/1.1  \r\n\r\n',
    'tabs': b'GET\t/metrics\tHTTP/1.1\r\n\r\n',
    'half a request': HALF_A_REQUEST,
    'lower case': b'get /metrics http/1.1\r\n\r\n',
    'bare LF': b'GET /metrics HTTP/1.1\nHost: x\n\n',
    'bare CR': b'GET /metrics HTTP/1.1\rHost: x\r\r',
    'a NUL in the method': b'G\0T /metrics HTTP/1.1\r\n\r\n',
    'a NUL in the path': b'GET /metrics\0 HTTP/1.1\r\n\r\n',
    'a NUL in a header': REQUEST % b'A: b\0c\r\n',
    'a NUL first': b'\0GET /metrics HTTP/1.1\r\n\r\n',
    'NULs': b'\0' * 100_000,
    'an old version': b'GET /metrics HTTP/1.0\r\n\r\n',
    'a future version': b'GET /metrics HTTP/9.9\r\n\r\n',
    'a long version': b'GET /metrics HTTP/1.1' + b'1' * 100_000 + b'\r\n\r\n',
    'HTTP/2': b'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0',
    'an upgrade': REQUEST % b'Connection: Upgrade, HTTP2-Settings\r\nUpgrade: h2c\r\n',
    'a WebSocket': REQUEST % (b'Connection: Upgrade\r\nUpgrade: websocket\r\n'
                              b'Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: eA==\r\n'),
    'TLS': client_hello(),
    'a header of 1 MB': REQUEST % (b'A: ' + b'b' * 1_000_000 + b'\r\n'),
    'a header name of 1 MB': REQUEST % (b'a' * 1_000_000 + b': b\r\n'),
    '100 headers': REQUEST % (b'A: b\r\n' * 100),
    '100 000 headers': REQUEST % (b'A: b\r\n' * 100_000),
    'a header without a colon': REQUEST % b'nonsense\r\n',
    'a header without a name': REQUEST % b': b\r\n',
    'a folded header': REQUEST % b'A: b\r\n c\r\n',
    'two hosts': REQUEST % b'Host: a\r\nHost: b\r\n',
    'a negative length': REQUEST % b'Content-Length: -1\r\n',
    'a length beyond 64 bits': REQUEST % b'Content-Length: 99999999999999999999\r\n',
    'an invalid length': REQUEST % b'Content-Length: 1x\r\n',
    'two lengths': REQUEST % b'Content-Length: 5\r\nContent-Length: 6\r\n' + b'12345',
    'a missing body': REQUEST % b'Content-Length: 1000000000\r\n',
    'more data than announced': REQUEST % b'Content-Length: 1\r\n' + b'x' * 100_000,
    'invalid chunks': REQUEST % b'Transfer-Encoding: chunked\r\n' + b'xyz\r\n\r\n-1\r\n',
    'an endless chunk': REQUEST % b'Transfer-Encoding: chunked\r\n' + b'f' * 100_000,
    'chunked, and a length': (REQUEST % b'Transfer-Encoding: chunked\r\nContent-Length: 4\r\n'
                              + b'0\r\n\r\n'),
    'an unknown encoding': REQUEST % b'Transfer-Encoding: x\r\n',
    'Expect: 100-continue': REQUEST % b'Expect: 100-continue\r\nContent-Length: 4\r\n',
    'an unknown expectation': REQUEST % b'Expect: nonsense\r\n',
    'ten requests in one': (REQUEST % b'') * 10,
    'ten requests with keep-alive': (REQUEST % b'Connection: keep-alive\r\n') * 10,
    'a body that is a request': REQUEST % b'Content-Length: 5\r\n' + REQUEST % b'',
    'a full URI': b'GET http://127.0.0.1/metrics HTTP/1.1\r\n\r\n',
    'a URI of another host': b'GET http://example.com:1/metrics HTTP/1.1\r\nHost: x\r\n\r\n',
    'a URI without a host': b'GET http:// HTTP/1.1\r\n\r\n',
    'an impossible port': b'GET http://127.0.0.1:99999999999/metrics HTTP/1.1\r\n\r\n',
    'a proxy': b'CONNECT example.com:443 HTTP/1.1\r\n\r\n',
    'a star': b'OPTIONS * HTTP/1.1\r\n\r\n',
    'no slash': b'GET metrics HTTP/1.1\r\n\r\n',
    '%00': b'GET /metrics%00 HTTP/1.1\r\n\r\n',
    'a broken escape': b'GET /metrics%f HTTP/1.1\r\n\r\n',
    'a path above the root': b'GET /../../etc/passwd HTTP/1.1\r\n\r\n',
    'an escaped path above the root': b'GET /%2e%2e/%2e%2e/etc/passwd HTTP/1.1\r\n\r\n',
    'non-ASCII bytes': b'GET /\xff\xfe HTTP/1.1\r\n\r\n',
    'a path of 4 KB': b'GET /' + b'a' * 4000 + b' HTTP/1.1\r\n\r\n',
    'a path of 100 KB': b'GET /' + b'a' * 100_000 + b' HTTP/1.1\r\n\r\n',
    '4 KB of slashes': b'GET ' + b'/' * 4000 + b' HTTP/1.1\r\n\r\n',
    '4 KB of dots': b'GET /' + b'../' * 1300 + b' HTTP/1.1\r\n\r\n',
    'a query of 4 KB': b'GET /metrics?' + b'a=b&' * 1000 + b' HTTP/1.1\r\n\r\n',
    'an invalid password': REQUEST % b'Authorization: Basic ====\r\n',
    **{f'noise {number}': noise(number) for number in range(20)},
}

ANSWER = re.compile(rb'HTTP/1\.1 (\d{3}) [ -~]+\r\n'
                    rb'((?:[A-Za-z0-9-]+: [ -~]*\r\n)+)\r\n'
                    rb'(.*)', re.DOTALL)


class TortureTest(TortureCase):
    # --- slow clients ---

    def test_silent_clients_do_not_delay_others(self):
        self._assert_delays_nobody(self.start_exporter(1), 1000, b'')

    def test_silent_clients_do_not_delay_others_over_https(self):
        self._assert_delays_nobody(self.start_secured_exporter(), 1000, b'')

    def test_incomplete_handshakes_do_not_delay_others(self):
        hello = client_hello()
        self._assert_delays_nobody(self.start_secured_exporter(), 1000, hello[:len(hello) // 2])

    def test_incomplete_requests_do_not_delay_others(self):
        self._assert_delays_nobody(self.start_exporter(1), 500, HALF_A_REQUEST)

    def test_incomplete_requests_do_not_delay_others_over_https(self):
        self._assert_delays_nobody(self.start_secured_exporter(), 500, HALF_A_REQUEST, self.context)

    def _assert_delays_nobody(self, exporter, count, says, tls=None):
        """`count` clients send `says` and nothing else. Each scrape gets its page, and no descriptor leaks."""
        descriptors = self.lasting_descriptors(exporter)
        earlier = exporter.log().count('level=warn')
        elsewhere = Client(source='127.0.0.2', tls=exporter.client.tls)
        with Flood(exporter, count, says, tls=tls):
            for _ in every(0.1, ATTACK_SECONDS):
                page = exporter.page(elsewhere, timeout=SCRAPE_SECONDS)
                self.assertEqual(page.value('corosync_quorate'), 1)
        # If the flood is slow, each new connection ends an old one (400) instead of being refused (429).
        refused = sum(page.total('corosync_exporter_http_requests_total', code=code) for code in ('400', '429'))
        if says:
            self.assertGreater(refused, 0)
        else:
            self.assertEqual(refused, 0, 'a client that sends nothing must stay in the kernel')
        self.assertLessEqual(exporter.log().count('level=warn') - earlier, MOST_LINES)
        self.assertNotIn('level=error', exporter.log())
        self._wait_for_descriptors(exporter, descriptors, elsewhere)

    # --- no free descriptors ---

    def test_without_free_descriptors_it_waits_without_spinning_and_recovers(self):
        exporter = self.start_exporter(1, run_as=('prlimit', '--nofile=40'))
        exporter.fresh_page()
        with Flood(exporter, 200, HALF_A_REQUEST, MANY_SOURCES):
            wait_until(lambda: exhaustions(exporter), 5, 'the exporter has no free descriptors')
            started, spent = time.monotonic(), exporter.cpu_seconds()
            wait_until(lambda: time.monotonic() - started > 2, 5, '2 s have passed')
            usage = (exporter.cpu_seconds() - spent) / (time.monotonic() - started)
        self.assertLess(usage, 0.5)

        wait_until(lambda: self._is_answered(exporter), 5, 'it answers again')
        exporter.fresh_page()
        self.assertEqual(exhaustions(exporter), 1)

    def _is_answered(self, exporter):
        with contextlib.suppress(OSError):
            return exporter.page().value('corosync_up') == 1

    # --- faulty clients ---

    def test_a_malformed_request_gets_at_most_one_answer(self):
        exporter = self.start_exporter(1, run_as=NO_QUARANTINE)

        self._talk_nonsense(exporter, self._assert_one_answer_or_none)

    def test_a_malformed_handshake_ends_the_connection(self):
        exporter = self.start_secured_exporter(run_as=NO_QUARANTINE)

        self._talk_nonsense(exporter, lambda answer: self.assertNotIn(b'HTTP', answer))

    def _talk_nonsense(self, exporter, check):
        """Sends all of NONSENSE several times. The exporter must answer scrapes, and must not leak memory."""
        descriptors = self.lasting_descriptors(exporter)
        with Flood(exporter, 200, HALF_A_REQUEST, MANY_SOURCES):
            pass  # so that each thread has already handled a request
        sizes = []
        while len(sizes) < TURNS or sizes[-1] - sizes[-TURNS] > MOST_GROWTH:
            self.assertLess(len(sizes), MOST_TURNS, f'the memory does not stop growing: {sizes}')
            for what, says in NONSENSE.items():
                with self.subTest(what):
                    check(answer_to(exporter, says))
                    self.assertEqual(exporter.page().value('corosync_up'), 1)
            sizes.append(anonymous_bytes(exporter))
        self._wait_for_descriptors(exporter, descriptors)

    def _wait_for_descriptors(self, exporter, count, client=None):
        def are_back():
            page = exporter.page(client)
            return page.value('process_open_fds') == count
        wait_until(are_back, 5, f'the exporter has {count:g} descriptors again')

    def _assert_one_answer_or_none(self, answer):
        if not answer:
            return
        match = ANSWER.fullmatch(answer)
        self.assertTrue(match, f'not an HTTP answer: {answer[:200]}')
        status, headers, body = match.groups()
        self.assertIn(int(status) // 100, (2, 4, 5))
        self.assertNotEqual(status, b'500')
        self.assertIn(b'Content-Length: %d\r\n' % len(body), headers)


def answer_to(exporter, says):
    """All bytes that the exporter sends until it closes the connection, with a timeout of 5 s."""
    answer = b''
    with exporter.connect() as connection, contextlib.suppress(ConnectionError):
        with contextlib.suppress(OSError):
            connection.sendall(says)
            connection.shutdown(socket.SHUT_WR)
        while said := connection.recv(65536):
            answer += said
    return answer


def exhaustions(exporter):
    return exporter.log().count('cannot accept connections')


def anonymous_bytes(exporter):
    status = pathlib.Path(f'/proc/{exporter.pid}/status').read_text()
    return int(re.search(r'^RssAnon:\s+(\d+) kB$', status, re.MULTILINE)[1]) << 10


if __name__ == '__main__':
    case.main('openssl', 'prlimit', https=True, built=['large_page'])
