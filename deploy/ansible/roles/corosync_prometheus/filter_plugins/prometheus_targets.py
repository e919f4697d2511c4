# SPDX-License-Identifier: Apache-2.0
"""Finds the clusters that a new targets.yml would take out of the monitoring. No alert could report that."""

import collections
from typing import Any

import yaml


class _Loader(yaml.SafeLoader):
    """As for Prometheus, each value but null is a text, and `<<` merges."""

    yaml_implicit_resolvers = {first: [(tag, form) for tag, form in resolvers if tag.endswith((':null', ':merge'))]
                               for first, resolvers in yaml.SafeLoader.yaml_implicit_resolvers.items()}


def dropped(old: str, new: str) -> dict[str, Any]:
    """Returns a line for each cluster that only the text `old` has, with the targets that leave; or else a problem."""
    try:
        before = _clusters(old)
    except ValueError as error:
        return {'lines': [], 'problem': str(error)}
    after = _clusters(new)
    staying = set[str]().union(*after.values())
    lines = []
    for label, targets in sorted(before.items()):
        leaving = targets - staying
        if label:
            # If most targets stay, the cluster has a new label. If few do, these nodes have moved to another one.
            is_dropped = label not in after and 2 * len(leaving) >= len(targets)
        else:
            is_dropped = leaving == targets
        if is_dropped:
            name = f'cluster {label}' if label else 'without the label cluster'
            lines.append(f"{name}: {', '.join(sorted(leaving))}")
    return {'lines': lines, 'problem': ''}


def _clusters(text: str) -> dict[str, set[str]]:
    """The targets for each value of the label `cluster`, which is empty if they have none."""
    try:
        # As for Prometheus, a tab may stand for a space.
        documents = list(yaml.load_all(text.replace('\t', ' '), _Loader))
    except yaml.YAMLError as error:
        mark = getattr(error, 'problem_mark', None)
        raise ValueError((f'line {mark.line + 1}' if mark else 'it') + ' is no valid YAML in UTF-8') from None
    groups = next(iter(documents), None) or []  # Prometheus reads only the first
    if not isinstance(groups, list):
        raise ValueError('it is no list of targets')
    clusters = collections.defaultdict(set)
    for number, group in enumerate(groups, 1):
        if not _is_group(group):
            raise ValueError(f'entry {number} is no list of targets with their labels')
        for target in group.get('targets') or []:
            clusters[(group.get('labels') or {}).get('cluster') or ''].add(target)
    return clusters


def _is_group(group: Any) -> bool:
    if not isinstance(group, dict):
        return False
    targets, labels = group.get('targets') or [], group.get('labels') or {}
    return (isinstance(targets, list) and isinstance(labels, dict)
            and all(isinstance(target, str) for target in targets)
            and all(value is None or isinstance(value, str) for value in labels.values()))


class FilterModule:
    def filters(self) -> dict[str, Any]:
        return {'corosync_prometheus_dropped': dropped}
