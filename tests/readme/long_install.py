#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Follows the manual with its own commands, YAML and addresses: from a host without Prometheus to an e-mail, then
an upgrade and the way back, the playbook, and a loss of quorum. The tests build on each other.

The nodes and the monitor are booted systems of SUITE. This machine has the clone, which only makes the package and
runs the playbook. The other commands on this machine run in an empty directory.

Usage: long_install.py SUITE [--published] [--after-trial] [UNITTEST-ARGUMENT...]

  --published     the node gets the package of the last commit from a site, to whose runbook the rules link
  --after-trial   the monitor has the disabled services that deploy/quickstart --stack and tests/run install
"""

import html
import mailbox
import os
import pathlib
import re
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest
import urllib.parse

sys.path[:0] = [str(pathlib.Path(__file__).resolve().parents[1] / name)
                for name in ('harness', 'package', 'ansible', 'repository')]

import certificates
import machine
import namespaces
from manual import block, inline, steps
from network import ADDRESSES, NODES, Network, bare_monitor
from signed_site import Keyring, Site
from waiting import wait_until

CONFIG = '/etc/prometheus/prometheus.yml'
MAILS = '/tmp/mails'
DATA = '/usr/share/prometheus-corosync-exporter'
COPY = '/root/prometheus-corosync-exporter'
README, FLEET, NOTIFIED, UPGRADE, FAQ = ((machine.ROOT / name).read_text() for name in (
    'README.md', 'docs/ansible.md', 'docs/notifications.md', 'docs/upgrade.md', 'docs/faq.md'))
ON_CALL, TEAM = re.findall(r'\bto: ([\w@.]+)', NOTIFIED)


def section(text, key):
    """Of a YAML file."""
    return re.search(rf'(?m)^{key}:\n(?: .*\n|\n)+', text)[0]


BUILD, INSTALL, PROMETHEUS, BRING, CONFIGURE, LOOK, *_ = steps(README.partition('\n## One node by hand\n')[2])


class InstallTest(unittest.TestCase):
    suite = None
    is_published = False
    is_after_trial = False
    site = None

    @classmethod
    def setUpClass(cls):
        cls.work = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.network = Network(cls.work, cls.suite, bare_monitor(cls.suite))
        cls.addClassCleanup(cls.network.down)
        cls.node, cls.monitor = cls.network.machines['node1'], cls.network.monitor
        cls.monitor.path('/etc/apt/sources.list').write_text('deb [trusted=yes] file:/srv ./\n')
        cls.corosyncs = cls.pids()
        cls.clone, cls.desk = machine.ROOT, cls.work / 'desk'
        cls.desk.mkdir()
        if cls.is_published:  # a build directory keeps the address of the site
            cls.clone = cls.work / 'clone'
            subprocess.run(['git', 'clone', '--quiet', machine.ROOT, cls.clone], check=True)
        (cls.work / 'deploy').symlink_to(cls.clone / 'deploy')
        (cls.work / 'ssh').write_text(
            ''.join(f'Host {name}\n  HostName {address}\n' for name, address in ADDRESSES.items())
            + f'Host *\n  IdentityFile {cls.network.key}\n  StrictHostKeyChecking accept-new\n'
            f'  UserKnownHostsFile {cls.work}/hosts\n')
        cls.monitor.run('bash', '-ec', 'useradd --create-home admin; cp -r /root/.ssh ~admin; chown -R admin ~admin\n'
                        'echo "admin ALL=NOPASSWD: ALL" >/etc/sudoers.d/admin')
        # The monitor can log in to the node, but not to itself.
        cls.monitor.run('bash', '-ec', 'cd /root/.ssh; ssh-keygen -qt ed25519 -N "" -f id_ed25519\n'
                        'ssh-keyscan node1 >known_hosts')
        with cls.node.path('/root/.ssh/authorized_keys').open('a') as keys:
            keys.write(cls.monitor.path('/root/.ssh/id_ed25519.pub').read_text())

    @classmethod
    def pids(cls):
        return [cls.network.machines[name].property('MainPID', 'corosync') for name in NODES]

    def tearDown(self):
        self.assertEqual(self.pids(), self.corosyncs, 'corosync must never be restarted')

    def run_in(self, directory, commands):
        """Only scp and Ansible use the network of the machines, and the inventory is outside of the clone."""
        there, work = shlex.join(self.network.prefix), shlex.quote(str(self.work))
        return subprocess.run(
            ['bash', '-ec', f'scp() {{ {there} scp -F {work}/ssh "$@"; }}\n'
             f'ansible-playbook() (cd {work} && {there} ansible-playbook "$@")\n{commands}'],
            cwd=directory, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
            env=os.environ | {'LC_ALL': 'C.UTF-8', 'ANSIBLE_HOME': f'{self.work}/ansible',
                              'ANSIBLE_SSH_CONTROL_PATH_DIR': f'{self.work}/ansible/ssh',
                              'ANSIBLE_SSH_COMMON_ARGS': f'-F {work}/ssh'})

    def assert_succeeds(self, directory, commands):
        done = self.run_in(directory, commands)
        self.assertEqual(done.returncode, 0, done.stdout)
        return done.stdout

    def install_from_a_site(self):
        """With the commands of its page."""
        keyring = Keyring()
        self.addClassCleanup(keyring.close)
        key = keyring.new_key('owner')
        with namespaces.network_of(self.monitor.pid):
            site = Site(self.work / 'site', keyring, key, ADDRESSES['monitor'])
        self.addClassCleanup(site.close)
        self.assert_succeeds(self.clone, f'COROSYNC_EXPORTER_SITE={site.url} deploy/deb')
        site.add(self.clone / 'build/prometheus-corosync-exporter.deb')
        type(self).site = site
        self.node.run('bash', '-ec', self.commands_of_the_site())

    def commands_of_the_site(self):
        page = (self.site.directory / 'index.html').read_text()
        return html.unescape(re.search('(?s)<h2>Debian.*?<pre>(.*?)</pre>', page)[1])

    def bring_the_directory(self):
        """From another machine, then with sudo, and on the monitor itself. Each must replace an older copy."""
        def files(host, directory):
            return sorted(host.read('bash', '-c', f'cd {directory} && find -type f -exec md5sum {{}} +').splitlines())

        def with_sudo():
            self.assert_succeeds(self.desk, 'HOME=$PWD\n' + onward.replace('root@', 'admin@'))
            self.monitor.run('runuser', '--login', 'admin', '--command', inline(BRING, 'sudo ')[0])
        onward, = inline(BRING, 'scp -r ~')
        for bring in (lambda: self.assert_succeeds(self.desk, f'HOME=$PWD\n{block(BRING, "sh")}{onward}'), with_sudo,
                      lambda: self.monitor.run('bash', '-ec', block(BRING, 'sh'))):
            for file in self.monitor.path(COPY).rglob('*.*'):
                file.write_text('old')
            bring()
            self.assertEqual(files(self.monitor, COPY), files(self.node, DATA))

    def add_to_configuration(self, lists):
        """Pastes the entries of each list below the same key."""
        text = self.monitor.path(CONFIG).read_text()
        for key, entries in re.findall(r'(?m)^(\w+:\n)((?: .*\n)+)', lists):
            self.assertIn(f'\n{key}', text)
            text = text.replace(f'\n{key}', f'\n{key}{entries}')
        self.monitor.path(CONFIG).write_text(text)

    def assert_stops_at_a_mistake(self, commands):
        """In a shell like the user's, which goes on after a failure."""
        text = self.monitor.path(CONFIG).read_text()
        self.monitor.path(CONFIG).write_text(f'{text}mistake: 1\n')
        output = self.monitor.read('bash', '-c', f'exec 2>&1\n{commands}echo "status $?"')
        self.monitor.path(CONFIG).write_text(text)
        self.assertRegex(output, r'field mistake not found.*\s*status 1\s*$')

    def wait_until_quorate(self):
        status = block(INSTALL, 'sh').splitlines()[-1]
        wait_until(lambda: 'quorate, 3 members' in self.node.read('bash', '-c', status), 30, status)

    def open(self, address):
        return self.monitor.read('curl', '--fail', '--silent', '--show-error', address)

    def firing(self):
        return [alert for alert in self.network.prometheus('alerts')['alerts'] if alert['state'] == 'firing']

    def services(self):
        return [[self.monitor.property(key, name) for key in ('UnitFileState', 'ActiveState')]
                for name in ('prometheus', 'prometheus-alertmanager')]

    def health(self):
        return sorted((target['labels']['instance'], target['labels']['cluster'], target['health'])
                      for target in self.network.prometheus('targets')['activeTargets']
                      if target['labels']['job'] == 'corosync')

    def test_1_by_hand_up_to_an_email_its_runbook_and_its_end(self):
        if self.is_published:
            self.install_from_a_site()
            runbook = f'{self.site.url}/runbook.html'
        else:
            runbook = 'http://monitor:9090/consoles/corosync-runbook.html'
            self.assert_succeeds(self.clone, block(BUILD, 'sh'))
            self.node.run('bash', '-ec', block(INSTALL, 'sh'))
        self.wait_until_quorate()

        self.assertFalse(self.monitor.path('/etc/prometheus').exists())
        if self.is_after_trial:
            self.monitor.run(self.monitor.give(machine.ROOT / 'deploy/packages'), 'page', 'stack')
            self.assertEqual(self.services(), [['disabled', 'inactive']] * 2)
        else:
            self.monitor.run('bash', '-ec', block(PROMETHEUS, 'sh'))
        enable, = inline(PROMETHEUS, 'systemctl ')
        self.monitor.run('bash', '-ec', enable)

        self.bring_the_directory()
        self.add_to_configuration(block(CONFIGURE, 'yaml'))
        self.assert_stops_at_a_mistake(block(CONFIGURE, 'sh'))
        self.monitor.run('rm', '-r', '/etc/prometheus/consoles')  # other builds of Prometheus lack it
        self.monitor.run('bash', '-ec', f'umask 077\n{block(CONFIGURE, "sh")}')  # as on a hardened host

        trial = ''.join(steps(NOTIFIED.partition('\n## Prove that an alert arrives\n')[2]))
        (targets,), (stop, start) = inline(LOOK, 'http://'), inline(trial, 'systemctl ')
        name, = re.findall(r'Corosync[A-Z]\w+', trial)
        wait_until(lambda: re.search(r'(?s)node1:10056/metrics((?!</tr>).)*>\s*up\s*<', self.open(targets)), 60,
                   f'{targets} shows the node as up')
        self.set_up_notifications()
        self.assertEqual(self.services(), [['enabled', 'active']] * 2)
        self.node.run('bash', '-c', stop)
        alert, = wait_until(self.firing, 6 * 60, 'an alert fires', pause=2)
        self.assertEqual([alert['labels'][label] for label in ('alertname', 'severity', 'instance', 'cluster')],
                         [name, 'warning', 'node1:10056', 'production'])
        link = alert['annotations']['runbook_url']
        self.assertEqual(link, f'{runbook}#{name.lower()}')
        self.wait_for_mail(TEAM, f'FIRING.*{name}', 2 * 60)
        self.assertIn(f'<h2 id="{link.partition("#")[2]}">{name}', self.open(link))
        self.open(urllib.parse.urljoin(link, re.search(r'<a href="([^#"]+)"', self.open(link))[1]))  # the way back
        self.node.run('bash', '-c', start)
        wait_until(lambda: not self.firing(), 60, 'the alert ends', pause=2)
        ever = self.network.prometheus('query?query=count_over_time(ALERTS[1h])')['result']
        self.assertEqual({(one['metric']['alertname'], one['metric']['severity']) for one in ever}, {(name, 'warning')})

    def newer_package(self):
        """It has one more group of rules, and a mark in the title of each message."""
        tree, file = self.work / 'newer', self.work / 'newer.deb'
        subprocess.run(['dpkg-deb', '--raw-extract', self.clone / 'build/prometheus-corosync-exporter.deb', tree],
                       check=True)
        for name, old, new in (
                ('DEBIAN/control', '\nVersion: .*', '\nVersion: 99'),
                (f'.{DATA}/prometheus/corosync.alerts.rules.yml', '(\ngroups:)',
                 r'\1\n  - {name: newer, rules: [{record: newer, expr: vector(1)}]}'),
                (f'.{DATA}/prometheus/corosync.tmpl', '(define "corosync.title" }})', r'\1newer ')):
            (tree / name).write_text(re.sub(old, new, (tree / name).read_text()))
        subprocess.run(['dpkg-deb', '--build', tree, file], check=True, stdout=subprocess.DEVNULL)
        return file

    def install(self, package, *, as_file=False, goes_back=False):
        version = machine.field(package, 'Version')
        option, named = inline(UPGRADE, '--allow')[0], inline(UPGRADE, f'{machine.PACKAGE}=')[0]
        if from_site := self.site and not as_file:
            commands = self.commands_of_the_site()
        else:
            shutil.copy(package, self.node.path(*inline(BUILD, '/tmp/')))
            commands = block(INSTALL, 'sh')
        if goes_back:
            commands = 'exec < <(yes)\n' + commands.replace('apt install', f'apt install {option}')  # apt asks
            if from_site:
                commands = commands.removesuffix(machine.PACKAGE) + named.replace('VERSION', version)
        self.node.run('bash', '-ec', commands)
        self.assertEqual(self.node.read('dpkg-query', '-Wf', '${Version}', machine.PACKAGE), version)
        self.wait_until_quorate()

    def test_2_an_upgrade_keeps_the_receivers_and_can_be_undone(self):
        def has_newer_rules():
            return 'newer' in [group['name'] for group in self.network.prometheus('rules')['groups']]

        def has_label():
            return 'kept_labels, env' in str(self.network.prometheus('rules'))
        old, new = self.clone / 'build/prometheus-corosync-exporter.deb', self.newer_package()
        if self.site:
            self.site.add(new)
        self.install(new)
        self.bring_the_directory()
        _, _, rules, messages, _ = steps(UPGRADE)
        saved = inline(rules, '~/')[0]
        configure, _, full = inline(rules, '(?:install|~/prometheus-)')
        self.monitor.run('bash', '-ec', f'umask 077; mkdir {saved}; cp /etc/prometheus/*.rules.yml {saved}')
        for command, keeps_label in ((configure.replace('OPTIONS', '--keep-label env'), True), (full, False)):
            self.monitor.run('bash', '-ec', f'umask 077\n{command}\n{block(rules, "sh")}')
            wait_until(lambda: has_newer_rules() and keeps_label == has_label(), 30, 'Prometheus has the new rules')

        file = self.monitor.path('/etc/prometheus/alertmanager.yml')
        mine, ours = file.read_text(), self.monitor.path(f'{COPY}/prometheus/alertmanager.yml').read_text()
        for key in ('route', 'inhibit_rules'):
            mine = mine.replace(section(mine, key), section(ours, key))
        file.write_text(mine)
        self.monitor.run('bash', '-ec', block(messages, 'sh'))
        self.assertEqual(file.read_text(), mine)
        self.monitor.run('bash', '-ec', block(steps(NOTIFIED)[-1], 'sh').splitlines()[-1] + ' cluster=upgraded')
        self.wait_for_mail(ON_CALL, 'newer FIRING.*CorosyncTest', 60)

        self.monitor.run('bash', '-ec', 'umask 077\n' + block(UPGRADE.partition('\n## Go back\n')[2], 'sh'))
        wait_until(lambda: not has_newer_rules(), 30, 'Prometheus has the old rules')
        self.install(old, goes_back=True)
        if self.site:  # also with files
            self.install(new, as_file=True)
            self.install(old, as_file=True, goes_back=True)

    def test_3_the_playbook_stops_at_the_basic_alerts(self):
        (self.work / 'inventory').write_text(block(FLEET, 'ini'))
        self.addCleanup(self.monitor.path(CONFIG).write_text, self.monitor.path(CONFIG).read_text())
        shutil.copy(*self.desk.glob('*/prometheus/basic.rules.yml'), self.monitor.path('/etc/prometheus'))
        self.add_to_configuration('rule_files:\n  - basic.rules.yml\n')
        before = self.monitor.path(CONFIG).read_text()
        done = self.run_in(self.clone, block(FLEET, 'sh'))
        self.assertNotEqual(done.returncode, 0, done.stdout)
        self.assertIn(f'line {before.splitlines().index("  - basic.rules.yml") + 1} loads /etc/prometheus/basic.',
                      done.stdout)
        self.assertEqual(self.monitor.path(CONFIG).read_text(), before)
        self.assertFalse(self.network.machines['node2'].path('/usr/bin/corosync-exporter').exists())

    def test_4_the_playbook_takes_over(self):
        self.monitor.path('/etc/prometheus/basic.rules.yml').write_text('groups: []\n')  # a file of the user's own
        self.add_to_configuration('rule_files:\n  - basic.rules.yml\n')
        self.monitor.run('chmod', '750', '/etc/prometheus/consoles')  # as curl --create-dirs makes it
        note, rules = (('loads your own copy of the rules', '/etc/prometheus') if self.is_published else
                       ('The alerts link to http://monitor:9090/consoles/', '/etc/prometheus/corosync'))
        self.assertIn(note, self.assert_succeeds(self.clone, block(FLEET, 'sh')))
        wait_until(lambda: self.health() == [(f'{name}:10056', 'production', 'up') for name in NODES], 60,
                   'Prometheus scrapes each node once')
        self.assertEqual({group['file'] for group in self.network.prometheus('rules')['groups']},
                         {f'{rules}/corosync.{name}.rules.yml' for name in ('recording', 'alerts')})
        self.assertEqual(self.firing(), [])

    def start_mail_server(self, host, port, user, password):
        authority = certificates.Authority(self.work / 'authority')
        own = authority.issue('mail', names=[host])
        shutil.copy(authority.certificate, self.monitor.path('/usr/local/share/ca-certificates'))
        self.monitor.run('bash', '-ec', f'update-ca-certificates; echo 127.0.0.1 {host} >>/etc/hosts')
        files = [pathlib.Path(__file__).with_name('mail_server.py'), own.certificate, own.key]
        self.monitor.run('systemd-run', 'python3', *map(self.monitor.give, files), port, user, password, MAILS)
        wait_until(lambda: self.monitor.read('ss', '-Hltn', f'sport = {port}'), 30, 'the mail server listens')

    def sockets_of_alertmanager(self):
        return self.monitor.read('ss', '-Hltn', 'sport = 9093 or sport = 9094').split()[3::5]

    def wait_for_mail(self, address, subject, seconds):
        def has_arrived():
            return any(mail['To'] == address and re.search(subject, mail['Subject'])
                       for mail in mailbox.Maildir(self.monitor.path(MAILS)))
        wait_until(has_arrived, seconds, f'{address} gets a mail about {subject}', pause=1)

    def set_up_notifications(self):
        install, copy, edit, reload = steps(NOTIFIED)
        lines = block(edit, 'yaml')
        settings = dict(re.findall(r'smtp_(\w+): (\S+)', lines))
        self.start_mail_server(*settings['smarthost'].split(':'), settings['auth_username'], settings['auth_password'])

        self.monitor.run('bash', '-ec', block(install, 'sh'))
        self.assertEqual(wait_until(self.sockets_of_alertmanager, 30, 'Alertmanager listens'), ['127.0.0.1:9093'])
        self.monitor.run('bash', '-ec', block(copy, 'sh'))
        file = self.monitor.path(*inline(edit, '/etc/'))
        file.write_text(re.sub(r'(?m)^receivers:\n( .*\n)+', lambda _: lines, file.read_text()))
        self.assert_stops_at_a_mistake(block(reload, 'sh'))
        self.monitor.run('bash', '-ec', block(reload, 'sh'))
        self.wait_for_mail(ON_CALL, 'FIRING.*CorosyncTest', 60)

    def test_5_a_loss_of_quorum_sends_an_email_and_is_counted(self):
        self.network.cut('node1')
        self.wait_for_mail(ON_CALL, 'FIRING.*CorosyncQuorumLost', 4 * 60)
        self.wait_for_mail(TEAM, 'FIRING.*CorosyncQuorumAtRisk', 4 * 60)
        self.network.heal('node1')
        self.wait_for_mail(ON_CALL, 'RESOLVED.*CorosyncQuorumLost', 4 * 60)

        losses, seconds = ([float(one['value'][1]) for one in sorted(
            self.network.prometheus(f'query?query={query}')['result'], key=lambda one: one['metric']['instance'])]
            for query in block(FAQ, 'promql').splitlines())
        self.assertEqual((losses, seconds[1:]), ([1, 0, 0], [0, 0]))
        self.assertGreater(seconds[0], 120, 'CorosyncQuorumAtRisk has waited for this long')


if __name__ == '__main__':
    if len(sys.argv) < 2 or sys.argv[1].startswith('-'):
        sys.exit(__doc__)
    if reason := machine.why_not() or (not shutil.which('scp') and 'scp missing: deploy/packages ansible'):
        print(f'skipped: {reason}')
        sys.exit(77)
    InstallTest.suite = sys.argv.pop(1)
    InstallTest.is_published, InstallTest.is_after_trial = '--published' in sys.argv, '--after-trial' in sys.argv
    sys.argv = [word for word in sys.argv if word not in ('--published', '--after-trial')]
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # also end the machines
    unittest.main()
