# SPDX-License-Identifier: Apache-2.0
"""What the record costs in calm and at the start, and how soon a change is on the disk."""

import contextlib
import dataclasses
import datetime
import os
import pathlib
import re
import signal
import statistics
import subprocess
import time

import bench
import namespaces
from bench import figure

PLAIN, STORING, TRACED = 10056, 10057, 10058
NODES = 3
SAMPLE = bench.ROOT / 'tests' / 'record' / 'version-1' / 'record-00000001.jsonl'
OF_ANY_PAGE = '<main'
OF_SAMPLE = 'Broken pipe'  # on the page only if it shows entries of the sample
FILES, FILE_BYTES = 60, 64 * 1024  # record::Limits
WARMING_REQUESTS = 200  # each HTTP thread takes memory at its first page, with or without a record


def measure(quick):
    seconds, stops, starts = (6, 1, 2) if quick else (240, 4, 9)
    with bench.cluster(NODES) as cluster:
        trace = cluster.directory.parent / 'trace'
        with _traced(cluster, trace):
            bench.note('record: calm')
            calm = _calm(cluster, trace, seconds)
            bench.note('record: changes')
            since = time.time()
            for _ in range(stops):
                for members, action in ((NODES - 1, cluster.stop), (NODES, cluster.start)):
                    action(NODES)
                    bench.wait_for_full_page(cluster, f'127.0.0.1:{TRACED}', members)
                    time.sleep(1)
        delays = _sync_delays([call for call in _calls(trace) if call.begin > since])
        if len(delays) < 2 * stops:
            raise RuntimeError(f'{len(delays)} of {2 * stops} changes were synced')
        bench.note('record: starts')
        plain = [_start(cluster, OF_ANY_PAGE) for _ in range(starts)]
        full = [_start_with_full_record(cluster) for _ in range(starts)]
    file_system = subprocess.run(['findmnt', '--noheadings', '--output=FSTYPE', '--target', bench.DISK],
                                 capture_output=True, text=True).stdout.strip()
    return '\n\n'.join([
        f"In a calm minute on {file_system}, [the record](record.md) takes {calm['bytes']:.0f} bytes, "
        f"{calm['syncs']:.1f} syncs and {calm['thread']:.2f} ms of CPU. A change of the membership is on the disk "
        f'after {figure(statistics.median(delays))} ms (longest of {len(delays)}: {figure(max(delays))} ms).',
        bench.REST,
        bench.table(['', 'with the record'], [
            [f'CPU a minute beside an exporter without it, in {seconds} s; mostly noise', f"{calm['more']:+.2f} ms"],
            [f'{starts} starts with a full record in the page cache, until the first page: median; longest',
             _median_and_longest(full, 'answered')],
            ['the same, until the page shows the earlier events', _median_and_longest(full, 'shown')],
            [f'more memory (RssAnon) after such a start and {WARMING_REQUESTS} pages than without a record',
             bench.mebibytes(bench.median(full, 'memory') - bench.median(plain, 'memory'))]])])


def _median_and_longest(starts, key):
    return f'{bench.median(starts, key):.0f} ms; {max(start[key] for start in starts):.0f} ms'


@contextlib.contextmanager
def _exporter(cluster, port, *flags, before=()):
    with bench.running(bench.exporter_command(cluster, f'127.0.0.1:{port}', *flags, before=before)) as process:
        bench.wait_for_full_page(cluster, f'127.0.0.1:{port}', NODES)
        yield process


@contextlib.contextmanager
def _traced(cluster, trace):
    strace = ('strace', '--follow-forks', '--seccomp-bpf', '--trace=pwrite64,fsync,fdatasync', '--signal=none',
              '--quiet=all', '-ttt', '-T', '--string-limit=65536', f'--output={trace}')
    with bench.storage() as flag, _exporter(cluster, TRACED, flag, before=strace) as tracer:
        try:
            yield
        finally:  # strace ignores SIGTERM, and ends with its child
            for child in pathlib.Path(f'/proc/{tracer.pid}/task/{tracer.pid}/children').read_text().split():
                os.kill(int(child), signal.SIGTERM)


@dataclasses.dataclass(frozen=True)
class Call:
    begin: float  # Unix time
    end: float
    is_sync: bool  # or a write
    arguments: str
    result: int


def _calls(trace):
    return [Call(float(begin), float(begin) + float(took), name != 'pwrite64', arguments, int(result))
            for begin, name, arguments, result, took
            in re.findall(r'^\d+ +([\d.]+) (\w+)\((.*)\) += (\d+) <([\d.]+)>$', trace.read_text(), re.MULTILINE)]


def _calm(cluster, trace, seconds):
    """The cost of a minute; CPU times are in milliseconds."""
    with bench.storage() as flag, _exporter(cluster, PLAIN) as plain, _exporter(cluster, STORING, flag) as storing:
        time.sleep(min(seconds, 10))
        writer, = [task for task in pathlib.Path(f'/proc/{storing.pid}/task').iterdir()
                   if int(re.search(r'^write_bytes: (\d+)', (task / 'io').read_text(), re.MULTILINE)[1])]

        def now():
            calls = _calls(trace)
            return {'syncs': sum(call.is_sync for call in calls),
                    'bytes': sum(call.result for call in calls if not call.is_sync),
                    'more': (bench.own_cpu(storing.pid) - bench.own_cpu(plain.pid)) * 1e3,
                    'thread': int((writer / 'schedstat').read_text().split()[0]) * 1e-6}
        before = now()
        time.sleep(seconds)
        return {name: (value - before[name]) * 60 / seconds for name, value in now().items()}


def _sync_delays(calls):
    """For each change of membership, the milliseconds from its time to the end of the sync after its write."""
    delays, written = [], []
    for call in calls:
        if call.is_sync:
            delays += [(call.end - datetime.datetime.fromisoformat(at).timestamp()) * 1e3 for at in written]
            written = []
        else:
            written += re.findall(r'"at":"([^"]+)","kind":"nodes_(?:left|joined)"', call.arguments.replace('\\"', '"'))
    return delays


def _start_with_full_record(cluster):
    lines = SAMPLE.read_text()
    with bench.storage({f'record-{number:08}.jsonl': lines * (FILE_BYTES // len(lines))
                        for number in range(1, FILES + 1)}) as flag:
        return _start(cluster, OF_SAMPLE, flag)


def _start(cluster, wanted, *flags):
    """The milliseconds until the first page and until one with these words, and then the anonymous memory."""
    def page():
        return namespaces.request(cluster.holder(bench.NODE), STORING, '/').body

    def milliseconds_until(words):
        while True:
            with contextlib.suppress(ConnectionRefusedError):
                if words in page():
                    return (time.monotonic() - begun) * 1e3
            if time.monotonic() - begun > 30:
                raise RuntimeError(f'the page lacks {words}')
            time.sleep(0.005)

    begun = time.monotonic()
    with bench.running(bench.exporter_command(cluster, f'127.0.0.1:{STORING}', *flags)) as process:
        times = {'answered': milliseconds_until(OF_ANY_PAGE), 'shown': milliseconds_until(wanted)}
        bench.wait_for_full_page(cluster, f'127.0.0.1:{STORING}', NODES)
        for _ in range(WARMING_REQUESTS):
            page()
        return times | {'memory': bench.memory(process.pid)['anonymous']}
