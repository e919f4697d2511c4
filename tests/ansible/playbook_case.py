# SPDX-License-Identifier: Apache-2.0
"""The base of the tests of the playbook: booted hosts, their inventory, and what a run changes on them."""

import pathlib
import shutil
import signal
import sys
import tempfile
import unittest

import machine
from machine import SERVICE
from network import ADDRESSES, NODES, Network
from playbook import Run

CONFIG = '/etc/prometheus/prometheus.yml'
OWN_LINE = '# {{ not a template }}\n'


class PlaybookCase(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.work = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.package = machine.build_package(cls.work / 'deb')
        cls.network = Network(cls.work)
        cls.addClassCleanup(cls.network.down)
        cls.machines, cls.monitor = cls.network.machines, cls.network.monitor
        cls.inventory = cls.work / 'inventory'
        cls.inventory.write_text(
            '[corosync]\n' + ''.join(f'{name} ansible_host={ADDRESSES[name]} corosync_exporter_cluster=production\n'
                                     for name in NODES)
            + f'[prometheus]\nmonitor ansible_host={ADDRESSES["monitor"]}\n[all:vars]\nansible_user=root\n'
            f'ansible_pipelining=true\nansible_ssh_private_key_file={cls.network.key}\n'
            f'ansible_ssh_common_args="-o StrictHostKeyChecking=accept-new -o UserKnownHostsFile={cls.work}/hosts"\n')
        cls.monitor.path(CONFIG).write_text(
            cls.monitor.path(CONFIG).read_text().replace('rule_files:', 'rule_files: []') + OWN_LINE, newline='\r\n')
        cls.monitor.run('sh', '-c', f'chgrp prometheus {CONFIG} && chmod 640 {CONFIG}')
        cls.corosyncs = cls.pids('corosync')

    def tearDown(self):
        self.assertEqual(self.pids('corosync'), self.corosyncs, 'corosync must never be restarted')

    @classmethod
    def pids(cls, service):
        return [cls.machines[name].property('MainPID', service) for name in NODES]

    def files(self):
        return {name: host.read('sh', '-c', 'find /etc /usr/bin -type f -printf "%p %T@\n" | sort')
                for name, host in self.machines.items()}

    def run_playbook(self, *arguments, **variables):
        return Run(self.inventory, *arguments, prefix=self.network.prefix,
                   **{'corosync_exporter_package': str(self.package)} | variables)

    def starts(self):
        """How often systemd has tried to start the exporter on each node."""
        return {name: self.machines[name].read('journalctl', '--output=cat', f'UNIT={SERVICE}').count('Starting ')
                for name in NODES}

    def assert_changes(self, hosts, *arguments, restarts=True, **variables):
        """The exporter starts once on each node that changes."""
        before, starts = (self.files(), self.pids(SERVICE)), self.starts()
        done = self.run_playbook(*arguments, **variables)
        self.assertFalse(done.has_failed, done.output)
        self.assertEqual(done.changed, set(hosts), done.output)
        if not hosts or '--check' in arguments:
            self.assertEqual((self.files(), self.pids(SERVICE)), before)
        else:
            self.assertEqual(self.starts(), {name: starts[name] + (restarts and name in hosts) for name in NODES})
        return done.output

    def assert_changes_once(self, hosts, *arguments, **variables):
        self.assert_changes(hosts, '--check', '--diff', *arguments, **variables)
        self.assert_changes(hosts, *arguments, **variables)
        return self.assert_changes([], *arguments, **variables)

    def assert_stops(self, reason, *arguments, **variables):
        before = self.files()
        done = self.run_playbook(*arguments, **variables)
        self.assertTrue(done.has_failed, done.output)
        self.assertRegex(done.output, reason)
        self.assertEqual(self.files(), before)


def main(*tools):
    missing = [tool for tool in ('ansible-playbook', *tools) if not shutil.which(tool)]
    if reason := machine.why_not() or (missing and f'{", ".join(missing)} missing'):
        print(f'skipped: {reason}')
        sys.exit(77)
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # also end the machines
    unittest.main()
