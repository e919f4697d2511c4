#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The playbook on hosts that are in use, and after a run that was interrupted or has failed.

Usage: long_disturbed.py [UNITTEST-ARGUMENT...]
"""

import pathlib
import re
import sys

sys.path[:0] = [str(pathlib.Path(__file__).resolve().parents[1] / name) for name in ('harness', 'package')]

from certificates import Authority, bcrypt
from machine import PACKAGE
from machine_case import DEFAULTS
from playbook import CTRL_C
from playbook_case import CONFIG, PlaybookCase, main
from waiting import wait_until

DIRECTORY = '/etc/prometheus/corosync'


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

    def test_another_inventory_drops_no_cluster(self):
        self.assertFalse(self.run_playbook('--limit=monitor').has_failed)
        targets, other = self.monitor.path(f'{DIRECTORY}/targets.yml'), self.work / 'other'
        production = targets.read_text()
        self.addCleanup(targets.write_text, production)
        other.write_text('[corosync]\nb1 ansible_host=127.0.0.1 corosync_exporter_cluster=b\n')
        self.assert_changes(['monitor'], '--limit=monitor', '-i', other)
        self.wait_for_prometheus('targets', '127.0.0.1:10056')
        both = targets.read_text()
        self.assertIn('production', both)

        self.assert_stops('cluster b: 127.0.0.1:10056.*-i a -i b', corosync_exporter_flags=['--log.level=error'])

        targets.write_text(re.sub(r'- targets: .*127.0.0.1.*\n.*\n', '', both))
        self.assertFalse(self.run_playbook('--limit=monitor').has_failed)
        self.assertEqual(targets.read_text(), production)

        (self.work / 'both').write_text(both)
        done = self.run_playbook('--limit=monitor',
                                 disturb=('Remember that all is checked', f'cp {self.work}/both {targets}'))
        self.assertEqual((done.has_failed, targets.read_text()), (True, both), 'another run has written it meanwhile')

    def test_the_own_targets_of_the_user_stay(self):
        self.monitor.run('sh', '-c', f'mkdir -p {DIRECTORY} && echo [] >{DIRECTORY}/targets.yml')
        self.addCleanup(self.monitor.run, 'rm', '-r', DIRECTORY)
        self.assert_stops('would replace.* targets.yml', '--limit=monitor')


if __name__ == '__main__':
    main()
