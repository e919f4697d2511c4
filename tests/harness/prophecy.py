# SPDX-License-Identifier: Apache-2.0
"""Compares the exporters' predictions about a node that will stop with corosync's log afterwards."""

import dataclasses
import json
import time

from exporter import TRY_SECONDS
from judge import LATE_SECONDS

ANSWERS = {200: True, 409: False, 503: None}


@dataclasses.dataclass(frozen=True)
class Prophecy:
    """An exporter's answer to the question whether a node may stop."""

    witness: int  # the node that the exporter runs on
    pid: int  # the exporter's
    stopping: int  # the node that will stop
    may_stop: bool | None  # None: unknown
    begin: float  # time.time() before the request
    end: float  # and after the answer

    @staticmethod
    def of(exporter, stopping):
        """Asks the exporter. None if it has no such member, or does not answer."""
        begin = time.time()
        try:
            answer = exporter.get(f'/api/v1/may-stop?node={stopping}', timeout=TRY_SECONDS)
        except OSError:
            return None
        if answer.status not in ANSWERS:
            return None
        said = json.loads(answer.body).get('may_stop')
        if said is not ANSWERS[answer.status]:
            raise AssertionError(f'status {answer.status} with {answer.body}')
        return Prophecy(exporter.node, exporter.pid, stopping, said, begin, time.time())


def outcome(prophecy, log, votes_changed):
    """Whether the witness was quorate after that node, and only that one, had left.

    None if something else happened in between, so that the log does not show it. `votes_changed` has a
    Span for each manual change of votes: from the change until exporters have read it.
    """
    told = [each for subscriber in log.subscribers if subscriber.pid == prophecy.pid
            for each in subscriber.told]
    before = [each for each in told if each.time < prophecy.begin]
    after = [each for each in told if each.time >= prophecy.begin]
    rings = [each for each in before if each.ring is not None]
    if not rings or prophecy.begin - before[-1].time < LATE_SECONDS:
        return None  # the exporter may not have processed it yet
    if len(after) < 2 or after[0].ring is None or after[1].quorate is None:
        return None
    if set(after[0].members) != set(rings[-1].members) - {prophecy.stopping}:
        return None
    if any(change.end > prophecy.begin and change.begin < after[1].time
           for change in votes_changed):
        return None
    return after[1].quorate
