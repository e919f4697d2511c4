# SPDX-License-Identifier: Apache-2.0
"""Hostile clients: they open connections, do not finish their requests, and open more connections."""

import contextlib
import itertools
import multiprocessing
import resource
import select
import ssl
import time

from waiting import wait_until


class Flood:
    """Holds `count` connections to an exporter during a with block. They belong to a separate process.

    It sends `says` on each connection, and then `drips` about every 10 ms, or nothing. If a connection is
    refused or closed, it opens a new one. With `tls`, each connection starts with a handshake. It does not
    wait for one handshake before it begins the next, because the exporter lets connections of a crowd wait.
    Without `reads`, it closes a connection that gets an answer; otherwise, it reads that many bytes of the
    answer every 10 ms.
    """

    def __init__(self, exporter, count, says, sources=(None,), tls=None, reads=0, drips=b''):
        self._exporter = exporter
        self._count = count
        self._says = says
        self._sources = itertools.cycle(sources)
        self._tls = tls
        self._reads = reads
        self._drips = drips
        self._shaking_hands = set()
        self._tried = multiprocessing.Value('Q')
        self._process = multiprocessing.get_context('fork').Process(target=self._run, daemon=True)

    def __enter__(self):
        self._process.start()
        wait_until(lambda: self._tried.value >= self._count, 10, 'the flood has opened its connections')
        return self

    def __exit__(self, *_):
        self._process.kill()
        self._process.join()

    def _run(self):
        _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
        resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
        held = {}
        poll = select.poll()

        def attend(events):
            for descriptor, _ in events:
                if self._is_over(held[descriptor]):
                    poll.unregister(descriptor)
                    held.pop(descriptor).close()

        parent = multiprocessing.parent_process()
        while parent.is_alive():  # if the test is killed, its flood ends, too
            for source in itertools.islice(self._sources, self._count - len(held)):
                with contextlib.suppress(OSError):
                    connection = self._open(source)
                    held[connection.fileno()] = connection
                    poll.register(connection, select.POLLIN)
                self._tried.value += 1
                if self._shaking_hands:  # continue them now, or the exporter closes these connections
                    attend(event for event in poll.poll(0) if held[event[0]] in self._shaking_hands)
            if self._reads:
                time.sleep(0.01)
            if self._drips:
                for connection in set(held.values()) - self._shaking_hands:
                    with contextlib.suppress(OSError):  # poll reports a closed connection
                        connection.send(self._drips)
            attend(poll.poll(10))

    def _is_over(self, connection):
        try:
            if connection in self._shaking_hands:
                self._shake_hands(connection)
                return False
            return not self._reads or not connection.recv(self._reads)
        except (BlockingIOError, ssl.SSLWantReadError):
            return False
        except OSError:
            return True

    def _open(self, source):
        connection = self._exporter.connect(source)
        connection.setblocking(False)
        if self._tls:
            connection = self._tls.wrap_socket(connection, server_hostname='127.0.0.1',
                                               do_handshake_on_connect=False)
            self._shake_hands(connection)
        else:
            connection.send(self._says)
        return connection

    def _shake_hands(self, connection):
        """Continues the handshake as far as it can without waiting. After it, sends `says`."""
        self._shaking_hands.discard(connection)
        try:
            connection.do_handshake()
        except ssl.SSLWantReadError:
            self._shaking_hands.add(connection)
        else:
            connection.send(self._says)


def client_hello():
    """The first message of a TLS client."""
    said = ssl.MemoryBIO()
    client = ssl.create_default_context().wrap_bio(ssl.MemoryBIO(), said, server_hostname='host')
    with contextlib.suppress(ssl.SSLWantReadError):
        client.do_handshake()
    return said.read()


HALF_A_REQUEST = b'GET /metrics HTTP/1.1\r\nHost: '

# Arguments of Flood, for several kinds of clients that hold their connections.
DAWDLERS = {
    'half requests': {'says': HALF_A_REQUEST},
    'endless requests': {'says': HALF_A_REQUEST, 'drips': b'x'},
    'slow readers': {'says': b'GET /metrics HTTP/1.1\r\nHost: x\r\n\r\n', 'reads': 400},
    'kept and silent': {'says': b'GET /-/healthy HTTP/1.1\r\nHost: x\r\n\r\n', 'reads': 1 << 20},
}
HALF_A_HANDSHAKE = {'half handshakes': {'says': client_hello()[:100]}}
