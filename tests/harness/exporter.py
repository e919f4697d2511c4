# SPDX-License-Identifier: Apache-2.0
"""The program under test, as a process inside one node of a lab."""

import contextlib
import json
import os
import pathlib
import re
import signal
import subprocess
import tempfile
import time

import namespaces
from exposition import Page
from waiting import READ_SECONDS, RETURN_SECONDS, wait_until

_ROOT = pathlib.Path(__file__).resolve().parents[2]

# An exporter hangs if it needs this long for an answer, or to end after SIGTERM. tests/benchmark measures both.
HANG_SECONDS = 30

# The timeout of requests that may get no answer.
TRY_SECONDS = 5

# The longest time that the exporter needs for a reading, on a busy machine.
READING_SECONDS = 0.2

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
        wait_until(self._serves, HANG_SECONDS, 'the exporter serves')

    def wait_until_ready(self, failing=()):
        """Waits until it is connected, has read each source but the `failing` ones, and knows whether the membership
        is settled. Returns the page."""
        def ready_page():
            page = self.page()
            has_provider = not page.find('corosync_cluster_info', provider='')
            sources = ['cmap', 'cfg', 'kernel'] + ['votequorum'] * has_provider
            are_read = all(page.find('corosync_exporter_source_up', source=source) == (source not in failing)
                           for source in sources)
            is_judged = not has_provider or 'corosync_membership_unsettled_seconds' in page.families()
            return page.value('corosync_up') and are_read and is_judged and page
        self.wait_until_serving()
        return wait_until(ready_page, READ_SECONDS, f'the exporter of node {self.node} is ready')

    def wait_for(self, family, value, seconds=RETURN_SECONDS, **labels):
        """Waits until the page has this value, or with None no such series. Returns the page."""
        return wait_until(lambda: (page := self.page()).find(family, **labels) == value and page, seconds,
                          f"node {self.node}'s page has {family} {labels or ''} {value}")

    def wait_for_log(self, pattern):
        """Returns the match. The exporter publishes a change before it logs it."""
        return wait_until(lambda: re.search(pattern, self.log()), RETURN_SECONDS, f'the exporter logs "{pattern}"')

    def fresh_page(self):
        """Waits for a reading that began after this call. Returns its page."""
        start = time.monotonic()

        def fresh():
            passed = time.monotonic() - start
            page = self.page()
            return all(page.value('corosync_exporter_source_age_seconds', source=source) < passed - READING_SECONDS
                       for source in ('cmap', 'cfg')) and page
        return wait_until(fresh, RETURN_SECONDS, 'a new reading')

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

    def page(self, client=None, timeout=HANG_SECONDS):
        answer = self.get('/metrics', client=client, timeout=timeout)
        if answer.status != 200:
            raise AssertionError(f'/metrics answered {answer.status}: {answer.body}')
        self.last_page = answer.body
        return Page(answer.body)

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

    @contextlib.contextmanager
    def suspended(self):
        """Whatever happens meanwhile happens between two of its polls."""
        self._process.send_signal(signal.SIGSTOP)
        try:
            yield
        finally:
            self._process.send_signal(signal.SIGCONT)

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
        """Stops it like systemd, and raises an error unless it exits cleanly."""
        if self._stopped:
            return
        self._stopped = True
        self._process.send_signal(signal.SIGTERM)
        try:
            code = self._process.wait(timeout=HANG_SECONDS)
        except subprocess.TimeoutExpired:
            self._process.kill()
            self._process.wait()
            raise AssertionError(
                f'SIGTERM did not end the exporter within {HANG_SECONDS} s') from None
        self._look_for_complaints()
        if code != 0:
            raise AssertionError(f'after SIGTERM the exporter exited with {code}')

    def _look_for_complaints(self):
        if report := _SANITIZER.search(self.log()):
            raise AssertionError(f'a sanitizer complains: {report[0]}')
