# SPDX-License-Identifier: Apache-2.0
"""Shared by the benchmarks: a cluster, processes in its first node, their cost, and tables."""

import contextlib
import multiprocessing
import os
import pathlib
import re
import statistics
import subprocess
import sys
import tempfile
import time
import traceback

ROOT = pathlib.Path(__file__).resolve().parents[2]
BUILD = ROOT / os.environ.get('BENCHMARK_BUILD', 'build/bench')  # see build-in-release
EXPORTER = BUILD / 'exporter' / 'corosync-exporter'

sys.path.insert(0, str(ROOT / 'tests' / 'harness'))
os.environ['COROSYNC_EXPORTER'] = str(EXPORTER)  # for the modules of tests/harness

# pylint: disable=wrong-import-position
from lab import Lab  # noqa: E402
from waiting import wait_until  # noqa: E402

NODE = 1  # the node that everything runs on
DISK = '/var/tmp'  # for records; /tmp may be in memory
REST = 'Not in the document:'  # a paragraph in the text of a part; what follows it is only printed


class Failed(Exception):
    """A measurement is complete, but its result is not acceptable. The argument is its text."""


def build():
    done = subprocess.run(['deploy/compile', 'bench'], cwd=ROOT, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, text=True)
    if done.returncode != 0:
        sys.exit(f'the build failed:\n{done.stdout}')


def side_by_side(actions):
    """Calls each function in a process of its own. Returns their results; None for one that failed."""
    def call(action, sender):
        try:
            sender.send(action())
        except Exception:  # pylint: disable=broad-except; the others go on
            traceback.print_exc()

    def result(receiver):
        with contextlib.suppress(EOFError):
            return receiver.recv()
        return None
    forking = multiprocessing.get_context('fork')
    children = []
    try:
        for action in actions:
            receiver, sender = forking.Pipe(duplex=False)
            with sender:
                child = forking.Process(target=call, args=(action, sender))
                child.start()
            children.append((child, receiver))
        return [result(receiver) for _, receiver in children]
    except BaseException:
        for child, _ in children:
            child.terminate()
        raise
    finally:
        for child, _ in children:
            child.join()


@contextlib.contextmanager
def cluster(nodes=3, links=1, **conf):
    """A complete real cluster; for `conf`, see lab.corosync_conf."""
    with tempfile.TemporaryDirectory() as directory:
        made = Lab(pathlib.Path(directory) / 'lab', nodes=nodes, links=links, waits=False, realtime=True,
                   log_to_stderr=False, log_to_file=True, **conf)
        made.directory.parent.mkdir(exist_ok=True)
        try:
            made.up()
            made.mend()
            yield made
        finally:
            made.down()


@contextlib.contextmanager
def running(command, log=subprocess.DEVNULL):
    """Runs a process during a with block, and ends it with SIGTERM."""
    process = subprocess.Popen(list(map(str, command)), stdin=subprocess.DEVNULL,
                               stdout=subprocess.DEVNULL, stderr=log)
    try:
        yield process
    finally:
        process.terminate()
        try:
            process.wait(timeout=10)
        except subprocess.TimeoutExpired:
            process.kill()
            process.wait()


@contextlib.contextmanager
def storage(files=None):
    """The flag for a record in a new directory with these files: {name: text}."""
    with tempfile.TemporaryDirectory(dir=DISK) as directory:
        for name, text in (files or {}).items():
            with open(pathlib.Path(directory, name), 'w') as file:
                file.write(text)
                file.flush()
                os.fsync(file.fileno())
        yield f'--storage.path={directory}'


def exporter_command(made, address, *flags, node=NODE, before=()):
    """The command line of an exporter in a node. `before` is a prefix for the program."""
    return made.command(node, *before, EXPORTER, f'--web.listen-address={address}', '--log.level=warn',
                        *flags)


def url(address):
    """The URL of a server. Addresses without a scheme use plain HTTP."""
    return address if '://' in address else f'http://{address}'


def page(made, address, path='/metrics'):
    """The answer of a server in the node; empty if there is none."""
    return made.run(NODE, 'curl', '-skf', url(address) + path) or ''


def wait_for_full_page(made, address, members):
    """Waits until the exporter has all members and values of all sources. Returns the page."""
    def full():
        text = page(made, address)
        has = text.split('\n').__contains__
        return text if has('corosync_quorate 1') and has(f'corosync_members {members}') and \
            'corosync_totem_retransmits_total ' in text else None
    return wait_until(full, 30, 'the exporter has a full page')


# --- cost of a process ---


def own_cpu(pid):
    """The CPU seconds of all threads of the process, without its children."""
    return time.clock_gettime(~pid << 3 | 2)  # the clock that clock_getcpuclockid(3) returns


def status(pid):
    """/proc/PID/status: {field: value}."""
    lines = pathlib.Path(f'/proc/{pid}/status').read_text().splitlines()
    return dict(line.split(':\t', 1) for line in lines if ':\t' in line)


def memory(pid):
    """The process's memory in bytes: all resident memory, and its anonymous and shared parts.

    The shared part is that of libqb's ring buffers in /dev/shm that the process has used so far. They
    have 18 MiB, and corosync has allocated them anyway.
    """
    now = status(pid)

    def kib(field):
        return int(now[field].split()[0])
    return {'resident': kib('VmRSS') * 1024, 'anonymous': kib('RssAnon') * 1024,
            'shared': kib('RssShmem') * 1024}


def descriptors(pid):
    return len(os.listdir(f'/proc/{pid}/fd'))


def threads(pid):
    return int(status(pid)['Threads'])


def shm_bytes(made, node=NODE):
    """The bytes that libqb's connections use in the node's /dev/shm."""
    root = pathlib.Path(f'/proc/{made.holder(node)}/root/dev/shm')
    total = 0
    for directory in root.glob('qb-*/'):
        with contextlib.suppress(FileNotFoundError):  # connections may close meanwhile
            total += sum(file.stat().st_blocks * 512 for file in directory.iterdir())
    return total


def ipc_connections(made, node=NODE):
    """(open connections, all connections opened so far), without the one for this query."""
    said = made.statistics(node, 'stats.ipcs.global.')
    active = int(said['stats.ipcs.global.active']) - 1
    return active, active + int(said['stats.ipcs.global.closed'])


# --- wrk ---


def _microseconds(text):
    number, unit = re.fullmatch(r'([\d.]+)(us|ms|s|m)', text).groups()
    return float(number) * {'us': 1, 'ms': 1e3, 's': 1e6, 'm': 6e7}[unit]


def wrk(made, address, seconds, *headers, path='/metrics'):
    """Runs wrk with one client, without pauses: {'p50': µs, 'p99': µs, 'requests': n}."""
    header = [word for header in headers for word in ('--header', header)]
    said = made.run(NODE, 'wrk', '--threads', 1, '--connections', 1, '--duration', f'{seconds}s',
                    '--timeout', '10s', '--latency', *header, url(address) + path)
    if said is None or re.search('Socket errors|Non-2xx', said):
        raise RuntimeError(f'wrk reports errors on {address}: {said}')
    part = dict(re.findall(r'^ +(50|99)% +(\S+)$', said, re.MULTILINE))
    return {'p50': _microseconds(part['50']), 'p99': _microseconds(part['99']),
            'requests': int(re.search(r'(\d+) requests in', said)[1])}


# --- output ---


def note(*words):
    print(*words, file=sys.stderr, flush=True)


def median(rows, name):
    return statistics.median(row[name] for row in rows)


def figure(value):
    """A number with three significant digits."""
    if value is None:
        return '–'
    if isinstance(value, str):
        return value
    if abs(value) >= 100:
        return f'{value:,.0f}'
    return f'{value:.1f}' if abs(value) >= 10 else f'{value:.2f}'


def table(head, rows):
    """A Markdown table."""
    lines = ['| ' + ' | '.join(head) + ' |', '| ' + ' | '.join(['---'] * len(head)) + ' |']
    lines += ['| ' + ' | '.join(map(figure, row)) + ' |' for row in rows]
    return '\n'.join(lines)


def milliseconds(seconds):
    return f'{figure(seconds * 1e3)} ms'


def mebibytes(count):
    return f'{count / 2**20:.1f} MiB'
