# SPDX-License-Identifier: Apache-2.0
"""Measures when this machine had no CPU time for processes that were ready to run, so that time limits
do not fail because of it."""

import functools
import math
import pathlib
import threading
import time

_PRESSURE = pathlib.Path('/proc/pressure/cpu')

# At least this share of the time counts, however busy the machine is.
_LEAST_SHARE = 0.25

_INTERVAL = 0.02

# The tolerances of the tests cover shorter stalls, except for several in a row.
_SHORTEST = 0.02


class Stopwatch:
    """Measures seconds, without those in which a process on this machine had to wait for a CPU, or no process
    ran.

    The kernel reports the waits in /proc/pressure/cpu. Without that file, only the stalls are subtracted.
    """

    def __init__(self):
        self._begin = time.monotonic()
        self._starved = _starved_seconds()
        self._stalls = Stalls()

    def seconds(self):
        passed = time.monotonic() - self._begin
        lost = max(_starved_seconds() - self._starved, self._stalls.seconds())
        return max(_LEAST_SHARE * passed, passed - lost)


def _starved_seconds():
    try:
        return int(_PRESSURE.read_text().split('\n')[0].rpartition('total=')[2]) * 1e-6
    except (OSError, ValueError):
        return 0.0


class Stalls:
    """The times since it was created at which a thread of this process should have run, but did not."""

    def __init__(self):
        _start_heartbeat()
        self._begin = time.time()
        self._end = math.inf

    def stop(self):
        self._end = time.time()

    @property
    def spans(self):
        """[(begin, end)]"""
        return [(begin, end) for begin, end in _stalls if self._begin < end and begin < self._end]

    def __iter__(self):
        return iter(self.spans)

    def seconds(self):
        return stalled(self, self._begin, self._end)


_stalls = []


@functools.cache
def _start_heartbeat():
    threading.Thread(target=_beat, daemon=True).start()


def _beat():
    while True:
        due = time.time() + _INTERVAL
        time.sleep(_INTERVAL)
        woke = time.time()
        if woke - due > _SHORTEST:
            if _stalls and due - _stalls[-1][1] < 2 * _INTERVAL:
                _stalls[-1] = (_stalls[-1][0], woke)
            else:
                _stalls.append((due, woke))


def stalled(spans, begin, end):
    """The seconds between `begin` and `end` in which the machine stalled."""
    return sum(max(0.0, min(end, stop) - max(begin, start)) for start, stop in spans)
