#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""What corosync runs with, what it has loaded, and what is on the disk."""

import json
import os
import re
import shutil
import socket
import subprocess
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import health
import lab
from configuration_card import findings
from exposition import labels
from maintenance import PORT, SCRIPT, MaintenanceCase, address_of
from waiting import wait_until

CHECKSUM = 'corosync_config_checksum'
STRICT = ['--strict', '--local']
OTHER_PORT = 'a restart changes totem.interface.0.mcastport from "5405" to "5500"'
# Only `corosync -t` finds this mistake.
NO_LOG_DIRECTORY = 'logging {\nto_logfile: yes\nlogfile: /none/corosync.log\n}\n'


class FileCase(MaintenanceCase):
    def write(self, node, text):
        file = self.lab.etc(node) / 'corosync.conf'
        self.addCleanup(file.write_text, self.lab.conf())
        file.write_text(text)

    def finding(self, exporter, check):
        return wait_until(lambda: findings(exporter).get(check), case.READ_SECONDS, f'there is {check}')

    def with_another_port(self):
        number = 'ringnumber' if lab.IS_COROSYNC_2 else 'linknumber'
        return self.lab.conf(totem=self.CONF.get('totem', {}) | {'interface': {number: 0, 'mcastport': 5500}})

    def wait_for_none(self, exporter):
        def has_none():
            self.assertEqual(exporter.status()['configuration'].get('not_compared'), None)
            self.assertEqual(findings(exporter).keys() & {'restart_changes', 'will_not_start'}, set(),
                             findings(exporter))
            return True
        wait_until(has_none, case.READ_SECONDS, 'the file is what is in force')

    def wait_for_one_checksum(self, *exporters):
        wait_until(lambda: len({each.page().value(CHECKSUM) for each in exporters}) == 1, case.READ_SECONDS,
                   'they have one checksum')


class UdpuTest(FileCase):
    CONF = {'totem': lab.UDPU}

    def test_a_reload_does_not_encrypt(self):
        before = self.start_connected_exporter(1, health.OFTEN)
        checksum = before.page().value(CHECKSUM)
        self.assertIn('restart the whole cluster', self.finding(before, 'not_encrypted'))
        self.lab.reload(self.lab.conf(totem={'transport': None}))
        self.assertEqual(self.lab.cmap(1)['totem.crypto_cipher'], 'aes256')
        before.wait_for('corosync_config_last_reload_successful', 1)
        self.assert_plain(before, checksum)
        before.stop()

        self.start_exporters()
        self.assert_plain(self.exporters[3], checksum)
        self.assertIn('may not come back: a restart changes totem.crypto_cipher from "none" to "aes256"',
                      self.wait_for_script(3, STRICT, 3))

    def assert_plain(self, exporter, checksum):
        self.assertRegex(self.finding(exporter, 'restart_changes'),
                         r'totem.transport from "udpu" to "knet".*corosync -t, as root on every node.*restart the')
        page = exporter.page()
        self.assertEqual(page.series('corosync_config_crypto_info'),
                         {labels(model='none', cipher='none', hash='none'): 1})
        self.assertEqual(page.value('corosync_cluster_info', cluster_name='lab', transport='udpu',
                                    provider='corosync_votequorum'), 1)
        self.assertEqual(page.value(CHECKSUM), checksum)
        self.assertIn('not_encrypted', findings(exporter))


class WithoutIdsTest(FileCase):
    NODES = 2
    CONF = {'totem': lab.UDPU}

    def test_the_ids_that_corosync_makes_are_no_edit(self):
        conf = re.sub(r' *nodeid: .*\n', '', self.lab.conf())
        self.lab.stop(2)
        self.lab.stop(1)
        self.write(1, conf)
        self.lab.start(1)
        self.addCleanup(self.lab.stop, 1)
        # A comment, so that the exporter does not take it for the file of the start.
        self.write(1, conf + '# touched\n')
        exporter = self.start_exporter(1, health.OFTEN)
        self.finding(exporter, 'no_fault_tolerance')  # it has read the configuration
        self.wait_for_none(exporter)
        self.assertIn('Add a node', self.finding(exporter, 'no_fault_tolerance'))
        self.write(1, conf.replace('quorum {', 'quorum {\ntwo_node: 1'))
        wait_until(lambda: 'has not loaded the edited file' in self.finding(exporter, 'no_fault_tolerance'),
                   case.READ_SECONDS, 'a real edit still counts')

    def test_a_written_id_that_looks_like_an_address_is_missed(self):
        conf = self.lab.conf().replace('nodeid: 2', 'nodeid: 1084771581')
        self.lab.stop(2)
        self.lab.stop(1)
        self.write(1, conf)
        self.lab.start(1)
        self.addCleanup(self.lab.stop, 1)
        self.write(1, conf.replace('nodeid: 1084771581', ''))
        self.assertRegex(self.finding(self.start_exporter(1, health.OFTEN), 'restart_changes'),
                         'nodeid of node2 from "1084771581" to "172818434".*With Pacemaker, keep.*restart the whole')


class FileTest(FileCase):
    CONF = {'totem': {'config_version': 1}, 'log_to_file': True}

    def test_a_file_that_only_votequorum_refuses_gives_a_note(self):
        self.start_exporters()
        log = self.lab.log_file(1).with_name('corosync.log')
        position = log.stat().st_size
        self.wait_for_script(1, STRICT, 0)
        self.assertNotIn('exiting normally', log.read_text()[position:])
        self.write(1, self.lab.conf(quorum={'last_man_standing': 1}, device={'votes': 1}))
        self.finding(self.exporters[1], 'will_not_start')
        self.assertIn('because last_man_standing and a quorum device', self.wait_for_script(1, STRICT, 3))
        self.assertEqual(json.loads(self.exporters[1].get('/api/v1/may-stop').body)['note_codes'],
                         ['will_not_start', 'restart_changes'])
        self.wait_for_the_same_notes(1, 1, 'will_not_start', 'restart_changes')

    def test_the_flag_spells_out_the_control_characters_of_a_name(self):
        self.write(1, self.lab.conf(names={2: 'a\x1b[2J\bb'}))
        wait_until(lambda: r'to "a\u001b[2J\u0008b"' in (self.lab.run(1, case.exporter.program(), '--may-stop') or ''),
                   case.READ_SECONDS, 'the note has the name')

    def test_the_test_of_the_file_does_not_log_that_corosync_exits(self):
        self.start_exporters()
        self.write(1, self.lab.conf().replace('to_syslog: no', 'to_syslog: yes'))
        listener = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM | socket.SOCK_NONBLOCK)
        self.addCleanup(listener.close)
        listener.bind(str(self.home / 'log'))
        for name in ('null', 'urandom', 'fd'):
            subprocess.run(['cp', '-a', f'/dev/{name}', self.home], check=True)
        (self.home / 'shm').mkdir()
        own_dev = ('unshare', '--mount', '--propagation', 'unchanged', 'sh', '-c',
                   'for name in null urandom; do mount --bind /dev/$name $0/$name; done; '
                   'mount --rbind $0 /dev && exec "$@"', self.home)
        self.wait_for_script(1, STRICT, 0, own_dev)
        self.assertRaises(BlockingIOError, listener.recv, 1000)
        self.lab.run(1, *own_dev, 'corosync', '-t')
        self.assertIn(b'exiting normally', listener.recv(1000))

    def test_comments_order_and_logging_are_no_change_and_a_secret_stays_hidden(self):
        exporter = self.start_connected_exporter(1, '--corosync.poll-interval=1m', '--corosync.stale-after=2m')
        self.write(1, self.lab.conf(totem={'config_version': 1, 'key': 'hunter' * 30}))
        self.assertIn('totem.key', self.finding(exporter, 'restart_changes'))
        for path in ('/', '/metrics', '/api/v1/status', '/api/v1/may-stop'):
            self.assertNotIn('hunter', exporter.get(path).body + exporter.log())
        conf = self.lab.conf(debug=['KNET'])
        first = lab.entry_of(1, conf)
        self.write(1, '# new\n' + conf.replace(first, '').replace(lab.entry_of(3, conf), lab.entry_of(3, conf) + first))
        self.wait_for_none(exporter)

    def test_what_a_reload_applies_is_no_change(self):
        exporter = self.start_connected_exporter(1, health.OFTEN)
        steps = [(4, 1, {}), (3, 1, {'token': 1500}), (3, 1, {'config_version': 2})]
        for nodes, links, totem in steps + ([] if lab.IS_COROSYNC_2 else [(3, 2, {}), (3, 1, {})]):
            text = lab.corosync_conf(nodes, links, totem={'config_version': 1} | totem)
            self.write(1, text)
            self.assertIn('reload it', self.finding(exporter, 'restart_changes'))
            self.lab.reload(text)
            self.wait_for_none(exporter)
            late = self.start_exporter(1)
            late.wait_until_ready()
            self.wait_for_none(late)
            self.wait_for_one_checksum(late, exporter)
            late.stop()

    def test_a_name_that_gets_another_address_is_a_change(self):
        self.lab.restart(self.lab.conf().replace(address_of(1), 'node1'))
        exporter = self.start_connected_exporter(1)
        self.wait_for_none(exporter)
        hosts = self.work / 'hosts'
        self.addCleanup(hosts.write_text, hosts.read_text())
        hosts.write_text(hosts.read_text().replace(address_of(1), '127.0.1.1'))
        self.assertIn('ring0_addr of node1 from "10.77.0.1" to "node1 (127.0.1.1)"',
                      self.finding(exporter, 'restart_changes'))

        hosts.write_text('127.0.0.1 localhost\n')
        check = 'restart_changes' if lab.IS_COROSYNC_2 else 'will_not_start'
        wait_until(lambda: 'Make the name node1 resolve' in findings(exporter).get(check, ''), case.READ_SECONDS,
                   'the advice names the name')
        self.assertNotRegex(str(findings(exporter)), 'Correct the file|whole cluster')
        if not lab.IS_COROSYNC_2:
            hosts.write_text(f'{address_of(1)} node1\nfd00::1 node1\n')
            wait_until(lambda: 'mixes IPv4 and IPv6: node1 has fd00::1' in findings(exporter).get(check, ''),
                       case.READ_SECONDS, 'the new address prevents the start')
            self.assertNotRegex(self.finding(exporter, 'restart_changes'), 'reload|whole cluster')
            self.assertIsNone(self.lab.run(1, 'corosync', '-t'))
        hosts.write_text(f'{address_of(1)} node1\n')
        self.wait_for_none(exporter)

    def test_the_file_of_the_start_has_no_finding_however_the_exporter_reads_it(self):
        """Each exporter sees another text than corosync, as if it misread the file."""
        texts = {1: self.lab.conf(totem={'config_version': 1, 'crypto_cipher': 'future', 'netmtu': 1200}),
                 2: 'totem = {}\n'}
        for node, text in texts.items():
            (self.home / str(node)).write_text(text)
        self.lab.restart(self.lab.conf())
        for node, text in texts.items():
            seen = self.home / str(node)
            exporter = self.start_connected_exporter(node, run_as=(
                'unshare', '--mount', '--propagation', 'unchanged',
                'sh', '-c', f'mount --bind {seen} /etc/corosync/corosync.conf && exec "$@"', '-'))

            def is_judged():
                return 'answered yet' not in str(exporter.status()['configuration'])
            wait_until(is_judged, case.READ_SECONDS, 'it has read the file')
            self.assertEqual(findings(exporter).keys(), {'single_link'})
            seen.write_text(text + '# an edit\n')
            self.finding(exporter, 'will_not_start')

    def test_granting_access_leaves_the_times_that_show_the_file_of_the_start(self):
        (self.home / 'id').write_text('#!/bin/sh\necho 4711\n')
        (self.home / 'id').chmod(0o755)
        access = ('env', f'PATH={self.home}:{os.environ["PATH"]}', SCRIPT.parent / 'package' / 'corosync-access')
        self.addCleanup(self.lab.run, 1, *access, 'withdraw')
        file = self.lab.etc(1) / 'uidgid.d' / 'corosync-exporter'
        before = self.lab.etc(1).stat().st_ctime_ns
        file.touch()
        self.assertIsNotNone(self.lab.run(1, 'corosync', '-t'), 'corosync may read it before it is written')
        for _ in range(2):
            self.lab.run(1, *access, 'grant')
            self.assertEqual(file.read_text(), 'uidgid {\n    uid: 4711\n}\n')
        self.assertEqual(self.lab.etc(1).stat().st_ctime_ns, before)

    def test_a_value_that_a_tool_has_set_is_a_change_even_with_the_file_of_the_start(self):
        self.lab.restart(self.lab.conf())
        self.lab.run(1, 'corosync-cmapctl', '-s', 'totem.token', 'u32', '2000')
        self.addCleanup(self.lab.reload, self.lab.conf())
        self.assertIn('totem.token from "2000" to "1000"',
                      self.finding(self.start_connected_exporter(1), 'restart_changes'))

    def test_strict_needs_the_test_of_corosync(self):
        """These exporters read no file, and the script finds no program of ours."""
        self.start_exporters('--corosync.config-file=')
        self.assertIn('has not compared corosync.conf', self.wait_for_script(1, STRICT, 0))
        for line in ('logfile_priority: warn', 'to_syslog: false', 'logger_subsys {\nsubsys: MAIN\ndebug: yes\n}'):
            self.write(1, self.lab.conf() + f'logging {{\n{line}\n}}\n')
            self.assertIn('corosync -t says: ', self.wait_for_script(1, STRICT, 3))
        (self.lab.etc(1) / 'corosync.conf').unlink()
        self.assertIn('there is no file /etc/corosync/corosync.conf', self.wait_for_script(1, STRICT, 3))

    def test_strict_names_a_line_that_may_be_new_or_put_back(self):
        for _ in range(2):
            self.lab.reload(self.lab.conf())
        self.write(1, self.lab.conf(totem={'config_version': 1, 'netmtu': 1400}))
        self.start_exporters()
        self.wait_for_none(self.exporters[1])
        self.assertRegex(self.wait_for_script(1, STRICT, 3),
                         '(?s)nothing shows whether corosync runs with "totem.netmtu: 1400".*ask without --strict')
        self.assertNotIn('ask without --strict', self.wait_for_script(1, ['--local'], 0))
        self.wait_for_script(2, STRICT, 0, self.with_the_program())

    def test_a_file_that_only_root_can_read(self):
        file = self.lab.etc(1) / 'corosync.conf'
        self.addCleanup(file.chmod, 0o644)
        os.chown(file, 1, 1)
        file.chmod(0o600)
        self.start_exporters(run_as=('setpriv', '--bounding-set=-dac_override,-dac_read_search'))
        installed = self.with_the_program()
        self.assertRegex(self.wait_for_script(1, STRICT, 0, installed),
                         r'has not compared corosync.conf with what is in force: Permission denied\n'
                         r'as root: this node: may stop: [^;]*\n')

        other_port = self.with_another_port()
        self.write(1, other_port)
        self.assertRegex(self.wait_for_script(1, STRICT, 3, installed), f'(?s)as root: .*{OTHER_PORT}.*What to do')
        self.lab.reload(other_port)
        self.assertIn('last loaded', self.finding(self.exporters[1], 'restart_changes'))
        self.assertIn(OTHER_PORT, ' '.join(json.loads(self.exporters[1].get('/api/v1/may-stop').body)['notes']))
        self.lab.reload(self.lab.conf())
        self.wait_for_script(1, STRICT, 0, installed)

    def test_a_file_that_cannot_be_read_is_no_finding(self):
        for flag, words in (('', 'corosync.conf was not compared'), ('/none', '/none was not compared')):
            exporter = self.start_connected_exporter(1, f'--corosync.config-file={flag}')
            wait_until(lambda: words in exporter.get('/').body, case.READ_SECONDS, 'the page says so')
            self.assertEqual(findings(exporter).keys(), {'single_link'})


class PathTest(FileCase):
    """The path of corosync.conf leads to another file than before."""

    NODES = 2
    CONF = {'quorum': {'two_node': 1}}

    def replace_under_a_container(self, command):
        file = self.lab.etc(1) / 'corosync.conf'
        self.addCleanup(file.write_text, self.lab.conf())
        (self.home / 'own').mkdir()
        (self.home / 'own' / 'corosync.conf').touch()
        self.start_exporters(run_as=(
            'unshare', '--mount', '--propagation', 'unchanged', 'sh', '-c',
            'mount --bind /etc/corosync/corosync.conf $0/corosync.conf && mount --rbind $0 /etc/corosync && exec "$@"',
            self.home / 'own'))
        self.assertNotIn('not compared', self.wait_for_script(1, STRICT, 0))
        subprocess.run(['sh', '-c', command, file], check=True)
        self.assertIn('it was replaced', self.wait_for_script(1, STRICT, 3))
        installed = self.with_the_program()
        self.wait_for_script(1, STRICT, 0, installed)
        file.write_text(self.with_another_port())
        self.assertIn(OTHER_PORT, self.wait_for_script(1, STRICT, 3, installed))

    def test_a_container_has_only_the_file_and_that_is_replaced(self):
        self.replace_under_a_container('sed -i "1i # new" $0')

    def test_the_same_with_a_tool_that_keeps_the_old_file(self):
        self.replace_under_a_container('cp $0 $0.new && mv $0 $0.old && mv $0.new $0')

    def test_a_container_has_an_old_etc_hosts(self):
        def replace_hosts():
            shutil.copy(self.work / 'hosts', self.home / 'new')
            (self.home / 'new').replace(self.home / 'hosts')
        replace_hosts()
        self.start_exporters(run_as=('unshare', '--mount', '--propagation', 'unchanged', 'sh', '-c',
                                     'mount --bind $0 /etc/hosts && exec "$@"', self.home / 'hosts'))
        self.write(1, self.lab.conf().replace(address_of(2), 'node2'))
        self.assertNotIn('not compared', self.wait_for_script(1, STRICT, 0))
        replace_hosts()
        self.assertIn('/etc/hosts was replaced', self.wait_for_script(1, STRICT, 3))
        self.assertIn('restart its container', self.wait_for_script(2, ['--strict', 'node1'], 3))
        self.wait_for_script(1, STRICT, 0, self.with_the_program())
        self.write(1, self.lab.conf())
        self.assertNotIn('not compared', self.wait_for_script(1, STRICT, 0), 'without names, it does not matter')

    def test_root_does_not_rely_on_the_copy_that_the_exporter_reads(self):
        copy = self.home / 'copy.conf'
        copy.write_text(self.lab.conf())
        self.start_exporters(f'--corosync.config-file={copy}')
        installed = self.with_the_program()
        self.assertNotIn('as root', self.wait_for_script(1, STRICT, 0, installed))
        self.write(1, self.with_another_port())
        self.assertIn(OTHER_PORT, self.wait_for_script(1, STRICT, 3, installed))
        self.write(1, self.lab.conf() + NO_LOG_DIRECTORY)
        self.assertIn('corosync -t says: ', self.wait_for_script(1, STRICT, 3, installed))

    def test_nor_if_the_real_file_is_missing(self):
        copy = self.home / 'copy.conf'
        copy.write_text(self.lab.conf())
        self.start_exporters(f'--corosync.config-file={copy}')
        self.write(1, '')
        (self.lab.etc(1) / 'corosync.conf').unlink()
        self.assertIn('no such file', self.wait_for_script(1, STRICT, 3, self.with_the_program()))

    def test_a_link_to_a_directory_that_now_has_an_older_file(self):
        etc = self.lab.etc(1)
        for name, text in (('older', self.with_another_port()), ('newer', self.lab.conf())):
            (etc / name / 'cluster').mkdir(parents=True)
            (etc / name / 'cluster' / 'conf').write_text(text)
        (etc / 'current').symlink_to('newer')
        (etc / 'corosync.conf').rename(etc / 'plain')
        self.addCleanup((etc / 'plain').rename, etc / 'corosync.conf')
        (etc / 'corosync.conf').symlink_to('current/cluster/conf')
        self.lab.restart(self.lab.conf())
        early = self.start_connected_exporter(1)
        self.wait_for_none(early)
        subprocess.run(['ln', '-sfn', 'older', etc / 'current'], check=True)
        for exporter in (early, self.start_connected_exporter(1)):
            self.assertIn('mcastport', self.finding(exporter, 'restart_changes'))


class TwoNodesTest(FileCase):
    NODES = 2

    def test_two_node_turns_wait_for_all_on_whatever_the_same_reload_says(self):
        early = self.start_connected_exporter(1)
        text = self.lab.conf(quorum={'two_node': 1, 'wait_for_all': 0})
        self.write(1, text)
        self.assertRegex(self.finding(early, 'restart_changes'), 'reload it .* Only if this finding stays.* restart')
        self.lab.reload(text)
        late = self.start_connected_exporter(1)
        change = 'change quorum.wait_for_all from "1" to "0".'
        for exporter in (early, late):
            wait_until(lambda: change in self.finding(exporter, 'restart_changes'), case.READ_SECONDS,
                       'that is the only change')
        self.wait_for_one_checksum(early, late)

    def test_a_reload_applies_wait_for_all_together_with_two_node(self):
        exporter = self.start_connected_exporter(1)
        text = self.lab.conf(quorum={'two_node': 1, 'wait_for_all': 1})
        self.write(1, text)
        self.assertRegex(self.finding(exporter, 'restart_changes'), 'reload it .* Only if this finding stays.* restart')
        self.lab.reload(text)
        self.wait_for_none(exporter)

    def test_a_line_that_is_put_back_is_no_change_although_cmap_has_lost_it(self):
        lines = {'netmtu': 1400, 'ip_version': 'ipv4', 'cluster_name': 'lab', 'version': 2}
        whole = self.lab.conf(totem=lines)
        self.lab.restart(whole)
        self.addCleanup(self.lab.restart, self.lab.conf())
        early = self.start_connected_exporter(1)
        checksum = early.page().value(CHECKSUM)
        self.lab.reload(self.lab.conf(totem=dict.fromkeys(lines), provider=False))
        self.assertIn('totem.netmtu from "1400"', self.finding(early, 'restart_changes'))
        self.lab.reload(whole)
        self.assertNotIn('totem.netmtu', self.lab.cmap(1))
        late = self.start_exporter(1)
        for exporter in (late, early):
            exporter.wait_until_ready()
            self.wait_for_none(exporter)
            exporter.wait_for(CHECKSUM, checksum, case.READ_SECONDS)
        self.write(1, self.lab.conf(totem=lines | {'netmtu': 1300}))
        self.assertIn('totem.netmtu', self.finding(late, 'restart_changes'))

    def test_a_new_line_that_one_reload_has_refused_is_a_change(self):
        self.lab.restart(self.lab.conf())
        self.lab.reload(self.lab.conf(totem={'netmtu': 1400}))
        self.assertIn('totem.netmtu', self.finding(self.start_connected_exporter(1), 'restart_changes'))

    def test_a_reload_right_after_the_edit_leaves_no_finding(self):
        self.lab.reload(self.lab.conf())
        exporter = self.start_connected_exporter(1, health.OFTEN)
        for turn in range(int(os.environ.get('COROSYNC_EXPORTER_RELOADS', 4))):
            self.lab.reload(self.lab.conf(quorum={'two_node': 1 - turn % 2}))
            exporter.wait_for('corosync_votequorum_flag', 1 - turn % 2, flag='two_node')
            exporter.fresh_page()
            self.wait_for_none(exporter)


if not lab.IS_COROSYNC_2:
    class KnetTest(FileCase):
        NODES = 2
        LINKS = 2

        def on_links(self, *links, nodes=2, **changes):
            text = lab.corosync_conf(nodes, 2, **changes)
            return ''.join(line for line in text.splitlines(True)
                           if not any(f'ring{link}_addr' in line for link in {0, 1} - set(links)))

        def test_a_cluster_moves_to_another_network(self):
            self.lab.restart(self.lab.conf(quorum={'two_node': 1}))
            early = self.start_connected_exporter(1)
            moved = self.on_links(1, quorum={'two_node': 1})
            self.lab.reload(moved)
            self.addCleanup(self.lab.restart, self.lab.conf())
            self.lab.stop(2)
            self.lab.start(2)
            self.write(2, moved + '# no longer the file of the start\n')
            restarted = self.start_connected_exporter(2)
            for exporter in (early, restarted):
                self.wait_for_none(exporter)
            self.wait_for_one_checksum(early, restarted)

        def test_a_node_that_is_alone_reloads_beside_another_socket_and_then_gets_a_peer(self):
            stranger = subprocess.Popen(self.lab.command(1, 'socat', '-u', f'UDP4-RECV:123,bind={address_of(1)}', '-'))
            self.addCleanup(stranger.wait)
            self.addCleanup(stranger.kill)
            wait_until(lambda: ':123 ' in self.lab.run(1, 'ss', '-uln'), case.READ_SECONDS, 'it is bound')
            exporter = self.start_connected_exporter(1)
            self.lab.stop(2)
            self.lab.reload(self.on_links(0, 1, nodes=1))
            exporter.wait_for('corosync_nodes', 1)
            self.lab.reload(self.lab.conf())
            self.lab.start(2)
            peer = self.start_connected_exporter(2)
            exporter.wait_for('corosync_nodes', 2)
            self.wait_for_none(exporter)
            self.wait_for_one_checksum(exporter, peer)

        def test_an_empty_node_loses_no_later_one(self):
            conf = self.on_links(0)
            exporter = self.start_connected_exporter(2, '--corosync.config-file=')
            self.addCleanup(self.lab.restart, self.lab.conf())
            self.lab.reload(conf.replace(lab.entry_of(2, conf), 'node {\n# nodeid: 3\n}\n' + lab.entry_of(2, conf)))
            wait_until(lambda: 'single_link' in findings(exporter), case.READ_SECONDS, 'it has read the new list')
            self.assert_agrees(exporter)
            self.wait_for_none(self.start_connected_exporter(2))

    class OnlyAtTheStartTest(FileCase):
        NODES = 2
        CONF = {'totem': {'link_mode': 'active'}, 'quorum': {'two_node': 1}}

        def setUp(self):
            super().setUp()
            self.lab.restart(self.lab.conf())
            self.installed = self.with_the_program()

        def test_the_exporter_proves_to_root_only_the_line_that_it_remembers(self):
            copy = self.home / 'copy.conf'
            copy.write_text(self.lab.conf())
            self.start_exporters(f'--corosync.config-file={copy}')
            for _ in range(2):
                self.lab.reload(self.lab.conf() + '# an edit\n')
            self.wait_for_script(1, STRICT, 0, self.installed)
            self.assertIn('"totem.link_mode: active"',
                          self.lab.run(1, *self.installed, 'corosync-exporter', '--may-stop'))
            self.write(1, self.lab.conf(totem={'link_mode': 'active', 'netmtu': 1400}))
            self.assertRegex(self.wait_for_script(1, STRICT, 3, self.installed),
                             'as root: [^;]*; note: [^;]*"totem.netmtu: 1400"')

        def test_the_machine_gets_the_host_name_of_another_entry(self):
            def named(now, at_boot):
                (self.home / 'hostname').write_text(f'# a comment\n{at_boot}\n')
                return ('unshare', '--uts', '--mount', '--propagation', 'unchanged', 'sh', '-c',
                        f'hostname {now} && mount --bind $0 /etc/hostname && exec "$@"', self.home / 'hostname',
                        *self.installed)
            self.start_exporters()
            self.wait_for_script(2, STRICT, 0, named('node2.example', 'other'))
            for names in (('node1', 'node2'), ('node2', 'node1.example')):
                self.assertRegex(self.wait_for_script(2, STRICT, 3, named(*names)),
                                 'would start as node 1, .* host name node1')

    class OtherFileTest(FileCase):
        NODES = 1

        def test_it_takes_the_file_of_c(self):
            self.lab.stop(1)
            other = self.work / 'other.conf'
            other.write_text(self.lab.conf(totem={'token': 2000}))
            corosync = subprocess.Popen(self.lab.command(1, 'corosync', '-f', '-c', other), stderr=subprocess.DEVNULL)
            self.addCleanup(corosync.wait)
            self.addCleanup(corosync.terminate)
            exporter = self.start_connected_exporter(1)
            self.wait_for_none(exporter)
            self.assertEqual(exporter.status()['configuration']['file'], str(other))
            exporter.stop()
            # This one does not know of the option, as in a container.
            self.start_exporter(1, f'--web.listen-address=127.0.0.1:{PORT}',
                                '--corosync.config-file=/etc/corosync/corosync.conf').wait_until_ready()
            other.write_text(self.lab.conf(totem={'token': 2000}) + NO_LOG_DIRECTORY)
            self.assertIn('corosync -t says: ', self.wait_for_script(1, STRICT, 1, self.with_the_program()))
            exporter = self.start_connected_exporter(1)
            other.write_text('totem {\n')
            self.assertIn(f'line 1 of {other}', self.finding(exporter, 'will_not_start'))

    class ClearTest(case.ClusterCase):
        NODES = 2
        LINKS = 2

        def test_a_failure_after_clearing_counts(self):
            exporter = self.start_connected_exporter(1)
            link = {'node_id': '2', 'link': '1'}
            wait_until(lambda: exporter.page().value('corosync_link_transmit_packets_total', kind='ping', **link) > 50,
                       case.READ_SECONDS, 'the counters are so high that they will be lower afterwards')
            before = exporter.page()
            self.assertIsNotNone(self.lab.run(1, 'corosync-cmapctl', '-C', 'knet'))
            self.lab.cut(2, 1)
            self.lab.heal(2, 1)
            for family in ('corosync_link_ups_total', 'corosync_link_downs_total', 'corosync_link_failures_total'):
                after = exporter.wait_for(family, before.value(family, **link) + 1, **link)
            for family in before.families():
                for series, value in before.series(family).items() if family.endswith('_total') else ():
                    self.assertGreaterEqual(after.series(family)[series], value, (family, series))
else:
    del UdpuTest  # corosync 2 encrypts with every transport


if __name__ == '__main__':
    case.main('curl', 'socat')
