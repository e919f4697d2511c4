# SPDX-License-Identifier: Apache-2.0
"""A mail server on loopback that requires STARTTLS and a password, as a provider's does. It writes a Maildir.

Usage: mail_server.py CERTIFICATE KEY PORT USER PASSWORD DIRECTORY
"""

import signal
import ssl
import sys

from aiosmtpd.controller import Controller
from aiosmtpd.handlers import Mailbox

certificate, key, port, user, password, directory = sys.argv[1:]
context = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
context.load_cert_chain(certificate, key)
Controller(Mailbox(directory), hostname='127.0.0.1', port=int(port), tls_context=context, require_starttls=True,
           auth_required=True, auth_exclude_mechanism=['LOGIN'],  # Alertmanager does not know its prompt
           auth_callback=lambda _, *given: given == (user.encode(), password.encode())).start()
print('listening', flush=True)
signal.pause()
