# SPDX-License-Identifier: Apache-2.0
"""Reads from corosync's log which notifications it sent to each subscriber.

The log must have debug messages of QUORUM and QB. These lines of QUORUM matter:

    Sync members[2]: 1 2                       a sync begins; no notification yet
    Sync joined[1]: 2
    sending nodelist notification to (nil)     the sync has ended; all subscribers get the members
    This node is within the [non-]primary component and will [NOT] provide ...
    sending quorum notification to (nil)       all subscribers get the verdict, even if it is the same
    got trackstart request on 0x...            a new subscriber; it first gets the present state

If another sync interrupts a sync, there is no notification. QB's lines have the process id of a client.

libqb drops a line while another thread logs, as knet's do. Most lines are about the connections of tools, which the
judge ignores. So a connection without its first line belongs to nobody; if it was an exporter's, the judge complains.
"""

import collections
import dataclasses
import re

from lab import LogLine

_OF_USE = (b' [QUORUM] ', b' [MAIN  ] ', b' IPC credentials authenticated ')


@dataclasses.dataclass(frozen=True)
class Told:
    """One notification: of a membership, or of a verdict."""

    time: float
    ring: tuple | None = None  # (life, sync): replaces the ring id, which is not in the log
    members: tuple = ()
    joined: tuple = ()
    left: tuple = ()
    quorate: bool | None = None


@dataclasses.dataclass
class Subscriber:
    """A connection that subscribed. The first two notifications are the state at that time."""

    pid: int | None
    life: int  # the number of this corosync process on the node, from 0
    told: list = dataclasses.field(default_factory=list)
    # When its process made more connections: the first for votequorum, the second for readings. By then,
    # it had processed the first notifications of this one.
    returns: list = dataclasses.field(default_factory=list)
    gone: float | None = None  # when corosync noticed its end; None if corosync ended first


class Log:
    """The log of one node. read() reads what is new."""

    def __init__(self, file):
        self._file = file
        self._position = 0
        self.life = -1
        self.subscribers = []
        self.syncs = []  # [begin, end or None]: meanwhile, only votequorum answers
        self._client = None  # the pid of the newest one
        self._connections = {}

    def read(self):
        with open(self._file, 'rb') as file:
            file.seek(self._position)
            data = file.read()
        whole = data[:data.rfind(b'\n') + 1]
        self._position += len(whole)
        for text in whole.splitlines():
            if any(word in text for word in _OF_USE):
                # A corosync that was killed may leave a partial line before the next one's first line.
                if line := LogLine.of(text.decode(errors='replace')):
                    self.take(line)

    def take(self, line):
        text = line.text
        if line.subsystem == 'QB':
            self._client = int(re.search(r'/qb-\d+-(\d+)-', text)[1])
            for subscriber in self._tracking.values():
                if subscriber.pid == self._client:
                    subscriber.returns.append(line.time)
        elif re.fullmatch('Corosync Cluster Engine .* starting up', text):
            self._begin_life(line.time)
        elif text.startswith('Completed service synchronization'):
            self._end_sync(line.time)
        elif match := re.match(r'Sync (members|joined|left)\[\d+\]: (.*)', text):
            self._take_sync(line.time, match[1], tuple(map(int, match[2].split())))
        elif text.startswith('This node is within the '):
            self._quorate = 'non-primary' not in text
        elif match := re.match(r'lib_init_fn: conn=(\w+)', text):
            self._connections[match[1]] = Subscriber(self._client, self.life)
        elif match := re.match(r'got trackstart request on (\w+)', text):
            self._tracking[match[1]] = self._connections[match[1]]
            self.subscribers.append(self._connections[match[1]])
        elif match := re.match(r'got trackstop request on (\w+)', text):
            self._tracking.pop(match[1], None)
        elif match := re.match(r'lib_exit_fn: conn=(\w+)', text):
            self._connections[match[1]].gone = line.time
            del self._connections[match[1]]
            self._tracking.pop(match[1], None)
        elif match := re.match(r'sending (nodelist|quorum) notification to (\S+),', text):
            self._take_notification(line.time, *match.groups())

    def _begin_life(self, time):
        self._end_sync(time)
        self.life += 1
        self._sync = 0
        self._quorate = False
        self._connections = collections.defaultdict(lambda: Subscriber(None, self.life))
        self._tracking = {}
        self._change = {'members': (), 'joined': (), 'left': ()}

    def _take_sync(self, time, what, nodes):
        if what == 'members':
            self._sync += 1
            self._change = {'members': (), 'joined': (), 'left': ()}
            if not self.syncs or self.syncs[-1][1] is not None:
                self.syncs.append([time, None])
        self._change[what] = nodes

    def _end_sync(self, time):
        if self.syncs and self.syncs[-1][1] is None:
            self.syncs[-1][1] = time

    def _take_notification(self, time, kind, whom):
        told = Told(time, quorate=self._quorate)
        if kind == 'nodelist':
            # A new subscriber gets the members, but not who joined or left.
            change = self._change if whom == '(nil)' else {'members': self._change['members']}
            told = Told(time, ring=(self.life, self._sync), **change)
        whose = self._tracking.values() if whom == '(nil)' else [self._connections[whom]]
        for subscriber in whose:
            subscriber.told.append(told)
