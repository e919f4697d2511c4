# SPDX-License-Identifier: Apache-2.0
"""Finds the targets that a new targets.yml would take out of the monitoring. No alert could report that."""

from typing import Any

import yaml


class _Loader(yaml.SafeLoader):
    """As for Prometheus, each value but null is a text, and `<<` merges."""

    yaml_implicit_resolvers = {first: [(tag, form) for tag, form in resolvers if tag.endswith((':null', ':merge'))]
                               for first, resolvers in yaml.SafeLoader.yaml_implicit_resolvers.items()}


def leaving(old: str, new: str) -> dict[str, Any]:
    """Returns the targets that only the text `old` has, and whether that is known."""
    try:
        before = _targets(old)
    except (yaml.YAMLError, ValueError):
        return {'targets': [], 'is_known': False}
    return {'targets': sorted(before - _targets(new)), 'is_known': True}


def _targets(text: str) -> set[str]:
    # As for Prometheus, a tab may stand for a space, and only the first document counts.
    groups = next(yaml.load_all(text.replace('\t', ' '), _Loader), None) or []
    if not isinstance(groups, list) or not all(map(_is_group, groups)):
        raise ValueError('no list of targets')
    return {target for group in groups for target in group.get('targets') or []}


def _is_group(group: Any) -> bool:
    if not isinstance(group, dict) or group.keys() - {'targets', 'labels'}:
        return False
    targets = group.get('targets') or []
    return isinstance(targets, list) and all(isinstance(target, str) for target in targets)


class FilterModule:
    def filters(self) -> dict[str, Any]:
        return {'corosync_prometheus_leaving': leaving}
