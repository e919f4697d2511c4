# SPDX-License-Identifier: Apache-2.0
"""Seeded incidents: a story happens to a cluster, and a Prometheus scrapes it."""

import collections
import dataclasses
import random

import stories
from cluster import FAILURE_SECONDS, Cluster

FIRST_STEP = 300  # Prometheus has watched the cluster for this long
SHAPES = [(3, 'majority'), (3, 'majority'), (3, 'majority'), (5, 'majority'), (2, 'two_node'), (2, 'device')]
STALE = 'stale'


@dataclasses.dataclass(frozen=True)
class Watch:
    """One Prometheus. It evaluates at each multiple of `interval`, and does not run in the range `pause`.
    If it `adds_label`, all that it records gets one more label, as with vmalert's -external.label.
    Its scrapes fail in the range `offline`. A guest of the node `host` reaches only the nodes that this one hears."""

    interval: int
    end: int
    pause: range
    scrape_interval: int
    adds_label: bool = False
    offline: range = range(0)
    host: int | None = None

    def evaluations(self):
        return [time for time in range(0, self.end + 1, self.interval) if time not in self.pause]


@dataclasses.dataclass(frozen=True)
class Second:
    """The ids of the nodes in each state."""

    quorate: frozenset
    running: frozenset
    watched: frozenset  # the exporter runs
    is_split: bool
    at_risk: frozenset
    missed: frozenset  # pairs: a node with quorum, and one that is not in its ring


class Incident:
    """`name` is the cluster's name. `twins` are the clusters that share it, including this one.

    If it `is_pushed`, each node has an agent that lives as long as its exporter, so the node's series just end.
    """

    def __init__(self, dice, watch, number, story, cluster, is_labelled, is_pushed=False):
        self.is_pushed = is_pushed
        self.watch, self.number, self.story, self.cluster = watch, number, story, cluster
        self.name, self.twins = cluster.name, [self]
        self.instances = {f'{number}-{id}:10056': id for id in cluster.nodes}
        self.steps = _timed(story(dice, list(cluster.nodes)), FIRST_STEP + dice.randrange(300))
        self.truth = []  # a Second for each one
        self._samples = collections.defaultdict(dict)
        self.lost = []  # the times of scrapes that failed although the exporter ran
        self._labels = f'job="corosync",cluster="{self.name}"' if is_labelled else 'job="corosync"'
        self._phases = {instance: dice.randrange(watch.scrape_interval) for instance in self.instances}
        self._losses = self._losses_of(dice) if dice.random() < 0.4 else set()
        self._play()

    def __str__(self):
        cluster = self.cluster
        steps = ', '.join(f'{time} {action} {id}' for time, steps in self.steps.items() for action, id in steps)
        return (f'{self.story.__name__}, {len(cluster.nodes)} nodes, {cluster.votes}, {len(self.twins)} of that name'
                f'{", pushed" * self.is_pushed}\n'
                f'    steps: {steps}\n    scrapes: {self._phases}, lost at {self.lost}')

    def series(self):
        """{series with the labels of its target: {time: value or STALE}}"""
        return {f'{name}{{{self._labels},instance="{instance}",{labels}}}': samples
                for (instance, series), samples in self._samples.items()
                for name, _, labels in [series.rstrip('}').partition('{')]}

    def quorum_shown(self):
        """The times of the scrapes that showed a node with quorum."""
        return [time for (_, series), samples in self._samples.items() if series == 'corosync_quorate'
                for time, value in samples.items() if value == 1]

    def has_failed_scrape(self, start, end):
        return any(value == 0 and start <= time <= end
                   for instance in self.instances for time, value in self._samples[instance, 'up'].items())

    def _losses_of(self, dice):
        """{(instance, number of the scrape)}: single scrapes of one node or of all, at least four scrapes apart."""
        losses, scrape = set(), dice.randrange(4, 30)
        while scrape * self.watch.scrape_interval < self.watch.end:
            instances = list(self.instances) if dice.random() < 0.3 else [dice.choice(list(self.instances))]
            start = dice.randrange(self.watch.scrape_interval)
            losses |= {(instance, scrape + (self._phases[instance] < start)) for instance in instances}
            scrape += dice.randrange(5, 20)
        return losses

    def _play(self):
        last_scraped = collections.defaultdict(set)
        busy = {time + seconds for time in self.steps for seconds in range(FAILURE_SECONDS + 2)}
        for now in range(self.watch.end + 1):
            self.cluster.advance(now)
            for action, id in self.steps.get(now, []):
                getattr(self.cluster, action)(id)
            self.truth.append(self._second() if now == 0 or now in busy else self.truth[-1])
            if now in self.watch.pause and not self.is_pushed:  # an agent sends those samples afterwards
                last_scraped.clear()  # a new process cannot mark the series of the old one as stale
                continue
            for instance, phase in self._phases.items():
                if self.is_pushed and self.instances[instance] not in self.truth[-1].watched:
                    last_scraped[instance].clear()
                elif now % self.watch.scrape_interval == phase:
                    last_scraped[instance] = self._scrape(instance, now, last_scraped[instance])

    def _second(self):
        nodes = self.cluster.nodes.values()
        return Second(
            frozenset(node.id for node in nodes if node.quorate), frozenset(node.id for node in nodes if node.ring),
            frozenset(node.id for node in nodes if node.exporter),
            any(one.quorate and other.quorate and not one.ring & other.ring for one in nodes for other in nodes),
            frozenset(node.id for node in nodes if self.cluster.is_at_risk(node)),
            frozenset((one.id, other.id) for one in nodes for other in nodes
                      if one.quorate and other.id not in one.ring))

    def _scrape(self, instance, now, before):
        id = self.instances[instance]
        runs = self.cluster.nodes[id].exporter is not None
        is_apart = self.cluster.nodes[self.watch.host or id].side != self.cluster.nodes[id].side
        is_offline = (now in self.watch.offline or is_apart) and not self.is_pushed
        is_lost = runs and (is_offline or (instance, now // self.watch.scrape_interval) in self._losses)
        self.lost += [now] * is_lost
        page = self.cluster.page(id) | {'up': 1} if runs and not is_lost else {'up': 0}
        for series, value in (dict.fromkeys(before, STALE) | page).items():
            self._samples[instance, series][now] = value
        return set(page)


class Scripted(Incident):
    """These steps happen to a cluster of that shape. No scrape fails by chance."""

    def __init__(self, watch, number, name, steps, shape=(3, 'majority'), kind=Cluster):
        nodes, votes = shape
        super().__init__(random.Random(number), watch, number, lambda *_: steps,
                         kind(name, {id: f'node{id}' for id in range(1, nodes + 1)}, votes), is_labelled=False)

    def _losses_of(self, dice):
        return set()


def each(nodes, *actions):
    """Steps for Scripted."""
    return [(action, node) for node in nodes for action in actions]


def _timed(story, now):
    steps = collections.defaultdict(list)
    for step in story:
        if isinstance(step, int):
            now += step
        else:
            steps[now].append(step)
    return dict(steps)


def usual_watch(seed, dice):
    """Seeds take turns: each interval, with and without a restart or a label."""
    interval = (15, 60)[seed % 2]
    stop = dice.randrange(FIRST_STEP + 60, 1000)
    pause = range(stop, stop + dice.randint(10, 100) * (seed // 2 % 2))
    end = 2700 if interval == 15 else 7200  # only the slow one sees reset alerts end
    return Watch(interval, end, pause, interval, adds_label=seed % 8 in (0, 3, 5, 6))


def rebooting_watch(seed, dice):
    """It scrapes every 15 s, as in the README. Its host reboots, and the network comes up late."""
    stop = dice.randrange(FIRST_STEP + 60, 2000)
    pause = range(stop, stop + 180)
    return Watch((60, 15)[seed % 2], 2700, pause, 15, offline=range(pause.stop, pause.stop + dice.randint(30, 60)))


def batch(seed, size, only=None, make_watch=usual_watch):
    """A Watch and about `size` incidents.

    `only` is the name of a story for all of them. A quarter more follow, whose nodes have agents.
    Those share no name, because the manual asks for the label `cluster` there.
    Each of stories.RISKS follows once, in a cluster that can be at risk.
    """
    dice = random.Random(seed)
    watch = make_watch(seed, dice)
    incidents = []
    while len(incidents) < size + size // 4:
        is_pushed = len(incidents) >= size
        nodes, votes = (2, 'two_node') if only == 'split_for_two_minutes' else dice.choice(SHAPES)
        name, twins = f'cluster{len(incidents)}', []
        has_twin = not is_pushed and dice.random() < 0.15
        for twin in range(1 + has_twin):
            number = len(incidents) + twin
            if twin and dice.random() < 0.5:
                nodes, votes = dice.choice(SHAPES)
            first, prefix = dice.choice([(1, 'node'), (1, 'other'), (11, 'other')]) if twin else (1, 'node')
            cluster = Cluster(name, {id: f'{prefix}{id}' for id in range(first, first + nodes)}, votes, 1000 + number)
            story = dice.choice(stories.FAULTS + stories.PLANNED + stories.SPLITS * 4 * (votes == 'two_node'))
            story = getattr(stories, only) if only else story
            twins.append(Incident(dice, watch, number, story, cluster, not has_twin and dice.random() < 0.5,
                                  is_pushed))
        for incident in twins:
            incident.twins = twins
        incidents += twins
    for number, story in enumerate([] if only else stories.RISKS, len(incidents)):
        nodes, votes = dice.choice([shape for shape in SHAPES if 'two_node' not in shape])
        cluster = Cluster(f'cluster{number}', {id: f'node{id}' for id in range(1, nodes + 1)}, votes, 1000 + number)
        incidents.append(Incident(dice, watch, number, story, cluster, dice.random() < 0.5))
    return watch, incidents
