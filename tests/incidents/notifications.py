# SPDX-License-Identifier: Apache-2.0
"""What Alertmanager makes of the firing alerts, with the inhibitions of its configuration.

It notifies at once here, so an alert that is not inhibited at a single evaluation counts as told.
"""

import dataclasses
import itertools
import re

# Prometheus tells Alertmanager to end an alert four minutes after it was last sent, which is every 75 s at most.
EXPIRES_SECONDS = 240 - 75

_MATCHER = re.compile(r'(\w+)(=~|!=|=)"(.*)"')


@dataclasses.dataclass
class Alert:
    labels: dict
    start: int
    end: float = float('inf')
    told: int | None = None  # when it was first notified
    seen: int = 0

    @property
    def name(self):
        return self.labels['alertname'].removeprefix('Corosync')

    @property
    def severity(self):
        return self.labels['severity']

    def __str__(self):
        more = {name: self.labels[name] for name in ('instance', 'node', 'checksum', 'resets', 'scope')
                if name in self.labels}
        return f'{self.name} ({self.severity}) {more}: {self.start} to {self.end}, told at {self.told}'


def alerts_of(firing, watch, inhibitions):
    """[Alert] from {time: [labels]}."""
    alerts, active = [], {}
    for time, present in firing.items():
        keys = {frozenset(labels.items()) for labels in present}
        for key, alert in list(active.items()):
            # A Prometheus that has restarted cannot end an alert that it does not know.
            is_forgotten = bool(watch.pause) and alert.seen < watch.pause.start <= time
            expiry = alert.seen + max(EXPIRES_SECONDS, 3 * watch.interval)
            if expiry < time or (key not in keys and not is_forgotten):
                active.pop(key).end = min(time, expiry)
        for key in keys:
            if key not in active:
                alerts.append(active.setdefault(key, Alert(dict(key), time)))
            active[key].seen = time
        for alert in active.values():
            if alert.told is None and not any(_inhibits(rule, source.labels, alert.labels)
                                              for source in active.values() for rule in inhibitions):
                alert.told = time
    return sorted(alerts, key=lambda alert: (alert.start, str(alert)))


def outlasting(alerts, inhibitions, groups):
    """(target, source) for each alert that ends, but may still fire when one that has inhibited it ends.

    promtool ignores the `interval` of a group. In Prometheus, an alert of such a group may end that much later.
    """
    group_of = {rule['alert']: group for group in groups for rule in group['rules'] if 'alert' in rule}
    for target, source in itertools.permutations(alerts, 2):
        own, other = (group_of[alert.labels['alertname']] for alert in (target, source))
        delay = 0 if own is other else 60 * int(own.get('interval', '0m').removesuffix('m'))
        if max(source.start, target.start) < source.end < target.end + delay < float('inf') and any(
                _inhibits(rule, source.labels, target.labels) for rule in inhibitions):
            yield target, source


def _inhibits(rule, source, target):
    return (all(source.get(name) == target.get(name) for name in rule['equal']) and source is not target
            and _matches(rule['source_matchers'], source) and _matches(rule['target_matchers'], target))


def _matches(matchers, labels):
    return all(bool(re.fullmatch(value, labels.get(name, ''))) != (operator == '!=')
               for name, operator, value in (_MATCHER.fullmatch(matcher).groups() for matcher in matchers))
