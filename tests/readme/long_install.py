#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Follows the manual with its own commands, YAML and addresses: from a host without Prometheus to an e-mail, then
the playbook, and a loss of quorum. The tests build on each other.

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
import textwrap
import unittest
import urllib.parse

sys.path[:0] = [str(pathlib.Path(__file__).resolve().parents[1] / name)
                for name in ('harness', 'package', 'ansible', 'repository')]

import certificates
import machine
import namespaces
from network import ADDRESSES, NODES, Network, bare_monitor
from signed_site import Keyring, Site
from waiting import wait_until

CONFIG = '/etc/prometheus/prometheus.yml'
MAILS = '/tmp/mails'
README, FLEET, NOTIFIED, FAQ = ((machine.ROOT / name).read_text()
                                for name in ('README.md', 'docs/ansible.md', 'docs/notifications.md', 'docs/faq.md'))
ON_CALL, TEAM = re.findall(r'\bto: ([\w@.]+)', NOTIFIED)


def steps(text):
    """The numbered steps before the next heading."""
    return re.split(r'(?m)^\d\. ', text.partition('\n## ')[0])[1:]


def block(text, language):
    found, = re.findall(rf'(?ms)^ *```{language}\n(.*?)^ *```$', text)
    return textwrap.dedent(found)


def inline(text, start):
    return re.findall(rf'`({start}[^`]*)`', text)


class InstallTest(unittest.TestCase):
    suite = None
    is_published = False
    is_after_trial = False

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
        """With the commands of its page. Returns its address."""
        keyring = Keyring()
        self.addClassCleanup(keyring.close)
        key = keyring.new_key('owner')
        with namespaces.network_of(self.monitor.pid):
            site = Site(self.work / 'site', keyring, key, ADDRESSES['monitor'])
        self.addClassCleanup(site.close)
        self.assert_succeeds(self.clone, f'COROSYNC_EXPORTER_SITE={site.url} deploy/deb')
        site.add(self.clone / 'build/prometheus-corosync-exporter.deb')
        commands = re.search('(?s)<h2>Debian.*?<pre>(.*?)</pre>', (site.directory / 'index.html').read_text())[1]
        self.node.run('bash', '-ec', html.unescape(commands))
        return site.url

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
        build, install, prometheus, copy, configure, look, *_ = steps(README.partition('\n## One node by hand\n')[2])
        if self.is_published:
            runbook = f'{self.install_from_a_site()}/runbook.html'
        else:
            runbook = 'http://monitor:9090/consoles/corosync-runbook.html'
            self.assert_succeeds(self.clone, block(build, 'sh'))
            self.node.run('bash', '-ec', block(install, 'sh'))
        status = block(install, 'sh').splitlines()[-1]
        wait_until(lambda: 'quorate, 3 members' in self.node.read('bash', '-c', status), 30, status)

        self.assertFalse(self.monitor.path('/etc/prometheus').exists())
        if self.is_after_trial:
            self.monitor.run(self.monitor.give(machine.ROOT / 'deploy/packages'), 'page', 'stack')
            self.assertEqual(self.services(), [['disabled', 'inactive']] * 2)
        else:
            self.monitor.run('bash', '-ec', block(prometheus, 'sh'))
        enable, = inline(prometheus, 'systemctl ')
        self.monitor.run('bash', '-ec', enable)

        self.assert_succeeds(self.desk, block(copy, 'sh'))
        self.add_to_configuration(block(configure, 'yaml'))
        self.assert_stops_at_a_mistake(block(configure, 'sh'))
        self.monitor.run('rm', '-r', '/etc/prometheus/consoles')  # other builds of Prometheus lack it
        self.monitor.run('bash', '-ec', f'umask 077\n{block(configure, "sh")}')  # as on a hardened host

        trial = ''.join(steps(NOTIFIED.partition('\n## Prove that an alert arrives\n')[2]))
        (targets,), (stop, start) = inline(look, 'http://'), inline(trial, 'systemctl ')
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

    def test_2_the_playbook_stops_at_the_basic_alerts(self):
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

    def test_3_the_playbook_takes_over(self):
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
        self.assert_succeeds(self.desk, block(copy, 'sh'))
        file = self.monitor.path(*inline(edit, '/etc/'))
        file.write_text(re.sub(r'(?m)^receivers:\n( .*\n)+', lambda _: lines, file.read_text()))
        self.assert_stops_at_a_mistake(block(reload, 'sh'))
        self.monitor.run('bash', '-ec', block(reload, 'sh'))
        self.wait_for_mail(ON_CALL, 'FIRING.*CorosyncTest', 60)

    def test_4_a_loss_of_quorum_sends_an_email_and_is_counted(self):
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
