# SPDX-License-Identifier: Apache-2.0
"""Sets the system clock for a single process, by means of put_clock.cpp."""

import struct
import time

import exporter


class PutClock:
    def __init__(self, file):
        self._file = file
        self.put(0)

    def prefix(self):
        """The prefix for a command line that makes the process use this clock."""
        return exporter.preload('libput_clock.so', PUT_CLOCK=self._file)

    def put(self, ahead):
        """Sets the clock to this many seconds ahead of the machine's clock; negative: behind."""
        self.ahead = ahead
        # Do not replace the file: the process has it mapped.
        with open(self._file, 'r+b' if self._file.exists() else 'wb') as file:
            file.write(struct.pack('=q', round(ahead * 1e9)))

    def now(self):
        return time.time() + self.ahead
