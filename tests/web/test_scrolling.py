#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A reader keeps their place on the status page while the list of events grows."""

import itertools
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
from page_case import PageCase, main
from waiting import wait_until

FOLD = '.timeline summary'
WIDTHS = (1280, 900, 390)  # two columns, one, and a phone
MOST_STEPS = 40  # more than the events above the fold, and than the links before it


class ScrollingTest(PageCase):
    NODES = 2
    CONF = {'quorum': {'two_node': 1}}

    def setUp(self):
        super().setUp()
        self.exporter = self.start_connected_exporter(1, '--corosync.poll-interval=100ms')
        self.repeat(self.add_event, lambda: 'earlier</summary>' in self.exporter.get('/').body, 'the page has a fold')
        for _ in range(4):
            self.add_event()

    def repeat(self, step, is_done, what):
        for _ in range(MOST_STEPS):
            if is_done():
                return
            step()
        self.fail(f'not true after {MOST_STEPS} steps: {what}')

    def add_event(self):
        def reloads():
            return self.exporter.get('/').body.count('reloaded its configuration')
        before = reloads()
        self.lab.reload(self.lab.conf())
        wait_until(lambda: reloads() > before, case.READ_SECONDS, 'the reload is an event')

    def top_of(self, selector):
        """In the window, once the browser has drawn the page."""
        return self.browser.evaluate(f'''new Promise(done => requestAnimationFrame(() => requestAnimationFrame(
            () => done(document.querySelector("{selector}").getBoundingClientRect().top))))''')

    def scroll(self, selector, top):
        self.browser.evaluate(f'scrollBy(0, {self.top_of(selector) - top})')
        self.assertAlmostEqual(self.top_of(selector), top, delta=1)

    def open_at_the_fold(self, width):
        """The window ends in the card "Configuration", which is the last one below the events."""
        self.open(self.exporter, width=width)
        height = round(self.top_of('.configuration') - self.top_of(FOLD)) + 100
        self.open(self.exporter, width=width, height=height)
        self.scroll(FOLD, 40)

    def unfold(self, by):
        if by == 'click':
            self.browser.click(FOLD)
        else:
            self.repeat(lambda: self.browser.press('Tab'), lambda: self.browser.count(f'{FOLD}:focus'),
                        'the fold has the focus')
            self.scroll(FOLD, 40)
            self.browser.press(by)
        self.assertEqual(self.browser.count('.timeline details[open]'), 1)

    def test_earlier_events_unfold_below_their_line(self):
        for width, by in itertools.product(WIDTHS, ('click', 'Enter', 'Space')):
            with self.subTest(width=width, by=by):
                self.open_at_the_fold(width)
                self.unfold(by)
                self.assertAlmostEqual(self.top_of(FOLD), 40, delta=1)
                self.assert_no_fault()

    def test_a_reader_of_the_configuration_stays_there_when_events_arrive(self):
        """The fold keeps the focus while they scroll on."""
        for width, by in itertools.product((WIDTHS[0], WIDTHS[-1]), ('click', 'Enter')):
            with self.subTest(width=width, by=by):
                self.open_at_the_fold(width)
                self.unfold(by)
                self.browser.evaluate('scrollTo(0, document.body.scrollHeight)')
                place, events = self.top_of('.configuration'), self.browser.count('.timeline li')
                self.add_event()
                self.wait_for_page(lambda before=events: self.browser.count('.timeline li') > before, 'has the event')
                self.assertAlmostEqual(self.top_of('.configuration'), place, delta=1)


if __name__ == '__main__':
    main()
