# SPDX-License-Identifier: Apache-2.0
"""A corosync.conf as a value that a test can edit, and one in each syntax and transport of corosync.conf(5)."""

import dataclasses

import qdevice
from lab import IS_COROSYNC_2, conf_lines

FIELDS = {'default_factory': dict}


def ipv4(node, link):
    return f'10.77.{link}.{node}'


def ipv6(node, link):
    return f'fd00:77:{link}::{node}'


def long_ipv6(node, link):
    return f'FD00:0077:{link}:0:0:0:0:000{node}'


def host_name(node, link):
    return f'node{node}-link{link}'


def ipv6_name(node, link):
    return f'node{node}-ipv6-link{link}'


@dataclasses.dataclass
class Configuration:
    totem: dict
    address: object = ipv4
    links: tuple = (0,)
    interfaces: dict = dataclasses.field(**FIELDS)  # {link: its settings}
    nodes: tuple = (1, 2, 3)
    commented: tuple = ()  # nodes whose entries are left as an empty `node { }`
    votes: dict = dataclasses.field(**FIELDS)
    quorum: dict = dataclasses.field(**FIELDS)
    appendix: str = ''  # text after all sections
    has_device: bool = False
    has_ids: bool = True
    has_members: bool = False  # the deprecated sections `member`
    has_node_list: bool = True

    def __post_init__(self):
        self.totem = dict(self.totem)  # styles share it, and tests edit it

    @property
    def transport(self):
        return self.totem.get('transport', 'udp' if IS_COROSYNC_2 else 'knet')

    @property
    def has_two_node(self):
        """As pcs decides it."""
        return len(self.nodes) == 2 and not self.has_device and not self.votes

    def text(self):
        totem = {'version': 2, 'cluster_name': 'lab', 'token': 1000} | self.totem
        quorum = {'provider': 'corosync_votequorum'} | self.quorum
        if self.has_two_node:
            quorum['two_node'] = 1
        if self.has_device:
            quorum['device'] = {'model': 'net'} | qdevice.CONF
        if not self.has_node_list:
            quorum['expected_votes'] = len(self.nodes)
        sections = [_section('totem', _lines(totem) + ''.join(map(self._interface, self.links))),
                    _section('quorum', _lines(quorum)),
                    _section('logging', _lines({'to_stderr': 'yes', 'to_syslog': 'no', 'timestamp': 'on'}))]
        if self.has_node_list:
            sections.append(_section('nodelist', ''.join(map(self._entry, sorted(self.nodes + self.commented)))))
        if not IS_COROSYNC_2:
            sections.append(_section('system', _lines({'sched_rr': 'no', 'priority': -5})))
        return ''.join(sections) + self.appendix

    def _interface(self, link):
        if link not in self.interfaces:
            return ''
        members = [conf_lines({'member': {'memberaddr': self.address(node, link)}})
                   for node in self.nodes if self.has_members]
        number = {'ringnumber' if IS_COROSYNC_2 else 'linknumber': link}
        return _section('interface', _lines(number | self.interfaces[link]) + ''.join(members))

    def _entry(self, node):
        fields = {'name': f'node{node}', 'nodeid': node if self.has_ids else None, 'quorum_votes': self.votes.get(node),
                  **{f'ring{link}_addr': self.address(node, link) for link in self.links}}
        lines = _lines(fields).splitlines(True)
        return _section('node', ''.join(f'# {line}' if node in self.commented else line for line in lines))


def _lines(settings):
    return conf_lines({name: value for name, value in settings.items() if value is not None})


def _section(name, lines):
    return f'{name} {{\n{lines}}}\n'


def _of_corosync_3():
    secure = {'crypto_cipher': 'aes256', 'crypto_hash': 'sha256'}
    udp, udpu = {'transport': 'udp'}, {'transport': 'udpu'}
    return {
        'knet': Configuration(secure | {'transport': 'knet', 'cluster_uuid': '8a1c'}),
        'knet as Proxmox VE writes it, with names': Configuration(
            {'secauth': 'on', 'ip_version': 'ipv4-6', 'link_mode': 'passive', 'config_version': 1}, host_name,
            interfaces={0: {}}),
        'knet with deprecated settings': Configuration(
            secure | {'rrp_mode': 'passive', 'nodeid': 7, 'threads': 0, 'vsftype': 'none'}, has_members=True,
            interfaces={0: {'ringnumber': 0, 'bindnetaddr': '10.77.0.0', 'mcastaddr': '239.1.2.3', 'ttl': 1}}),
        'knet, IPv6': Configuration(secure, long_ipv6, nodes=(1, 2)),
        'knet on link 1 alone': Configuration(secure, links=(1,), nodes=(1,)),
        'knet with two links and their own ports': Configuration(
            secure | {'link_mode': 'active'}, links=(0, 1),
            interfaces={0: {'mcastport': 5410, 'knet_link_priority': 5}, 1: {'mcastport': 5420}}),
        'udpu without ids': Configuration(udpu | {'clear_node_high_bit': 'yes'}, has_ids=False),
        'udpu, IPv6': Configuration(udpu, ipv6),
        'udpu with names': Configuration(udpu | {'secauth': 'off'}, host_name, interfaces={0: {'mcastport': 5410}}),
        'multicast': Configuration(udp),
        'multicast with its own group': Configuration(
            udp, interfaces={0: {'bindnetaddr': '10.77.0.0', 'mcastaddr': '239.1.2.3', 'mcastport': 5410, 'ttl': 2}}),
        'multicast, IPv6': Configuration(udp | {'ip_version': 'ipv6-4'}, ipv6),
        'multicast, IPv6 with names': Configuration(udp | {'ip_version': 'ipv6-4'}, ipv6_name),
        'broadcast': Configuration(udp, interfaces={0: {'broadcast': 'yes'}}),
    }


def _of_corosync_2():
    udpu = {'transport': 'udpu'}
    network = {'bindnetaddr': '10.77.0.0'}
    return {
        'udpu as pcs writes it, with names': Configuration(udpu | {'secauth': 'off'}, host_name),
        'udpu with members': Configuration(udpu, interfaces={0: network}, has_members=True, has_node_list=False),
        'multicast as crmsh writes it': Configuration(
            {'secauth': 'on', 'crypto_cipher': 'aes256', 'crypto_hash': 'sha1', 'clear_node_high_bit': 'yes'},
            interfaces={0: network | {'mcastaddr': '239.1.2.3', 'mcastport': 5405, 'ttl': 1}}, has_node_list=False),
        'udpu without ids': Configuration(udpu, has_ids=False),
        'udpu with two rings': Configuration(udpu | {'rrp_mode': 'passive'}, links=(0, 1)),
        'udpu, IPv6': Configuration(udpu | {'ip_version': 'ipv6'}, ipv6),
        'multicast': Configuration({}),
        'multicast, IPv6': Configuration({'ip_version': 'ipv6'}, ipv6),
        'broadcast': Configuration({}, interfaces={0: network | {'broadcast': 'yes'}}),
    }


def styles():
    """{name: a new Configuration}"""
    return _of_corosync_2() if IS_COROSYNC_2 else _of_corosync_3()
