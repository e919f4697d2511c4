#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The record on a real cluster, with a disk that stalls, fills up, and loses what was not synced."""

import os
import re
import signal
import subprocess
import sys
import time

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import exporter as exporters
import resets
from record_case import NO_RESETS, RETRY_SECONDS, RecordCase, unix_time
from waiting import every, wait_until


def kinds(entries):
    return [event['kind'] for entry in reversed(entries) for event in entry['events']]


class RecordTest(RecordCase):
    def test_a_reset_right_after_the_loss_of_quorum_leaves_the_loss_on_the_page(self):
        witness = self.make_machine(2)
        other = self.start_connected(witness, 2)
        before = self.start_connected()
        self.lab.cut(1)
        lost = before.wait_for('corosync_quorate', 0).value('corosync_quorum_last_change_timestamp_seconds')
        wait_until(lambda: time.time() - before.page().value('corosync_exporter_storage_unsynced_seconds') > lost + 0.1,
                   RETRY_SECONDS, 'the loss is synced')
        unsynced = self.machine.outside(self.machine.path / 'unsynced')
        unsynced.write_text('this is lost')
        self.machine.reset(before)
        self.assertFalse(unsynced.exists() and unsynced.read_text(), 'the disk must lose what was not synced')
        self.assertRegex(self.report(), r'# node1 record: .* without quorum for \d+ s; the exporter still runs, or')

        after = self.start()
        self.assertEqual(self.resets_of(after), NO_RESETS | {'lost': 1})
        page, status = after.page(), after.status()
        last_entry = page.value('corosync_host_last_reset_timestamp_seconds', quorum='lost')
        detected = page.value('corosync_host_last_reset_detected_timestamp_seconds')
        self.assertTrue(lost - 0.001 <= last_entry < detected <= time.time(), (lost, last_entry, detected))
        loss, = [event for event in status['last_reset']['before'] if event['kind'] == 'quorum_lost']
        self.assertAlmostEqual(unix_time(loss['at']), lost, delta=0.002)
        told = kinds(status['earlier_changes'])
        self.assertEqual((told[0], told[-2:]), ('exporter_started', ['host_reset', 'exporter_started']))
        self.assertIn('quorum_lost', told)
        self.assertRegex(after.get('/').body, 'stopped without a shutdown after .*It had been without quorum')

        after.stop()
        again = self.start()
        self.assertEqual(self.resets_of(again), NO_RESETS | {'lost': 1})
        self.assertEqual(again.page().value('corosync_host_last_reset_detected_timestamp_seconds'), detected)

        wait_until(lambda: again.get('/api/v1/report').body == self.report(), 5, 'both reports are the same')
        other.wait_for('corosync_members', 2)
        self.wait_until_synced(other)
        merged = subprocess.run(['sort'], input=self.report() + self.report(witness), env={'LC_ALL': 'C'},
                                capture_output=True, text=True, check=True).stdout
        for line in merged.splitlines():
            self.assertRegex(line, r'^(#|\d{4}-\d\d-\d\dT[\d:.]{12}Z) node[12] \S')
        self.assertIn('# node1 timeouts: token 1.65 s, consensus 1.98 s\n', merged)
        self.assertIn('# node1 links: knet, link 0 at 10.77.0.1\n', merged)
        self.assertIn('Z node2 node1 left\n', merged)
        self.assertRegex(merged, re.compile(
            'Z node2 connected.*Z node1 quorum lost\n.*Z node1 last entry before.*Z node1 the exporter started', re.S))

    def test_only_a_new_boot_without_a_clean_end_is_a_reset(self):
        self.start_connected().stop()
        self.machine.boot()
        self.start_connected().kill()
        running = self.start_connected()
        self.assertEqual(self.resets_of(running), NO_RESETS)
        self.assertNotIn('last_reset', running.page().text)
        self.assertEqual([kind for kind in kinds(running.status()['earlier_changes']) if kind.startswith('exporter')],
                         ['exporter_started', 'exporter_stopped', 'exporter_started', 'exporter_killed',
                          'exporter_started'])

        self.machine.reset(running)
        without_corosync = self.start()
        self.assertEqual(self.resets_of(without_corosync), NO_RESETS | {'held': 1})
        self.machine.reset(without_corosync)
        self.assertEqual(self.resets_of(self.start()), {'lost': 0, 'held': 1, 'unknown': 1})

    def test_without_a_path_nothing_is_stored(self):
        plain = self.start_exporter(1)
        self.assertNotRegex(plain.page().text, 'corosync_host_|_storage_')
        self.assertEqual(plain.get('/api/v1/report').status, 404)
        for arguments, code, words in (([], 2, '--report needs --storage.path'),
                                       (['--storage.path', self.work], 1, f'{self.work} has no record'),
                                       (['--storage.path', self.work / 'none'], 1, 'No such file')):
            done = subprocess.run([exporters.program(), '--report', *arguments], env={}, capture_output=True, text=True)
            self.assertEqual((done.returncode, done.stdout), (code, ''))
            self.assertIn(words, done.stderr)

    # --- bad disks ---

    def test_a_stalled_disk_delays_no_callback_and_no_scrape_and_loses_nothing(self):
        running = self.start_connected()
        with self.machine.stalled():
            self.lab.cut(1)
            running.wait_for('corosync_quorate', 0)
            answer = running.get('/api/v1/report')
            self.assertEqual((answer.status, answer.body), (503, 'No report: the disk does not answer.\n'))
            self.assertGreater(running.page().value('corosync_exporter_storage_unsynced_seconds'), 4)
            self.lab.heal(1)
            running.wait_for('corosync_quorate', 1)
            self.assertNotIn('quorum_lost', [entry['kind'] for entry in self.machine.entries()])
        self.wait_until_synced(running)
        entries = self.machine.entries()
        self.assertIn('quorum_regained', [entry['kind'] for entry in entries])
        sample = next(entry for entry in entries
                      if entry['kind'] == 'sample' and entry['quorum'] == 'lost' and entry['lost_seconds'] > 1)
        self.assertEqual((sample['members'], sample['votes_present'], sample['votes_required']), (1, 1, 2))
        self.assertEqual([(link['id'], link['up']) for link in sample['links']], [(2, False), (3, False)])

    def test_a_stop_on_a_slow_disk_closes_the_port_at_once_and_is_no_reset(self):
        running = self.start_connected()

        def is_closed():
            try:
                running.connect().close()
            except ConnectionError:  # one that meets the close itself is reset
                return True
            return False
        with self.machine.stalled():
            self.lab.stop(1)
            wait_until(lambda: running.page().value('corosync_exporter_storage_unsynced_seconds') > 0.2,
                       case.NOTICE_SECONDS, 'a write waits for the disk')
            os.kill(running.pid, signal.SIGTERM)
            wait_until(is_closed, case.NOTICE_SECONDS, 'the port is closed')
            running.wait_for_log('waiting for the disk')
            for _ in every(0.5, 2):
                self.assertRaises(ConnectionRefusedError, running.connect)
        wait_until(lambda: os.waitid(os.P_PID, running.pid, os.WEXITED | os.WNOHANG | os.WNOWAIT), RETRY_SECONDS,
                   'the exporter has ended')
        running.stop()
        self.machine.reset(running)
        self.assertEqual(self.resets_of(self.start()), NO_RESETS)

    def test_a_second_exporter_and_a_read_only_disk_are_reported_and_mended(self):
        first = self.start_connected()
        second = self.start_exporter(1, self.machine.flag)
        second.wait_for('corosync_exporter_storage_up', 0)
        second.wait_for('corosync_quorate', 1)
        second.wait_for_log(f'another exporter uses {self.machine.path}')
        second.stop()

        self.machine.reset(first)
        with self.machine.read_only():
            third = self.start_exporter(1, self.machine.flag)
            third.wait_for('corosync_exporter_storage_up', 0)
            self.assertEqual(self.resets_of(third), NO_RESETS | {'held': 1})
            self.assertIn('Read-only file system', str(third.status()['warnings']))
        self.wait_until_synced(third)
        self.assertEqual(third.log().count('cannot write the record'), 1)

    def test_a_loss_after_the_directory_was_moved_is_in_the_report(self):
        running = self.start_connected()
        path = self.machine.outside(self.machine.path)
        moved = path.rename(path.with_suffix('.old'))
        path.mkdir(exist_ok=True)
        self.lab.cut(1)
        wait_until(lambda: 'quorum lost' in running.get('/api/v1/report').body, RETRY_SECONDS, 'the report has it')
        self.assertEqual(running.page().value('corosync_exporter_storage_up'), 1)
        old = ''.join(file.read_text() for file in moved.iterdir())
        self.assertEqual(('"connected"' in old, 'quorum_lost' in old), (True, False))

    def test_a_full_disk_does_not_turn_a_reboot_into_a_reset(self):
        running = self.start_connected()
        with self.machine.full():
            other = self.start_exporter(1, f'{self.machine.flag}-other')
            other.wait_for('corosync_exporter_storage_up', 0)
            other.wait_for_log('No space left on device')
            for _ in every(0.1, 1):
                self.assertEqual(running.page().value('corosync_exporter_storage_up'), 1)
            running.stop()
            self.machine.boot()
            self.assertEqual(self.resets_of(self.start()), NO_RESETS)


if __name__ == '__main__':
    case.main(*resets.TOOLS)
