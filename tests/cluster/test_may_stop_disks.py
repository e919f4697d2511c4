#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Node 2 has a disk that fails: the answer before the stop of node 3, and what corosync does after it."""

import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import resets
from maintenance import DECIDE_SECONDS, PORT, MaintenanceCase, address_of
from waiting import wait_until

STRICT = ['--strict', '--local']


class DiskCase(MaintenanceCase):
    def setUp(self):
        super().setUp()
        self.machine = resets.Machine(self.lab, 2)
        self.addCleanup(self.machine.close)
        self.start_exporters()

    def keep_a_record(self, storage_up, **how):
        self.exporters[2].stop()
        self.exporters[2] = self.start_exporter(
            2, self.machine.flag, f'--web.listen-address={address_of(2)}:{PORT}', port=PORT, **how)
        self.exporters[2].wait_until_ready()
        self.exporters[2].wait_for('corosync_exporter_storage_up', storage_up)

    def cause_an_entry(self):
        """Otherwise the next one may take a minute."""
        self.lab.reload(self.lab.conf())

    def wait_for_notes(self, *codes):
        self.wait_for_answer(2, 3, True, 'votes')
        self.wait_for_the_same_notes(2, 3, *codes)


class ExitTest(DiskCase):
    def test_strict_refuses_the_stop_that_ends_corosync_on_a_read_only_disk(self):
        with self.machine.holding_the_ring_id():
            self.keep_a_record(storage_up=1)
            self.wait_for_script(3, STRICT, 0)
            self.machine.abort()
            self.cause_an_entry()
            self.wait_for_notes('disk_fails')
            self.assertRegex(self.wait_for_script(3, STRICT, 3), 'note: the disk of node2 .* repair that disk')
            self.wait_for_script(3, ['--local'], 0)
            self.wait_for_script(2, STRICT, 0)

            self.lab.stop(3, wait=False)
            wait_until(lambda: not self.lab.answers(2), DECIDE_SECONDS, 'corosync has ended on node 2')
            self.assertRegex(str([line.text for line in self.lab.log(2)]), 'store new ring id')
            self.assert_quorate([1], False)


class NoteTest(DiskCase):
    def test_the_note_ends_when_the_disk_works_again(self):
        for fault in (self.machine.full, self.machine.read_only):
            self.exporters[2].stop()
            with fault():
                self.keep_a_record(storage_up=0)
                self.wait_for_notes('disk_fails')
            self.wait_for_notes()
        with self.machine.stalled():
            self.cause_an_entry()
            self.wait_for_notes('disk_fails')
        self.wait_for_script(3, STRICT, 0)

    def test_a_record_that_the_exporter_may_not_write_gives_no_note(self):
        self.machine.outside(self.machine.path).mkdir(mode=0o555)
        self.keep_a_record(storage_up=0, run_as=('setpriv', '--bounding-set=-dac_override'))
        self.exporters[2].wait_for_log('Permission denied')
        self.wait_for_script(3, STRICT, 0)


if __name__ == '__main__':
    case.main('curl', 'setpriv', *resets.TOOLS)
