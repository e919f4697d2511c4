# SPDX-License-Identifier: Apache-2.0
"""A cluster with a browser in its first node."""

import json
import pathlib

import browser
import case
from waiting import wait_until

SCREENSHOTS = pathlib.Path(__file__).resolve().parents[2] / 'build' / 'screenshots'

# The page sends a request every 2 s, and then shows the changes. On a busy machine, this takes longer.
FOLLOW_SECONDS = 8
HOSTILE = '<img src=x onerror=alert(1)>'


class PageCase(case.ClusterCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        SCREENSHOTS.mkdir(parents=True, exist_ok=True)
        cls.browser = browser.Browser(cls.lab, 1)
        cls.addClassCleanup(cls.browser.close)

    def open(self, exporter, **how):
        self.browser.open(f'http://127.0.0.1:{exporter.port}/', **how)

    def verdict(self):
        return self.browser.text('h1').upper()

    def wait_for_page(self, condition, what, seconds=FOLLOW_SECONDS):
        return wait_until(condition, seconds, f'the page: {what}')

    def wait_for_verdict(self, exporter, verdict, seconds=case.NOTICE_SECONDS):
        """Waits until the exporter's JSON has this verdict, and then until the page shows it."""
        wait_until(lambda: exporter.status()['verdict'] == verdict, seconds,
                   f'the verdict in the JSON is {verdict}')
        words = verdict.upper().replace('_', ' ')
        self.wait_for_page(lambda: self.verdict() == words, f'shows {words}')

    def shot(self, name, whole=True):
        """Takes a screenshot, and checks that no content is wider than its card."""
        self.browser.screenshot(SCREENSHOTS / f'{name}.png', whole)
        self.assertEqual(self.browser.evaluate('''[...document.querySelectorAll(".card")]
            .filter((card) => card.scrollWidth > card.clientWidth).map((card) => card.className)'''), [])

    def assert_whole_words(self, selector, may_break=None):
        """Each word in these elements must be in sight, and in one line unless it is wider than a line.

        `may_break` is a long word of the user's, which must only be in sight."""
        faults = self.browser.evaluate(f'''(() => {{
            const elements = document.querySelectorAll({json.dumps(selector)});
            const faults = elements.length ? [] : ["there is no such element"];
            for (const element of elements) {{
                let block = element;
                while (getComputedStyle(block).display === "inline") block = block.parentElement;
                const {{paddingLeft, paddingRight, textIndent}} = getComputedStyle(block);
                const room = block.clientWidth - [paddingLeft, paddingRight, textIndent]
                    .reduce((sum, length) => sum + parseFloat(length), 0);
                const edge = Math.min(block.getBoundingClientRect().right, innerWidth);
                const texts = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
                while (texts.nextNode()) {{
                    for (const {{0: word, index}} of texts.currentNode.data.matchAll(/\\S+/g)) {{
                        const range = new Range();
                        range.setStart(texts.currentNode, index);
                        range.setEnd(texts.currentNode, index + word.length);
                        const parts = [...range.getClientRects()];
                        const width = parts.reduce((sum, part) => sum + part.width, 0);
                        // The padding of a command takes a few pixels.
                        if (parts.length > 1 && width < room - 8) faults.push(`broken: ${{word}}`);
                        if (parts.some((part) => part.right > edge + 1)) faults.push(`cut off: ${{word}}`);
                    }}
                }}
            }}
            return faults;
        }})()''')
        self.assertEqual([fault for fault in faults if not fault.startswith(f'broken: {may_break}')], [])

    def not_found(self, selector):
        """The texts of these elements that the browser's search misses."""
        return self.browser.evaluate(f'''[...document.querySelectorAll({json.dumps(selector)})]
            .map((element) => element.innerText)
            .filter((text) => (getSelection().removeAllRanges(), !window.find(text)))''')

    def assert_no_fault(self):
        self.assertEqual(self.browser.faults(), [])


def main(*tools):
    if reason := browser.reason_to_skip():
        case.skip(reason)
    case.main(*tools)
