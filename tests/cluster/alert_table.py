# SPDX-License-Identifier: Apache-2.0
"""Writes docs/alert-matrix.md: the alerts that each fault raises, and their times."""

import pathlib
import re
import statistics

FILE = pathlib.Path(__file__).resolve().parents[2] / 'docs' / 'alert-matrix.md'

_HEAD = '''\
# Which fault raises which alert

The alerts that [the rules](../deploy/prometheus/README.md) raise for each fault, and the [seconds](alert-time.md) from the fault to the
notification. Two times are the median and the longest of three runs. Without a notification, the time is that until the alert fires.

The times come from real clusters in network namespaces, with the rules, routes and intervals as shipped. Unless a row says otherwise, a cluster has
three nodes and corosync's default `token`, and Prometheus reaches it over a separate network.

| fault | critical: wakes somebody | warning: for today | info: no notification | fires, but is inhibited |
| --- | --- | --- | --- | --- |
'''

_FOOT = '''
`UPDATE_GOLDEN=1 tests/cluster/long_alerts.py` writes this page. The test fails if an alert is missing, or if another one fires.
'''


def page(faults, outcomes):
    """The page with the alerts of the faults, and the times from `outcomes`: {fault's name: [Outcome]}."""
    return _HEAD + ''.join(_row(fault, outcomes.get(fault.name, [])) for fault in faults) + _FOOT


def without_times(text):
    return re.sub(r' \d+ s(?: \(\d+\))?(?=,| \|)', '', text)


def _row(fault, outcomes):
    cells = [[_said(which, [outcome.told for outcome in outcomes])
              for which in fault.told if which[0] == severity]
             for severity in ('critical', 'warning', 'info')]
    cells.append([_said(which, [outcome.quiet for outcome in outcomes]) for which in fault.quiet])
    return f'| {" | ".join([fault.name, *map(", ".join, cells)])} |\n'


def _said(which, outcomes):
    times = [times[which] for times in outcomes if which in times]
    if not times:
        return which[1]
    longest = f' ({max(times):.0f})' if len(times) > 1 else ''
    return f'{which[1]} {statistics.median(times):.0f} s{longest}'
