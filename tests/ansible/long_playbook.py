#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""deploy/ansible over SSH, on three booted nodes and Debian's Prometheus. The tests build on each other.

Usage: long_playbook.py [UNITTEST-ARGUMENT...]
"""

import pathlib
import re
import shutil
import sys

sys.path[:0] = [str(pathlib.Path(__file__).resolve().parents[1] / name)
                for name in ('harness', 'package', 'repository')]

import machine
import namespaces
import small_packages
from certificates import Authority, bcrypt
from machine import PACKAGE
from machine_case import DEFAULTS, FORMER
from network import ADDRESSES, NODES
from playbook import ANSIBLE, RETIRE
from playbook_case import CONFIG, OWN_LINE, PlaybookCase, main
from signed_site import Keyring, Site, run
from waiting import wait_until

WEB_CONFIG = '/etc/corosync-exporter.yml'


class PlaybookTest(PlaybookCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        keyring = Keyring()
        cls.addClassCleanup(keyring.close)
        key = keyring.new_key('owner')
        cls.authority = Authority(cls.work / 'authority')
        with namespaces.network_of(cls.monitor.pid):
            cls.site = Site(cls.work / 'site', keyring, key, ADDRESSES['monitor'], 'monitor',
                            cls.authority.issue('site', names=['monitor']))
        cls.addClassCleanup(cls.site.close)
        for name in NODES:
            shutil.copy(cls.authority.certificate, cls.machines[name].path('/usr/local/share/ca-certificates'))
            cls.machines[name].run('update-ca-certificates')

    def wait_for_targets(self, job, scheme, port):
        def are_up():
            self.assertEqual(
                {(target['scrapeUrl'], target['labels']['cluster'], target['scrapeInterval'], target['health'])
                 for target in self.network.prometheus('targets')['activeTargets'] if target['labels']['job'] == job},
                {(f'{scheme}://{ADDRESSES[name]}:{port}/metrics', 'production', '15s', 'up') for name in NODES})
            return True
        wait_until(are_up, 60, 'Prometheus scrapes all nodes')

    def test_1_mistakes_stop_it_before_any_change(self):
        self.assert_stops('corosync_exporter_package=/none.deb', corosync_exporter_package='/none.deb')
        self.assert_stops('corosync-exporter.sources: HTTP Error 404', corosync_exporter_repository=self.site.url)
        self.assert_stops('--runbook-url needs an address', corosync_prometheus_runbook_url='wiki')
        self.assert_stops("--keep-label needs.*not 'a b'", corosync_prometheus_keep_labels=['env', 'a b'])
        self.assert_stops('field shceme not found', corosync_prometheus_scrape_options={'shceme': 'https'})
        self.assert_stops('line [0-9]+ has a job node for other exporters', corosync_prometheus_job='node')
        self.machines['node2'].path(DEFAULTS).write_text('ARGS="--web.config.file=/etc/own.yml \\\n --log.level warn"')
        self.addCleanup(self.machines['node2'].path(DEFAULTS).unlink)
        self.assert_stops('would remove: --web.config.file=/etc/own.yml --log.level=warn.*corosync_exporter_flags.*'
                          'corosync_exporter_tls_server_config')

    def links(self):
        return [rule['annotations'].get('runbook_url', '') for group in self.network.prometheus('rules')['groups']
                for rule in group['rules'] if rule['type'] == 'alerting']

    def test_2_from_nothing_to_an_alert_and_its_runbook(self):
        lines = self.monitor.path(CONFIG).read_bytes().replace(b'rule_files: []', b'rule_files:').splitlines(True)
        output = self.assert_changes_once(
            self.machines, corosync_prometheus_keep_labels=['env', 'dc'], corosync_prometheus_scrape_options={
                'relabel_configs': [{'target_label': name, 'replacement': f'my-{name}'}
                                    for name in ('env', 'dc', 'severity')]})
        new_lines = self.monitor.path(CONFIG).read_bytes().splitlines(True)
        self.assertEqual([line for line in new_lines if line in lines], lines)
        self.assertEqual({line[-2:] for line in new_lines}, {b'\r\n'})
        self.assertEqual(self.monitor.read('stat', '--format=%G %a', CONFIG), 'prometheus 640')
        self.wait_for_targets('corosync', 'http', 10056)
        self.assertNotIn('severity', {name for target in self.network.prometheus('targets')['activeTargets']
                                      for name in target['labels']})
        for name in ('node1', 'node2'):
            self.network.cut(name)
            self.addCleanup(self.network.heal, name)
        alert = wait_until(lambda: next((alert for alert in self.network.prometheus('alerts')['alerts'] if (
            alert['labels']['alertname'], alert['state']) == ('CorosyncClusterQuorumLost', 'firing')), None),
            180, 'the alert fires')
        self.assertEqual([alert['labels'].get(name) for name in ('env', 'dc')], ['my-env', 'my-dc'])

        address, anchor = alert['annotations']['runbook_url'].split('#')
        self.assertRegex(address, r'^http://[^/]+:9090/consoles/corosync-runbook.html$')
        self.assertIn(f'The alerts link to {address}.', output)
        page = self.monitor.read('curl', '--fail', '--silent', '--connect-to', '::localhost:', address)
        self.assertIn(f'<h2 id="{anchor}">CorosyncClusterQuorumLost', page)
        self.assertLessEqual({link.partition('corosync-runbook.html#')[2] for link in self.links()},
                             set(re.findall(r'<h2 id="(\w+)">', page)))
        # The text and the version are those of the installed exporter.
        own = self.monitor.read('curl', '--fail', '--silent', 'node1:10056/runbook')
        self.assertEqual(page[page.index('<main>'):], own[own.index('<main>'):])

    def test_2a_if_prometheus_does_not_serve_the_runbook_warnings_link_to_their_exporter(self):
        self.monitor.run('sh', '-c', 'echo ARGS=--web.console.templates=/none >>/etc/default/prometheus')
        self.addCleanup(self.monitor.run, 'sh', '-c',
                        "sed -i '$d' /etc/default/prometheus && systemctl restart prometheus")
        self.monitor.run('systemctl', 'restart', 'prometheus')
        self.assertIn('does not show the runbook', self.assert_changes(['monitor'], '--limit=monitor'))
        wait_until(lambda: '$labels.instance }}/runbook#corosyncdown' in str(self.links()), 60, 'the new links')

    def test_2b_what_was_set_up_by_hand_stays_and_nothing_restarts(self):
        self.addCleanup(self.monitor.path(CONFIG).write_bytes, self.monitor.path(CONFIG).read_bytes())
        self.monitor.run('sh', '-c', 'cd /etc/prometheus && mkdir rules && cp corosync/*.rules.yml rules')
        by_hand = ('rule_files: [rules/*.yml]\n'
                   'scrape_configs: [{job_name: corosync, static_configs: [{targets: [node1:10056]}]}]\n')
        self.monitor.path(CONFIG).write_text(by_hand)
        flags = self.machines['node1'].path(DEFAULTS)
        flags.write_text(OWN_LINE + 'ARGS="--log.level warn"\n')
        output = self.assert_changes(['node1', 'monitor'], '--limit=node1,monitor', restarts=False,
                                     corosync_exporter_flags=['--log.level=warn'])
        self.assertRegex(output, '(?s)line 1 loads your own copy of the rules.*line 2 has your own job corosync')
        self.assertEqual(self.monitor.path(CONFIG).read_text(), by_hand)
        self.assertIn(OWN_LINE, flags.read_text())

    def test_3_the_program_checks_its_settings_before_any_change(self):
        self.assert_stops('--log.level.*loud', corosync_exporter_flags=['--log.level=loud'])
        self.assert_stops('/etc/shadow.*Permission denied',
                          corosync_exporter_tls_server_config={'cert_file': '/etc/shadow', 'key_file': '/etc/shadow'})

    def test_4_flags_https_passwords_and_the_runbook(self):
        pair = self.authority.issue('server', 'rsa:2048')
        for name in NODES:
            for file, path in ((pair.certificate, '/etc/exporter.crt'), (pair.key, '/etc/exporter.key')):
                self.machines[name].run('install', '-m', '644', self.machines[name].give(pathlib.Path(file)), path)
        self.assert_stops(f'would leave.*{ADDRESSES["node1"]}:10056', corosync_exporter_web_listen_address=':10057')
        self.assert_changes_once(
            self.machines, '-e', f'{RETIRE}=true',
            corosync_exporter_web_listen_address=':10057', corosync_exporter_flags=['--log.level=warn'],
            corosync_exporter_tls_server_config={'cert_file': '/etc/exporter.crt', 'key_file': '/etc/exporter.key'},
            corosync_exporter_basic_auth_users={'prometheus': bcrypt('right')},
            corosync_prometheus_job='ha', corosync_prometheus_runbook_url='https://example.com/runbook.html',
            corosync_prometheus_scrape_options={'scheme': 'https', 'tls_config': {'insecure_skip_verify': True},
                                                'basic_auth': {'username': 'prometheus', 'password': 'right'}})
        self.wait_for_targets('ha', 'https', 10057)
        self.assertIn('https://example.com/runbook.html#corosyncdown', self.links())
        self.assertIn('--log.level=warn', self.machines['node1'].read('pgrep', '--list-full', 'corosync-export'))
        self.assertEqual(self.monitor.read('curl', '-ksw', '%{http_code}', '-o/dev/null', 'https://node1:10057'), '401')

    def test_4a_a_purge_leaves_nothing_and_a_new_node_starts_once_with_its_password(self):
        node = self.machines['node1']
        node.run('dpkg', '--purge', PACKAGE)
        self.assertEqual(node.read('find', '/etc', '-name', '*corosync-exporter*'), '')
        node.run('userdel', 'corosync-exporter')
        node.path(WEB_CONFIG).write_text(OWN_LINE)
        self.assert_changes_once(['node1'], '--limit=node1', corosync_exporter_basic_auth_users={'ann': bcrypt('a')})
        self.assertEqual(node.read('curl', '-sw', '%{http_code}', '-o/dev/null', 'localhost:10056'), '401')
        node.run('dpkg', '--purge', PACKAGE)
        self.assertEqual(node.read('find', '/etc', '-name', '*corosync-exporter*', '-exec', 'cat', '{}', '+'),
                         OWN_LINE.strip(), "only the backup of the user's own file stays")

    def test_5_an_exporter_without_corosync_is_reported(self):
        node = self.machines['node3']
        node.run('systemctl', 'stop', 'corosync')
        done = self.run_playbook('--limit=node3')
        node.run('systemctl', 'start', 'corosync')
        self.corosyncs[2] = node.property('MainPID', 'corosync')
        self.assertTrue(done.has_failed)
        self.assertIn('The exporter is not ready', done.output)

    def assert_installs_upgrades_and_goes_back(self, name, former, newer, version, **variables):
        node, limit = self.machines[name], f'--limit={name}'
        variables['corosync_exporter_repository'] = self.site.url
        shutil.rmtree(self.site.directory, ignore_errors=True)
        self.site.add(former)
        self.assert_changes_once([name], limit, **variables)
        self.assertIn(FORMER, node.read(*version))
        self.site.add(newer)
        variables['corosync_exporter_flags'] = ['--log.level=error']  # the same restart serves both
        self.assert_changes([name], limit, corosync_exporter_state='latest', **variables)
        self.assertNotIn(FORMER, node.read(*version))
        self.assert_changes([], limit, corosync_exporter_state='latest', **variables)
        self.assert_changes_once([name], limit, **variables | {'corosync_exporter_repository': '',
                                                               'corosync_exporter_package': str(former)})
        self.assertIn(FORMER, node.read(*version))

    def test_6_from_a_repository_with_https_on_debian_13(self):
        self.assert_installs_upgrades_and_goes_back('node1', machine.build_package(self.work / 'former', FORMER),
                                                    self.package, ('dpkg-query', '--show', PACKAGE))

    def test_7_with_dnf_and_zypper(self):
        rpm, _ = machine.build_portable()
        former = machine.build_rpm(self.work / 'former-rpm', FORMER)
        required = [name for name in run('rpm', '--query', '--package', '--requires', rpm).stdout.splitlines()
                    if not name.startswith(('rpmlib(', 'config('))]
        provider = machine.build_provider(self.work / 'provider', [*required, 'system-release(releasever) = 9'])
        for name, manager in (('node2', 'dnf'), ('node3', 'zypper')):
            with self.subTest(manager):
                node = self.machines[name]
                node.run('dpkg', '--purge', PACKAGE)
                node.run('mkdir', '-p', '/etc/rpm', '/etc/yum.repos.d', '/etc/zypp/repos.d')
                node.path('/etc/rpm/macros').write_text('%_dbpath /var/lib/rpm\n')  # Debian has one for each user
                node.run('rpm', '--install', node.give(provider))
                self.assert_installs_upgrades_and_goes_back(name, former, rpm, ('rpm', '--query', PACKAGE),
                                                            _corosync_exporter_manager=manager)
                node.run('sh', '-c', f'rpm --erase {PACKAGE} && rm -f /etc/*/corosync-*.repo /etc/zypp/*/*.repo')
                self.assert_changes_once([name], f'--limit={name}', _corosync_exporter_manager=manager,
                                         corosync_exporter_package=str(rpm),
                                         corosync_exporter_flags=['--log.level=warn'])
                self.assertFalse(node.path(f'{DEFAULTS}.rpmnew').exists())

    def test_8_a_package_that_would_restart_corosync_is_refused(self):
        package = small_packages.deb(self.work, '99', name='corosync')
        self.assert_stops('apt would restart', '--limit=node1', corosync_exporter_package=str(package),
                          corosync_exporter_flags=['--log.level=error'])

    def test_9_rolling_reboots(self):
        """With a restart of corosync in place of the reboot, and stand-ins for Pacemaker."""
        self.assert_stops(r'(?s)starts at boot\] \**\nfatal: \[node1\](?!.*node2)', playbook='reboot.yml')
        for name in NODES:
            self.machines[name].path('/etc/systemd/system/pacemaker.service').write_text(
                '[Service]\nExecStart=/bin/true\n[Install]\nWantedBy=multi-user.target\n')
            self.machines[name].run('sh', '-c', 'systemctl enable pacemaker && ln -s /bin/true /usr/bin/crm_resource')
        playbook = self.work / 'restart.yml'
        playbook.write_text(re.sub(r'builtin.reboot:\n.*', 'builtin.command: systemctl restart corosync',
                                   (ANSIBLE / 'reboot.yml').read_text()))
        done = self.run_playbook(playbook=playbook)
        self.corosyncs[:] = self.pids('corosync')
        self.assertEqual((done.has_failed, done.changed), (False, set(NODES)), done.output)


if __name__ == '__main__':
    main('createrepo_c', 'micromamba')
