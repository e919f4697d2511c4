#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The card about a reset, in a real browser, after a real loss of quorum."""

import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import resets
from page_case import HOSTILE, PageCase, main
from waiting import wait_until


class ResetCardTest(PageCase):
    CONF = {'names': {3: HOSTILE}}

    def test_the_card_tells_what_came_before_the_reset(self):
        machine = resets.Machine(self.lab, 1)
        self.addCleanup(machine.close)
        before = self.start_connected_exporter(1, machine.flag)
        self.open(before)
        self.assertEqual(self.browser.count('.reset:not([hidden])'), 0)
        self.lab.cut(1)
        wait_until(lambda: any(entry.get('lost_seconds', 0) > 2 for entry in machine.entries()), case.RETURN_SECONDS,
                   'the record has some seconds without quorum')
        before.wait_for('corosync_exporter_storage_unsynced_seconds', 0)
        machine.reset(before)
        self.lab.mend()

        after = self.start_connected_exporter(1, machine.flag)
        after.wait_for('corosync_host_resets_total', 1, quorum='lost')
        for name, how in (('reset-phone', {'width': 390, 'dark': True}), ('reset', {})):
            self.open(after, **how)
            self.shot(name)
        card = self.browser.text('.reset')
        self.assertRegex(card, r'stopped without a shutdown after [\d: .-]+, probably up to 3 s later\. '
                               r'It had been without quorum for [\d.]+ s')
        for words in (f'node2 and {HOSTILE} left', 'quorum lost', 'the token was lost'):
            self.assertIn(words, card)
        self.assertNotIn('fenc', card)
        self.assertIn('Quorum lost', self.browser.text('.timeline'))
        self.assertEqual(self.browser.count('img'), 0)
        self.assert_no_fault()

        self.browser.follow('.reset a[href$=report]')
        self.assertIn(f'node1 node2 and {HOSTILE} left', self.browser.text())


if __name__ == '__main__':
    main(*resets.TOOLS)
