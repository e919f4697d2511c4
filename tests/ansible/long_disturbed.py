#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The playbook on hosts that are in use, and after a run that was interrupted or has failed.

Usage: long_disturbed.py [UNITTEST-ARGUMENT...]
"""

import pathlib
import sys

sys.path[:0] = [str(pathlib.Path(__file__).resolve().parents[1] / name) for name in ('harness', 'package')]

from certificates import Authority, bcrypt
from machine import PACKAGE
from machine_case import DEFAULTS
from network import ADDRESSES, NODES
from playbook import ANSIBLE, CTRL_C, RETIRE
from playbook_case import CONFIG, PlaybookCase, main
from waiting import wait_until

DIRECTORY = '/etc/prometheus/corosync'


def targets_of(*nodes: str) -> list[str]:
    return [f'{ADDRESSES[node]}:10056' for node in nodes]


def leaving(*nodes: str) -> str:
    """A pattern for the error that names just these nodes, and both ways on."""
    return rf'them: {", ".join(targets_of(*nodes))}\. .*-i a -i b.*-e {RETIRE}=true'


class DisturbedTest(PlaybookCase):
    def interrupt(self, host, task, **variables):
        done = self.run_playbook(f'--limit={host}', disturb=(task, CTRL_C), **variables)
        self.assertIn('User interrupted execution', done.output)

    def assert_finishes(self, host, **variables):
        self.assert_changes([host], f'--limit={host}', **variables)
        self.assert_changes([], f'--limit={host}', **variables)

    def status_of(self, url):
        return self.monitor.run('curl', '-ksw', '%{http_code}', '-o/dev/null', f'{url}/metrics', check=False).stdout

    def test_new_settings_take_effect_after_ctrl_c(self):
        node, variables = self.machines['node2'], {}
        self.assert_changes(['node2'], '--limit=node2')
        self.assertEqual(self.status_of('http://node2:10056'), '200')
        node.path(DEFAULTS).chmod(0o600)
        pair = Authority(self.work / 'authority').issue('server')
        tls = {'cert_file': '/etc/exporter.crt', 'key_file': '/etc/exporter.key'}
        for file, path in zip((pair.certificate, pair.key), tls.values()):
            node.run('install', '-m', '644', node.give(pathlib.Path(file)), path)
        # The last two tasks come right after the file is written.
        for name, value, task, url in (
                ('basic_auth_users', {'ann': bcrypt('a')}, 'Copy the package', 'http://node2:10056'),
                ('tls_server_config', tls, 'Write the flags', 'https://node2:10056'),
                ('web_listen_address', ':10057', 'Note which run of the exporter has the old settings',
                 'https://node2:10057')):
            with self.subTest(name):
                variables[f'corosync_exporter_{name}'] = value
                self.interrupt('node2', task, **variables)
                self.assert_finishes('node2', **variables)
                self.assertEqual(self.status_of(url), '401')
        self.assertEqual(node.read('stat', '--format=%a', DEFAULTS), '600')

    def test_a_package_that_is_only_unpacked_is_finished(self):
        node = self.machines['node3']
        node.run('dpkg', '--unpack', node.give(self.package))
        self.assert_finishes('node3', corosync_exporter_basic_auth_users={'ann': bcrypt('a')})
        self.assertIn('install ok installed', node.read('dpkg', '--status', PACKAGE))
        self.assertEqual(self.status_of('http://node3:10056'), '401')

    def wait_for_prometheus(self, path, text):
        wait_until(lambda: text in str(self.network.prometheus(path)), 60, f'{path} has {text}')

    def test_prometheus_is_reloaded_after_a_reload_that_has_failed(self):
        self.monitor.configure('prometheus.service', '[Service]\nExecReload=\nExecReload=/bin/false\n')
        self.assertIn('Unable to reload', self.run_playbook('--limit=monitor').output)
        self.monitor.configure('prometheus.service', '')
        self.assert_finishes('monitor')
        self.wait_for_prometheus('rules', 'CorosyncQuorumLost')

    def test_prometheus_is_reloaded_after_ctrl_c(self):
        self.assertFalse(self.run_playbook('--limit=monitor').has_failed)
        variables = {}
        for name, value, path in (('keep_labels', ['my_own'], 'rules'),
                                  ('scrape_options', {'params': {'my_own': ['1']}}, 'status/config')):
            with self.subTest(name):
                variables[f'corosync_prometheus_{name}'] = value
                self.interrupt('monitor', 'Say what was replaced or left alone', **variables)
                self.assert_finishes('monitor', **variables)
                self.wait_for_prometheus(path, 'my_own')

    def test_prometheus_is_reloaded_after_it_could_not_read_its_file(self):
        self.monitor.path(CONFIG).chmod(0o600)
        self.run_playbook('--limit=monitor', corosync_prometheus_job='unread')
        wait_until(lambda: not self.network.prometheus('status/runtimeinfo')['reloadConfigSuccess'], 60, 'it fails')
        self.monitor.path(CONFIG).chmod(0o640)
        self.assert_finishes('monitor', corosync_prometheus_job='unread')
        self.wait_for_prometheus('status/config', 'unread')

    def test_a_prometheus_that_does_not_start_at_boot_is_named_and_stays_so(self):
        self.addCleanup(self.monitor.run, 'systemctl', 'enable', 'prometheus')
        for command, state in (('enable', 'enabled'), ('disable', 'disabled'), ('enable --runtime', 'enabled-runtime')):
            with self.subTest(state):
                self.monitor.run('systemctl', *command.split(), 'prometheus')
                done = self.run_playbook('--limit=monitor')
                self.assertFalse(done.has_failed, done.output)
                self.assertEqual('systemctl enable prometheus' in done.output, state != 'enabled', done.output)
                self.assertEqual(self.monitor.property('UnitFileState', 'prometheus'), state)

    def test_an_edit_of_the_user_during_the_run_stays(self):
        done = self.run_playbook('--limit=monitor', corosync_prometheus_job='late',
                                 disturb=('Write the targets', f'echo "# grüße" >>{self.monitor.path(CONFIG)}'))
        self.assertIn('# grüße', self.monitor.path(CONFIG).read_text())
        self.assertIn('has changed since the playbook read it', done.output)

    def start_without_targets(self) -> pathlib.Path:
        targets = self.monitor.path(f'{DIRECTORY}/targets.yml')
        self.monitor.run('rm', '-rf', DIRECTORY)
        self.addCleanup(self.monitor.run, 'rm', '-rf', DIRECTORY)
        return targets

    def use_inventory(self, *texts: str) -> list[str]:
        """The texts are the group corosync of one file each. Returns the arguments for them."""
        self.inventory = self.work / 'without-the-group'
        self.inventory.write_text(''.join(f'{node} ansible_host={ADDRESSES[node]}\n' for node in NODES)
                                  + ''.join(type(self).inventory.read_text().partition('[prometheus]')[1:]))
        for number, text in enumerate(texts):
            (self.work / f'nodes-{number}').write_text(f'[corosync]\n{text}\n')
        return [f'--inventory={self.work}/nodes-{number}' for number in range(len(texts))]

    def wait_for_targets(self, *nodes: str) -> None:
        wait_until(lambda: sorted(target['labels']['instance'] for target in self.network.prometheus('targets')[
            'activeTargets'] if target['labels']['job'] == 'corosync') == targets_of(*nodes),
            60, f'Prometheus scrapes {nodes}')

    def test_a_forgotten_inventory_stops_it_before_any_change(self) -> None:
        label = 'corosync_exporter_cluster'
        for case, a, b, first, then, nodes in (
                ('no label', 'node[1:2]', 'node3', 'ab', 'a', ['node3']),
                ('one label', f'node[1:2] {label}=production', f'node3 {label}=production', 'a', 'b', NODES[:2]),
                ('a label for the group', f'node[1:2]\n[corosync:vars]\n{label}=a',
                 f'node3\n[corosync:vars]\n{label}=b', 'ab', 'b', NODES[:2])):
            with self.subTest(case):
                self.start_without_targets()
                files = dict(zip('ab', self.use_inventory(a, b)))
                self.assert_changes(['monitor'], '--limit=monitor', *map(files.get, first))
                self.assert_stops(leaving(*nodes), files[then], corosync_exporter_flags=['--log.level=error'])
                done = self.run_playbook('--limit=monitor', *files.values())
                self.assertFalse(done.has_failed, done.output)
                self.wait_for_targets('node1', 'node2', 'node3')

    def test_only_the_variable_retires_a_target(self) -> None:
        targets, retire = self.start_without_targets(), ('--limit=monitor', '-e', f'{RETIRE}=true')
        for nodes in ('node[1:2]', 'node[1:3]', 'node[1:3] corosync_exporter_cluster=a'):
            self.assert_changes(['monitor'], '--limit=monitor', *self.use_inventory(nodes))
        self.wait_for_targets('node1', 'node2', 'node3')

        self.assert_stops('needs hosts in the group', *retire, *self.use_inventory(''))
        two = self.use_inventory('node[1:2] corosync_exporter_cluster=a')
        for arguments in (['--check'], ['--limit=monitor'], ['-e', f'{RETIRE}=false']):
            self.assert_stops(leaving('node3'), *two, *arguments)
        self.assert_stops(f'{RETIRE}.*unable to convert to bool', *two, '-e', f'{RETIRE}=ture')
        alone = self.work / 'alone.yml'
        alone.write_text(f'[{{hosts: prometheus, gather_facts: false, roles: [{ANSIBLE}/roles/corosync_prometheus]}}]')
        self.assert_stops(leaving('node3'), *two, playbook=alone)

        preview = self.assert_changes(['monitor'], *retire, *two, '--check', '--diff')
        self.assertIn(f'-- targets: ["{ADDRESSES["node3"]}:10056"]', preview)
        self.assert_changes(['monitor'], *retire, *two)
        self.wait_for_targets('node1', 'node2')

        sound = targets.read_text()
        targets.write_text(sound[:-5])
        self.assert_stops(f'no valid list of targets.*-e {RETIRE}=true', *two)
        basic = targets.with_name('basic.rules.yml')
        basic.write_text((ANSIBLE.parent / 'prometheus/basic.rules.yml').read_text())
        self.assert_stops(f'loads {DIRECTORY}/basic', *retire, *two)  # the damage hides nothing from the other checks
        basic.unlink()
        self.assert_changes(['monitor'], *retire, *two)
        self.assertEqual(targets.read_text(), sound)
        self.assert_changes([], '--limit=monitor', *two)

    def test_the_targets_of_another_run_in_the_meantime_stay(self) -> None:
        targets = self.start_without_targets()
        self.assert_changes(['monitor'], '--limit=monitor')
        entry = '- {targets: [localhost:10056], labels: {cluster: production}}'
        done = self.run_playbook('--limit=monitor',
                                 disturb=('Remember that all is checked', f'echo "{entry}" >>{targets}'))
        self.assertTrue(done.has_failed, done.output)
        self.assertIn('them: localhost:10056. ', done.output)
        self.assertIn(entry, targets.read_text())

    def test_a_damaged_file_of_the_user_with_the_same_name_stops_the_preflight(self) -> None:
        config, own = self.monitor.path(CONFIG), self.monitor.path('/etc/prometheus/pve-corosync/targets.yml')
        own.parent.mkdir()
        own.write_text('- target: [x:1]\n')
        before = config.read_text()
        self.addCleanup(config.write_text, before)
        config.write_text(before.replace(
            'scrape_configs:\n',
            'scrape_configs:\n  - {job_name: own, file_sd_configs: [{files: [pve-corosync/targets.yml]}]}\n'))
        self.assert_stops('pve-corosync/targets.yml', '--limit=monitor')

    def test_the_own_targets_of_the_user_stay(self):
        self.monitor.run('sh', '-c', f'mkdir -p {DIRECTORY} && echo [] >{DIRECTORY}/targets.yml')
        self.addCleanup(self.monitor.run, 'rm', '-r', DIRECTORY)
        self.assert_stops('would replace.* targets.yml', '--limit=monitor')

    def test_the_advice_for_targets_without_their_first_line_keeps_both_clusters(self) -> None:
        targets = self.start_without_targets()
        a, b = self.use_inventory('node[1:2] corosync_exporter_cluster=a', 'node3 corosync_exporter_cluster=b')
        self.assert_changes(['monitor'], '--limit=monitor', a, b)
        sound = targets.read_text()
        targets.write_text(sound.partition('\n')[2])
        self.assert_stops(r'written: corosync.alerts.rules.yml, corosync.recording.rules.yml, targets.yml\. '
                          'Move them.*all inventories', '--limit=monitor', a)
        self.monitor.run('sh', '-c', f'mv {DIRECTORY}/*.yml /root')
        self.wait_for_targets()
        self.assert_changes(['monitor'], '--limit=monitor', a, b)
        self.assertEqual(targets.read_text(), sound)
        self.wait_for_targets('node1', 'node2', 'node3')

    def test_with_a_limit_it_goes_on_without_an_unreachable_node_and_keeps_its_target(self) -> None:
        self.start_without_targets()
        files = self.use_inventory('node1', 'node3 ansible_port=1')
        self.assert_stops(r'\[node3\]: UNREACHABLE', *files)
        self.assert_changes(['node1'], '--limit=corosync:!node3', *files)
        self.assert_changes(['monitor'], '--limit=!node3', *files)
        self.wait_for_targets('node1', 'node3')


if __name__ == '__main__':
    main()
