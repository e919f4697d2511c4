#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The card "Configuration" of the status page in a real browser."""

import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

from page_case import PageCase, main


class ConfigurationCardTest(PageCase):
    NODES = 2
    CONF = {'quorum': {'two_node': 1}}

    def is_above_the_nodes(self):
        return self.browser.evaluate(
            'document.querySelector(".configuration").offsetTop < document.querySelector(".nodes").offsetTop')

    def test_commands_break_only_at_blanks(self):
        edited = self.work / 'edited.conf'
        edited.write_text(self.lab.conf(totem={'token': 5000}))
        self.open(self.start_connected_exporter(1, f'--corosync.config-file={edited}'), width=620)
        self.wait_for_page(lambda: 'corosync-cfgtool -R' in self.browser.text('.configuration'), 'advises a reload')
        for width in range(620, 319, -10):  # so the lines end at many places
            self.browser.evaluate(f'document.body.style.width = "{width}px"')
            self.assert_whole_words('.configuration p', may_break=edited)
        self.shot('configuration-commands')
        self.assertEqual(self.not_found('.configuration p'), [])

    def test_it_is_quiet_with_advice_and_moves_up_with_a_warning(self):
        exporter = self.start_connected_exporter(1, '--corosync.poll-interval=1s', '--config.ignore-check=even_votes')
        self.open(exporter)
        self.assertIn('The 2 nodes have one link', self.browser.text('.configuration'))
        self.assertFalse(self.is_above_the_nodes())
        self.shot('configuration-advice')
        self.browser.follow('.configuration a[href$=single_link]')
        self.assertEqual(self.browser.text(':target'), 'single_link')
        self.open(exporter)

        self.lab.reload(self.lab.conf(device={'votes': 1, 'net': {'host': 'node2'}}))
        self.wait_for_page(lambda: self.browser.count('.configuration li.warning') == 2, 'shows both warnings')
        self.assertIn('Corosync will not start again', self.browser.text('.configuration'))
        self.assertTrue(self.is_above_the_nodes())
        self.shot('configuration-warnings')
        self.assert_no_fault()

        self.open(exporter, width=360, dark=True)
        self.shot('configuration-warnings-narrow')
        self.browser.follow('.configuration a.act')
        self.assertEqual(self.browser.text(':target'), 'CorosyncConfigUnsafe')


if __name__ == '__main__':
    main()
