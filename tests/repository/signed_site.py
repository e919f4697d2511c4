# SPDX-License-Identifier: Apache-2.0
"""A site of deploy/repository with a throwaway key, and a web server for it."""

import functools
import http.server
import os
import pathlib
import shutil
import ssl
import subprocess
import tempfile
import threading

ROOT = pathlib.Path(__file__).resolve().parents[2]
TOOLS = ('gpg', 'apt-ftparchive', 'rpmsign', 'createrepo_c', 'cmark')


def run(*command, check=True, **keywords):
    done = subprocess.run([*map(str, command)], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, text=True, **keywords)
    if check and done.returncode != 0:
        raise AssertionError(f'{" ".join(map(str, command))}: {done.returncode}\n{done.stdout}')
    return done


class Keyring:
    def __init__(self):
        self._home = tempfile.mkdtemp()  # a short path, for the agent's socket
        self.environment = os.environ | {'GNUPGHOME': self._home}

    def gpg(self, *arguments):
        return run('gpg', '--batch', '--quiet', *arguments, env=self.environment).stdout

    def new_key(self, name, algorithm='rsa2048'):
        self.gpg('--passphrase', '', '--quick-generate-key', f'{name}@example.com', algorithm, 'sign', 'never')
        return f'{name}@example.com'

    def close(self):
        run('gpgconf', '--kill', 'all', env=self.environment)
        shutil.rmtree(self._home)


class _Handler(http.server.SimpleHTTPRequestHandler):
    protocol_version = 'HTTP/1.1'  # Python closes a connection without ending TLS, which apt takes for an error

    def send_head(self):
        del self.headers['If-Modified-Since']  # the tests change a file several times a second
        return super().send_head()

    def log_message(self, *_):
        pass


class Site:
    """Listens in the network of the calling thread. With a certificate for `name`, it serves HTTPS."""

    def __init__(self, directory, keyring, key, address='127.0.0.1', name=None, certificate=None):
        self.directory, self.keyring, self.key = directory, keyring, key
        self._server = http.server.ThreadingHTTPServer((address, 0), functools.partial(_Handler, directory=directory))
        self.url = f'http{"s" if certificate else ""}://{name or address}:{self._server.server_port}'
        if certificate:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(certificate.certificate, certificate.key)
            self._server.socket = context.wrap_socket(self._server.socket, server_side=True)
        threading.Thread(target=self._server.serve_forever, args=(0.05,), daemon=True).start()

    def add(self, *packages, check=True):
        with tempfile.TemporaryDirectory() as directory:
            for package in packages:
                shutil.copy(package, directory)
            return run(ROOT / 'deploy/repository', '--key', self.key, '--url', self.url, directory, self.directory,
                       env=self.keyring.environment, check=check)

    def files(self):
        return {str(path.relative_to(self.directory)): path.read_bytes()
                for path in self.directory.rglob('*') if path.is_file()}

    def close(self):
        self._server.shutdown()
        self._server.server_close()
