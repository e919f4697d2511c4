#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The events that explain an incident, caused on a real cluster: each is in the timeline, the log and the record.

Each test first finds its fault in corosync's log. So a failure shows whether the fault did not happen, or the exporter
missed it."""

import json
import pathlib
import sys
import tempfile
import time

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import lab
import traffic
from lab import NEW_RING, TOKEN_LOST
from waiting import every, wait_until

OFTEN = '--corosync.poll-interval=500ms'

# In corosync's log.
NO_GOODBYE = 'Failed to receive the leave message'
RETRANSMITS = 'Retransmit List'


class SymptomsCase(case.ClusterCase):
    def start(self, node, *flags):
        path = pathlib.Path(tempfile.mkdtemp(dir=self.work))
        started = self.start_connected_exporter(node, f'--storage.path={path}', *flags)
        started.record = path
        return started

    def events(self, exporter, kind):
        """Oldest first."""
        return [event for entry in reversed(exporter.status()['changes']) for event in entry['events']
                if event['kind'] == kind]

    def wait_for_event(self, exporter, kind, logged, seconds=case.RETURN_SECONDS):
        """Returns the first event of the kind."""
        event = wait_until(lambda: self.events(exporter, kind), seconds, f'the timeline has {kind}')[0]
        exporter.wait_for_log(logged)

        def recorded():
            lines = (exporter.record / 'record-00000001.jsonl').read_text().split('\n')[:-1]
            return any(json.loads(line)['kind'] == kind for line in lines)
        wait_until(recorded, case.NOTICE_SECONDS, f'the record has {kind}')
        return event


class TokenTest(SymptomsCase):
    # With the lab's short timeouts, a busy machine loses tokens by itself.
    CONF = {'totem': {'token': 2000, 'consensus': 6000}}

    def test_a_crash_and_a_clean_stop_differ(self):
        exporter = self.start(1)
        since = self.lab.log_ends()
        self.lab.stop(3)
        self.assertEqual(self.lab.logged(1, TOKEN_LOST, since) + self.lab.logged(1, NO_GOODBYE, since), [],
                         'the stop was not clean')
        clean = self.wait_for_event(exporter, 'departure_observed', 'observed before nodes left')
        self.assertEqual((clean['nodes'], clean['token_lost'], clean['consensus_timed_out']),
                         ([{'id': 3, 'name': 'node3'}], False, False))

        self.lab.kill(2)
        self.lab.wait_for_log([1], TOKEN_LOST, since)
        self.lab.wait_for_log([1], NO_GOODBYE, since)
        crash = wait_until(lambda: self.events(exporter, 'departure_observed')[1:], case.RETURN_SECONDS,
                           'node 2 has left')[0]
        self.assertEqual((crash['nodes'][0]['id'], crash['token_lost'], crash['consensus_timed_out']), (2, True, True))
        self.assertIsNot(crash.get('links_down'), False)  # unknown if the reading came late

    def test_a_pause_that_the_ring_survives_is_a_pause_here_and_a_lost_token_there(self):
        exporters = {node: self.start(node, OFTEN) for node in self.lab.nodes}
        # While a ring forms, there is no token to lose.
        exporters[1].wait_for('corosync_membership_unsettled_seconds', 0)
        since = self.lab.log_ends()
        self.lab.freeze(2, wait=False)
        begun = time.monotonic()
        # Both timers end at nearly the same time. A node that first gets the other's join cancels its own, and loses
        # no token.
        loser = self.lab.wait_for_log([1, 3], TOKEN_LOST, since)
        least = time.monotonic() - begun
        self.lab.thaw(2)
        self.lab.wait_for_log([2], 'was not scheduled', since)
        self.lab.wait_for_log([loser], NEW_RING, since)
        self.assertEqual(self.lab.logged(loser, 'Members left', since), [], 'the ring did not survive')

        self.wait_for_event(exporters[loser], 'token_lost', 'token lost')
        pause = self.wait_for_event(exporters[2], 'scheduling_pause', 'corosync did not run')
        self.assertGreater(pause['lasted_seconds'], least)
        self.assertEqual(self.events(exporters[loser], 'nodes_left'), [])

    def test_each_reload_is_an_event(self):
        exporter = self.start(1, OFTEN)
        since = self.lab.log_ends()
        self.lab.reload(self.lab.conf())
        self.wait_for_event(exporter, 'reloaded', 'corosync reloaded its configuration')
        conf = self.lab.etc(1) / 'corosync.conf'
        self.addCleanup(self.lab.reload, self.lab.conf())
        conf.write_text(self.lab.conf() + 'unclosed {\n')
        for count in (1, 2):
            self.lab.run(2, 'corosync-cfgtool', '-R')
            self.lab.wait_for_log([1], 'Unable to reload config file', since, count)
            self.wait_for_event(exporter, 'reload_failed', 'could not apply the new corosync.conf')
            wait_until(lambda: len(self.events(exporter, 'reload_failed')) == count, case.READ_SECONDS,
                       f'the timeline has {count} failed reloads')
        self.assertEqual(len(self.events(exporter, 'reloaded')), 1)

    def test_the_senders_report_a_burst_of_retransmits(self):
        exporters = [self.start(node, OFTEN) for node in (1, 3)]
        senders = traffic.Traffic(self.lab, [1, 3], 100, 900)
        self.addCleanup(senders.stop)
        senders.wait_until_joined()
        since = self.lab.log_ends()
        self.lab.lose(2, 10)
        self.lab.wait_for_log([1, 3], RETRANSMITS, since, 10)
        sender = wait_until(lambda: next((each for each in exporters if self.events(each, 'retransmits')), None),
                            case.READ_SECONDS, 'a sender reports retransmits')
        self.lab.lose(2, 0)
        burst = self.wait_for_event(sender, 'retransmits', 'this node sent messages again')
        counted = int(self.lab.statistics(sender.node, 'stats.srp.mcast_retx')['stats.srp.mcast_retx'])
        self.assertTrue(10 <= burst['times'] <= counted, (burst, counted))
        self.assertIn('the sender counts retransmits', sender.get('/').body)


class LostLargePacketsTest(SymptomsCase):
    CONF = {'totem': lab.UDPU}

    def test_the_sender_warns_while_it_lasts(self):
        exporter = self.start_connected_exporter(1, OFTEN)

        def warns():
            return 'retransmits' in (warning['kind'] for warning in exporter.status()['warnings'])
        senders = traffic.Traffic(self.lab, [1], 5, 1200)
        self.addCleanup(senders.stop)
        senders.wait_until_joined()
        self.assertFalse(warns())
        rule = ('INPUT', '-i', 'link0', '-m', 'length', '--length', '1000:', '-j', 'DROP')
        since = self.lab.log_ends()
        self.lab.run(2, 'iptables', '-A', *rule)
        self.lab.wait_for_log([1], RETRANSMITS, since)
        wait_until(warns, case.READ_SECONDS, 'the sender warns')
        self.assertIn('runbook#corosyncretransmits', exporter.get('/').body)
        self.lab.run(2, 'iptables', '-D', *rule)
        wait_until(lambda: not warns(), case.READ_SECONDS, 'the warning ends')


class StuckSyncTest(SymptomsCase):
    def test_a_sync_that_corosync_never_announces_is_an_event(self):
        exporter = self.start(1, OFTEN)
        self.lab.stop(3)
        exporter.wait_for('corosync_members', 2)
        for _ in every(0.5, 3):  # a reading just after a ring proves nothing
            self.assertEqual(self.events(exporter, 'sync_stuck'), [])
        # The token and the messages that form a ring are shorter, the first message of the sync is longer.
        self.lab.run(2, 'iptables', '-A', 'INPUT', '-i', 'link0', '-m', 'length', '--length', '400:', '-j', 'DROP')
        since = self.lab.log_ends()
        self.lab.start(3, wait=False)
        self.lab.wait_for_log([1], 'Members joined: 3', since)
        try:
            self.wait_for_event(exporter, 'sync_stuck', 'its sync does not end', case.READ_SECONDS)
        finally:
            self.assertEqual(self.lab.logged(1, lab.SYNCED, since), [], 'the sync was not stuck')
        self.assertEqual(exporter.page().value('corosync_members'), 2)


class FlapTest(SymptomsCase):
    NODES = 2
    LINKS = 2
    CONF = {'totem': {'token': 2000}}

    def test_a_flap_between_two_readings_is_counted_and_an_event(self):
        exporter = self.start(1)
        link = {'node_id': '2', 'link': '1'}
        before = exporter.fresh_page()
        with exporter.suspended():
            self.lab.cut(2, 1)
            self.lab.mend()
        for family in ('corosync_link_downs_total', 'corosync_link_ups_total'):
            page = exporter.wait_for(family, before.value(family, **link) + 1, **link)
        self.assertEqual(page.value('corosync_link_connected', **link), 1)
        flap = self.wait_for_event(exporter, 'links_flapped', 'links went down and up again', case.READ_SECONDS)
        self.assertEqual((flap['links'], flap['times']), ([{'link': 1, 'node': {'id': 2, 'name': 'node2'}}], 1))
        self.assertEqual(self.events(exporter, 'links_down'), [])


if __name__ == '__main__':
    case.main('iptables', built=['cpg_traffic'])
