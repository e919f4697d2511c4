#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""--web.config.file: HTTPS, passwords and limits with real clients, and changes at run time."""

import concurrent.futures
import contextlib
import email
import os
import re
import shutil
import subprocess
import sys
import threading
import unittest

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import exporter
import namespaces
from certificates import Authority, basic, bcrypt, serial_of
from exposition import Page
from prometheus import WithPrometheus
from waiting import every, wait_until

# The exporter checks the file every second, and applies a change after it has seen it twice.
RELOAD_SECONDS = 5

NAME, PASSWORD = 'prometheus', 'correct horse'

TLS = '''
tls_server_config:
  cert_file: server.crt
  key_file: server.key
'''
CLIENT_CERTIFICATES = '''\
  client_auth_type: RequireAndVerifyClientCert
  client_ca_file: ca.crt
'''
USERS = f'''
basic_auth_users:
  {NAME}: {bcrypt(PASSWORD)}
'''
HEADERS = {'Strict-Transport-Security': 'max-age=31536000', 'X-Frame-Options': 'deny'}
WITH_HEADERS = '\nhttp_server_config:\n  headers:\n' + ''.join(
    f'    {name}: {value}\n' for name, value in HEADERS.items())

PROMETHEUS = '''
global:
  scrape_interval: 1s
scrape_configs:
  - job_name: corosync
    scheme: https
    tls_config:
      ca_file: {ca}
      cert_file: {client.certificate}
      key_file: {client.key}
    basic_auth:
      username: {name}
      password: {password}
    static_configs:
      - targets: ['127.0.0.1:{port}']
'''

# curl's exit codes. If the server closes the connection while curl sends, any of those in CLOSED may
# result.
SUCCESS, SSL_CONNECT_ERROR, PEER_NOT_VERIFIED = 0, 35, 60
SEND_ERROR, RECEIVE_ERROR, GOT_NOTHING = 55, 56, 52
CLOSED = {SEND_ERROR, RECEIVE_ERROR, GOT_NOTHING}

# With the lowest security level, OpenSSL also offers old versions of TLS.
PAST_TLS = ('--ciphers', 'DEFAULT@SECLEVEL=0', '--tlsv1.0', '--tls-max', '1.1')


class SecuredTest(WithPrometheus, case.FakeCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.authority = Authority(cls.work / 'authority')
        cls.server = cls.authority.issue('server')
        cls.client = cls.authority.issue('client')
        cls.stranger = Authority(cls.work / 'strangers').issue('stranger')
        cls.context = cls.authority.client_context(cls.client)

    def setUp(self):
        super().setUp()
        shutil.copy(self.authority.certificate, self.home / 'ca.crt')
        self.install(self.server)

    # --- configuration and certificates ---

    def install(self, pair):
        self.replace('server.crt', pair.certificate.read_text())
        self.replace('server.key', pair.key.read_text())

    def replace(self, name, text):
        """Replaces the file in one step, like tools that renew certificates."""
        fresh = self.home / (name + '.new')
        fresh.write_text(text)
        os.replace(fresh, self.home / name)

    def start_secured(self, config, *flags, headers=None):
        """Starts an exporter with this configuration, and with a client that it accepts."""
        self.replace('web.yml', config)
        return self.start_exporter(
            1, f'--web.config.file={self.home / "web.yml"}', *flags,
            client=namespaces.Client(tls=self.context if 'tls_server_config' in config else None,
                                     headers=basic(NAME, PASSWORD) if headers is None else headers))

    def wait_for_reload(self, exporter, succeeded):
        return exporter.wait_for('corosync_exporter_web_config_last_reload_successful',
                                 float(succeeded), RELOAD_SECONDS)

    # --- real clients ---

    def curl(self, url, *options):
        """Runs curl over HTTPS. Returns its exit code, and the status (or None) and headers of the answer."""
        done = subprocess.run(
            self.lab.command(1, 'curl', '--disable', '--silent', '--show-error', '--max-time', '10',
                             '--proto-default', 'https', '--output', '/dev/null',
                             '--dump-header', '-', *options, url),
            capture_output=True, text=True)
        first, _, rest = done.stdout.partition('\n')
        status = int(first.split()[1]) if first.startswith('HTTP/1.1 ') else None
        return done.returncode, status, email.message_from_string(rest)

    def test_prometheus_scrapes_with_a_certificate_and_a_password(self):
        exporter = self.start_secured(TLS + CLIENT_CERTIFICATES + USERS)
        self.start_prometheus(PROMETHEUS.format(
            ca=self.authority.certificate, client=self.client, name=NAME, password=PASSWORD,
            port=exporter.port))

        wait_until(lambda: self.query('up{job="corosync"}') == [1], 15, 'Prometheus scrapes')
        wait_until(lambda: self.query('corosync_quorate') == [1], 5, 'Prometheus has the verdict')

    def test_clients_without_the_right_credentials_are_refused(self):
        exporter = self.start_secured(TLS + CLIENT_CERTIFICATES + USERS)
        url = f'127.0.0.1:{exporter.port}/metrics'
        trust = ('--cacert', self.authority.certificate)
        show = ('--cert', self.client.certificate, '--key', self.client.key)
        strange = ('--cert', self.stranger.certificate, '--key', self.stranger.key)
        user = ('--user', f'{NAME}:{PASSWORD}')
        tls12 = ('--tls-max', '1.2')

        # With TLS 1.3, the handshake ends for the client before the server checks its certificate.
        answered, refused, later = {SUCCESS}, {SSL_CONNECT_ERROR}, {SEND_ERROR, RECEIVE_ERROR}
        for what, options, codes, status in (
                ('TLS 1.3', (*trust, *show, *user, '--tlsv1.3'), answered, 200),
                ('TLS 1.2', (*trust, *show, *user, *tls12), answered, 200),
                ('TLS 1.1', (*trust, *show, *user, *PAST_TLS), refused, None),
                ('no certificate', (*trust, *user), later, None),
                ('no certificate, TLS 1.2', (*trust, *user, *tls12), refused, None),
                ('a stranger', (*trust, *strange, *user), later, None),
                ('a stranger, TLS 1.2', (*trust, *strange, *user, *tls12), refused, None),
                ('no trust in the server', (*show, *user), {PEER_NOT_VERIFIED}, None),
                ('no password', (*trust, *show), answered, 401),
                ('a wrong password', (*trust, *show, '--user', f'{NAME}:wrong'), answered, 401),
                ('an unknown user', (*trust, *show, '--user', f'nobody:{PASSWORD}'), answered, 401),
                ('plain HTTP', (*user, '--proto-default', 'http'), CLOSED, None)):
            with self.subTest(what):
                code, said, headers = self.curl(url, *options)
                self.assertIn(code, codes)
                self.assertEqual(said, status)
                if status == 401:
                    self.assertRegex(headers['WWW-Authenticate'], '^Basic ')
        self.assertEqual(exporter.get('/metrics').status, 200, 'the exporter still serves other clients')

    def test_old_tls_versions_work_if_they_are_configured(self):
        """This shows that in the test above, the server refuses TLS 1.1, and not the client."""
        exporter = self.start_secured(TLS + '  min_version: TLS10\n')

        code, status, _ = self.curl(f'127.0.0.1:{exporter.port}/metrics',
                                    '--cacert', self.authority.certificate, *PAST_TLS)
        self.assertEqual((code, status), (SUCCESS, 200))

    def test_every_answer_has_the_headers(self):
        exporter = self.start_secured(TLS + WITH_HEADERS + USERS)
        user = ('--user', f'{NAME}:{PASSWORD}')

        for path, options, expected in (
                ('/metrics', user, 200),
                ('/metrics', (*user, '--head'), 200),
                ('/nothing', user, 404),
                ('/metrics', (*user, '--request', 'PUT'), 405),
                ('/metrics', (), 401)):
            with self.subTest(path=path, options=options):
                code, status, headers = self.curl(
                    f'127.0.0.1:{exporter.port}{path}', '--cacert', self.authority.certificate,
                    *options)
                self.assertEqual((code, status), (SUCCESS, expected))
                self.assertLessEqual(HEADERS.items(), dict(headers).items())

    @unittest.skipUnless(os.path.exists('/proc/net/if_inet6'), 'this machine has no IPv6')
    def test_every_listen_address_uses_tls(self):
        second = case.FIRST_PORT + 100
        exporter = self.start_secured(TLS, f'--web.listen-address=[::1]:{second}')

        for host in (f'127.0.0.1:{exporter.port}', f'[::1]:{second}'):
            for scheme, expected in (('https', 200), ('http', None)):
                with self.subTest(host, scheme=scheme):
                    _, status, _ = self.curl(f'{scheme}://{host}/metrics',
                                             '--cacert', self.authority.certificate)
                    self.assertEqual(status, expected)

    # --- health ---

    def test_the_health_check_needs_no_credentials(self):
        second = case.FIRST_PORT + 100
        for what, config in (
                ('HTTP', ''), ('a password', USERS),
                ('a rate used up', 'rate_limit: {interval: 1h, burst: 3}\n'),
                ('HTTPS', TLS), ('a certificate', TLS + CLIENT_CERTIFICATES + USERS),
                ('a certificate, TLS 1.2', TLS + CLIENT_CERTIFICATES + '  max_version: TLS12\n')):
            with self.subTest(what):
                exporter = self.start_secured(config, f'--web.listen-address=127.0.0.1:{second}')
                flags = (f'--web.config.file={self.home / "web.yml"}',
                         f'--web.listen-address=127.0.0.1:{exporter.port}',
                         f'--web.listen-address=127.0.0.1:{second}')
                for _ in range(3):
                    self.assertEqual(self.health(*flags), (0, ''))
                exporter.stop()
                code, complaint = self.health(*flags)
                self.assertEqual(code, 1)
                self.assertIn(f'127.0.0.1:{exporter.port}: Connection refused', complaint)

    def test_an_exporter_that_hangs_is_not_healthy(self):
        for what, config in (('HTTP', ''), ('HTTPS', TLS)):
            with self.subTest(what):
                exporter = self.start_secured(config)
                with exporter.suspended():
                    code, complaint = self.health(f'--web.listen-address=127.0.0.1:{exporter.port}')
                exporter.stop()
                self.assertEqual(code, 1)
                self.assertIn('no exporter answers', complaint)

    def health(self, *flags):
        done = subprocess.run(self.lab.command(1, exporter.program(), '--healthy', *flags),
                              capture_output=True, text=True, timeout=20)
        return done.returncode, done.stderr

    # --- limits ---

    def test_too_many_requests_get_429_without_headers_and_are_counted(self):
        # start_exporter() has already used one request of the burst.
        exporter = self.start_secured(
            WITH_HEADERS + 'rate_limit: {interval: 5s, burst: 4}\n', headers={})
        answers = [exporter.get('/-/healthy') for _ in range(8)]

        self.assertEqual([answer.status for answer in answers], 3 * [200] + 5 * [429])
        for answer in answers:
            self.assertEqual(HEADERS.items() <= dict(answer.headers).items(), answer.status == 200)
        refused = 5

        def page():
            nonlocal refused
            answer = exporter.get('/metrics')
            refused += answer.status == 429
            return answer.status == 200 and Page(answer.body)
        page = wait_until(page, 10, 'another request is allowed')
        self.assertEqual(page.value('corosync_exporter_http_requests_total', code='429'), refused)

    def test_clients_that_guess_passwords_are_logged_and_do_not_block_new_clients(self):
        new = ('new', 'another password')
        exporter = self.start_secured(
            f'basic_auth_users:\n  {NAME}: {bcrypt(PASSWORD, 10)}\n  {new[0]}: {bcrypt(new[1], 10)}\n')
        ends = threading.Event()

        def guess(network):
            number = 0
            while not ends.is_set():
                number += 1
                exporter.get('/metrics', client=namespaces.Client(
                    source=f'127.0.{network}.1', headers=basic(NAME, f'guess {network} {number}')))
        with concurrent.futures.ThreadPoolExecutor() as pool:
            guesses = [pool.submit(guess, network) for network in range(1, 7)]
            try:
                wait_until(lambda: exporter.page().total('corosync_exporter_http_requests_total',
                                                         code='401') >= 12, 20, 'all have guessed')
                exporter.page(namespaces.Client(headers=basic(*new)))
            finally:
                ends.set()
            for each in guesses:
                each.result()
        told = re.findall(r'wrong user or password" address=127\.0\.[1-6]\.1\n', exporter.log())
        self.assertEqual(len(told), 5)

    def test_the_exporter_stops_without_waiting_for_a_password_check(self):
        # A hash with this cost takes 12 s.
        exporter = self.start_secured(USERS + f'  slow: {bcrypt("", 4).replace("$04$", "$18$")}\n')
        with contextlib.closing(exporter.connect()) as client:
            header, = (f'{name}: {value}' for name, value in basic('slow', 'x').items())
            client.sendall(f'GET / HTTP/1.1\r\n{header}\r\n\r\n'.encode())
            before = exporter.cpu_seconds()
            wait_until(lambda: exporter.cpu_seconds() > before + 0.5, 20, 'the exporter computes the hash')
            exporter.stop()
            self.assertNotIn(b' 401 ', client.recv(4096), 'it has waited for the result')

    # --- renewal ---

    def test_less_strict_client_requirements_are_logged(self):
        named = TLS + CLIENT_CERTIFICATES + '  client_allowed_sans: [localhost]\n'
        exporter = self.start_secured(named)
        self.replace('web.yml', named.replace('localhost', 'elsewhere'))
        wait_until(lambda: exporter.log().count('web configuration reloaded') == 1,
                   RELOAD_SECONDS, 'the exporter requires another name')
        self.assertNotIn('less strict', exporter.log())

        for number, config in enumerate((
                TLS + CLIENT_CERTIFICATES, TLS + CLIENT_CERTIFICATES.replace('ca.crt', '""'),
                TLS), start=1):
            self.replace('web.yml', config)
            wait_until(lambda: exporter.log().count('less strict') == number, RELOAD_SECONDS,
                       f'the log warns about {config}')

    def test_an_invalid_file_is_logged_once_and_the_old_one_stays_in_force(self):
        exporter = self.start_secured(TLS + USERS)
        self.assertEqual(self.reloads(exporter), (1, 0))

        self.replace('web.yml', TLS + USERS + 'basic_auth_user: {}\n')
        self.wait_for_reload(exporter, False)
        for _ in every(0.5, 3):
            self.assertEqual(self.reloads(exporter), (0, 1))
        stranger = namespaces.Client(tls=self.context)
        self.assertEqual(exporter.get('/metrics', client=stranger).status, 401)
        (complaint,) = complaints(exporter)
        self.assertIn('web.yml:8: this key must be ', complaint)

        self.replace('web.yml', TLS + USERS)
        self.wait_for_reload(exporter, True)
        self.assertEqual(self.reloads(exporter), (1, 1))
        self.assertEqual(len(complaints(exporter)), 1)

    def test_a_hangup_applies_changes(self):
        exporter = self.start_secured(TLS + USERS)
        before = PASSWORD
        for number in range(1, 4):
            password = f'password {number}'
            renewed = self.authority.issue(f'asked-for-{number}')
            self.install(renewed)
            self.replace('web.yml', f'{TLS}\nbasic_auth_users:\n  {NAME}: {bcrypt(password)}\n')
            exporter.hang_up()
            wait_until(lambda: exporter.log().count('web configuration reloaded') == number,
                       RELOAD_SECONDS, 'the configuration is reloaded')
            self.assertEqual(self.shown_serial(exporter), serial_of(renewed.certificate))
            self.assertEqual([self.status_with(exporter, text) for text in (password, before)],
                             [200, 401])
            before = password

        exporter.hang_up()
        wait_until(lambda: 'configuration is unchanged' in exporter.log(), RELOAD_SECONDS,
                   'the log reports it')

    def test_each_hangup_with_an_invalid_file_is_logged_and_changes_nothing(self):
        exporter = self.start_secured(TLS + USERS)
        self.replace('web.yml', TLS + USERS + 'basic_auth_user: {}\n')
        for _ in range(3):
            told = len(complaints(exporter))
            exporter.hang_up()
            wait_until(lambda: len(complaints(exporter)) > told, RELOAD_SECONDS, 'the log reports it')
        for complaint in complaints(exporter):
            self.assertIn('web.yml:8: this key must be ', complaint)
        self.wait_for_reload(exporter, False)
        self.assertEqual(self.reloads(exporter), (0, 1))

        self.replace('web.yml', TLS + USERS)
        exporter.hang_up()
        self.wait_for_reload(exporter, True)
        self.assertEqual(self.reloads(exporter), (1, 1))
        self.assertEqual([self.status_with(exporter, text) for text in (PASSWORD, 'wrong')],
                         [200, 401])

    def status_with(self, exporter, password):
        client = namespaces.Client(tls=self.context, headers=basic(NAME, password))
        return exporter.get('/metrics', client=client).status

    def reloads(self, exporter):
        page = exporter.page()
        return (page.value('corosync_exporter_web_config_last_reload_successful'),
                page.value('corosync_exporter_web_config_reload_failures_total'))

    def shown_serial(self, exporter):
        with self.context.wrap_socket(exporter.connect(), server_hostname='127.0.0.1') as shown:
            return shown.getpeercert()['serialNumber']

    # --- the start ---

    def test_an_invalid_file_at_the_start_is_reported_in_one_line(self):
        (self.home / 'strange.key').write_text(self.stranger.key.read_text())
        file = self.home / 'web.yml'
        for what, config, complaint in (
                ('an unknown key', TLS + 'tls_server_confg: {}\n',
                 f'{file}:5: this key must be one of tls_server_config, '),
                ('no such certificate', TLS.replace('server.crt', 'missing.crt'),
                 f'{file}:2: tls_server_config: cert_file: No such file'),
                ("another's key", TLS.replace('server.key', 'strange.key'),
                 f'{file}:2: tls_server_config: key_file {self.home}/strange.key: '),
                ('a password as it is', f'basic_auth_users:\n  {NAME}: {PASSWORD}\n',
                 f'{file}:2: basic_auth_users: '),
                ('no such file', None, f'{file}: ')):
            with self.subTest(what):
                file.unlink(missing_ok=True)
                if config is not None:
                    file.write_text(config)
                done = subprocess.run(
                    self.lab.command(1, exporter.program(), f'--web.config.file={file}',
                                     f'--web.listen-address=127.0.0.1:{case.FIRST_PORT}'),
                    capture_output=True, text=True, timeout=exporter.HANG_SECONDS)
                self.assertEqual((done.returncode, done.stdout), (2, ''), done.stderr)
                self.assertRegex(done.stderr, r'\A[^\n]+\n\Z')
                self.assertIn(complaint, done.stderr)
                self.assertNotIn(PASSWORD, done.stderr)


def complaints(exporter):
    return [line for line in exporter.log().splitlines() if 'level=error' in line]


if __name__ == '__main__':
    case.main('curl', 'openssl', 'prometheus', https=True, built=['large_page'])
