#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The model of tests/incidents must show what real exporters show: the same steps happen to both."""

import pathlib
import sys
import time

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import resets
from exposition import Page
from record_case import RecordCase
from waiting import wait_until

sys.path.append(str(pathlib.Path(__file__).parents[1] / 'incidents'))
import cluster as model

# These count the rings on the way, of which the model knows only the last, or are a checksum.
ONLY_PRESENT = ('_total', '_rejoin_ring', '_checksum')
ONLY_ONE_SERIES = ('_source_age_seconds', '_flag')  # in the model
# The lab notices a failure sooner than the model, and the record of a calm node has an entry once a minute.
SECONDS = model.FAILURE_SECONDS + 5
LAST_ENTRY = 'corosync_host_last_reset_timestamp_seconds'


class ModelTest(RecordCase):
    WAITS = False  # the model has its own times

    def test_the_pages_agree_after_each_step(self):
        self.machines = {1: self.machine, 2: self.make_machine(2), 3: self.make_machine(3)}
        self.exporters = {node: self.start_connected(self.machines[node], node) for node in self.lab.nodes}
        self.model = model.Cluster('lab', {node: f'node{node}' for node in self.lab.nodes})
        self.began = time.time()
        self.families = set()
        self.step('cut', 3)
        self.step('heal', 3)
        self.step('kill', 3)
        self.step('kill', 2)
        self.compare_after(model.DUE_AFTER_END + model.FAILURE_SECONDS)  # it was needed, so its quorum is overdue
        self.step('start_exporter', 3)
        self.step('reset', 1)
        self.step('start_exporter', 1)
        self.step('start', 1)
        # In the model, an exporter sees the first ring of its corosync. A real one may connect after the join.
        self.step('cut', 2)
        self.step('start', 2)
        self.step('heal', 2)

    def step(self, action, node):
        self.advance()
        getattr(self.model, action)(node)
        if action == 'reset':
            self.machines[node].reset(self.exporters.pop(node))
        elif action == 'start_exporter':
            if node in self.exporters:
                self.exporters[node].stop()
            self.exporters[node] = self.start(self.machines[node], node)
        else:
            getattr(self.lab, action)(node)
        is_failure = action in ('cut', 'kill', 'reset')
        self.compare_after((model.FAILURE_SECONDS if is_failure else model.JOIN_SECONDS) + 1)

    def compare_after(self, seconds):
        """Before the model's time has passed, both may still agree on the old state."""
        def agree():
            self.assertEqual(self.differences(), [])
            return True
        time.sleep(seconds)
        wait_until(agree, case.RETURN_SECONDS, 'the pages agree')

    def advance(self):
        self.model.advance(int(time.time() - self.began))

    def differences(self):
        self.advance()
        found = []
        for node, exporter in self.exporters.items():
            real, modelled = exporter.page().values, _parsed(self.model.page(node))
            self.families |= {family for family, _ in modelled}
            for key in sorted(key for key in real.keys() | modelled.keys() if key[0] in self.families):
                if not self.agree(key[0], real.get(key), modelled.get(key)):
                    found.append((node, *key, real.get(key), modelled.get(key)))
        return found

    def agree(self, family, real, modelled):
        if real is None or modelled is None or family.endswith(ONLY_PRESENT):
            return (real is None) == (modelled is None) or (family.endswith(ONLY_ONE_SERIES) and modelled is None)
        if family.endswith(('_timestamp_seconds', '_time_seconds')):
            return abs(real - self.began - modelled) <= (model.CALM_SAMPLE_SECONDS if family == LAST_ENTRY else SECONDS)
        return abs(real - modelled) <= SECONDS if family.endswith('_seconds') else real == modelled


def _parsed(page):
    values = {}
    for series, value in page.items():
        family = series.partition('{')[0]
        kind = 'counter' if family.endswith('_total') else 'gauge'
        values |= dict.fromkeys(Page(f'# HELP {family} -\n# TYPE {family} {kind}\n{series} 0\n').values, value)
    return values


if __name__ == '__main__':
    case.main(*resets.TOOLS)
