# SPDX-License-Identifier: Apache-2.0
"""Runs corosync-quorumtool on a node, with a short timeout, and records its output."""

import dataclasses
import subprocess
import threading
import time

from lab import Status

# If corosync-quorumtool takes longer, it counts as not answered.
PATIENCE_SECONDS = 2


@dataclasses.dataclass(frozen=True)
class Look:
    begin: float  # of time.time()
    end: float
    status: Status | None  # None if there was no answer

    @property
    def answered(self):
        return self.status is not None

    @staticmethod
    def at(cluster, node):
        begin = time.time()
        # Its exit status reports quorum, so only the output shows whether corosync answered.
        said = subprocess.run(
            cluster.command(node, 'timeout', PATIENCE_SECONDS, 'corosync-quorumtool', '-s', '-i'),
            capture_output=True, text=True, check=False).stdout
        return Look(begin, time.time(), Status.of(said) if 'Quorate:' in said else None)


class Looker:
    """Runs it repeatedly, on a separate thread."""

    def __init__(self, cluster, node, interval):
        self._cluster, self._node, self._interval = cluster, node, interval
        self.looks = []
        self._stop = threading.Event()
        self._thread = threading.Thread(target=self._run, daemon=True)
        self._thread.start()

    def stop(self):
        self._stop.set()
        self._thread.join()

    def _run(self):
        while not self._stop.wait(self._interval):
            self.looks.append(Look.at(self._cluster, self._node))
