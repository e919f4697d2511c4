# SPDX-License-Identifier: Apache-2.0
"""Waits until a condition is true, or checks it repeatedly."""

import contextlib
import subprocess
import time

from stalls import Stopwatch

# Enough for any change of a cluster. If a node stops just after a ring was formed and restarts at once, it returns
# after 17 s.
RETURN_SECONDS = 20

# The longest time until the exporter has read everything. It postpones readings while corosync is busy, and
# repeats them after 30 s if /dev/shm was full.
READ_SECONDS = 40

# A command that needs longer hangs.
COMMAND_SECONDS = 60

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


def run(command):
    """Runs a command to its end, and returns its subprocess.CompletedProcess. A Stopwatch decides whether it hangs."""
    watch = Stopwatch()
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as process:
        while watch.seconds() < COMMAND_SECONDS:
            with contextlib.suppress(subprocess.TimeoutExpired):
                output = process.communicate(timeout=1)
                return subprocess.CompletedProcess(command, process.returncode, *output)
        process.kill()
    raise subprocess.TimeoutExpired(command, COMMAND_SECONDS)


def every(interval, seconds):
    """Yields once per interval, for this many seconds. The value is the time since the start."""
    start = time.monotonic()
    ticks = 0
    while (passed := time.monotonic() - start) < seconds:
        yield passed
        ticks += 1
        time.sleep(max(0.0, start + ticks * interval - time.monotonic()))
