#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The lengths on the status page, in its JSON, in the report and in the log, when something restarts or freezes."""

import re
import sys
import time

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
from record_case import unix_time
from waiting import wait_until

GAP_SECONDS = 3  # in which the exporter sees nothing
LEFT_OUT = 'not counting the time in which the state was unknown'


def verdicts(status):
    """The losses and returns of quorum, oldest first, each with the `count` of its entry."""
    return [event | {'count': entry.get('count', 1)}
            for entry in reversed(status['changes'] + status['earlier_changes']) for event in entry['events']
            if event['kind'] in ('quorum_lost', 'quorum_regained')]


class TrueTimesTest(case.ClusterCase):
    def start(self):
        self.exporter = self.start_connected_exporter(1, f'--storage.path={self.home}/record')
        self.exporter.wait_for('corosync_exporter_storage_up', 1)

    def wait_for(self, verdict, seconds=case.RETURN_SECONDS):
        return wait_until(lambda: (status := self.exporter.status())['verdict'] == verdict and status, seconds,
                          f'the verdict is {verdict}')

    def cut(self):
        self.lab.cut(1)
        self.wait_for('not_quorate')

    def heal(self):
        self.lab.heal(1)
        return self.wait_for('quorate')

    def text(self, path):
        self.exporter.wait_for('corosync_exporter_storage_unsynced_seconds', 0)
        return self.exporter.get(path).body

    def assert_whole(self, status):
        loss, end = verdicts(status)
        seconds = unix_time(end['at']) - unix_time(loss['at'])
        self.assertGreater(seconds, GAP_SECONDS)
        self.assertEqual((loss.get('at_least'), end.get('at_least')), (None, None))
        page = self.text('/')
        told = [loss['lasted_seconds'], end['lasted_seconds'],
                re.search(r'Quorum lost for ([\d.]+) s', page)[1], re.search(r'regained after ([\d.]+) s', page)[1],
                re.search(r'regained after ([\d.]+) s', self.text('/api/v1/report'))[1],
                re.search(r'"quorum regained".* lost_seconds=([\d.]+)', self.exporter.log())[1]]
        for length in told:
            self.assertAlmostEqual(float(length), seconds, delta=0.1, msg=told)

    def assert_at_least(self, status):
        self.assertEqual([event['at_least'] for event in verdicts(status)], [True, True])
        self.assertRegex(self.text('/'), f'regained after at least .*? m?s, {LEFT_OUT}.*Quorum lost for at least')
        self.assertRegex(self.text('/api/v1/report'), f'regained after at least .* m?s, {LEFT_OUT}')
        self.assertRegex(self.exporter.log(), '"quorum regained".* lost_at_least_seconds=')

    def test_since_begins_again_after_a_freeze(self):
        self.start()
        self.lab.freeze(1)
        self.exporter.wait_for_log('corosync does not answer')
        thawed = time.time()
        self.lab.thaw(1)
        self.assertGreater(unix_time(self.wait_for('quorate')['since']), thawed - 0.1)

    def test_and_after_a_short_one_in_which_the_others_went_on(self):
        self.start()
        self.lab.freeze(1)
        thawed = time.time()
        self.lab.thaw(1)
        self.exporter.wait_for('corosync_node_joins_total', 1, node_id='2', node='node2')
        self.assertGreater(unix_time(self.wait_for('quorate')['since']), thawed - 0.1)

    def test_a_loss_has_its_whole_length_after_a_restart_of_the_exporter(self):
        self.start()
        self.cut()
        self.exporter.stop()
        time.sleep(GAP_SECONDS)
        self.start()
        wait_until(lambda: 'loss_so_far_at_least' not in self.exporter.status(), case.READ_SECONDS,
                   'the loss continues that of the record')
        self.assert_whole(self.heal())

    def test_but_not_if_quorum_was_back_meanwhile(self):
        self.start()
        self.cut()
        self.exporter.stop()
        self.lab.mend()
        self.lab.cut(1)
        self.start()
        self.assert_at_least(self.heal())

    def test_a_loss_has_its_whole_length_after_a_crash_of_corosync(self):
        self.start()
        self.cut()
        self.lab.kill(1)
        time.sleep(GAP_SECONDS)
        self.lab.start(1, wait=False)
        self.exporter.wait_for('corosync_exporter_connects_total', 2)
        self.wait_for('not_quorate')
        self.assert_whole(self.heal())

    def test_a_loss_that_began_with_a_crash_says_what_it_leaves_out(self):
        self.start()
        self.lab.kill(1)
        self.lab.cut(1, wait=False)  # so the exporter sees corosync before it has found the others
        self.lab.start(1, wait=False)
        self.wait_for('not_quorate')
        self.assert_at_least(self.heal())

    def test_no_return_precedes_its_loss(self):
        self.start()
        self.lab.cut(3)  # so the first loss differs from the others, but its return does not
        for _ in range(4):
            self.cut()
            self.exporter.wait_for('corosync_node_reachable', 0, node_id='2', node='node2')
            self.exporter.wait_for('corosync_node_reachable', 0, node_id='3', node='node3')
            self.lab.heal(3)
            wait_until(lambda: len(self.lab.logged_members(3)) == 2, case.RETURN_SECONDS, 'node 3 is with node 2')
            self.heal()
            self.exporter.wait_for('corosync_members', 3)
        self.lab.cut(3)
        self.exporter.wait_for('corosync_members', 2)
        events = verdicts(self.exporter.status())
        self.assertEqual([event['kind'] for event in events], ['quorum_lost', 'quorum_regained'] * (len(events) // 2))
        self.assertEqual([event['count'] for event in events[::2]], [event['count'] for event in events[1::2]])
        self.assertEqual(sum(event['count'] for event in events), 8)


if __name__ == '__main__':
    case.main()
