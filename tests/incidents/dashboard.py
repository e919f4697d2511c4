# SPDX-License-Identifier: Apache-2.0
"""The dashboards need no recording rules, so they find a split brain by a query of their own."""

import itertools
import json
import math
import pathlib

import evaluation
from incident import STALE
from judge import SPLIT

FILE = pathlib.Path(__file__).resolve().parents[2] / 'dashboards' / 'corosync-fleet.json'
LOOKBACK_SECONDS = 300  # Prometheus's default


def splits(watch, incidents):
    """{time: names of the clusters that are shown as split}, at each evaluation, and at scrapes that miss a node."""
    query, *_ = (target['expr'] for panel in json.loads(FILE.read_text())['panels']
                 for target in panel.get('targets', []) if 'corosync_node_missing_seconds' in target['expr'])
    series = {name: samples for incident in incidents for name, samples in incident.series().items()
              if name.partition('{')[0] in query}
    times = sorted({time for name, samples in series.items() if 'missing' in name for time in samples
                    if watch.interval > 15 or time % 5 == 0} | set(watch.evaluations()))
    shown = evaluation.answers(query.replace('$job', 'corosync').replace('$cluster', '.*'), watch, series, times)
    return {time: {labels['cluster'] for labels in found} for time, found in shown.items()}


def mixed_up(incident):
    """The times at which clusters of the same name each miss a node. dashboards/README.md states this limit: the
    dashboards mix such clusters up, so they can take these nodes for the two sides of a split."""
    if len(incident.twins) == 1:
        return set()
    return set.intersection(*(
        {time for name, samples in twin.series().items() if name.startswith('corosync_node_missing_seconds')
         for time in times_with_a_value(samples)}
        for twin in incident.twins))


def times_with_a_value(samples):
    """A sample counts until the next one. If a series ends while Prometheus is down, nothing marks it as stale."""
    for time, following in itertools.pairwise([*sorted(samples), math.inf]):
        if samples[time] != STALE:
            yield from range(time, min(following, time + LOOKBACK_SECONDS) + 1)


def disagreements(judge, shown):
    """The dashboards show the present, and the alert remembers a little."""
    times = [time for time, names in shown.items() if judge.incident.name in names]
    alerts = judge.named(SPLIT)
    pause = judge.incident.watch.pause
    ahead = judge.interval + len(pause)
    # Agents send the samples of a pause afterwards. The dashboards show them, but no rule is evaluated on them.
    unevaluated = range(pause.start, pause.stop + judge.interval) if pause and judge.incident.is_pushed else ()
    for time in sorted(set(times) - mixed_up(judge.incident)):
        if time not in unevaluated and not any(alert.start - ahead <= time < alert.end for alert in alerts):
            yield f'only the dashboard shows a split at {time}'
            break
    for alert in alerts:
        is_long = any(span.end - span.start > 16 + 2 * judge.interval for span in judge.splits)
        if is_long and not any(alert.start - 2 * judge.interval <= time < alert.end for time in times):
            yield f'the dashboard does not show {alert}'
