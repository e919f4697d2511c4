#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A seeded sample of the clusters of tests/unit/checks/every_configuration_test.cpp, on real corosync.

That test holds the findings against a model of votequorum. This one shows that the exporter has the same findings on
a real cluster, and that corosync does what the model expects: at a start, in a split, and after a restart in it."""

import contextlib
import itertools
import json
import pathlib
import subprocess
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import lone_corosync
import qdevice
from lab import corosync_conf
from waiting import wait_until

HERE = pathlib.Path(__file__).resolve().parent
SAMPLE = HERE.parent / 'unit' / 'golden' / 'splits.jsonl'
VOTEQUORUM_FAILED = 20  # corosync's exit status


def conf_of(file):
    device = dict(file['device'])
    if device:
        device['net'] = {'host': '10.77.0.100', 'algorithm': device.pop('algorithm')}
    # The window does not end during a trial.
    return corosync_conf(len(file['votes']), votes=dict(enumerate(file['votes'], 1)), device=device,
                         quorum=file['quorum'] | {'last_man_standing_window': 3_600_000})


class Sample(case.ClusterCase):
    NODES = 4

    def test_corosync_and_the_findings_are_as_on_the_model(self):
        for node in self.lab.nodes:
            self.lab.stop(node)
        # The model has neither links nor a file to compare.
        exporter = self.start_exporter(1, '--corosync.poll-interval=200ms', '--config.ignore-check=single_link',
                                       '--config.ignore-check=restart_changes')
        trials = [json.loads(line) for line in SAMPLE.read_text().splitlines()]
        self.assertGreater(len(trials), 20)
        for trial in trials:
            with self.subTest(first=trial['first'], file=trial['file']), contextlib.ExitStack() as ending:
                self.run_trial(trial, exporter, ending)

    def run_trial(self, trial, exporter, ending):
        nodes = range(1, len(trial['file']['votes']) + 1)
        sides = [[node for node in nodes if bool(trial['side'] >> node - 1 & 1) == is_in] for is_in in (True, False)]
        for file in self.lab.directory.glob('node*/state/ev_tracking'):
            file.unlink()
        with contextlib.ExitStack() as running:
            # A new node needs a start of its own, with the new file.
            for node in nodes:
                file = trial['first' if node <= len(trial['first']['votes']) else 'file']
                if file is trial['file'] and node > 1:
                    self.reload(range(1, node), file)
                running.enter_context(lone_corosync.started(self.lab, node, conf_of(file)))
                self.settled(range(1, node + 1))
            self.reload(nodes, trial['file'])
            wait_until(lambda: self.assert_whole(trial, exporter), case.POLL_SECONDS, 'it is as on the model')
            for pair in itertools.product(*sides):
                self.lab.deafen(*pair)
                ending.callback(self.lab.hear, *pair)
            self.assertEqual([self.settled(side).quorate for side in sides], trial['after_split'], 'after the split')
        starts = [ending.enter_context(lone_corosync.started(self.lab, node, conf_of(trial['file']))) for node in nodes]
        if 'after_restart' not in trial:
            self.assertEqual(set(starts), {VOTEQUORUM_FAILED})
            return
        ring = self.settled(sides[0]).ring
        for node in sides[0] if trial['gets_vote'] else ():
            device = ending.enter_context(subprocess.Popen(
                self.lab.command(node, '/usr/bin/python3', qdevice.FAKE),
                stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True))
            print('vote', ring, file=device.stdin, flush=True)
            self.assertEqual(device.stdout.readline(), 'ok\n')
        wait_until(lambda: [self.settled(side).quorate for side in sides] == trial['after_restart'],
                   case.POLL_SECONDS, f"the sides' quorum after the restart is {trial['after_restart']}")

    def reload(self, nodes, file):
        for node in nodes:
            (self.lab.etc(node) / 'corosync.conf').write_text(conf_of(file))
        wait_until(lambda: self.lab.run(1, 'corosync-cfgtool', '-R') is not None, case.RETURN_SECONDS, 'it reloads')

    def settled(self, side):
        """Waits until these nodes see only each other, and agree. Returns the status of the first."""
        def status():
            # The tool asks for the verdict before the members. So the verdict is of this ring only the second time.
            ring = self.lab.status(side[0]).ring
            all_said = [self.lab.status(node) for node in side]
            agree = all((said.members, said.ring, said.quorate) ==
                        (len(side), ring, all_said[0].quorate) for said in all_said)
            return agree and all_said[0]
        return wait_until(status, case.RETURN_SECONDS, f'the nodes {list(side)} have a ring', pause=0.25)

    def assert_whole(self, trial, exporter):
        status = self.lab.status(1)
        self.assertEqual([status.quorate, status.expected, status.required], trial['whole'])
        self.assertEqual([flag in status.flags for flag in case.FLAGS.values()], trial['flags'])
        said = exporter.status()
        self.assertIn('configuration', said)
        self.assertEqual([finding['message'] for finding in said['configuration']['findings']], trial['messages'])
        return True


if __name__ == '__main__':
    case.main('iptables')
