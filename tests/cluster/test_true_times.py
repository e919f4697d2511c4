#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The times on the status page, in its JSON, in the report and in the log, when something restarts or freezes."""

import contextlib
import re
import sys
import time

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import lab
from put_clock import PutClock
from record_case import unix_time
from waiting import wait_until

GAP_SECONDS = 3  # in which the exporter sees nothing
PAUSE_SECONDS = case.POLL_SECONDS + 1  # so a poll is overdue
LATE = r'\(noticed up to [\d.]+ s late, because the exporter did not run\)'
LEFT_OUT = 'not counting the time in which the state was unknown'


def events(status, *kinds):
    """Oldest first."""
    return [event for entry in reversed(status['changes'] + status['earlier_changes']) for event in entry['events']
            if event['kind'] in kinds]


def verdicts(status):
    """The losses and returns of quorum, oldest first."""
    return events(status, 'quorum_lost', 'quorum_regained')


class TrueTimesTest(case.ClusterCase):
    def start(self, **how):
        self.exporter = self.start_connected_exporter(1, f'--storage.path={self.home}/record', **how)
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

    def headline(self):
        """Its words, and the time since which they are true."""
        found = re.search(r"<h1[^>]*>([^<]*)</h1><p class='since'>since <time datetime='([^']*)", self.text('/'))
        return found.groups()

    @contextlib.contextmanager
    def paused(self):
        with self.exporter.suspended():
            yield
            time.sleep(PAUSE_SECONDS)

    def wait_until_logged(self, quorate):
        """Returns the time of that verdict in corosync's log."""
        return wait_until(lambda: (last := lab.verdicts(self.lab.log(1))[-1])[1] == quorate and last[0],
                          case.RETURN_SECONDS, f'corosync has logged the verdict {quorate}')

    def assert_whole(self, status):
        loss, end = verdicts(status)
        seconds = unix_time(end['at']) - unix_time(loss['at'])
        self.assertGreater(seconds, GAP_SECONDS)
        self.assertFalse({'at_least', 'late_seconds'} & {*loss, *end})
        page = self.text('/')
        told = [loss['lasted_seconds'], end['lasted_seconds'],
                re.search(r'Quorum lost for ([\d.]+) s', page)[1], re.search(r'regained after ([\d.]+) s', page)[1],
                re.search(r'regained after ([\d.]+) s', self.text('/api/v1/report'))[1],
                re.search(r'"quorum regained".* lost_seconds=([\d.]+)', self.exporter.log())[1]]
        for length in told:
            self.assertAlmostEqual(float(length), seconds, delta=0.1, msg=told)

    def assert_at_least(self, status):
        self.assertEqual([event['at_least'] for event in verdicts(status)], [True, True])
        self.assertRegex(self.text('/'), f'regained after at least .*? m?s, {LEFT_OUT}.*Quorum lost[^<]* for at least')
        self.assertRegex(self.text('/api/v1/report'), f'regained after at least .* m?s, {LEFT_OUT}')
        self.assertRegex(self.exporter.log(), '"quorum regained".* lost_at_least_seconds=')

    def test_a_freeze_dates_from_the_last_answer_and_since_begins_again_after_it(self):
        self.start()
        began = self.headline()[1]
        wait_until(lambda: time.time() > unix_time(began) + 2 * case.POLL_SECONDS, case.READ_SECONDS + 10,
                   'the quorum is older than the last answer')
        self.lab.freeze(1, wait=False)
        frozen = time.time()
        answered = wait_until(lambda: (shown := self.headline())[0] == 'Quorate, unconfirmed' and shown[1],
                              case.READ_SECONDS, 'the page has the doubt')
        self.assertTrue(unix_time(began) + 1 < unix_time(answered) <= frozen + self.log_seconds(1),
                        (began, answered, frozen))
        self.exporter.wait_for_log('corosync does not answer')
        silence, = wait_until(lambda: events(self.exporter.status(), 'fell_silent'), case.READ_SECONDS, 'the event')
        self.assertEqual((self.headline(), silence['at']), (('Unknown', answered), answered))
        reported = re.search(r'(\S+) node1 last answer', self.text('/api/v1/report'))[1]
        self.assertAlmostEqual(unix_time(reported), unix_time(answered), delta=0.002)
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
        status = self.exporter.status()
        self.assertAlmostEqual(unix_time(self.headline()[1]), unix_time(verdicts(status)[0]['at']), delta=0.01)
        self.assertTrue(status['since_exact'])
        self.assert_whole(self.heal())

    def test_but_not_if_the_clock_was_set_meanwhile(self):
        clock = PutClock(self.work / 'clock')
        self.start(run_as=clock.prefix())
        self.cut()
        self.exporter.stop()
        # As after some weeks: the file with the start of that run is gone.
        file, = (self.home / 'record').iterdir()
        file.write_text(re.sub(r'.*"exporter_started".*\n', '', file.read_text()))
        clock.put(3600)
        self.start(run_as=clock.prefix())
        self.assert_at_least(self.heal())

    def test_nor_if_quorum_was_back_meanwhile(self):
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
        status = self.heal()
        self.assert_at_least(status)
        self.assertEqual(['or_earlier' in event for event in verdicts(status)], [True, False])
        for path in ('/', '/api/v1/report'):
            self.assertIn('uorum lost (at this time or earlier)', self.text(path))

    def test_what_happens_in_a_pause_of_the_exporter_has_bounds_for_its_time_and_length(self):
        self.start()
        with self.paused():
            self.lab.cut(1)
            real = [self.wait_until_logged(False)]
            self.lab.mend()
            real.append(self.wait_until_logged(True))
        wait_until(lambda: len(verdicts(self.exporter.status())) == 2, case.READ_SECONDS, 'it has caught up')
        self.cut()
        real.append(self.wait_until_logged(False))
        with self.paused():
            self.lab.mend()
            real.append(self.wait_until_logged(True))
        status = self.wait_for('quorate')
        told = verdicts(status)
        self.assertEqual(['late_seconds' in event for event in told], [True, True, False, True])
        slack = self.log_seconds(1)
        for i, event in enumerate(told):
            self.assertLessEqual(unix_time(event['at']) - event.get('late_seconds', 0), real[i] + slack, event)
            self.assertLessEqual(event['lasted_seconds'], real[i | 1] - real[i & ~1] + slack, event)
            self.assertTrue(event['at_least'], event)
        self.assertLessEqual(status['quorum_lost_seconds'], real[3] - real[2] + slack)
        self.assertFalse(status['since_exact'])
        for path in ('/', '/api/v1/report'):
            self.assertEqual(len(re.findall(f'regained after at least [^<\n]*{LATE}', self.text(path))), 2)

    def test_the_connection_says_whether_there_is_quorum(self):
        self.start()
        self.exporter.stop()
        self.lab.cut(1)
        self.wait_until_logged(False)
        self.start()
        status = self.exporter.status()
        self.assertEqual([(entry['severity'], entry['summary'])
                          for entry in status['changes'] + status['earlier_changes']
                          if entry['events'][0]['kind'] == 'connected'],
                         [('info', 'Connected to corosync: without quorum (this may have begun earlier)'),
                          ('good', 'Connected to corosync: quorate')])

    def test_a_departure_has_no_time_after_a_gap(self):
        self.start()
        self.lab.cut(3)
        self.exporter.wait_for('corosync_members', 2)
        self.assertIn('>left <time', self.text('/'))
        self.lab.kill(1)
        self.lab.heal(3)
        wait_until(lambda: len(self.lab.logged_members(3)) == 2, case.RETURN_SECONDS, 'node 3 is with node 2')
        self.lab.cut(3)
        self.lab.start(1)
        self.exporter.wait_for('corosync_exporter_connects_total', 2)
        self.assertNotIn('last_left', self.wait_for('quorate')['nodes'][2])
        self.assertNotIn('>left <time', self.text('/'))

    def test_repeated_faults_stand_in_their_order_each_at_its_own_time(self):
        self.start()
        spans = []
        for _ in range(4):
            for fault, members in ((self.lab.cut, 2), (self.lab.heal, 3)):
                begin = time.time()
                fault(3)
                self.exporter.wait_for('corosync_members', members)
                spans.append((begin, time.time()))
        told = events(self.exporter.status(), 'nodes_left', 'nodes_joined')
        self.assertEqual([event['kind'] for event in told], ['nodes_left', 'nodes_joined'] * 4)
        for event, (begin, end) in zip(told, spans):
            self.assertTrue(begin <= unix_time(event['at']) <= end, (event, begin, end))
        self.assertEqual(re.findall(r"class='what'>node3 (left|joined)", self.text('/')), ['joined', 'left'] * 4)


if __name__ == '__main__':
    case.main(built=('libput_clock.so',))
