#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Changes of the membership that corosync never announces: nothing calls its last word current."""

import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import exporter as exporters
import health
import lab
import resets
import traffic
from maintenance import DECIDE_SECONDS, MaintenanceCase
from unannounced import GAUGE
from waiting import every, run, wait_until


class SettlementCase(MaintenanceCase):
    def wait_until_settled(self, *nodes):
        for node in nodes:
            self.exporters[node].wait_for(GAUGE, 0, DECIDE_SECONDS)

    def wait_until_in_doubt(self, node):
        exporter = self.exporters[node]
        wait_until(lambda: exporter.page().find(GAUGE), DECIDE_SECONDS, f'node {node} is unsettled')
        wait_until(lambda: 'membership_unsettled' in self.warnings(node), DECIDE_SECONDS, f'node {node} warns')
        page = exporter.get('/').body
        self.assertNotIn("class='quorate'", page)
        self.assertNotIn('are members', page)
        self.assertGreater(exporter.status()['cluster']['unsettled_seconds'], 3)
        self.assertEqual(exporter.get('/api/v1/may-stop').status, 503)

    def events(self, node):
        """Oldest first."""
        return [event['kind'] for entry in reversed(self.exporters[node].status()['changes'])
                for event in entry['events']]

    def may_stop(self, node, *flags):
        return run(self.lab.command(node, exporters.program(), '--may-stop', *flags))


class FirewallTest(SettlementCase):
    """With udpu, the node does not even hear itself, so it never forms a ring."""

    CONF = {'totem': lab.UDPU}

    def test_the_counters_move_and_the_record_says_what_it_does_not_know(self):
        machine = resets.Machine(self.lab, 3)
        self.addCleanup(machine.close)
        self.exporters = {node: self.start_connected_exporter(node, health.OFTEN, *flags)
                          for node, flags in ((1, ()), (3, (machine.flag,)))}
        blocked = self.exporters[3]
        self.lab.block(3)
        self.wait_until_in_doubt(3)
        self.assertIn('>Quorum in doubt</h1>', blocked.get('/').body)
        self.assertEqual((blocked.page().value('corosync_quorate'), blocked.status()['verdict']), (1, 'quorate'))
        wait_until(lambda: 'network_fault' in self.events(3), DECIDE_SECONDS, 'corosync suspects the network')
        self.wait_until_settled(1)

        counted = health.counters(self.lab, 3)
        self.assertGreater(counted['corosync_totem_consensus_timeouts_total', ()], 1)

        def has_caught_up():
            values = blocked.page().values
            return all(values[key] >= count for key, count in counted.items())
        wait_until(has_caught_up, case.READ_SECONDS, "the page has corosync's counters")
        blocked.wait_for('corosync_exporter_storage_unsynced_seconds', 0)
        machine.reset(blocked)

        after = self.start_exporter(3, machine.flag)
        after.wait_for('corosync_host_resets_total', 1, quorum='unknown')
        self.assertIn('Its quorum was in doubt', after.get('/').body)
        report = after.get('/api/v1/report').body
        for words in ('token lost', 'consensus timed out', 'quorum in doubt', 'suspects a firewall'):
            self.assertIn(words, report)
        last_sample = [line for line in report.splitlines() if ' sample: ' in line][-1]
        self.assertRegex(last_sample, r'sample: quorum unknown, membership unsettled for \d+ s$')


class StuckSyncTest(SettlementCase):
    """Node 1 is spare, so the old membership would let it stop."""

    CONF = {'votes': {2: 3}}

    def test_nobody_says_yes_until_the_sync_has_ended(self):
        self.lab.stop(3)
        self.assert_quorate([1, 2], True)
        self.start_exporters('--no-collector.totem')
        self.wait_for_script(1, ['--strict', '--local'], 0)
        self.assertEqual(self.may_stop(1).returncode, 0)

        self.lab.block(2, least_bytes=lab.SYNC_BYTES)
        since = self.lab.log_ends()
        self.lab.start(3, wait=False)
        self.lab.wait_for_log([1], 'Members joined: 3', since)
        for node in (1, 2):
            self.wait_until_in_doubt(node)
        self.assertEqual(self.exporters[1].page().value('corosync_members'), 2)
        done = self.run_script(1, ['--strict', '--local'])
        self.assertEqual(done.returncode, 3, done.stdout)
        self.assertIn('a new membership is forming', done.stdout)
        self.assertIn('a new membership is forming', self.may_stop(1).stdout, 'it has just connected')

        self.lab.unblock(2)
        self.wait_until_settled(1, 2, 3)
        self.assertEqual([kind for kind in self.events(1) if 'settled' in kind],
                         ['membership_unsettled', 'membership_settled'])
        self.assertNotIn('membership_unsettled', self.warnings(1))


class StuckRecoveryTest(SettlementCase):
    """Node 2 lacks a message when node 3 dies. So the next ring has a token, but never leaves totem's recovery."""

    # When node 3 returns, knet would send smaller packets for a moment, which ends the fault.
    CONF = {'totem': lab.UDPU, 'votes': {3: 3}}

    def start_new_exporters(self, *nodes):
        return [self.start_exporter(node, health.OFTEN, *flags)
                for node in nodes for flags in ((), ('--no-collector.totem',))]

    def open_recoveries(self, node):
        prefix = 'runtime.totem.pg.mrp.srp.' if lab.IS_COROSYNC_2 else 'stats.srp.'
        counts = self.lab.cmap(node) if lab.IS_COROSYNC_2 else self.lab.statistics(node, prefix)
        return (int(counts[f'{prefix}recovery_entered']) - int(counts[f'{prefix}operational_entered'])
                - int(counts[f'{prefix}recovery_token_lost']))

    def give_up_after(self, tokens):
        self.assertIsNotNone(self.lab.run(2, 'corosync-cmapctl', '-s', 'totem.fail_recv_const', 'u32', tokens))

    def test_a_new_exporter_has_no_proof_in_it_and_finds_one_after_it(self):
        sender = traffic.Traffic(self.lab, [1], 1, 900)
        self.addCleanup(sender.stop)
        sender.wait_until_joined()
        since = self.lab.log_ends()
        self.lab.block(2, least_bytes=900, most_bytes=1400)
        self.lab.wait_for_log([1, 3], 'Retransmit List', since)
        sender.freeze_first()
        self.lab.kill(3, wait=False)
        wait_until(lambda: self.open_recoveries(1) == self.open_recoveries(2) == 1, DECIDE_SECONDS,
                   'both are in the recovery', pause=0.25)
        self.lab.start(3, wait=False)  # it forms a ring of its own, whose messages prove nothing

        inside = self.start_new_exporters(1, 2)
        for exporter in inside:
            exporter.wait_for('corosync_members', 3)
        said = {exporter.page().find(GAUGE) for _ in every(0.25, 5) for exporter in inside}
        self.assertEqual(self.lab.logged(1, lab.NEW_RING, since), [], 'the fault must last')
        self.assertEqual(said, {None})
        self.assertEqual(inside[0].get('/api/v1/may-stop').status, 503)

        # Corosync counts no end for a recovery that it gives up.
        self.give_up_after(20)
        self.lab.wait_for_log([2], 'FAILED TO RECEIVE', since)
        self.lab.mend()
        self.assertGreater(self.open_recoveries(2), 0)
        for exporter in inside + self.start_new_exporters(2):
            exporter.wait_for(GAUGE, 0, DECIDE_SECONDS)

        self.give_up_after(2500)
        self.lab.stop(1)  # node 2 then leads the ring
        for exporter in self.start_new_exporters(2):
            exporter.wait_for(GAUGE, 0)
        self.assertIn('this node: may stop', self.may_stop(2).stdout)


class CalmTest(SettlementCase):
    # A machine that stands still for a moment must not cost a token.
    CONF = {'totem': {'token': 3000}}

    def test_a_node_that_is_alone_is_settled_and_an_ordinary_change_is_no_event(self):
        self.start_exporters()
        self.wait_until_settled(1, 2, 3)
        self.lab.cut(3)
        for node, members in ((1, 2), (3, 1)):
            self.exporters[node].wait_for('corosync_members', members)
        self.wait_until_settled(1, 3)
        for _ in every(0.25, 4):
            self.assertEqual([self.exporters[node].page().find(GAUGE) for node in (1, 3)], [0, 0])
        self.wait_for_answer(1, 1, False, 'votes')
        self.assertNotIn('membership_unsettled', self.events(1) + self.events(3))

    def test_a_new_exporter_does_not_wait_a_poll_interval_for_its_proof(self):
        exporter = self.start_exporter(1, '--corosync.poll-interval=60s', '--corosync.stale-after=180s')
        exporter.wait_for(GAUGE, 0)


if __name__ == '__main__':
    case.main('curl', 'iptables', *resets.TOOLS, built=['cpg_traffic'])
