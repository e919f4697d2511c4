# SPDX-License-Identifier: Apache-2.0
"""The expected values of the links and the totem protocol, from corosync's own tools."""

import re

import case
import lab
from exposition import labels
from waiting import wait_until

# The exporter polls links and totem, and each comparison waits for a poll.
OFTEN = '--corosync.poll-interval=1s'

# Some values change with each packet. It can take several comparisons until all values on a page are
# between those that the tools report before and after it.
AGREE_SECONDS = 15

LINK_FAMILIES = ('corosync_node_reachable', 'corosync_link_')
# Not corosync_config_finding, nor what the kernel shows of the clients: they belong to no collector.
TOTEM_FAMILIES = ('corosync_totem_', 'corosync_ipc_connections', 'corosync_ipc_closed_',
                  'corosync_scheduling_', 'corosync_config_token_',
                  'corosync_config_consensus_', 'corosync_config_version', 'corosync_config_checksum',
                  'corosync_config_last_reload_', 'corosync_config_crypto_')

# The names that corosync uses: keys after stats.knet.nodeX.linkY., kinds of traffic, keys after
# stats.srp., messages and phases of the totem protocol.
_STATES = {
    'corosync_link_enabled': 'enabled',
    'corosync_link_connected': 'connected',
    'corosync_link_mtu_bytes': 'mtu',
}
_MICROSECONDS = {
    'corosync_link_latency_seconds': 'latency_ave',
    'corosync_link_latency_max_seconds': 'latency_max',
}
_TURNS = {
    'corosync_link_downs_total': 'down_count',
    'corosync_link_ups_total': 'up_count',
}
_TRAFFIC = {
    'corosync_link_receive_bytes_total': 'rx_{}_bytes',
    'corosync_link_receive_packets_total': 'rx_{}_packets',
    'corosync_link_transmit_bytes_total': 'tx_{}_bytes',
    'corosync_link_transmit_packets_total': 'tx_{}_packets',
    'corosync_link_transmit_errors_total': 'tx_{}_errors',
    'corosync_link_transmit_retries_total': 'tx_{}_retries',
}
_KINDS = ('data', 'ping', 'pong', 'pmtu')
_TOTEM = {
    'corosync_totem_messages_dropped_total': ('rx_msg_dropped', 1),
    'corosync_totem_retransmits_total': ('mcast_retx', 1),
    'corosync_totem_consensus_timeouts_total': ('consensus_timeouts', 1),
    'corosync_totem_token_interval_seconds': ('mtt_rx_token', 1e-3),
    'corosync_totem_token_hold_seconds': ('avg_token_workload', 1e-3),
    'corosync_totem_backlog_messages': ('avg_backlog_calc', 1),
    'corosync_totem_network_fault': ('firewall_enabled_or_nic_failure', 1),
}
_MESSAGES = {
    'token': 'orf_token',
    'multicast': 'mcast',
    'join': 'memb_join',
    'merge_detect': 'memb_merge_detect',
    'commit_token': 'memb_commit_token',
    'token_hold_cancel': 'token_hold_cancel',
}
_PHASES = ('operational', 'gather', 'commit', 'recovery')


class HealthCase(case.ClusterCase):
    """Tests that compare links and totem with corosync's tools."""

    def start_polling_exporter(self, node, *flags):
        return self.start_connected_exporter(node, OFTEN, *flags)

    def assert_health_agrees(self, exporter, seconds=AGREE_SECONDS):
        """Waits until all values of links and totem agree with the tools. Returns that page."""
        return wait_until(lambda: self._healthy_page(exporter), seconds,
                          f"links and totem on node {exporter.node}'s page agree with corosync's tools")

    def complaints(self, exporter):
        """The warnings and errors in its log. While a machine stalls, links go down."""
        is_excused = any(end - begin > 0.2 for begin, end in self.stalls.spans)
        return [line for line in exporter.log().splitlines()
                if re.search('level=(warn|error)', line) and not (is_excused and 'links down' in line)]

    def _healthy_page(self, exporter):
        before = health_families(self.lab, exporter.node)
        page = exporter.fresh_page()
        after = health_families(self.lab, exporter.node)
        differences = _differences(page, before, after)
        if differences:
            raise AssertionError('\n'.join(['they differ:', *differences]))
        return page

    def health_of(self, page, prefixes=LINK_FAMILIES + TOTEM_FAMILIES):
        """The page's families about links and totem."""
        return {name for name in page.families() if name.startswith(prefixes)}


def health_families(cluster, node):
    """The expected families about links and totem: {family: {labels: value}}."""
    cmap = cluster.cmap(node)
    statistics = cluster.statistics(node, 'stats.knet.node', 'stats.schedmiss.',
                                    'stats.ipcs.global.', 'stats.srp.')
    if not cmap or not statistics:
        raise AssertionError(f"node {node}'s corosync does not answer")
    families = _totem_families(statistics) | _configuration_families(cmap)
    if cmap['totem.transport'] == 'knet':
        families |= _link_families(cluster, node, cmap, statistics)
    return {family: series for family, series in families.items() if series}


def counters(cluster, node):
    """The counters of totem and links: {(family, labels): value}. Empty if corosync does not answer."""
    # If a sync begins while the tool is connected, it waits until the sync ends, which may be never.
    statistics = cluster.statistics(node, 'stats.knet.node', 'stats.ipcs.global.', 'stats.srp.', seconds=5)
    if 'stats.srp.mcast_tx' not in statistics:
        return {}
    values = {(family, key): value for family, series in _totem_families(statistics).items()
              for key, value in series.items() if family.endswith('_total')}
    for (other, number), link in _links(node, statistics).items():
        which = {'node_id': other, 'node': f'node{other}', 'link': number}
        names = {(family, labels(**which)): name for family, name in _TURNS.items()}
        names |= {(family, labels(**which, kind=kind)): name.format(kind)
                  for family, name in _TRAFFIC.items() for kind in _KINDS}
        if other in cluster.nodes:  # a reload may add and remove others
            values |= {key: link[name] for key, name in names.items()}
    return values


def _link_families(cluster, node, cmap, statistics):
    names = lab.node_names(cmap)
    addresses = lab.link_addresses(cmap)
    links = _links(node, statistics)
    reachable = cluster.reachable(node)
    _check_the_tools_agree(node, links, reachable, cluster.link_status(node))
    families = {family: {} for family in ('corosync_link_info', 'corosync_link_failures_total',
                                          *_STATES, *_TURNS, *_MICROSECONDS, *_TRAFFIC)}
    families['corosync_node_reachable'] = {
        labels(node_id=other, node=name): float(other in reachable)
        for other, name in names.items() if other != node}
    for (other, number), link in links.items():
        which = {'node_id': other, 'node': names[other], 'link': number}
        families['corosync_link_info'][labels(
            **which, transport=cmap.get(f'totem.interface.{number}.knet_transport', 'udp'),
            local_address=addresses[node, number],
            remote_address=addresses[other, number])] = 1.0
        for family, name in (_STATES | _TURNS).items():
            # Until knet has measured the MTU, it reports at most this one.
            if name != 'mtu' or link[name] > (1206 if ':' in addresses[other, number] else 522):
                families[family][labels(**which)] = link[name]
        families['corosync_link_failures_total'][labels(**which)] = max(link['down_count'] - 1, 0)
        if link['latency_samples']:
            for family, name in _MICROSECONDS.items():
                # While a link is down, its mean latency is out of date.
                if link['connected'] or name != 'latency_ave':
                    families[family][labels(**which)] = link[name] * 1e-6
        for family, name in _TRAFFIC.items():
            for kind in _KINDS:
                families[family][labels(**which, kind=kind)] = link[name.format(kind)]
    return families


def _links(node, statistics):
    """{(other node, link): {name: value}}"""
    links = {}
    for key, value in statistics.items():
        if match := re.fullmatch(r'stats\.knet\.node(\d+)\.link(\d+)\.(\w+)', key):
            other, link, name = int(match[1]), int(match[2]), match[3]
            if other != node:
                links.setdefault((other, link), {})[name] = float(value)
    return links


def _check_the_tools_agree(node, links, reachable, status):
    """Fails unless corosync-cmapctl, corosync-cfgtool -n and corosync-cfgtool -s report the same links."""
    for (other, number), link in links.items():
        said = reachable.get(other, {}).get(number)
        if said and said != lab.Link(bool(link['enabled']), bool(link['connected']), link['mtu']):
            raise AssertionError(f'corosync-cfgtool -n says {said}, corosync-cmapctl {link}')
        if not said and link['connected']:
            raise AssertionError(f'corosync-cfgtool -n misses link {number} to node {other}')
    connected = {(other, number) for number, words in status.items()
                 for other, word in words.items() if word == 'connected' and other != node}
    if connected != {which for which, link in links.items() if link['connected']}:
        raise AssertionError(f'corosync-cfgtool -s says that these are connected: {connected}')


def _totem_families(statistics):
    srp = {key.removeprefix('stats.srp.'): float(value) for key, value in statistics.items()
           if key.startswith('stats.srp.')}
    families = {family: {(): srp[name] * unit} for family, (name, unit) in _TOTEM.items()}
    for family, direction in (('corosync_totem_messages_transmitted_total', 'tx'),
                              ('corosync_totem_messages_received_total', 'rx')):
        families[family] = {labels(message=ours): srp[f'{theirs}_{direction}']
                            for ours, theirs in _MESSAGES.items()}
    for family, what in (('corosync_totem_phase_entries_total', 'entered'),
                         ('corosync_totem_token_losses_total', 'token_lost')):
        families[family] = {labels(phase=phase): srp[f'{phase}_{what}'] for phase in _PHASES}
    # corosync-cmapctl itself is also a connection. The exporter does not see that one.
    families['corosync_ipc_connections'] = {
        (): float(statistics['stats.ipcs.global.active']) - 1}
    families['corosync_ipc_closed_total'] = {(): float(statistics['stats.ipcs.global.closed'])}
    if pause := statistics.get('stats.schedmiss.0.timestamp'):
        families['corosync_scheduling_pause_last_timestamp_seconds'] = {(): float(pause) * 1e-3}
        families['corosync_scheduling_pause_last_seconds'] = {
            (): float(statistics['stats.schedmiss.0.delay']) * 1e-3}
    return families


def _configuration_families(cmap):
    families = {
        'corosync_config_token_timeout_seconds': {
            (): float(cmap['runtime.config.totem.token']) * 1e-3},
        'corosync_config_consensus_timeout_seconds': {
            (): float(cmap['runtime.config.totem.consensus']) * 1e-3},
    }
    cipher, digest = (cmap.get(f'totem.crypto_{what}', 'none') for what in ('cipher', 'hash'))
    model = 'none' if cipher == digest == 'none' else cmap.get('totem.crypto_model', 'nss')
    families['corosync_config_crypto_info'] = {
        labels(model=model, cipher=cipher, hash=digest): 1.0}
    if reloading := cmap.get('config.totemconfig_reload_in_progress'):
        families['corosync_config_last_reload_successful'] = {
            (): float(reloading == '0' and cmap['config.reload_status'] == '1'
                      and 'config.reload_error_message' not in cmap)}
    if version := cmap.get('totem.config_version'):
        families['corosync_config_version'] = {(): float(version)}
    return families


def _differences(page, before, after):
    """The values on the page that are not between those that the tools report before and after it."""
    # Corosync's tools have no checksum, and no number of pauses since the exporter's start.
    ours = {name for name in page.families() if name.startswith(LINK_FAMILIES + TOTEM_FAMILIES)
            and name not in ('corosync_config_checksum', 'corosync_scheduling_pauses_total')}
    differences = [f'  the page and corosync differ in {family}' for family in ours ^ before.keys()]
    for family in sorted(ours & before.keys() & after.keys()):
        have = page.series(family)
        if have.keys() != before[family].keys() or have.keys() != after[family].keys():
            differences.append(f'  {family}: the page has {sorted(have)}, '
                               f'corosync {sorted(before[family])}')
            continue
        for key, value in have.items():
            low, high = sorted((before[family][key], after[family][key]))
            if not low * (1 - 1e-9) <= value <= high * (1 + 1e-9):
                differences.append(f'  {family}{dict(key)}: the page has {value}, '
                                   f'corosync {low} to {high}')
    return differences
