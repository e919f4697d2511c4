# SPDX-License-Identifier: Apache-2.0
"""Lets promtool evaluate rules and queries on the samples of incidents.

promtool cannot restart, so a restart is a second run: it gets all samples of the first one, and its rules begin
after the pause. As in Prometheus, it has forgotten the alerts, and marks no series of the first run as stale.
"""

import collections
import json
import os
import pathlib
import re
import subprocess
import tempfile

import yaml

from incident import STALE

FILES = ('corosync.recording.rules.yml', 'corosync.alerts.rules.yml')
BASIC = ('basic.rules.yml',)
ALERTS = ('ClusterQuorumLost', 'QuorumLost', 'QuorumLostBriefly', 'QuorumAtRisk', 'SplitBrain', 'ExporterDown', 'Down',
          'MemberMissing', 'ClusterReset', 'HostReset', 'ClusterNameShared', 'SplitBriefly')
FIRING = 'last_over_time(ALERTS{alertstate="firing"}[1s])'
WRITTEN = 'last_over_time({__name__=~".+:.+|ALERTS"}[1s])'

_RESULT = re.compile(r'expr: (".*"), time: (\w+),\n +exp: nil\n +got: (.*)')
_SAMPLE = re.compile(r'(\{.*?\}) ([-+.\w]+)(?:, |$)')
_LABEL = re.compile(r'(\w+)="(.*?)"')
_RECORDED = re.compile(r'\w+:\w+:\w+')
_SECONDS = {'h': 3600, 'm': 60, 's': 1}


def groups_of(directory, files=FILES, alerts=ALERTS):
    """The groups, with only these alerts and the recording rules that they need, because each rule takes time."""
    groups = [group for file in files for group in yaml.safe_load((directory / file).read_text())['groups']]
    names, more = set(), {f'Corosync{name}' for name in alerts}
    while more - names:
        names |= more
        needed = [group | {'rules': [rule for rule in group['rules'] if _name(rule) in names]} for group in groups]
        more = {name for group in needed for rule in group['rules'] for name in _RECORDED.findall(rule['expr'])}
    return needed


def _name(rule):
    return rule.get('alert') or rule['record']


def late(groups):
    """As in vmalert, each rule sees only what the previous evaluation of its group has recorded."""
    return [group | {'rules': group['rules'][::-1]} for group in groups]


def _with_label(groups):
    return [group | {'rules': [rule | {'labels': rule.get('labels', {}) | {'ruler': 'a'}} for rule in group['rules']]}
            for group in groups]


def firing(groups, order, watch, series):
    """{time of each evaluation: [labels of each alert]}. The groups are evaluated in the order of their names."""
    groups = _with_label(groups) if watch.adds_label else groups
    times = watch.evaluations()
    before = [time for time in times if watch.pause and time < watch.pause.start]
    after = times[len(before):]
    found = {}
    if before:
        found = _promtool(groups, order, watch, series, [FIRING, WRITTEN], before)
        series = series | _as_series({time: found[WRITTEN, time] for time in before})
        groups = [group | {'rules': [rule | {'expr': f'({rule["expr"]}\n) and on () vector(time()) >= {after[0]}'}
                                     for rule in group['rules']]} for group in groups]
    found |= _promtool(groups, order, watch, series, [FIRING], after)
    return {time: [dict(_LABEL.findall(labels)) for labels, _ in found[FIRING, time]] for time in times}


def answers(query, watch, series, times):
    """{time: [labels of each series in the result]}"""
    found = _promtool([], [], watch, series, [query], times)
    return {time: [dict(_LABEL.findall(labels)) for labels, _ in found[query, time]] for time in times}


def _as_series(results):
    series, last = collections.defaultdict(dict), {}
    for time, samples in results.items():
        present = {labels: float(value) for labels, value in samples}
        for labels, value in (dict.fromkeys(last, STALE) | present).items():
            series[labels][time] = value
        last = present
    return series


def _values(samples, end):
    """In promtool's notation, with one place for each second."""
    words, position = [], 0
    for time, value in samples.items():
        if time <= end:
            words += [f'_x{time - position}'] * (time > position) + [str(value)]
            position = time + 1
    return ' '.join(words)


def _promtool(groups, order, watch, series, queries, times):
    """{(query, time): [(labels, value)]}. The test expects no result, so promtool prints each one."""
    inputs = [{'series': name, 'values': values} for name, samples in series.items()
              if (values := _values(samples, times[-1]))]
    names = [group['name'] for group in groups]
    with tempfile.TemporaryDirectory() as name:
        rules, test = pathlib.Path(name, 'rules.yml'), pathlib.Path(name, 'test.yml')
        rules.write_text(json.dumps({'groups': groups}))
        test.write_text(json.dumps({
            'rule_files': [str(rules)], 'evaluation_interval': f'{watch.interval}s',
            'group_eval_order': [group for group in order if group in names],
            'tests': [{'interval': '1s', 'input_series': inputs, 'promql_expr_test': [
                {'expr': query, 'eval_time': f'{time}s'} for query in queries for time in times]}]}))
        output = subprocess.run(['promtool', 'test', 'rules', test], stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                                text=True, env={'GOGC': '400', 'GOMAXPROCS': '1'} | os.environ).stdout
    if rest := re.sub(r'Unit Testing:.*|FAILED:|SUCCESS|\s', '', _RESULT.sub('', output)):
        raise RuntimeError(f'promtool: {_RESULT.sub("", output).strip()[:2000] or rest}')
    found = {(query, time): [] for query in queries for time in times}
    for query, time, samples in _RESULT.findall(output):
        seconds = sum(int(number) * _SECONDS[unit] for number, unit in re.findall(r'(\d+)(\w)', time))
        found[json.loads(query), seconds] = _SAMPLE.findall(samples)
    return found
