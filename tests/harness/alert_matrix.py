# SPDX-License-Identifier: Apache-2.0
"""Tests from a fault to the notification. Each fault happens to its own cluster, and one Prometheus and
one Alertmanager watch all clusters, with the unchanged files of deploy/prometheus."""

import collections
import concurrent.futures
import contextlib
import dataclasses
import json
import pathlib
import re
import shutil
import subprocess
import tempfile
import threading
import time
import unittest

import prometheus
from alertmanager import Alertmanager, Receivers
from tower import Tower
from waiting import wait_until
from watched import WatchedCluster

EXAMPLES = pathlib.Path(__file__).resolve().parents[2] / 'deploy' / 'prometheus'

# At most this many clusters at a time: their corosyncs run at realtime priority, and with more of them,
# they would delay each other.
CLUSTERS = 6

# The longest wait after a cluster's start until Prometheus has known it for a minute, and no alert is pending.
WELL_SECONDS = 120

# The ages of the samples that are added to Prometheus's storage: around one hour. Prometheus looks for
# new blocks there once a minute.
AGES = range(3600 + 300, 3600 - 1500, -15)
LOAD_SECONDS = 100

# These delays add to the time that a rule itself waits: until corosync notices the fault; until the next
# scrape, which may time out on a dead host; until the next evaluation; and Alertmanager's group_wait, or
# its group_interval after another alert.
CLUSTER_SECONDS = 10
SCRAPE_SECONDS = 15 + 10
EVALUATION_SECONDS = 15
SLOW_EVALUATION_SECONDS = 60  # of the groups with an interval of their own
_SLOW = {name for group in (EXAMPLES / 'corosync.alerts.rules.yml').read_text().split('  - name: ')
         if '    interval: 1m' in group for name in re.findall(r'alert: (\w+)', group)}
GROUP_SECONDS = {'critical': 2, 'warning': 60, 'info': 60}
BUSY_SECONDS = 20  # for other load on the machine

# Fires for 15 minutes after the machine that runs the test has stalled, so it is not a fault's alert.
OF_STALLS = 'CorosyncSchedulingPauses'

RECEIVERS = {'critical': 'pager', 'warning': 'team', 'info': 'nobody'}


@dataclasses.dataclass
class Outcome:
    """The alerts of one fault. All times are in seconds since the fault."""

    told: dict  # {(severity, alert): time of the first notification}
    quiet: dict  # {(severity, alert): time} of the alerts that fired without a notification
    over: set  # {(severity, alert)} whose end was notified
    bells: list  # all notifications: [(time, receiver, labels)]


class Watch:
    """Prometheus and Alertmanager with the example configuration. `interval` replaces the scrape and
    evaluation interval, and `group_wait` how long Alertmanager waits before critical alerts."""

    def __init__(self, work, cleanup, interval='', group_wait=''):
        self._work = work
        self._tower = Tower()
        cleanup.callback(self._tower.stop)
        self._over = threading.Event()  # set if the outcomes are no longer needed
        self._lock = threading.Lock()
        self._targets = {}  # {cluster's name: its targets}
        self._labels = {}  # of all targets
        self._number = 0

        directory = work / 'prometheus'
        shutil.copytree(EXAMPLES, directory)
        self._file = directory / 'prometheus.yml'
        if interval:
            self._file.write_text(re.sub(r'(?<=_interval: )\S+', interval, self._file.read_text()))
        self._set_targets('', [])

        self._receivers = Receivers(self._tower.listen())
        cleanup.callback(self._receivers.stop)
        routes = EXAMPLES / 'alertmanager.yml'
        if group_wait:
            changed = work / 'alertmanager.changed.yml'
            changed.write_text(routes.read_text().replace('group_wait: 2s', f'group_wait: {group_wait}'))
            routes = changed
        alerts = Alertmanager(self._tower.command, routes, work, self._receivers)
        cleanup.callback(alerts.stop)
        self._start_prometheus()
        cleanup.callback(lambda: self._prometheus.stop())

    def _start_prometheus(self):
        self._prometheus = prometheus.Prometheus(self._tower.holder, self._tower.command, self._file)

    def _restart_prometheus(self):
        self._prometheus.stop()
        self._start_prometheus()

    def _restart_with_a_label(self, name, cluster):
        self._prometheus.stop()
        self._labels = {'site': 'new'}
        self._set_targets(name, cluster.targets())
        self._start_prometheus()
        wait_until(lambda: self._prometheus.now('count(corosync_up{site="new"})') == [({}, len(cluster.exporters))],
                   WELL_SECONDS, 'Prometheus has scraped all nodes with the new label', pause=1)

    def outcomes(self, faults, seconds):
        """Causes the faults, watches each for seconds(fault), and returns an Outcome for each.

        `faults` may contain the same fault several times. Those that take longest start first.
        """
        longest_first = sorted(range(len(faults)), key=lambda i: seconds(faults[i]), reverse=True)
        with concurrent.futures.ThreadPoolExecutor(CLUSTERS) as pool:
            stories = {i: pool.submit(self._outcome, faults[i], seconds(faults[i]))
                       for i in longest_first}
            try:
                return [stories[i].result() for i in range(len(faults))]
            except BaseException:
                self._over.set()
                pool.shutdown(wait=False, cancel_futures=True)
                raise

    def _outcome(self, fault, seconds):
        with self._lock:
            self._number += 1
            number = self._number
        name = f'{number}: {fault.name}'
        with contextlib.ExitStack() as cleanup:
            cluster = WatchedCluster(self._tower, number, self._work / f'cluster-{number}',
                                     nodes=fault.nodes, links=fault.links, conf=fault.conf)
            cleanup.callback(cluster.down)
            cluster.restart_prometheus = self._restart_prometheus
            cluster.cut_uplink = lambda: self._receivers.offline.add(name)
            cluster.heal_uplink = lambda: self._receivers.offline.remove(name)
            cluster.up(fault.prepare)
            fault.history(cluster)
            self._set_targets(name, cluster.targets())
            cleanup.callback(self._set_targets, name, [])
            if fault.remembered:
                self._remember(fault, name, cluster)
            self._wait_until_all_is_well(name, cluster)
            if fault.relabelled:
                self._restart_with_a_label(name, cluster)

            struck = time.time()
            fault.strike(cluster)
            self._set_targets(name, cluster.targets())
            self._over.wait(struck + seconds - time.time())
            return self._told_since(struck, name, {OF_STALLS} if cluster.has_stalled() else set())

    def _wait_until_all_is_well(self, name, cluster):
        exporters = len(cluster.exporters)
        quorate = f'sum(corosync_quorate{{cluster="{name}"}})'
        alerts = f'ALERTS{{cluster="{name}", alertname!="{OF_STALLS}"}}'
        new = f'up{{cluster="{name}"}} unless up offset 1m'
        wait_until(lambda: self._prometheus.now(quorate) == [({}, exporters)]
                   and not self._prometheus.now(f'{alerts} or {new}'), WELL_SECONDS,
                   f'{exporters} nodes are quorate and known, and no alert is pending: {name}', pause=1)

    def _set_targets(self, name, targets):
        """Writes an entry for each cluster, like the example. Prometheus rereads the file when it changes."""
        with self._lock:
            self._targets[name] = targets
            file = self._file.parent / 'targets' / 'corosync.yml'
            new = file.with_suffix('.new')
            new.write_text(json.dumps([{'targets': targets, 'labels': {'cluster': name} | self._labels}
                                       for name, targets in self._targets.items() if targets]))
            new.rename(file)

    def _remember(self, fault, name, cluster):
        """Adds samples from an hour ago to Prometheus's storage, with the present values."""
        now = int(time.time())
        lines = [f'# TYPE {fault.remembered} gauge']
        for instance, page in cluster.pages():
            for labels, value in page.series(fault.remembered).items():
                series = dict(labels) | {
                    'job': 'corosync', 'cluster': name, 'instance': instance}
                text = ','.join(f'{key}="{said}"' for key, said in series.items())
                lines += [f'{fault.remembered}{{{text}}} {value} {now - age}' for age in AGES]
        history = cluster.work / 'history'
        history.write_text('\n'.join([*lines, '# EOF', '']))
        subprocess.run(['promtool', 'tsdb', 'create-blocks-from', 'openmetrics', '--quiet',
                        history, prometheus.storage_of(self._file)], check=True)
        wait_until(lambda: self._prometheus.now(
            f'{fault.remembered}{{cluster="{name}"}} offset 1h'), LOAD_SECONDS,
            'Prometheus has loaded the samples from an hour ago')

    def _told_since(self, struck, name, ignored):
        told, quiet = {}, {}
        bells = [(bell.time - struck, bell.receiver, bell.labels)
                 for bell in self._receivers.bells()
                 if bell.labels['cluster'] == name and bell.labels['alertname'] not in ignored]
        for seconds, receiver, labels in bells:
            if receiver != RECEIVERS[labels['severity']]:
                raise AssertionError(f'the wrong receiver, {receiver}, was notified of {labels}')
            told.setdefault((labels['severity'], labels['alertname']), seconds)
        over = {(bell.labels['severity'], bell.labels['alertname'])
                for bell in self._receivers.bells('resolved') if bell.labels['cluster'] == name}
        firing = f'ALERTS{{alertstate="firing", cluster="{name}"}}'
        fired = self._prometheus.over(
            f'group by (severity, alertname) ({firing})', struck, time.time())
        for labels, points in fired:
            alert = labels['severity'], labels['alertname']
            if alert not in told and labels['alertname'] not in ignored:
                quiet[alert] = points[0][0] - struck
        return Outcome(told, quiet, over, bells)


def latest(alert, waits):
    """The latest time of an alert's notification, in seconds after the fault, if its rule waits for `waits`
    seconds."""
    severity, name = alert
    evaluation = SLOW_EVALUATION_SECONDS if name in _SLOW else EVALUATION_SECONDS
    return waits + CLUSTER_SECONDS + SCRAPE_SECONDS + evaluation + GROUP_SECONDS[severity] + BUSY_SECONDS


class AlertCase(unittest.TestCase):
    """Tests that each fault raises the alerts that it lists."""

    def told(self, faults, seconds, **changes):
        """Causes the faults, and watches each for seconds(fault). Returns [(fault, Outcome)].

        `changes` are those of Watch. A fault that restarts Prometheus gets its own, after the others.
        """
        together = [fault for fault in faults if not fault.relabelled and not fault.restarts]
        groups = [together, *([fault] for fault in faults if fault not in together)]
        return [found for group in groups if group for found in self._told(group, seconds, **changes)]

    def _told(self, faults, seconds, **changes):
        with tempfile.TemporaryDirectory(prefix='corosync-exporter-alerts-') as directory:
            work = pathlib.Path(directory)
            work.chmod(0o755)  # some faults start the exporter from here as another user
            with contextlib.ExitStack() as cleanup:
                return list(zip(faults, Watch(work, cleanup, **changes).outcomes(faults, seconds)))

    def assert_right(self, found, seconds):
        wrong = [complaint for fault, outcome in found
                 for complaint in _complaints(fault, outcome, seconds(fault))]
        if wrong:
            self.fail('\n'.join(wrong))


def _complaints(fault, outcome, seconds):
    wrong = []
    # Alerts that have fired, but whose notification may come after the end of the test, are not inhibited.
    later = {alert for alert, waits in fault.told.items() if latest(alert, waits) > seconds}
    quiet = {alert: time for alert, time in outcome.quiet.items() if alert not in later}
    for how, said, found in (('notified', fault.told, outcome.told), ('inhibited', fault.quiet, quiet)):
        due = {alert for alert, waits in said.items() if latest(alert, waits) <= seconds}
        wrong += [f'not {how}: {alert}' for alert in due - found.keys()]
        wrong += [f'{how}, after {time:.0f} s: {alert}' for alert, time in found.items()
                  if alert not in fault.maybe
                  and (alert not in said or not said[alert] <= time < latest(alert, said[alert]))]
    wrong += [f'not notified as resolved: {alert}' for alert in fault.over - outcome.over]
    wrong += [f'notified as resolved: {alert}' for alert in fault.lasts & outcome.over]
    rings = collections.Counter((labels['severity'], labels['alertname']) for _, _, labels in outcome.bells)
    wrong += [f'notified {rings[alert]} times, not {fault.rings}: {alert}' for alert in fault.told
              if (alert[0] == 'critical' or alert in fault.goals) and rings[alert] not in (0, fault.rings)]
    if wrong:
        wrong.insert(0, f'{fault.name}:')
        wrong += [f'    {time:.0f} s, {receiver}: {labels}'
                  for time, receiver, labels in outcome.bells]
    return wrong
