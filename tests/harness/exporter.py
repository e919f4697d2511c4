# SPDX-License-Identifier: Apache-2.0
"""The program under test, as a process inside one node of a lab."""

import json
import os
import pathlib
import re
import signal
import subprocess
import tempfile

import namespaces
from exposition import Page
from stalls import Stopwatch
from waiting import wait_until

_ROOT = pathlib.Path(__file__).resolve().parents[2]

# An exporter hangs if it needs this long for an answer, or to end after SIGTERM. Tests that limit these times
# use the seconds that scrape() and stop() return.
HANG_SECONDS = 30

# The timeout of requests that may get no answer.
TRY_SECONDS = 5

_SANITIZER = re.compile(r'^.*(?:ERROR: \w+Sanitizer|WARNING: ThreadSanitizer|: runtime error: ).*$',
                        re.MULTILINE)


def program():
    """The program to test: $COROSYNC_EXPORTER, or the one that was built here."""
    if chosen := os.environ.get('COROSYNC_EXPORTER'):
        return pathlib.Path(chosen)
    built = [_ROOT / 'build' / preset / 'exporter' / 'corosync-exporter'
             for preset in ('check', 'release')]
    return next((path for path in built if path.exists()), built[0])


def built(name):
    """The path of a compiled program of tests/harness, from the build of the program. If no program was
    chosen, also from another build."""
    builds = [program().parents[1]]
    if not os.environ.get('COROSYNC_EXPORTER'):
        builds += [_ROOT / 'build' / preset for preset in ('check', 'bench')]
    paths = [build / 'tests' / 'harness' / name for build in builds]
    return next((path for path in paths if path.exists()), paths[0])


def preload(library, **variables):
    """The prefix for a command line that loads a library of tests/harness into the process first."""
    # LD_PRELOAD cannot name a path with a space.
    path = ':'.join(filter(None, (str(built(library).parent), os.environ.get('LD_LIBRARY_PATH'))))
    # AddressSanitizer refuses to start if another library is loaded first. These are harmless.
    sanitizer = f"{os.environ.get('ASAN_OPTIONS', '')}:verify_asan_link_order=0"
    return ('env', f'LD_PRELOAD={library}', f'LD_LIBRARY_PATH={path}', f'ASAN_OPTIONS={sanitizer}',
            *(f'{name}={value}' for name, value in variables.items()))


def serves_https():
    """Whether the program was built with an HTTP library that supports TLS."""
    with tempfile.NamedTemporaryFile('w', suffix='.yml') as file:
        file.write('tls_server_config: {cert_file: none, key_file: none}\n')
        file.flush()
        done = subprocess.run([program(), f'--web.config.file={file.name}'],
                              capture_output=True, text=True)
    return 'cannot serve HTTPS' not in done.stderr


class Exporter:
    def __init__(self, lab, node, *flags, port, stderr, binary=None, run_as=(),
                 client=namespaces.Client(), host='127.0.0.1'):
        self.node = node
        self.port = port
        self.client = client  # one that the exporter accepts
        self._holder = lab.holder(node)
        self._stderr = stderr
        self._stopped = False
        self.last_page = '(none)'
        with open(stderr, 'wb') as file:
            self._process = subprocess.Popen(
                lab.command(node, *run_as, binary or program(),
                            f'--web.listen-address={host}:{port}', *flags),
                stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=file)

    def wait_until_serving(self):
        wait_until(self._serves, 10, 'the exporter serves')

    def _serves(self):
        code = self._process.poll()
        if code is not None:
            self._stopped = True
            raise RuntimeError(f'the exporter ended at once, with {code}:\n{self.log()}')
        try:
            return self.get('/-/healthy').status == 200
        except ConnectionRefusedError:
            return False

    @property
    def pid(self):
        return self._process.pid

    def log(self):
        return self._stderr.read_text(errors='replace')

    def get(self, path, method='GET', client=None, timeout=HANG_SECONDS):
        return namespaces.request(self._holder, self.port, path, method, timeout,
                                  client=client or self.client)

    def connect(self, source=None):
        """A new TCP connection, without a TLS handshake."""
        return namespaces.connect(self._holder, self.port, source)

    def scrape(self, client=None, timeout=HANG_SECONDS):
        """The page, and the seconds that the scrape took, measured by a Stopwatch."""
        watch = Stopwatch()
        answer = self.get('/metrics', client=client, timeout=timeout)
        seconds = watch.seconds()
        if answer.status != 200:
            raise AssertionError(f'/metrics answered {answer.status}: {answer.body}')
        self.last_page = answer.body
        return Page(answer.body), seconds

    def page(self):
        return self.scrape()[0]

    def status(self):
        """The content of /api/v1/status."""
        return json.loads(self.get('/api/v1/status').body)

    def answers(self):
        """Whether it accepts a connection and answers."""
        try:
            return self.get('/-/healthy', timeout=TRY_SECONDS).status == 200
        except OSError:
            return False

    def cpu_seconds(self):
        fields = pathlib.Path(f'/proc/{self.pid}/stat').read_text().rpartition(')')[2].split()
        return (int(fields[11]) + int(fields[12])) / os.sysconf('SC_CLK_TCK')

    def waited_seconds(self):
        """How long the thread that gets corosync's notifications was ready to run, but had no CPU.

        0 if the kernel does not count it, or the process has ended.
        """
        try:
            return int(pathlib.Path(f'/proc/{self.pid}/schedstat').read_text().split()[1]) * 1e-9
        except OSError:
            return 0.0

    def hang_up(self):
        """Makes it reread its web configuration, like systemctl reload."""
        self._process.send_signal(signal.SIGHUP)

    def kill(self):
        """Kills it, like a crash."""
        self._stopped = True
        self._process.kill()
        self._process.wait()
        self._look_for_complaints()

    def stop(self):
        """Stops it like systemd, and raises an error unless it exits cleanly.

        Returns the seconds that this took, measured by a Stopwatch.
        """
        if self._stopped:
            return 0.0
        self._stopped = True
        watch = Stopwatch()
        self._process.send_signal(signal.SIGTERM)
        try:
            code = self._process.wait(timeout=HANG_SECONDS)
        except subprocess.TimeoutExpired:
            self._process.kill()
            self._process.wait()
            raise AssertionError(
                f'SIGTERM did not end the exporter within {HANG_SECONDS} s') from None
        seconds = watch.seconds()
        self._look_for_complaints()
        if code != 0:
            raise AssertionError(f'after SIGTERM the exporter exited with {code}')
        return seconds

    def _look_for_complaints(self):
        if report := _SANITIZER.search(self.log()):
            raise AssertionError(f'a sanitizer complains: {report[0]}')
