# SPDX-License-Identifier: Apache-2.0
"""Compares an exporter's pages with the notifications in corosync's log, and with the output of
corosync-quorumtool at the same time.

At each moment, the log allows several states of an exporter: it may not have processed the newest
notifications yet, or will never see them because its connection has just ended. The judge keeps all
possible states (Standing), updates them for each page, and drops those that contradict the page. If none
remains, the page is wrong.
"""

import dataclasses
import math

from stalls import stalled

# A page must show a notification after this time at the latest, even on a busy machine. Stalls of the
# machine add to it. If corosync is killed, only notifications from this time before may be lost: libqb
# drops those that the exporter has not read.
LATE_SECONDS = 1.0

# Corosync's timestamps have steps of 4 ms, and may be one step too early.
STAMP_SECONDS = 0.01

# The tolerance for the length of each quorum loss, in addition to stalls and the time in which the exporter
# waited for a CPU: the log and the exporter record its begin and end at slightly different times.
LOSS_SECONDS = 0.05

# If corosync answered a tool this shortly before a page, it must count as up on the page.
LOOKED_SECONDS = 0.5

# The exporter cancels a request after this time.
CALL_LIMIT_SECONDS = 0.25


@dataclasses.dataclass(frozen=True)
class Span:
    """The earliest and the latest time at which something may have happened."""

    begin: float
    end: float


@dataclasses.dataclass
class Fate:
    """The faults of one node."""

    deaths: list = dataclasses.field(default_factory=list)  # a Span for the end of each corosync
    freezes: list = dataclasses.field(default_factory=list)  # [frozen, thawed or None], both Spans
    # [begin, end or None]: in this time, the exporter may have been unable to connect, because it had
    # no free descriptors or shared memory
    starved: list = dataclasses.field(default_factory=list)


@dataclasses.dataclass(frozen=True)
class Settings:
    """The values of the exporter's flags, in seconds."""

    stale_after: float
    poll_interval: float


@dataclasses.dataclass
class Said:
    """The values of a page that the judge checks."""

    begin: float  # of the scrape
    end: float
    up: bool
    quorate: bool | None
    members: int | None
    is_member: dict  # {node: value} of each node on the page
    is_named: bool  # the exporter has read corosync's map, so all nodes are on the page
    quorum_changes: int
    quorum_losses: int
    membership_changes: int
    lost_seconds: float
    joins: dict
    leaves: dict
    syncing: bool = False
    waited: float = 0.0  # see Exporter.waited_seconds(), after the scrape

    @staticmethod
    def by(page, begin, end, waited):
        def by_node(family):
            return {int(dict(labels)['node_id']): value
                    for labels, value in page.series(family).items()}
        up = page.value('corosync_up') == 1
        quorate = page.find('corosync_quorate')
        return Said(
            begin, end, up, None if quorate is None else bool(quorate),
            page.find('corosync_members'), by_node('corosync_node_member'),
            page.find('corosync_exporter_source_up', source='cmap') == 1,
            page.value('corosync_quorum_changes_total'),
            page.value('corosync_quorum_losses_total'),
            page.value('corosync_membership_changes_total'),
            page.value('corosync_quorum_lost_seconds_total'),
            by_node('corosync_node_joins_total'), by_node('corosync_node_leaves_total'),
            page.find('corosync_sync_in_progress') == 1, waited)


@dataclasses.dataclass(frozen=True)
class Tally:
    """The values that an exporter must have counted."""

    quorum_changes: int = 0
    quorum_losses: int = 0
    membership_changes: int = 0
    joined: tuple = ()  # the node of each join, so the same node may appear several times
    left: tuple = ()
    # The seconds without quorum, without a loss that still lasts; a range if the time is not exact.
    lost: Span = Span(0, 0)
    timed: int = 0  # the losses in it since the last page with an exact value
    waited: float = 0.0  # Said.waited before that page
    lost_since: Span | None = None
    # The newest notifications
    ring: tuple | None = None
    members: tuple = ()
    quorate: bool | None = None

    def after(self, told, when=None):
        """The tally after this notification. It counts from `when`, by default when corosync sent it."""
        if told.ring is not None:
            return dataclasses.replace(
                self, ring=told.ring, members=told.members,
                joined=tuple(sorted(self.joined + told.joined)),
                left=tuple(sorted(self.left + told.left)),
                membership_changes=self.membership_changes + (self.ring not in (None, told.ring)))
        when = when or Span(told.time, told.time)
        changed = self.quorate not in (None, told.quorate)
        tally = dataclasses.replace(
            self, quorate=told.quorate, quorum_changes=self.quorum_changes + changed,
            quorum_losses=self.quorum_losses + (changed and not told.quorate))
        if told.quorate:
            return tally.until(when)
        return dataclasses.replace(tally, lost_since=self.lost_since or when)

    def until(self, when):
        """The tally if a loss that still lasts ends at `when`."""
        if not self.lost_since:
            return self
        since = self.lost_since
        return dataclasses.replace(
            self, lost_since=None, timed=self.timed + 1,
            lost=Span(self.lost.begin + max(0, when.begin - since.end),
                      self.lost.end + max(0, when.end - since.begin)))


@dataclasses.dataclass(frozen=True)
class Standing:
    """A possible state of the exporter."""

    connection: int = -1  # the index of the newest connection that it had, or missed
    connected: bool = False
    heard: int = 0  # the number of notifications that it has processed on it
    tally: Tally = Tally()


class Judge:
    """Judges the pages of one exporter process, from its start to its end."""

    def __init__(self, pid, log, fate, settings, stalls=()):
        self._pid = pid
        self._log = log
        self._fate = fate
        self._settings = settings
        self._stalls = stalls  # see stalls.py
        self._possible = [Standing()]
        self._waited = 0.0  # Said.waited of the last page

    def hold(self, said, looks=()):
        """Returns a list of what is wrong with the page. Call it for all pages, in the order of time.

        `looks` are the answers of corosync-quorumtool on the node, in order; see look.py.
        """
        self._looks = looks
        self._connections = [
            subscriber for subscriber in self._log.subscribers
            if subscriber.pid == self._pid and len(subscriber.told) >= 2]
        self._deaf = self._deaf_spans()
        reachable = self._reachable(said)
        complaints = [(self._complaints(standing, said), standing) for standing in reachable]
        if not complaints:
            return ['the log allows no state of the exporter at this time; the states before were: '
                    f'{self._possible}']
        # Report the differences from the most similar state.
        wrong, _ = min(complaints,
                       key=lambda each: (len(each[0]), each[1].connected != said.up))
        self._possible = [_anchored(standing, said.lost_seconds, self._waited)
                          for wrong, standing in complaints if not wrong] or reachable
        self._waited = said.waited
        return wrong

    # --- possible states ---

    def _reachable(self, said):
        reached, new = [], list(self._possible)
        while new:
            standing = new.pop()
            if standing not in reached:
                reached.append(standing)
                new.extend(self._successors(standing, said))
        return [standing for standing in reached if self._can_last(standing, said)]

    def _successors(self, standing, said):
        number = standing.connection
        if standing.connected:
            connection = self._connections[number]
            if standing.heard < len(connection.told):
                told = connection.told[standing.heard]
                if told.time <= said.end + STAMP_SECONDS:
                    heard = Span(told.time, told.time + self._stalled(told.time))
                    yield dataclasses.replace(standing, heard=standing.heard + 1,
                                              tally=standing.tally.after(told, heard))
            for end in self._ends(connection):
                if end.begin <= said.end and all(
                        self._by(told.time) >= end.begin
                        for told in connection.told[standing.heard:]):
                    tally = standing.tally.until(self._seen_until(end))
                    yield Standing(number, False, 0, tally)
        elif number + 1 < len(self._connections):
            connection = self._connections[number + 1]
            begin = self._begin(connection)
            if begin.begin <= said.end + STAMP_SECONDS:
                tally = standing.tally.after(connection.told[0]).after(connection.told[1], begin)
                yield Standing(number + 1, True, 2, tally)
                if self._may_be_incomplete(connection):
                    yield Standing(number + 1, False, 0, standing.tally)

    def _can_last(self, standing, said):
        """Whether a page of that time may still show this state."""
        number = standing.connection
        if standing.connected:
            connection = self._connections[number]
            return (all(self._by(told.time) >= said.begin
                        for told in connection.told[standing.heard:])
                    and said.begin <= self._by(self._over_by(connection)))
        return (number + 1 == len(self._connections)
                or self._by(self._begin(self._connections[number + 1]).end) >= said.begin)

    def _begin(self, connection):
        """When the exporter processed the first notifications of the connection.

        Before that, it also subscribes to votequorum. This may hang while corosync is frozen.
        """
        told = connection.told[1].time
        if len(connection.returns) > 1:
            return Span(told, connection.returns[1])
        for frozen, thawed in self._fate.freezes:
            end = thawed.end if thawed else math.inf
            if frozen.begin <= self._by(told) and told <= end:
                return Span(told, self._by(end))
        return Span(told, told + self._stalled(told))

    def _by(self, moment):
        """The latest time at which the page may not show yet what happened at `moment`."""
        return moment + LATE_SECONDS + self._stalled(moment)

    def _stalled(self, moment):
        """The seconds that stalls of the machine add to LATE_SECONDS."""
        late = 0
        while (more := stalled(self._stalls, moment, moment + LATE_SECONDS + late)) > late:
            late = more
        return late

    def _may_be_incomplete(self, connection):
        """Whether the connection may have ended before the exporter had completed it."""
        over = self._over_by(connection)
        return over <= self._by(self._begin(connection).end) or (
            connection.gone is not None and self._is_starved(connection.gone))

    def _ends(self, connection):
        """The possible times at which the exporter noticed the end of the connection, as Spans.

        The exporter itself ends a connection only if it cannot complete it, never because corosync is
        silent, or because descriptors or shared memory run out later.
        """
        died, gone = self._death(connection), connection.gone
        if died and gone is None:
            yield died
        elif died and died.begin <= gone:
            yield Span(died.begin, gone)

    def _over_by(self, connection):
        """The latest time at which the connection ended."""
        if connection.gone is not None:
            return connection.gone
        died = self._death(connection)
        return died.end if died else math.inf

    def _death(self, connection):
        deaths = self._fate.deaths
        return deaths[connection.life] if connection.life < len(deaths) else None

    def _is_starved(self, moment):
        return any(begin - LATE_SECONDS <= moment <= (end or math.inf) + LATE_SECONDS
                   for begin, end in self._fate.starved)

    # --- silence ---

    def _deaf_spans(self):
        """The times in which corosync may not have answered: frozen, in a sync, or not scheduled."""
        spans = [Span(begin, end or math.inf) for begin, end in self._log.syncs]
        for frozen, thawed in self._fate.freezes:
            spans.append(Span(frozen.begin, thawed.end if thawed else math.inf))
        spans.extend(Span(begin, end) for begin, end in self._stalls if end - begin > LATE_SECONDS)
        # An exporter that connected while it was starved may lack the connections for its requests. So
        # may one that cancelled a request in that time, because this also ends the request's connection.
        waited = [span for span in spans if span.end - span.begin > CALL_LIMIT_SECONDS]
        for begin, end in self._fate.starved:
            end = end + self._settings.poll_interval if end else math.inf
            since = [connection.told[0].time for connection in self._connections]
            since += [max(begin, span.begin) for span in waited if span.end >= begin]
            spans.extend(Span(moment, end) for moment in since if begin <= moment <= end)
        merged = []
        for span in sorted(spans, key=lambda span: span.begin):
            # If the time between two of them is short, corosync may not have answered then, either.
            if merged and span.begin <= merged[-1].end + LATE_SECONDS:
                merged[-1] = Span(merged[-1].begin, max(merged[-1].end, span.end))
            else:
                merged.append(span)
        return merged

    def _has_to_be_up(self, standing, said):
        """Whether corosync must have answered the exporter within --corosync.stale-after."""
        last_word = self._settings.stale_after - self._settings.poll_interval - LATE_SECONDS
        return all(
            said.end < deaf.begin + last_word or said.begin > self._by(deaf.end)
            or deaf.end - deaf.begin < last_word
            for deaf in self._deaf)

    def _is_denied(self, said):
        """Whether corosync answered a tool just before, and had not just been thawed."""
        if self._is_starved(said.begin):
            return False  # the exporter may have no descriptor or shared memory for a request
        return any(
            look.answered and look.end <= said.begin <= look.end + LOOKED_SECONDS
            and not any(frozen.begin <= look.end and (thawed is None
                                                      or look.begin < self._by(thawed.end))
                        for frozen, thawed in self._fate.freezes)
            for look in self._looks)

    def _seen_by_looks(self, said):
        """The output of corosync-quorumtool if it was the same before and after the page, else None."""
        for before, after in zip(self._looks, self._looks[1:]):
            if (before.end <= said.begin and said.end <= after.begin
                    and before.answered and before.status == after.status
                    and self._by(before.end) <= said.begin
                    and not any(before.begin - LATE_SECONDS <= told.time <= after.end
                                for connection in self._log.subscribers
                                for told in connection.told)):
                return before.status
        return None

    def _has_to_be_down(self, said):
        """Whether corosync has been frozen for longer than --corosync.stale-after."""
        return any(
            self._by(frozen.end + self._settings.stale_after) < said.begin
            and (thawed is None or said.end < thawed.begin)
            for frozen, thawed in self._fate.freezes)

    def _seen_until(self, when):
        """Until when the exporter counts a loss. If corosync is silent, it stops when the state is stale."""
        begin, end = when.begin, when.end
        for deaf in self._deaf:
            if deaf.begin <= begin <= deaf.end + LATE_SECONDS:
                last_word = deaf.begin - self._settings.poll_interval - LATE_SECONDS
                begin = min(begin, last_word + self._settings.stale_after)
        for frozen, thawed in self._fate.freezes:
            if frozen.end <= end and (thawed is None or end < thawed.begin):
                end = min(end, frozen.end + self._settings.stale_after + LATE_SECONDS)
        return Span(begin, max(begin, end))

    # --- the page ---

    def _complaints(self, standing, said):
        tally = standing.tally
        wrong = []

        def compare(what, page, log):
            if page != log:
                wrong.append(f'{what}: the page says {page}, the log {log}')

        if not standing.connected:
            compare('corosync_up', said.up, False)
        elif said.up:
            if self._has_to_be_down(said):
                wrong.append('corosync_up is 1, but corosync has been frozen for longer than '
                             '--corosync.stale-after')
            compare('corosync_quorate', said.quorate, tally.quorate)
            compare('corosync_members', said.members, len(tally.members))
            for node, is_member in said.is_member.items():
                compare(f'corosync_node_member of node {node}', is_member, node in tally.members)
            if said.is_named:
                compare('members without corosync_node_member',
                        set(tally.members) - set(said.is_member), set())
        elif self._has_to_be_up(standing, said):
            wrong.append('corosync_up is 0, but corosync must have answered')
        elif self._is_denied(said):
            wrong.append('corosync_up is 0, but corosync answered corosync-quorumtool')
        if said.up and not said.syncing and (seen := self._seen_by_looks(said)):
            for what, page, tool in (('corosync_quorate', said.quorate, seen.quorate),
                                     ('corosync_members', said.members, seen.members)):
                if page != tool:
                    wrong.append(f'{what}: the page says {page}, corosync-quorumtool {tool}')
        if not said.up:
            compare('corosync_quorate while unknown', said.quorate, None)
            compare('corosync_members while unknown', said.members, None)
            compare('corosync_node_member while unknown', said.is_member, {})
        compare('corosync_quorum_changes_total', said.quorum_changes, tally.quorum_changes)
        compare('corosync_quorum_losses_total', said.quorum_losses, tally.quorum_losses)
        compare('corosync_membership_changes_total', said.membership_changes,
                tally.membership_changes)
        for family, counts, nodes in (('corosync_node_joins_total', said.joins, tally.joined),
                                      ('corosync_node_leaves_total', said.leaves, tally.left)):
            for node, count in counts.items():
                compare(f'{family} of node {node}', count, nodes.count(node))
            # A node has no series until the exporter has read its name.
            if said.is_named:
                compare(f'nodes without {family}', {*tally.members, *nodes} - set(counts), set())
        lost = tally.until(self._seen_until(Span(said.begin, said.end)))
        slack = lost.timed * LOSS_SECONDS
        if lost.timed:
            slack += said.waited - lost.waited
        if not lost.lost.begin - slack <= said.lost_seconds <= lost.lost.end + slack:
            wrong.append(
                f'corosync_quorum_lost_seconds_total: the page says {said.lost_seconds:.3f}, the '
                f'log {lost.lost.begin:.3f} to {lost.lost.end:.3f}, {lost.timed} losses since the '
                'last exact value')
        return wrong


def _anchored(standing, lost_seconds, waited):
    """The state after a correct page. If no loss lasts, the time without quorum on the page is exact, and
    the judge continues from it.

    Otherwise, the tolerances of all losses would add up.
    """
    tally = standing.tally
    if tally.lost_since:
        return standing
    tally = dataclasses.replace(tally, lost=Span(lost_seconds, lost_seconds), timed=0,
                                waited=waited)
    return dataclasses.replace(standing, tally=tally)
