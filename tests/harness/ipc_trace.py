# SPDX-License-Identifier: Apache-2.0
"""Measures how long a process's requests to corosync take, from the trace that ipc_trace.cpp writes."""

import dataclasses
import time

import exporter

# {the event that begins a wait: the events that end it}
_BEGINS = {'asks': ('answered', 'shuts'), 'connects': ('connected',)}
_ENDS = {end: begin for begin, ends in _BEGINS.items() for end in ends}


@dataclasses.dataclass(frozen=True)
class Wait:
    begin: float  # of time.monotonic()
    end: float

    @property
    def seconds(self):
        return self.end - self.begin


class IpcTrace:
    """The trace of one process. It can be read while the process runs, and afterwards."""

    def __init__(self, file):
        self._file = file

    @staticmethod
    def library():
        return exporter.built('libipc_trace.so')

    def prefix(self):
        """The prefix for a command line that makes the process write the trace."""
        return exporter.preload('libipc_trace.so', IPC_TRACE=self._file)

    def requests(self):
        """A Wait for each request: until its answer, until it was cancelled, or until now."""
        return self._waits('asks')

    def connections(self):
        """A Wait for each attempt to connect. These cannot be cancelled."""
        return self._waits('connects')

    def _waits(self, kind):
        begun, waits = {}, []
        for line in self._file.read_text().splitlines():
            seconds, what, whom = line.split()
            if what == kind:
                begun[whom] = float(seconds)
            elif _ENDS.get(what) == kind and whom in begun:
                waits.append(Wait(begun.pop(whom), float(seconds)))
        now = time.monotonic()
        return waits + [Wait(begin, now) for begin in begun.values()]


def longest(waits):
    """The longest wait in seconds, or 0 if there was none."""
    return max((wait.seconds for wait in waits), default=0.0)
