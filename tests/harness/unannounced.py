# SPDX-License-Identifier: Apache-2.0
"""Judges what a page says of things that corosync does not announce: whether the membership is settled, by
corosync's log, and the counters of totem and links, by corosync-cmapctl.

The log must have debug messages of TOTEM.
"""

import dataclasses
import math
import time

import health
from judge import LATE_SECONDS
from stalls import stalled

GAUGE = 'corosync_membership_unsettled_seconds'

# A reading leaves out the counters of a link if corosync answers slowly, so some readings in a row may lack them.
_POLLS_FOR_COUNTERS = 5


@dataclasses.dataclass
class Change:
    """From the first join message to the end of the sync."""

    begin: float
    end: float = math.inf


def changes_in(lines):
    """The recovery of a ring can complete the sync of the one before. The new ring then still needs its own."""
    changes = []
    for line in lines:
        is_open = changes and changes[-1].end == math.inf
        if line.text.startswith(('entering GATHER state', 'A new membership')) and not is_open:
            changes.append(Change(line.time))
        elif line.text.startswith('Completed service synchronization') and is_open:
            changes[-1].end = line.time
    return changes


@dataclasses.dataclass(frozen=True)
class Count:
    """The counters that corosync-cmapctl has listed between two times: {(family, labels): value}."""

    begin: float
    end: float
    values: dict

    @staticmethod
    def of(cluster, node):
        begin = time.time()
        values = health.counters(cluster, node)
        return Count(begin, time.time(), values)


class Judge:
    """For the pages of one exporter, oldest first."""

    def __init__(self, fate, settings, stalls):
        self._fate = fate
        self._settings = settings
        self._stalls = stalls
        self._read_since = math.inf  # each poll has succeeded since then
        self.unsettled_pages = 0
        self.compared_counters = 0

    def hold(self, page, scrape, changes, counts):
        """Returns what is wrong with the page."""
        ages = page.series('corosync_exporter_source_age_seconds').values()
        is_read = page.value('corosync_up') and ages and max(ages) < 1.5 * self._settings.poll_interval
        self._read_since = min(self._read_since, scrape.begin) if is_read else math.inf
        return [*self._judge_gauge(page, scrape, changes), *self._judge_counters(page, scrape, counts)]

    def _judge_gauge(self, page, scrape, changes):
        late = LATE_SECONDS + stalled(self._stalls.spans, scrape.begin - self._settings.stale_after, scrape.end)
        two_polls = 2 * self._settings.poll_interval + late
        # Without readings, the last proof lasts until it is stale.
        noticed = two_polls if self._read_since < scrape.begin - two_polls else self._settings.stale_after + late
        unsettled = page.find(GAUGE)
        if any(change.begin < scrape.begin - noticed and scrape.end < change.end for change in changes):
            self.unsettled_pages += 1
            if unsettled == 0:
                yield f'{GAUGE} is 0, although corosync has been changing the membership for {noticed:.1f} s'
            if any(page.series('corosync_quorate_without_node').values()):
                yield 'it says that a node may stop, although corosync is changing the membership'
        elif unsettled and not any(
                change.begin < scrape.end and scrape.begin - two_polls < change.end for change in changes):
            yield f'{GAUGE} is {unsettled}, although corosync is not changing the membership'

    def _judge_counters(self, page, scrape, counts):
        due = scrape.begin - _POLLS_FOR_COUNTERS * self._settings.poll_interval
        earlier = [count for count in counts if count.end < due and self._read_since < due][-1:]
        later = [count for count in counts if scrape.end < count.begin][:1]
        for count in earlier + later:
            if self._died_between(min(count.begin, scrape.begin - LATE_SECONDS), max(count.end, scrape.end)):
                continue
            for key in count.values.keys() & page.values.keys():
                self.compared_counters += 1
                ours, theirs = page.values[key], count.values[key]
                if ours < theirs if count in earlier else ours > theirs:
                    yield f'{key} is {ours}, but corosync counted {theirs} at {count.end - scrape.begin:+.1f} s'

    def _died_between(self, begin, end):
        return any(begin < death.end and death.begin < end for death in self._fate.deaths)
