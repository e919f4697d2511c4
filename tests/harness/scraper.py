# SPDX-License-Identifier: Apache-2.0
"""Scrapes an exporter at a fixed interval, on a separate thread."""

import dataclasses
import threading
import time

from exporter import TRY_SECONDS


@dataclasses.dataclass(frozen=True)
class Scrape:
    begin: float
    end: float
    text: str | None  # None if the scrape failed
    error: str = ''
    excused: bool = False  # the test prevented the exporter from answering
    waited: float = 0.0  # see Exporter.waited_seconds(), after the scrape

    @property
    def seconds(self):
        return self.end - self.begin


class Scraper:
    def __init__(self, exporter, interval):
        self._exporter = exporter
        self._interval = interval
        self._scrapes = []
        self._stop = threading.Event()
        # Set it while the exporter cannot accept connections.
        self.excused = False
        self.newest = 0.0  # when the newest scrape began
        self._thread = threading.Thread(target=self._run, daemon=True)
        self._thread.start()

    def stop(self):
        self._stop.set()
        self._thread.join()

    def take(self, before):
        """Removes and returns the scrapes that ended before that time."""
        scrapes = self._scrapes
        count = sum(scrape.end < before for scrape in scrapes)
        taken, self._scrapes[:count] = scrapes[:count], []
        return taken

    def _run(self):
        due = time.monotonic()
        while not self._stop.wait(max(0.0, due - time.monotonic())):
            due = max(due + self._interval, time.monotonic())
            excused = self.excused
            begin = time.time()
            text, error = None, ''
            try:
                answer = self._exporter.get('/metrics', timeout=TRY_SECONDS)
                if answer.status == 200:
                    text = answer.body
                else:
                    error = f'answered {answer.status}'
            except Exception as failure:
                error = repr(failure)
            self._scrapes.append(Scrape(begin, time.time(), text, error, excused or self.excused,
                                        self._exporter.waited_seconds()))
            self.newest = begin
