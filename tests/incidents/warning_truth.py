# SPDX-License-Identifier: Apache-2.0
"""The faults that the warnings report, as conditions on a Second of incident.py."""

import collections

# A warning may begin only while its fault `is_there`. It must go on while the fault `lasts`, which includes a time
# without quorum, as long as an exporter `shows` it now and then.
Truth = collections.namedtuple('Truth', 'is_there lasts shows')


def of(alert, id, incident):
    """`id` is the node of the alert's `instance`, if it has one. None for other alerts."""
    nodes = incident.cluster.nodes
    if alert.severity != 'warning':
        return None
    if alert.name == 'QuorumAtRisk':
        return _risk({id} - {None} or set(nodes))
    if alert.name == 'MemberMissing':
        # With a shared cluster name, it may be a node of the other cluster.
        return _absence({node.id for node in nodes.values()
                         if (str(node.id), node.name) == (alert.labels['node_id'], alert.labels['node'])})
    if alert.name == 'Down':
        return _plain(lambda second: id not in second.running, shows=lambda second: id in second.watched)
    if alert.name == 'ExporterDown':
        return _plain(lambda second: id not in second.watched, shows=lambda _: True)
    return None


def _plain(is_there, shows):
    return Truth(is_there, is_there, shows)


def _risk(ids):
    return Truth(lambda second: bool(ids & second.at_risk), lambda second: ids & second.quorate <= second.at_risk,
                 lambda second: bool(ids & second.at_risk & second.watched))


def _absence(ids):
    def witnesses(second):
        return {witness for witness, missed in second.missed if missed in ids}

    return Truth(lambda second: bool(witnesses(second)), lambda second: bool(witnesses(second) or ids - second.quorate),
                 lambda second: bool(witnesses(second) & second.watched))
