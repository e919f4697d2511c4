#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The manual's receivers for e-mail, with real Alertmanager and a mock of a mail server, in the cases of the chats."""

import email
import email.policy
import importlib.util
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import textwrap
import unittest
import unittest.mock

import test_chats
from certificates import Authority
from chats import plain_message
from test_chats import MANUAL, PROGRAM, ROOT, alert, wait_until, yaml


class EmailTest(test_chats.SlackTest):
    RECEIVERS = textwrap.dedent(MANUAL.partition('```yaml\n')[2].partition('```')[0])
    SETTINGS = yaml.safe_load(RECEIVERS)['global']

    def start_service(self):
        work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        authority = Authority(work / 'authority')
        own = authority.issue('mail')
        self.enterContext(unittest.mock.patch.dict(os.environ, SSL_CERT_FILE=str(authority.certificate)))
        port = self.free_port()
        self.maildir = work / 'mails'
        process = self.enterContext(subprocess.Popen(
            [sys.executable, ROOT / 'tests/readme/mail_server.py', own.certificate, own.key, str(port),
             self.SETTINGS['smtp_auth_username'], self.SETTINGS['smtp_auth_password'], self.maildir],
            stdout=subprocess.PIPE))
        self.addCleanup(process.kill)
        self.assertEqual(process.stdout.readline(), b'listening\n')
        return f'127.0.0.1:{port}'

    def with_address(self, text):
        return text.replace(self.SETTINGS['smtp_smarthost'], self.url)

    def mails(self):
        return [email.message_from_bytes(file.read_bytes(), policy=email.policy.default)
                for file in self.maildir.glob('new/*')]

    def received(self):
        """A mail program prefers HTML."""
        return [plain_message(mail['Subject'], mail.get_body(('html', 'plain')).get_content()) for mail in self.mails()]

    def test_each_severity_goes_to_its_address_without_the_external_labels(self):
        self.fire(alert('CorosyncClusterQuorumLost', monitor='example'),
                  alert('CorosyncQuorumAtRisk', monitor='example', cluster='other'))
        wait_until(lambda: len(self.mails()) == 2, 30, 'both arrive')
        self.assertEqual({mail['X-RcptTo']: mail['Subject'] for mail in self.mails()},
                         {'oncall@example.com': 'FIRING: CorosyncClusterQuorumLost in lab (critical)',
                          'team@example.com': 'FIRING: CorosyncQuorumAtRisk in other (warning)'})


if __name__ == '__main__':
    if not (shutil.which(PROGRAM) and shutil.which('openssl') and importlib.util.find_spec('aiosmtpd')):
        print(f'skipped: {PROGRAM}, openssl or python3-aiosmtpd is not installed')
        sys.exit(77)
    unittest.main()
