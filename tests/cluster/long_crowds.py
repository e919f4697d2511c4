#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Beside slow clients from many addresses, each scrape still gets its page. tests/benchmark/crowds.py measures how
long that takes.

Run it on an idle machine: beside a crowd, a client that pauses in its request must leave, too.
"""

import contextlib
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
from flood import DAWDLERS, HALF_A_HANDSHAKE, Flood
from namespaces import Client
from torture_case import TortureCase
from waiting import every

CROWD_SIZE = 200  # connections of each kind
# 25 addresses, each with as many connections as it may have, or 200 addresses.
CROWDS = [[f'127.0.2.{number}' for number in range(1, count + 1)] for count in (25, 200)]
CROWD_SECONDS = 2

# A scrape may wait until each address has got one answer: up to 200 pages of 1.5 MB, with sanitizers.
SCRAPE_SECONDS = 30


class CrowdTest(TortureCase):
    def test_many_slow_clients_do_not_block_others(self):
        self._assert_all_are_answered(self.start_exporter(1), DAWDLERS)

    def test_many_slow_clients_do_not_block_others_over_https(self):
        self._assert_all_are_answered(self.start_secured_exporter(), over_https(self.context))

    def test_many_slow_clients_do_not_block_the_page_of_256_nodes(self):
        self._assert_all_are_answered(self.start_exporter(1, members=256), DAWDLERS, members=256)

    def test_many_slow_clients_do_not_block_the_page_of_256_nodes_over_https(self):
        self._assert_all_are_answered(self.start_secured_exporter(members=256),
                                      over_https(self.context), members=256, one_by_one=False)

    def _assert_all_are_answered(self, exporter, kinds, members=1, one_by_one=True):
        """First each kind of client alone, then all kinds at once."""
        exporter.wait_for('corosync_members', members)
        elsewhere = Client(source='127.0.0.2', tls=exporter.client.tls)
        for sources in CROWDS:
            for together in (*([kind] for kind in kinds if one_by_one), list(kinds)):
                with self.subTest(' and '.join(together), addresses=len(sources)), contextlib.ExitStack() as floods:
                    for kind in together:
                        floods.enter_context(Flood(exporter, CROWD_SIZE, sources=sources, **kinds[kind]))
                    for _ in every(0.1, CROWD_SECONDS):
                        page = exporter.page(elsewhere, timeout=SCRAPE_SECONDS)
                        self.assertEqual(page.value('corosync_members'), members)


def over_https(context):
    """DAWDLERS with TLS, and the clients that exist only with TLS."""
    return {name: how | {'tls': context} for name, how in DAWDLERS.items()} | HALF_A_HANDSHAKE


if __name__ == '__main__':
    case.main('openssl', https=True, built=['large_page'])
