# SPDX-License-Identifier: Apache-2.0
"""Writes docs/alert-matrix.md: the alerts that each fault raises, and their times."""

import datetime
import os
import pathlib
import re

FILE = pathlib.Path(__file__).resolve().parents[2] / 'docs' / 'alert-matrix.md'

_HEAD = '''\
# Which alerts fire for which fault

The table lists the notifications that each fault causes. The number after an alert is the time from the first step of the fault to the notification, [in seconds](alert-time.md).
It comes from a single run, so yours may differ by a scrape and an evaluation. The names lack their prefix `Corosync`.
Other alerts may fire, too, but Alertmanager inhibits them, or they have only the severity `info`.
The table also leaves out notifications that a fault causes only sometimes, such as CorosyncSyncStuck when two nodes do not hear each other.

The times come from real clusters in network namespaces, with [the rules and routes as shipped](../deploy/prometheus/README.md). Unless a row says
otherwise, a cluster has three nodes and the default `token`, and Prometheus reaches it over a separate network.

| fault | critical | warning |
| --- | --- | --- |
'''

_FOOT = '''
To measure the times again and rewrite this document, run this as root. It takes more than an hour.

```sh
tests/run -R cluster_alerts    # installs the packages, and builds the program
UPDATE_GOLDEN=1 setarch -R tests/cluster/long_alerts.py
```

Measured on {date} with this command, on {cores} cores.
'''


def page(faults, outcomes):
    """The page with the alerts of the faults, and the times from `outcomes`: {fault's name: Outcome}."""
    rows = ''.join(_row(fault, outcomes[fault.name].told if fault.name in outcomes else {}) for fault in faults)
    return _HEAD + rows + _FOOT.format(date=datetime.date.today(), cores=os.cpu_count())


def without_times(text):
    return re.sub(r' \d+(?=,| \|)|Measured on .*', '', text)


def _row(fault, times):
    cells = [[_said(which, times) for which in fault.told if which[0] == severity]
             for severity in ('critical', 'warning')]
    return f'| {" | ".join([fault.name, *map(", ".join, cells)])} |\n'


def _said(which, times):
    name = which[1].removeprefix('Corosync')
    return f'{name} {times[which]:.0f}' if which in times else name
