#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Metrics of the totem protocol and of corosync itself, short freezes, and collectors that are off."""

import collections
import re
import sys
import time

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import health
from waiting import every, wait_until

CONFIG_VERSION = 7

# Corosync records a pause if it is longer than 0.8 times the token timeout.
PAUSE_SECONDS = 3

# Just long enough with three nodes: more than 0.8 times 1.65 s.
SHORT_PAUSE_SECONDS = 1.5

# Enough for several readings of an exporter that polls every second.
QUIET_SECONDS = 3

# The numbers of the services in corosync's statistics.
CMAP, CFG, VOTEQUORUM = 0, 1, 5


class TotemTest(health.HealthCase):
    LINKS = 2
    CONF = {'totem': {'config_version': CONFIG_VERSION}}

    def test_the_configuration_in_force_is_shown(self):
        exporter = self.start_polling_exporter(1)
        page = self.assert_health_agrees(exporter)

        self.assertEqual(page.value('corosync_config_version'), CONFIG_VERSION)
        # With three nodes, 1 s of corosync.conf and 0.65 s for the third node; consensus is 1.2 times that.
        self.assertEqual(page.value('corosync_config_token_timeout_seconds'), 1.65)
        self.assertEqual(page.value('corosync_config_consensus_timeout_seconds'), 1.98)

        self.lab.reload(self.lab.conf().replace(
            f'config_version: {CONFIG_VERSION}', f'config_version: {CONFIG_VERSION + 1}').replace(
            'token: 1000', 'token: 2000'))
        page = self.assert_health_agrees(exporter)
        self.assertEqual(page.value('corosync_config_version'), CONFIG_VERSION + 1)
        self.assertEqual(page.value('corosync_config_token_timeout_seconds'), 2.65)

    def test_a_failed_reload_is_shown(self):
        exporters = [self.start_polling_exporter(node) for node in (1, 2)]

        def wait_for_answers(*expected):
            for exporter, answer in zip(exporters, expected):
                exporter.wait_for('corosync_config_last_reload_successful', answer)

        conf = self.lab.conf()
        for mistake in 'token: soon', 'token: 1000\n    join: 10':  # no number; less than corosync allows
            with self.subTest(mistake):
                self.lab.reload(conf, {2: conf.replace('token: 1000', mistake)})
                wait_for_answers(1, 0)
                # A machine that stalls causes one more warning, for an hour.
                self.assertEqual([warning['kind'] for warning in exporters[1].status()['warnings']
                                  if warning['kind'] != 'scheduling_pause'], ['reload_failed'])
                self.lab.reload(conf)
                wait_for_answers(1, 1)

    def test_encryption_is_shown_even_if_it_is_a_default(self):
        encrypted = {'model': 'nss', 'cipher': 'aes256', 'hash': 'sha256'}
        self.assert_health_agrees(self._exporter_that_shows(encrypted, 'aes256'))

        # Now corosync's default applies: 3.1 does not encrypt, later versions do.
        self.lab.restart(re.sub(r'^ *crypto_.*\n', '', self.lab.conf(), flags=re.MULTILINE))
        if self._encrypts(1):
            self._exporter_that_shows(encrypted, 'aes256')  # corosync's tools do not show this default
        else:
            self.assert_health_agrees(self._exporter_that_shows(dict.fromkeys(encrypted, 'none'), 'not encrypted'))

    def test_equal_configurations_have_the_same_checksum(self):
        exporters = [self.start_polling_exporter(node) for node in self.lab.nodes]

        def checksums():
            return [exporter.page().value('corosync_config_checksum') for exporter in exporters]
        before = checksums()
        self.assertEqual(len(set(before)), 1, 'all nodes must have the same checksum')

        # On node 2, the same configuration in another order, and with each kind of default written out.
        conf = self.lab.conf()
        head, nodes = conf.split('nodelist {\n')
        first = re.match(r'    node \{[^}]*\}\n', nodes)[0]
        other = (nodes.replace(first, '').replace('}\n}\n', '}\n' + first + '}\n', 1)
                 .replace('nodeid: 2\n', 'nodeid: 2\n        quorum_votes: 1\n'))
        other = head.replace('totem {\n', 'totem {\n    join: 50\n    secauth: off\n') + (
            'nodelist {\n' + other)
        self.lab.reload(conf, {2: other})
        for _ in every(0.5, QUIET_SECONDS):
            self.assertEqual(checksums(), before, 'the reload must not change it')
        self.lab.stop(2)
        self.lab.start(2)
        exporters[1].wait_for('corosync_members', 3)
        self.assert_health_agrees(exporters[1])
        self.assertEqual(checksums(), before, 'the restart must not change it')

        for line, edited in (('token: 1000', 'token: 1100'),
                             ('provider:', 'expected_votes: 5\n    provider:')):
            self.lab.reload(conf, {2: conf.replace(line, edited)})
            wait_until(lambda: checksums()[1] != before[1], 5, f'{edited} changes the checksum')
            self.assertEqual([checksums()[0], checksums()[2]], [before[0], before[2]])

    def test_a_lost_token_and_its_consequences_are_counted(self):
        exporter = self.start_polling_exporter(1)
        before = self.assert_health_agrees(exporter)

        self.lab.kill(3)
        exporter.wait_for('corosync_members', 2)
        page = self.assert_health_agrees(exporter)
        for family, label in (('corosync_totem_token_losses_total', {'phase': 'operational'}),
                              ('corosync_totem_phase_entries_total', {'phase': 'gather'}),
                              ('corosync_totem_phase_entries_total', {'phase': 'recovery'}),
                              ('corosync_totem_messages_transmitted_total', {'message': 'join'})):
            self.assertGreater(page.value(family, **label), before.value(family, **label), family)

    def test_a_scheduling_pause_is_shown_with_its_time_and_duration(self):
        exporter = self.start_polling_exporter(2)

        self.lab.freeze(2)
        wait_until(lambda: self._in_flight(exporter) > PAUSE_SECONDS, PAUSE_SECONDS + 5,
                   'a call hangs')
        self.lab.thaw(2)
        exporter.wait_for('corosync_members', 3)

        page = self.assert_health_agrees(exporter)
        self.assertGreater(page.value('corosync_scheduling_pause_last_seconds'), PAUSE_SECONDS)
        self.assert_agrees(exporter)

    def test_three_pauses_between_two_polls_are_all_counted(self):
        exporter = self.start_connected_exporter(2)
        before = exporter.page().value('corosync_scheduling_pauses_total')
        position = self.lab.log_end(2)

        def logged():
            return sum('was not scheduled' in line.text for line in self.lab.log(2, position))

        # Corosync's log can lack a pause that its statistics have.
        def pauses():
            return {value for key, value in self.lab.statistics(2, 'stats.schedmiss.').items()
                    if key.endswith('.timestamp')}
        earlier = pauses()

        # A freeze may not count: just after a reload, corosync still compares it with the previous token timeout.
        def pause():
            self.lab.freeze(2, wait=False)
            time.sleep(SHORT_PAUSE_SECONDS)
            self.lab.thaw(2)
            time.sleep(0.2)
            return logged() >= 3
        with exporter.suspended():
            wait_until(pause, 15, 'corosync has logged three pauses')

        wait_until(lambda: exporter.page().value('corosync_scheduling_pauses_total') - before
                   == len(pauses() - earlier) >= 3, 30, 'all pauses are counted')

    def test_collectors_that_are_off_are_neither_shown_nor_read(self):
        no_links, no_totem = '--no-collector.links', '--no-collector.totem'
        # The interval must be long enough that no exporter polls while _calls() reads all counters twice.
        seldom = '--corosync.poll-interval=5s'
        exporters = [self.start_connected_exporter(1, seldom, *off) for off
                     in ((), (no_links,), (no_totem,), (no_links, no_totem))]

        def shown(families):
            return [self.health_of(exporter.page(), families) for exporter in exporters]
        wait_until(lambda: shown(health.LINK_FAMILIES)[2] and shown(health.TOTEM_FAMILIES)[1], 5,
                   'the pages have the collectors that are on')
        links, totem = shown(health.LINK_FAMILIES), shown(health.TOTEM_FAMILIES)
        self.assertTrue(links[0])
        self.assertEqual(links[1:], [set(), links[0], set()])
        self.assertTrue(totem[0])
        self.assertEqual(totem[1:], [totem[0], set(), set()])

        readings = self._whole_readings(exporters)

        def make_only_their_calls():
            (all_of_it, links_off, totem_off, both_off), cfg = zip(*readings())
            # A reading of cfg asks for the links to each other node, or else for the local node id.
            self.assertEqual(cfg, (2, 1, 2, 1))
            self.assertLess(both_off - 4, 10)  # four calls prove that the ring works
            # In calm, each of the four links takes 14 to 19 of its 29 keys, and totem 17 to 22 more of its 32.
            for of_links in (all_of_it - links_off, totem_off - both_off):
                self.assertIn(of_links, range(4 * 14, 4 * 20))
            for of_totem in (all_of_it - totem_off, links_off - both_off):
                self.assertIn(of_totem, range(17, 23))
            return True
        wait_until(make_only_their_calls, 120, 'only the collectors that are on make calls', pause=0.5)

    def _exporter_that_shows(self, crypto, words):
        """Starts an exporter, and asserts that its pages show this encryption."""
        exporter = self.start_polling_exporter(1)
        page = exporter.wait_for('corosync_config_crypto_info', 1, health.AGREE_SECONDS, **crypto)
        self.assertEqual(page.labels('corosync_config_crypto_info'), crypto)
        self.assertIn(words, exporter.get('/').body)
        return exporter

    def _encrypts(self, node):
        """Whether the node encrypts its packets, from the counter of encrypted packets."""
        counted = 'stats.knet.handle.tx_crypt_packets'
        counts = {self.lab.statistics(node, counted)[counted] for _ in every(0.5, QUIET_SECONDS)}
        return len(counts) > 1

    def _whole_readings(self, exporters):
        """A function to poll. It returns the largest reading that each exporter has recently made twice:
        [(calls to cmap, calls to cfg)].

        On a busy machine, some readings leave out statistics of a link, or read a new scheduling pause.
        """
        seen = [collections.deque(maxlen=6) for _ in exporters]
        now = self._calls(exporters)

        def largest():
            nonlocal now
            before, now = now, self._calls(exporters)
            for readings, old, new in zip(seen, before, now):
                calls = new - old
                if calls[VOTEQUORUM] == 4:  # one reading: a call for each node, and one for the ring
                    readings.append((calls[CMAP], calls[CFG]))
            return [max((reading for reading in readings if readings.count(reading) > 1), default=(0, 0))
                    for readings in seen]
        return largest

    def _calls(self, exporters):
        def between_readings():
            first, second = (
                [collections.Counter({service: sum(counts) for service, counts in requests[exporter.pid].items()})
                 for exporter in exporters]
                for requests in (self.lab.requests(1) for _ in range(2)))
            return first if first == second else None
        return wait_until(between_readings, 60, 'no exporter reads')

    def _in_flight(self, exporter):
        return exporter.page().value('corosync_exporter_call_in_flight_seconds')


if __name__ == '__main__':
    case.main()
