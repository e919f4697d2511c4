# SPDX-License-Identifier: Apache-2.0
"""Runs Debian's Chromium inside a node of a lab, with the view of an operator."""

import json
import pathlib
import shutil
import subprocess

HERE = pathlib.Path(__file__).resolve().parent


def chromium():
    return shutil.which('chromium')


def reason_to_skip():
    for tool in ('chromium', 'node'):
        if not shutil.which(tool):
            return f'{tool} is not installed'
    if pathlib.Path(chromium()).resolve().name == 'snap':
        return 'chromium is a snap, which has its own namespaces'
    if not (HERE / 'node_modules' / 'playwright-core').exists():
        return f'playwright-core is missing: npm ci --prefix {HERE}'
    return None


class Browser:
    """Shows one page at a time. faults() returns the errors since the last open()."""

    def __init__(self, lab, node):
        self._process = subprocess.Popen(
            lab.command(node, 'node', HERE / 'browser.js', chromium()),
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)

    def close(self):
        self._process.stdin.close()
        self._process.wait(timeout=20)
        self._process.stdout.close()

    def open(self, url, **how):
        self._ask('open', url=url, **how)

    def evaluate(self, expression):
        return self._ask('evaluate', expression=expression)

    def follow(self, selector):
        """Clicks a link, and waits for the page that it leads to."""
        self._ask('follow', selector=selector)

    def click(self, selector):
        """The element must be in view."""
        self._ask('click', selector=selector)

    def press(self, key):
        self._ask('press', key=key)

    def title(self):
        return self._ask('title')

    def text(self, selector='body'):
        """The text as it is displayed, so the style may change it to capitals."""
        return self._ask('text', selector=selector)

    def count(self, selector):
        return self._ask('count', selector=selector)

    def faults(self):
        """Errors in the console, including violations of the Content-Security-Policy, and dialogs."""
        return self._ask('faults')

    def screenshot(self, path, whole):
        """Of the whole page, or only of the visible part."""
        self._ask('screenshot', path=str(path), fullPage=whole)

    def _ask(self, request, **options):
        self._process.stdin.write(json.dumps({'request': request, **options}) + '\n')
        self._process.stdin.flush()
        line = self._process.stdout.readline()
        if not line:
            raise RuntimeError(f'the browser ended at {request}')
        answer = json.loads(line)
        if 'error' in answer:
            raise RuntimeError(f'{request}: {answer["error"]}')
        return answer['result']
