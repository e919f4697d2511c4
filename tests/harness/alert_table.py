# SPDX-License-Identifier: Apache-2.0
"""Writes docs/alert-matrix.md: the alerts that each fault raises, and their times."""

import pathlib
import re
import statistics

FILE = pathlib.Path(__file__).resolve().parents[2] / 'docs' / 'alert-matrix.md'

_HEAD = '''\
# Which fault raises which alert

The notifications for each fault, with the [seconds](alert-time.md) until each: once, or the median and the longest of three runs. The names lack
their prefix `Corosync`. Other alerts may fire, but are inhibited or only `info`.

The times come from real clusters in network namespaces, with [the rules and routes as shipped](../deploy/prometheus/README.md). Unless a row says
otherwise, a cluster has three nodes and the default `token`, and Prometheus reaches it over a separate network.

| fault | critical | warning |
| --- | --- | --- |
'''

_FOOT = '''
`UPDATE_GOLDEN=1 tests/cluster/long_alerts.py` measures and writes this page.
'''


def page(faults, outcomes):
    """The page with the alerts of the faults, and the times from `outcomes`: {fault's name: [Outcome]}."""
    return _HEAD + ''.join(_row(fault, outcomes.get(fault.name, [])) for fault in faults) + _FOOT


def without_times(text):
    return re.sub(r' \d+(?: \(\d+\))?(?=,| \|)', '', text)


def _row(fault, outcomes):
    cells = [[_said(which, [outcome.told for outcome in outcomes])
              for which in fault.told if which[0] == severity]
             for severity in ('critical', 'warning')]
    return f'| {" | ".join([fault.name, *map(", ".join, cells)])} |\n'


def _said(which, outcomes):
    times = [times[which] for times in outcomes if which in times]
    name = which[1].removeprefix('Corosync')
    if not times:
        return name
    longest = f' ({max(times):.0f})' if len(times) > 1 else ''
    return f'{name} {statistics.median(times):.0f}{longest}'
