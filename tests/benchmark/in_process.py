# SPDX-License-Identifier: Apache-2.0
"""The time from a callback of corosync to the page. The whole program, with all its threads and the HTTP
server, runs in one process with the benchmark, on a fake of corosync's libraries that answers at once."""

import json
import subprocess

import bench

_PROGRAMS = bench.BUILD / 'tests' / 'benchmark'


def said(*words):
    """The output of the program: {name: value}; times are in microseconds."""
    done = subprocess.run([_PROGRAMS / 'in_process', *map(str, words)], check=True,
                          stdout=subprocess.PIPE, text=True)
    return {name: float(value) for name, value in map(str.split, done.stdout.splitlines())}


MOST_BEHIND = 100_000  # µs


def events(quick):
    """Fails if a callback of the storm is lost, or late in a full run."""
    changes, callbacks = (200, 10_000) if quick else (2000, 100_000)
    calm, storm = said('callback', changes), said('storm', callbacks)
    lost = storm['callbacks'] - storm['counted']
    text = (
        f"On a fake corosync, a change of the membership is published after {_milliseconds(calm['unasked.published.p50'])} "
        f"(p99: {_milliseconds(calm['unasked.published.p99'])}), and in the metrics after "
        f"{_milliseconds(calm['asked.shown.p50'])}. At {storm['callbacks'] / storm['seconds']:,.0f} callbacks a second, "
        f"the state is at most {_milliseconds(storm['behind'])} behind.")
    if lost or storm['changes'] != storm['rings'] or (storm['behind'] > MOST_BEHIND and not quick):
        raise bench.Failed(f"{text} {lost:,.0f} were lost, and {storm['changes']:,.0f} of {storm['rings']:,.0f} changes counted.")
    return text


def growth(quick):
    rows, more = [], []
    for nodes, links in [(3, 1), (256, 2)] if quick else [(16, 2), (64, 2), (256, 2), (256, 8)]:
        bench.note(f'growth: {nodes} nodes, {links} links')
        figures = said('growth', nodes, links, 10 if quick else 200)
        rows.append([f'{nodes}, {links}', f"{figures['series']:,.0f}", f"{figures['bytes'] / 1024:,.0f} KiB",
                     *(_milliseconds(figures[name]) for name in ('event.p50', 'scrape.first.p50'))])
        more.append([f'{nodes}, {links}', *(_milliseconds(figures[name]) for name in ('scrape.first.p99', 'scrape.next.p50'))])
    return '\n\n'.join([
        'Medians on a fake corosync, without gzip. An event lasts from the callback until the new state is published.',
        bench.table(['nodes, links', 'series', 'size of the metrics', 'event', 'scrape'], rows),
        bench.table(['nodes, links', 'p99 of a scrape', 'a second scrape of the same state'], more)])


def micro(quick):
    done = subprocess.run(
        [_PROGRAMS / 'micro', '--benchmark_format=json',
         f'--benchmark_min_time={0.02 if quick else 0.5}'],
        check=True, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)
    taken = {}
    for run in json.loads(done.stdout)['benchmarks']:
        name, nodes = run['name'].split('/')
        taken.setdefault(name, {})[int(nodes)] = run['cpu_time'] / 1000
    sizes = sorted(next(iter(taken.values())))
    return '\n\n'.join([
        'CPU time of each step in µs, by the number of nodes, each with two links (Google Benchmark).',
        bench.table(['', *map(str, sizes)], [
            [name.replace('_', ' '), *(by_size[size] for size in sizes)]
            for name, by_size in taken.items()])])


def _milliseconds(microseconds):
    return f'{bench.figure(microseconds / 1000)} ms'
