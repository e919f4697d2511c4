# SPDX-License-Identifier: Apache-2.0
"""Writes docs/alert-matrix.md: the alerts that the usual faults raise, and their times.

To measure them again, run this as root. It takes more than an hour.

    tests/run -R cluster_alerts    # installs the packages, and builds the program
    UPDATE_GOLDEN=1 tests/cluster/long_alerts.py
"""

import datetime
import os
import pathlib
import re

FILE = pathlib.Path(__file__).resolve().parents[2] / 'docs' / 'alert-matrix.md'

_HEAD = '''\
# Which alerts fire for which fault

The table lists the notifications that the usual faults cause, without the prefix `Corosync`. Each number is the time from the fault to the notification, [in seconds](alert-time.md).
Yours may differ by a scrape and an evaluation. Other alerts may fire, too, but Alertmanager inhibits them, or they have only the severity `info`. [The runbook](runbook.md) lists all alerts.

Unless a row says otherwise, a cluster has three nodes and the default `token`, and Prometheus reaches it over a separate network.

| fault | critical | warning |
| --- | --- | --- |
'''

_FOOT = '''
Measured on {date} in a single run of `tests/cluster/long_alerts.py`, on {cores} cores, with real clusters and [the rules and routes as shipped](../deploy/prometheus/README.md).
'''

_USUAL = {
    'all nodes are cut off from each other',
    'two of three machines lose power',
    'one node is cut off',
    'corosync freezes on one node',
    'the only link between two nodes is cut (two_node)',
    'no quorum for about 5 s',
    'one machine loses power',
    'one machine is reset and is back 45 s later',
    'the switch of corosync and of the scrapes fails; all machines are reset after 60 s and are back 90 s later',
    'one of two links of a node is cut',
    'corosync is killed on one node',
    'corosync is restarted on one node',
    'a client of corosync stops reading while another one sends',
    'the exporter ends on one node, and is not restarted',
    'the quorum device of two nodes loses its server',
    'a fourth node is added',
    'all machines are rebooted one after the other, for 45 s each and 30 s apart',
}


def page(faults, outcomes):
    """The page with the alerts of the faults, and the times from `outcomes`: {fault's name: Outcome}."""
    rows = ''.join(_row(fault, outcomes[fault.name].told if fault.name in outcomes else {})
                   for fault in faults if fault.name in _USUAL)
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
