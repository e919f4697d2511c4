#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Seeded walks through an administrator's ordinary work, from each syntax and transport. After each step:

- there is no warning, whether an exporter reads the file of the start, another copy, or none;
- all exporters have one checksum, whenever each started;
- `may-stop --local` has tested and compared the file, and has no doubt that the node comes back.

Some steps make a mistake, and do what its finding advises. After them, too, all nodes run.

COROSYNC_EXPORTER_WALK=SEED:STEPS[:STYLE] spreads that many steps over all styles, or takes them all from one.
Without it, the first styles get a few steps each."""

import os
import random
import shutil
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import administrator
import case
import configurations
import exporter
import qdevice
from exposition import Page
from lab import skip_unless_built_for
from maintenance import SCRIPT
from waiting import run, wait_until

CHECKSUM = 'corosync_config_checksum'

USUAL_STYLES = 3
USUAL_STEPS = 12


def chosen():
    """(seed, {name: style}, steps of each)"""
    seed, steps, *words = os.environ.get('COROSYNC_EXPORTER_WALK', f'1:{USUAL_STEPS}').split(':')
    styles = [(name, style) for name, style in configurations.styles().items() if words in ([], [name])]
    if 'COROSYNC_EXPORTER_WALK' not in os.environ:
        styles = styles[:USUAL_STYLES]
    return seed, dict(styles), -(-int(steps) // len(styles))


def warnings(watcher):
    return [finding for finding in watcher.status()['configuration']['findings'] if finding['severity'] == 'warning']


class WalkTest(case.ClusterCase):
    NODES = len(administrator.NODES)
    LINKS = len(administrator.LINKS)

    def setUp(self):
        super().setUp()
        for stranger in administrator.prepare(self.lab, self.work):
            self.addCleanup(stranger.wait)
            self.addCleanup(stranger.kill)
        self.device = qdevice.Qdevice(self.lab, self.work)
        self.addCleanup(self.device.stop)
        self.admin = administrator.Administrator(self.lab, self.device, self, self.work)
        self.exporters = {}
        self.tests_of_the_file = self.home / 'tested'
        spy = self.home / 'corosync'
        spy.write_text(f'#!/bin/sh\n{shutil.which("corosync")} "$@" || exit\n'
                       f'[ "$1" != -t ] || touch {self.tests_of_the_file}\n')
        spy.chmod(0o755)
        (self.home / 'corosync-exporter').symlink_to(exporter.program().resolve())

    def start_exporter_on(self, node):
        if node in self.exporters:
            self.exporters[node].stop()
        self.exporters[node] = self.start_exporter(node, '--corosync.poll-interval=500ms')

    def watching(self):
        return [self.exporters[node] for node in self.admin.conf.nodes]

    def advice(self, words):
        """Waits for a warning with these words, and returns {check: advice}."""
        def of(watcher):
            found = warnings(watcher)
            return any(words in finding['message'] for finding in found) and {
                finding['check']: finding['advice'] for finding in found}
        said = [wait_until(lambda: of(watcher), case.READ_SECONDS, f'node {watcher.node} finds "{words}"')
                for watcher in self.watching()]
        # A new exporter may take a new line for one that cmap has lost; see docs/corosync-conf.md.
        late = [] if words == 'netmtu' or self.admin.has_lost_lines else [self.once(1)]
        self.assert_one_checksum(late + [watcher.fresh_page() for watcher in self.watching()], is_known=False)
        # Without knet, only a node itself may know that its name had another address.
        pairs = {pair for advice in said for pair in advice.items()}
        self.assertEqual(len(dict(pairs)), len(pairs), said)
        return dict(pairs)

    def once(self, node, *flags):
        def page():
            said = self.lab.run(node, exporter.program(), '--once', *flags) or ''
            return 'corosync_config_token_timeout_seconds' in said and Page(said)
        return wait_until(page, case.READ_SECONDS, '--once has read the configuration')

    def assert_one_checksum(self, pages, is_known):
        checksums = [page.find(CHECKSUM) for page in pages]
        self.assertLessEqual(len(set(checksums) - {None}), 1, checksums)
        if is_known:
            self.assertNotIn(None, checksums)

    def assert_finished(self, chance):
        conf = self.admin.conf
        node = chance.choice(conf.nodes)
        copy = self.home / 'copy.conf'
        copy.write_text(conf.text())
        # Only the file shows a line that cmap has lost.
        flags = chance.choice([[], [f'--corosync.config-file={copy}']]
                              + [['--corosync.config-file=']] * (not self.admin.has_lost_lines))
        # docs/corosync-conf.md names what an exporter cannot observe if it starts after a reload.
        is_known = conf.totem.get('link_mode') != 'active' and conf.interfaces.get(0, {}).get('ttl') != 2

        def is_silent():
            late = self.once(node, *flags)
            pages = [watcher.wait_until_ready() for watcher in self.watching()]
            for watcher in self.watching():
                self.assertEqual(warnings(watcher), [], f'node {watcher.node}')
                self.assertNotIn('not_compared', watcher.status()['configuration'])
            self.assertEqual([labels for labels in late.series('corosync_config_finding')
                              if ('severity', 'warning') in labels], [], f'--once {flags} on node {node}')
            self.assert_one_checksum(pages + [late], is_known)
            self.assertEqual({page.value('corosync_members') for page in pages}, {len(conf.nodes)})
            return True
        for watcher in self.watching():
            watcher.wait_until_ready()
        self.exporters[node].fresh_page()
        wait_until(is_silent, case.READ_SECONDS, 'finished work leaves no warning')

        self.tests_of_the_file.unlink(missing_ok=True)
        url = f'http://127.0.0.1:{self.exporters[node].port}'
        said = run(self.lab.command(node, 'env', f'PATH={self.home}:{os.environ["PATH"]}', SCRIPT, '--local',
                                    '--exporter', url, url)).stdout
        self.assertNotIn('may not come back', said)
        if conf.transport != 'udp':
            # No socket shows this line then, but it still moves the default ports of further links
            # (get_interface_params in corosync's exec/totemconfig.c). So the note is right.
            said = said.replace('nothing shows whether corosync runs with "totem.interface.0.broadcast: yes"', '')
        hides_cipher = configurations.IS_COROSYNC_2 and 'secauth' not in conf.totem
        if is_known and not self.admin.has_lost_lines and not hides_cipher:
            self.assertNotIn('nothing shows', said)
        self.assertTrue(self.tests_of_the_file.exists(), said)

    def test_ordinary_work_gives_no_warning(self):
        seed, styles, steps = chosen()
        for name, style in styles.items():
            chance = self.admin.random = random.Random(f'{seed} {name}')
            with self.subTest(f'COROSYNC_EXPORTER_WALK="{seed}:{steps}:{name}"'):
                skip_unless_built_for(style.text())
                print(f'\n{name}:', end='', flush=True)
                self.admin.start_cluster(style)
                for node in administrator.NODES:
                    self.start_exporter_on(node)
                self.assert_finished(chance)
                for _ in range(steps):
                    for step in chance.sample(self.admin.steps(), len(self.admin.steps())):
                        if step() is not False:
                            break
                    print(f' {step.__name__}', end='', flush=True)
                    self.assert_finished(chance)


if __name__ == '__main__':
    case.main('curl', 'socat', *qdevice.TOOLS)
