# SPDX-License-Identifier: Apache-2.0
"""Waits until a condition is true, or checks it repeatedly."""

import time

from stalls import Stopwatch

POLL_SECONDS = 0.05
LONGEST_POLL_SECONDS = 0.25


class TimeLimitMissed(AssertionError):
    """Something took too long, but no value was wrong. A stall of the machine excuses only this (case.py)."""


def wait_until(condition, seconds, what, pause=None):
    """Polls until the condition is true, and returns its value.

    Each try costs CPU time, so the pauses between them get longer, unless `pause` sets them.
    A Stopwatch measures the seconds. The last try begins after them. If the condition raises an AssertionError,
    it is not true yet; if the time runs out, that is the failure. Otherwise, the failure is TimeLimitMissed.
    """
    watch = Stopwatch()
    start = time.monotonic()
    while True:
        failure, complaint = TimeLimitMissed, ''
        is_last = watch.seconds() > seconds
        try:
            value = condition()
            if value:
                return value
        except AssertionError as error:
            failure = TimeLimitMissed if isinstance(error, TimeLimitMissed) else AssertionError
            complaint = f': {error}'
        if is_last and watch.seconds() > seconds:  # a stall may become known only now
            raise failure(f'not true within {seconds:g} s: {what}{complaint}') from None
        growing = max(POLL_SECONDS, (time.monotonic() - start) / 20)
        time.sleep(pause or min(growing, LONGEST_POLL_SECONDS))


def every(interval, seconds):
    """Yields once per interval, for this many seconds. The value is the time since the start."""
    start = time.monotonic()
    ticks = 0
    while (passed := time.monotonic() - start) < seconds:
        yield passed
        ticks += 1
        time.sleep(max(0.0, start + ticks * interval - time.monotonic()))
