#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A marker stands in each unknown or secret place of corosync.conf and of the web configuration. No output has it."""

import random
import re
import string
import sys

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import health
from certificates import Authority
from exporter import program
from maintenance import SCRIPT, MaintenanceCase
from waiting import run, wait_until

SEED = 1
MARKER = 'S3CRET'
CHECKSUM = 'corosync_config_checksum'
SLIPS = ('key_old', 'Key', 'Password', 'ipmi_password', 'exec-ping', 'exec_ping', 'https')
PATHS = ('/', '/metrics', '/api/v1/status', '/api/v1/may-stop', '/api/v1/report', '/runbook')
BCRYPT = '$2y$10$abcdefghijklmnopqrstuuJ4bHvIFdbIqKGDOP05Zc5tNVMpmHzhS'

WEB_CONFIG = f'''tls_server_config:
  cert_file: server.crt
  key_file: server.key
  client_auth_type: RequireAndVerifyClientCert
  client_ca_file: server.crt
  min_version: TLS12
  cipher_suites: [TLS_AES_128_GCM_SHA256]
  curve_preferences: [X25519]
http_server_config:
  http2: false
  headers:
    X-Frame-Options: deny
basic_auth_users:
  alice: {BCRYPT}
rate_limit:
  interval: 1s
'''


class SecretsTest(MaintenanceCase):
    NODES = 1

    def setUp(self):
        super().setUp()
        self.random = random.Random(SEED)

    def word(self, length=8):
        return ''.join(self.random.choices(string.ascii_letters, k=length))

    def secret(self, length=8):
        return MARKER + self.word(length)

    def assert_clean(self, text, what):
        self.assertEqual(re.findall(f'.{{0,80}}{MARKER}.{{0,20}}', text), [], what)

    def places(self):
        """(the line that opens a section, a name for a setting in it)"""
        sections = ('totem {', 'interface {', 'nodelist {', 'node {', 'quorum {', 'device {', 'net {', 'heuristics {',
                    'logging {')
        return [(section, name) for section in sections for name in (*SLIPS, self.word())]

    def plain_conf(self):
        device = {'votes': 0, 'net': {'host': '10.77.0.100'}, 'heuristics': {'mode': 'on'}}
        return self.lab.conf(totem={'interface': {'linknumber': 0}}, device=device)

    def conf_with(self, lines):
        conf = self.plain_conf()
        for section, line in lines:
            conf, count = re.subn(rf'(?m)^ *{section}\n', rf'\g<0>{line}\n', conf)
            self.assertEqual(count, 1, section)
        return conf

    def assert_all_clean(self, exporter):
        for path in PATHS:
            answer = exporter.get(path)
            self.assertNotEqual(answer.status, 404, path)
            self.assert_clean(answer.body, path)
        self.assert_clean(exporter.log(), 'the log')

    def assert_commands_clean(self):
        storage = self.home / 'record'
        for command in ((program(), '--once'), (program(), '--may-stop'),
                        (program(), '--report', f'--storage.path={storage}'), (SCRIPT, '--strict', '--local')):
            done = run(self.lab.command(1, *command))
            self.assertTrue(done.stdout, command)
            self.assert_clean(done.stdout + done.stderr, command)
        for file in storage.iterdir():
            self.assert_clean(file.read_text(), file)

    def edit(self, exporter, text, words):
        def findings():
            return ''.join(one['message'] for one in exporter.status().get('configuration', {}).get('findings', ()))

        (self.lab.etc(1) / 'corosync.conf').write_text(text)
        wait_until(lambda: words in findings(), case.READ_SECONDS, f'a finding names {words}', pause=0.02)
        self.assert_all_clean(exporter)

    def start_recording_exporter(self):
        return self.start_exporter(1, health.OFTEN, '--log.level=debug', f'--storage.path={self.home}/record')

    def test_of_corosync_conf(self):
        def edit(text, words):
            self.edit(exporter, text, words)

        self.lab.restart(self.plain_conf())
        exporter = self.start_recording_exporter()
        checksum = wait_until(lambda: exporter.page().series(CHECKSUM), case.READ_SECONDS, 'there is a checksum')
        # One at a time, because a finding names only the first changes.
        lines = [('totem {', f'key: {self.secret(256)}')]
        edit(self.conf_with(lines), 'totem.key from')
        for number, (section, name) in enumerate(self.places()):
            lines.append((section, f'{name}: {self.secret()}'))
            edit(self.conf_with([lines[-1], ('totem {', f'join: {100 + number}')]), f'to "{100 + number}"')
        edit(self.conf_with([('heuristics {', f'{self.secret()}:@host/ping'), ('totem {', 'join: 99')]), 'to "99"')
        for start in ('', '/'):
            edit(self.conf_with([('totem {', f'keyfile: {start}{self.secret(256)}\njoin: 7{len(start)}')]),
                 f'to "7{len(start)}"')
            self.assert_commands_clean()

        self.lab.restart(self.conf_with(lines))
        exporter.wait_for('corosync_exporter_connects_total', 2)
        wait_until(lambda: exporter.page().series(CHECKSUM) == checksum, case.READ_SECONDS, 'the checksum is the same')
        edit(self.plain_conf(), 'from "hidden" to unset')
        self.assert_commands_clean()

    def test_behind_a_value_of_corosync_conf(self):
        """After a comment sign, a blank, or a lost line break. secrets_test.cpp tries each setting and separator."""
        def rests():
            return (f' # {self.secret()}', f'  key: {self.secret()}', f'\texec_ping: curl {self.secret()}',
                    self.random.choice(('#', ' ', ' // was ')) + self.secret())

        self.lab.restart(self.plain_conf())
        exporter = self.start_recording_exporter()
        conf = self.conf_with([('totem {', 'crypto_model: nss\nkeyfile: /etc/corosync/authkey'),
                               ('net {', 'algorithm: lms')]).replace('device {\n', 'device {\nmodel: net\n')
        values = list(re.finditer(r'(?m)^ *\w+: .*', conf))
        self.assertGreater(len(values), 15)
        for value, rest in ((value, rest) for value in values for rest in rests()):
            with self.subTest(value[0] + rest):
                (self.lab.etc(1) / 'corosync.conf').write_text(self.plain_conf())
                wait_until(lambda: 'restart_changes' not in (page := exporter.get('/').body)
                           and 'will_not_start' not in page and 'not compared' not in page,
                           case.READ_SECONDS, 'the last edit is undone', pause=0.02)
                # One of the two findings names the file.
                self.edit(exporter, conf[:value.end()] + rest + conf[value.end():], '/etc/corosync/corosync.conf')
                if rest.startswith('  key'):
                    self.assert_commands_clean()

        # Corosync itself takes these.
        loaded = self.conf_with([('net {', f'algorithm: lms{rests()[0]}')]).replace('mode: on', f'mode: on{rests()[2]}')
        self.lab.reload(loaded)
        self.assertIn(MARKER, self.lab.cmap(1)['quorum.device.heuristics.mode'])
        self.edit(exporter, self.plain_conf(), 'mode from "on\t…"')
        self.assert_commands_clean()

    def web_configs(self):
        lines = WEB_CONFIG.splitlines()
        for number, line in enumerate(lines):
            indent, name = re.match(r'( *)([^:]*)', line).groups()
            secret = self.secret()
            pem = f'-----BEGIN PRIVATE KEY-----\n{indent}  {secret}\n{indent}  -----END PRIVATE KEY-----'
            for slip in (f'{name}: {secret}', f'{name}: [{secret}]', f'{name}: {{a:{secret}}}', f'{name}:{secret}',
                         f'{name}: |\n{indent}  {pem}', f'{secret}: {name}', f'{secret}: &a b',
                         f'{secret}: 1\n{indent}{secret}: 2'):
                yield '\n'.join([*lines[:number], indent + slip, *lines[number + 1:]])

    def test_of_the_web_configuration(self):
        def complaint_about(text):
            file.write_text(text)
            # It ends at this address if it accepts the file.
            return run(self.lab.command(1, program(), f'--web.config.file={file}',
                                        '--web.listen-address=10.77.0.99:1')).stderr

        if not case.exporter.serves_https():
            self.skipTest('this build has no TLS')
        pair = Authority(self.home / 'authority').issue('server')
        (self.home / 'server.crt').write_text(pair.certificate.read_text())
        (self.home / 'server.key').write_text(pair.key.read_text())
        file = self.home / 'web.yml'
        self.assertNotIn(f'{file}:', complaint_about(WEB_CONFIG))
        for text in self.web_configs():
            with self.subTest(text):
                complaint = complaint_about(text)
                self.assertRegex(complaint, rf'{file}:\d+: ')
                self.assert_clean(complaint, 'the error')


if __name__ == '__main__':
    case.main('curl', 'openssl')
