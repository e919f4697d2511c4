#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""deploy/may-stop on a real cluster: whom it asks, and when it does not say yes."""

import os
import shutil
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import certificates
import exporter
import fake_sbd
import lab
import namespaces
import qdevice
from maintenance import PORT, SCRIPT, MaintenanceCase, address_of, url_of
from waiting import run

YES = 'may stop: 2 of 3 votes would remain, 2 needed'
OTHER = 'sees another membership than the first exporter, or other nodes by that name'
WAY_OUT = 'What to do about each note: see "Notes" in /usr/share/doc/prometheus-corosync-exporter/docs/may-stop.md\n'
RESETS = 'sbd: must not stop: two_node is set, and sbd watches no disk here'
NOBODY = ('setpriv', '--reuid=65534', '--regid=65534', '--clear-groups')
ODD_NAME = 'a"b\\c&d=e'
READABLE = 'Ûś节点—😀'  # in UTF-8, each has a byte that is a C1 control on its own
CONTROLS = f'a\x1b[2J\r\t\x01\x7f\x9b{READABLE}'
REPLACED = f'a?[2J?????{READABLE}'


class ScriptTest(MaintenanceCase):
    CONF = {'names': {3: ODD_NAME}}

    def test_it_asks_each_member_once(self):
        self.start_exporters()
        expected = f'http://localhost:{PORT}: {YES}\n{url_of(2)}: {YES}\n{url_of(3)}: {YES}\n'
        for arguments in (['node2'], ['2'], ['--local', '--strict'], [ODD_NAME]):
            self.assertEqual(self.wait_for_script(1, arguments, 0), expected)
        self.assertIn('must not stop', self.wait_for_script(1, ['node1,2'], 1))
        self.assertIn('no member has the name or id no"de', self.wait_for_script(1, ['no"de'], 3))

    def test_a_line_break_separates_names_as_a_comma_does(self):
        self.start_exporters()
        for names in ('node2,', 'node2\n', '\nnode2\r\n'):
            self.wait_for_script(1, [names], 0)
        for names in ('node1\nnode2', 'node1\r\nnode2\r', '\nnode1,\n\nnode2'):
            self.assertIn('must not stop: 1 of 3', self.wait_for_script(1, [names], 1))
        self.assertIn('name a node', self.wait_for_script(1, ['\n'], 3))

    def test_a_member_that_was_not_asked_is_no_yes(self):
        self.start_exporters()
        self.wait_for_script(1, ['node1', url_of(2), url_of(3) + '/'], 0)
        self.assertIn('node 3: is a member, but',
                      self.wait_for_script(1, ['node1', url_of(1), url_of(2), f'http://node2:{PORT}'], 3))
        self.assertIn('node 1: is a member, but',
                      self.wait_for_script(1, ['--strict', 'node1', url_of(2), url_of(3)], 3))

    def test_an_exporter_that_does_not_answer_is_no_yes(self):
        self.start_exporters()
        self.exporters[2].stop()
        self.assertIn(f'{url_of(2)}: does not answer', self.wait_for_script(1, ['--local'], 3))
        self.assertIn('does not answer', self.wait_for_script(2, ['--local'], 3))
        self.wait_for_script(1, ['1,3'], 1)
        self.assertIn('HTTP status 404', self.wait_for_script(1, ['node1', url_of(3) + '/other'], 3))

    def test_no_yes_if_the_members_mean_different_nodes_by_a_name(self):
        self.start_exporters()
        self.lab.reload(self.lab.conf(), {2: self.lab.conf(names={1: 'other', 3: 'node1'})})
        self.exporters[2].wait_for('corosync_node_member', 1, node_id='3', node='node1')
        self.wait_for_script(1, ['1'], 0)
        self.assertIn(f'{url_of(2)}: {OTHER}', self.wait_for_script(1, ['node1'], 3))

    def test_no_yes_if_a_member_sees_another_cluster_ring_or_membership(self):
        """Real members differ only for a moment. So a wrapper of curl changes one field in the answer of node 2."""
        self.start_exporters()
        curl = self.home / 'curl'
        for field, status in (('cluster_name', 3), ('ring', 3), ('member_ids', 3), ('reason', 0)):
            with self.subTest(field):
                curl.write_text(f'#!/bin/sh\ncase "$*" in *{url_of(2)}*) digit=9 ;; esac\n'
                                f'{shutil.which("curl")} "$@" | sed "s/\\"{field}\\":./&$digit/"\n')
                curl.chmod(0o755)
                said = self.wait_for_script(1, ['3', *map(url_of, self.lab.nodes)], status,
                                            ('env', f'PATH={self.home}:{os.environ["PATH"]}'))
                self.assertEqual(f'{url_of(2)}: {OTHER}' in said, status == 3)

    def test_a_mistake_is_no_yes(self):
        for arguments, words in (([], 'name a node'), ([''], 'name a node'), (['--force', '1'], 'unknown option'),
                                 (['--exporter'], 'needs a URL'), (['--curl-config=/none', '1'], 'cannot read')):
            self.assertIn(words, self.wait_for_script(1, arguments, 3))

    def test_a_note_counts_only_with_strict(self):
        self.start_exporters()
        self.wait_for_script(1, ['--strict', 'node2'], 0)
        self.lab.stop(2)
        self.wait_for_script(1, ['--local'], 1)
        self.lab.mend()
        self.assertIn('; note: the membership changed', self.wait_for_script(1, ['node2'], 0))
        self.assertRegex(self.wait_for_script(1, ['--strict', 'node2'], 3), f'(?s)no yes with a note.*{WAY_OUT}')

    def test_it_checks_the_file_on_the_disk(self):
        self.start_exporters()
        conf = self.lab.etc(1) / 'corosync.conf'
        self.addCleanup(conf.write_text, self.lab.conf())
        for mistaken, words in ((self.lab.conf().rstrip()[:-1], 'Missing closing brace'),
                                (self.lab.conf(totem={'join': 10}), 'join timeout parameter (10 ms)')):
            conf.write_text(mistaken)
            self.assertIn(words, self.wait_for_script(1, ['--strict', '--local'], 3))
            self.assertIn('note: the node may not come back', self.wait_for_script(1, ['--local'], 0))
        conf.write_text(self.lab.conf())
        self.wait_for_script(1, ['--strict', '--local'], 0)
        key = self.lab.etc(1) / 'authkey'  # only root can judge it
        self.addCleanup(key.write_bytes, key.read_bytes())
        key.write_bytes(b'short')
        self.assertRegex(self.wait_for_script(1, ['--strict', '--local'], 3), f'(?s)authkey.*{WAY_OUT}')
        self.wait_for_script(2, ['--strict', '--local'], 0)

    def test_it_names_a_faulty_file_of_uidgid_d_by_its_own_path(self):
        self.start_exporters()
        file = self.lab.etc(1) / 'uidgid.d' / 'tools'
        self.addCleanup(file.unlink)
        file.write_text('uidgid {\n    user: root\n}\n')
        self.assertIn('says: parser error: /etc/corosync/uidgid.d/tools:2: ',
                      self.wait_for_script(1, ['--strict', '--local'], 3))
        file.write_text('uidgid {\n    uid: root\n}\n')
        self.wait_for_script(1, ['--strict', '--local'], 0)

    def test_it_repeats_no_secret_that_corosync_quotes(self):
        """What the exporter says about the file has its own tests."""
        self.start_exporters()
        conf = self.lab.etc(1) / 'corosync.conf'
        self.addCleanup(conf.write_text, self.lab.conf())
        wrapped = {'heuristics': {'exec_ping': '/usr/bin/curl\n--oauth2-bearer SECRET https://example.com'}}
        for changes, words in (
                ({'device': wrapped}, r"corosync.conf:\d+: Can't store"),
                ({'totem': {'join': '50 # SECRET'}}, 'but "50…'),
                *(({'totem': {'join': f'50{separator}SECRET'}}, 'but "50…')
                  for separator in (' ', '\t', '#', ' // was ', '\u00a0')),
                ({'totem': {'keyfile': '/etc/lost SECRET'}}, 'Could not open /etc/lost…'),
                ({'totem': {'join': '50 SECRET \r'}}, 'but "50…'),
                ({'totem': {'join': 'x', 'cluster_name': 'was good'}}, 'but "x" was given'),
                ({'totem': {'join': '50key: SECRET'}}, 'but "…'),
                ({'totem': {'keyfile': 'SECRET'}}, 'Could not open the keyfile: No such file'),
                ({'totem': {'keyfile': '/SECRET+' * 22}}, 'Could not open the keyfile: No such file'),
                ({'totem': {'keyfile': '/etc/corosync/lost'}}, 'Could not open /etc/corosync/lost: No such file')):
            with self.subTest(changes):
                conf.write_text(self.lab.conf(**changes))
                said = self.wait_for_script(1, ['--strict', '--local'], 3)
                self.assertRegex(said, f'corosync -t says: .*{words}')
                self.assertNotRegex(said, 'corosync -t says: .*SECRET')

    def test_no_control_character_reaches_the_terminal(self):
        self.start_exporters()
        conf = self.lab.etc(1) / 'corosync.conf'
        self.addCleanup(conf.write_text, self.lab.conf())
        conf.write_text(self.lab.conf(totem={'join': CONTROLS.replace('\r\t', '\a\b')}))  # a blank ends a value
        old = self.home / 'corosync-exporter'  # as a version that prints names as they are
        old.write_text(f'#!/bin/sh\necho "this node: may stop; note: {CONTROLS}"\n')
        old.chmod(0o755)
        for locale in ('C', 'C.UTF-8'):
            prefix = ('env', f'LC_ALL={locale}', f'PATH={self.home}:{os.environ["PATH"]}')
            for arguments, words in (
                    (['--strict', '--local'], [f'but "{REPLACED}" was given', f'may stop; note: {REPLACED}\n']),
                    (['é\x7f\x9b'], ['no member has the name or id é']),  # JSON escapes neither of these
                    (['1', f'{url_of(2)}/\n{CONTROLS}'], [f'/?{REPLACED}: does not answer']),
                    ([f'--{CONTROLS}\udc9b\udce0\udc80\udc9b'], ['option --a?[2J?????'])):
                with self.subTest(locale=locale, arguments=arguments):
                    said = self.wait_for_script(1, arguments, 3, prefix)
                    self.assertNotRegex(said, '[\0-\t\v-\x1f\x7f-\x9f]')
                    for each in words:
                        self.assertIn(each, said)

    def test_three_nodes_with_diskless_sbd_may_stop(self):
        self.start_exporters()
        with fake_sbd.running(self.lab.command(1), *fake_sbd.DISKLESS):
            self.wait_for_script(1, ['--strict', '--local'], 0)


class NumbersTest(MaintenanceCase):
    CONF = {'names': {1: '0', 2: '1', 3: '2'}}

    def test_local_does_not_take_its_id_for_a_name(self):
        self.start_exporters()
        for node in self.lab.nodes:
            self.wait_for_script(node, ['--strict', '--local'], 0)


class ServiceFlagsTest(MaintenanceCase):
    """Each exporter listens only on its node's address."""

    def start_with(self, *flags, **how):
        for node in self.lab.nodes:
            started = exporter.Exporter(self.lab, node, *flags, port=9999, stderr=self.work / f'{node}.log',
                                        host=address_of(node), **how)
            self.addCleanup(started.stop)
        return started

    def test_it_reads_the_flags_of_the_next_start(self):
        self.start_with()
        defaults = self.work / 'default'
        defaults.mkdir()
        (defaults / 'prometheus-corosync-exporter').write_text(
            '# ARGS="--web.listen-address=:1"\nARGS="--log.level=info \\\n'
            f' --web.listen-address=127.0.0.1:1 --web.listen-address {address_of(1)}:9999"\n')
        mounted = ('unshare', '--mount', '--propagation', 'unchanged',  # a node's mounts are private already
                   'sh', '-c', f'mount --bind {defaults} /etc/default && exec "$@"', '-')
        self.assertEqual(self.wait_for_script(1, ['--strict', '--local'], 0, mounted),
                         ''.join(f'http://{address_of(node)}:9999: {YES}\n' for node in self.lab.nodes))

    def test_it_reads_the_flags_of_the_running_service_and_uses_https(self):
        """The certificate has only the names of the nodes. The lab has no systemd, so a script names the process."""
        authority = certificates.Authority(self.work / 'ca')
        issued = authority.issue('nodes', names=['node1', 'node2', 'node3'])
        (self.work / 'web.yml').write_text(
            f'tls_server_config: {{cert_file: {issued.certificate}, key_file: {issued.key}}}\n')
        (self.work / 'curlrc').write_text(f'cacert = {authority.certificate}\n')
        third = self.start_with(f'--web.config.file={self.work}/web.yml')
        (self.work / 'systemctl').write_text(f'#!/bin/sh\necho {third.pid}\n')
        (self.work / 'systemctl').chmod(0o755)
        named = ('unshare', '--uts', 'sh', '-c', f'hostname node3 && PATH={self.work}:$PATH exec "$@"', '-')
        self.assertEqual(self.wait_for_script(3, ['--curl-config', self.work / 'curlrc', '--local'], 0, named),
                         ''.join(f'https://node{node}:9999: {YES}\n' for node in (3, 1, 2)))


class PairTest(MaintenanceCase):
    NODES = 2
    CONF = {'quorum': {'two_node': 1}}

    def test_it_works_with_https_and_a_password(self):
        """The certificate has the names of the nodes, but not the addresses of their links."""
        authority = certificates.Authority(self.work / 'ca')
        issued = authority.issue('nodes', names=['node1', 'node2'])
        web = self.work / 'web.yml'
        web.write_text(f'tls_server_config: {{cert_file: {issued.certificate}, key_file: {issued.key}}}\n'
                       f'basic_auth_users: {{admin: "{certificates.bcrypt("secret")}"}}\n')
        self.start_exporters(f'--web.config.file={web}', client=namespaces.Client(
            headers=certificates.basic('admin', 'secret'), tls=authority.client_context()))
        trust = self.work / 'trust.curlrc'
        trust.write_text(f'cacert = {authority.certificate}\n')
        login = self.work / 'login.curlrc'
        login.write_text(trust.read_text() + 'user = admin:secret\n')
        first = f'--exporter=https://node1:{PORT}'

        self.assertIn(f'https://node2:{PORT}: may stop',
                      self.wait_for_script(1, [first, '--curl-config', login, '--local'], 0))
        in_url = self.wait_for_script(
            1, [f'--exporter=https://admin:secret@node1:{PORT}', '--curl-config', trust, '--local'], 0)
        self.assertNotIn('secret', in_url)
        self.assertIn('HTTP status 401', self.wait_for_script(1, [first, '--curl-config', trust, '--local'], 3))
        self.assertIn('certificate', self.wait_for_script(1, [first, '--local'], 3))
        self.assertIn('certificate', self.wait_for_script(
            1, ['--curl-config', login, 'node1', f'https://{address_of(2)}:{PORT}'], 3))

    def test_with_diskless_sbd_neither_may_stop(self):
        self.start_exporters()
        self.wait_for_script(1, ['--strict', '--local'], 0)
        with fake_sbd.running(self.lab.command(1), *fake_sbd.DISKLESS):
            for arguments in (['--local'], ['--strict', '--local'], ['node1'], ['node2']):
                self.assertIn(RESETS, self.wait_for_script(1, arguments, 1))
            unprivileged = run(self.lab.command(1, *NOBODY, shutil.copy(SCRIPT, self.work), '--local'))
            self.assertEqual((unprivileged.returncode, RESETS in unprivileged.stdout), (1, True), unprivileged)
            with fake_sbd.running(self.lab.command(1), fake_sbd.DISK):
                self.wait_for_script(1, ['--strict', '--local'], 0)

    def test_only_the_sbd_of_this_node_counts(self):
        """The nodes see each other's processes, as a host sees those of its containers."""
        self.start_exporters()
        with fake_sbd.running(self.lab.command(1), *fake_sbd.DISKLESS):
            self.wait_for_script(2, ['--strict', '--local'], 0)
            self.wait_for_script(1, [f'--exporter={url_of(2)}', 'node2'], 0)  # it may be of another cluster
            with (fake_sbd.running(self.lab.command(2), fake_sbd.DISK),
                  fake_sbd.running(self.lab.command(1, *NOBODY), fake_sbd.DISK)):
                self.assertIn(RESETS, self.wait_for_script(1, ['--local'], 1))

    def test_sbd_heeds_two_node_beside_a_tie_breaker(self):
        self.addCleanup(self.lab.restart, self.lab.conf())  # a reload would keep the tie breaker
        self.lab.restart(self.lab.conf(quorum={'two_node': 1, 'auto_tie_breaker': 1}))
        self.start_exporters()
        with fake_sbd.running(self.lab.command(2), *fake_sbd.DISKLESS):
            self.assertRegex(self.wait_for_script(2, ['--local'], 1), f'(?s)with the tie breaker.*{RESETS}')
            self.lab.reload(self.lab.conf(quorum={'two_node': 0, 'auto_tie_breaker': 1}))
            self.wait_for_script(2, ['--local'], 0)


class PairWithDeviceTest(MaintenanceCase):
    NODES = 2
    CONF = {'device': qdevice.CONF}

    def test_with_diskless_sbd_one_may_stop(self):
        device = qdevice.Qdevice(self.lab, self.work)
        self.addCleanup(device.stop)
        device.start_arbiter()
        device.start_voting(lab.SETTLE_SECONDS)
        self.start_exporters()
        with fake_sbd.running(self.lab.command(1), *fake_sbd.DISKLESS):
            self.assertIn('relies on qnetd', self.wait_for_script(1, ['--strict', '--local'], 0))


if __name__ == '__main__':
    case.main('curl', 'openssl', *qdevice.TOOLS, https=True)
