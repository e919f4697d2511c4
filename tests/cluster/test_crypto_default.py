#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A file without lines about encryption: corosync 3.1 then sends clear text, and the default build of 3.2 encrypts."""

import os
import shutil
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
from configuration_card import findings
from lab import HAS_CLEAR_TEXT, IS_COROSYNC_2
from maintenance import MaintenanceCase
from waiting import wait_until

NO_LINES = {'crypto_cipher': None, 'crypto_hash': None}
BOTH = {'crypto_cipher': 'aes256', 'crypto_hash': 'sha256'}
NOTE = 'corosync: note: the node may not come back: the installed corosync enforces encryption, and '


class DefaultTest(MaintenanceCase):
    NODES = 2
    CONF = {'quorum': {'two_node': 1}, 'totem': NO_LINES}

    def setUp(self):
        if IS_COROSYNC_2:
            self.skipTest('corosync 2 has other defaults')
        super().setUp()

    def test_the_card_judges_an_edit_with_the_default_of_the_running_corosync(self):
        self.start_exporters()
        file = self.lab.etc(1) / 'corosync.conf'
        self.addCleanup(file.write_text, self.lab.conf())
        for number, (lines, encrypts) in enumerate((
                ({'secauth': 'off'}, False), ({'crypto_cipher': 'none', 'crypto_hash': 'none'}, False),
                ({'secauth': 'on'}, True), (BOTH, True), ({'crypto_cipher': 'aes256'}, True)), 2001):
            with self.subTest(lines):
                file.write_text(self.lab.conf(totem=NO_LINES | lines | {'downcheck': number}))
                card = wait_until(lambda mark=f'to "{number}"': mark in (
                    found := findings(self.exporters[1])).get('restart_changes', '') and found,
                    case.READ_SECONDS, 'the edit is found')
                self.assertEqual('will_not_start' in card, self.lab.run(1, 'corosync', '-t') is None, card)
                self.assertEqual('totem.crypto_' in card['restart_changes'], encrypts == HAS_CLEAR_TEXT, card)
                self.assertEqual('not_encrypted' in card, HAS_CLEAR_TEXT, card)

    def answer(self, installed=None):
        """Of --strict --local. `installed` stands for another package: its features, as `corosync -v` lists them."""
        if installed:
            (self.home / 'corosync').write_text(
                f'#!/bin/sh\n[ "$1" != -v ] || exec echo "Built-in features: {installed}"\n'
                f'exec {shutil.which("corosync")} "$@"\n')
            (self.home / 'corosync').chmod(0o755)
        path = ('env', f'PATH={self.home}:{os.environ["PATH"]}') if installed else ()
        self.wait_for_script(1, ['--local'], 0, path)
        return self.run_script(1, ['--strict', '--local'], path)

    def assert_note(self, words, installed=None):
        done = self.answer(installed)
        self.assertEqual([line for line in done.stdout.splitlines() if line.startswith('corosync: ')],
                         [NOTE + words, 'corosync: --strict accepts no yes with a note'] if words else [])
        if words:
            self.assertEqual(done.returncode, 3)

    def test_may_stop_notes_only_an_update_that_begins_to_encrypt(self):
        self.start_exporters()
        self.assert_note(None)
        self.assert_note(None, installed='unencrypted udpu')
        self.assert_note(HAS_CLEAR_TEXT and 'the running one does not encrypt', installed='enforce_encryption')

        for lines, words in (({'crypto_hash': 'sha256'}, 'nothing shows that the running one encrypts'), (BOTH, None)):
            self.lab.restart(self.lab.conf(totem=NO_LINES | lines))
            self.assert_note(HAS_CLEAR_TEXT and words, installed='enforce_encryption')


if __name__ == '__main__':
    case.main()
