# SPDX-License-Identifier: Apache-2.0
"""Nodes of a lab that forward packets: for each other in a mesh or a VPN, or for a guest."""

import contextlib
import fcntl
import itertools
import os
import select
import socket
import struct
import subprocess
import threading

import namespaces
from networks import EmptyNetwork

_GUEST_SECONDS = 0.05  # between two packets


def ipv6_of(node):
    """The node's address in a Mesh. The switch has no route to it."""
    return f'fd77::{node}'


def _ip(place, node, *commands):
    subprocess.run(place.command(node, 'ip', '-batch', '-'), input='\n'.join(commands), text=True, check=True)


def _forward(lab, node):
    subprocess.run(lab.command(node, 'sh', '-ec', 'cd /proc/sys/net; echo 1 >ipv4/ip_forward; '
                               'echo 1 >ipv6/conf/all/forwarding'), check=True)


class Mesh:
    """A cable between any two nodes, which replaces the switch for link 0. Node N is behind the interface toN.

    The routes are those that a routing daemon would choose, for IPv4 and IPv6.
    """

    def __init__(self, lab):
        self._lab = lab
        for node, other in itertools.combinations(lab.nodes, 2):
            _ip(lab, node, f'link add to{other} type veth peer name to{node} netns {lab.holder(other)}')
        for node in lab.nodes:
            _forward(lab, node)
            _ip(lab, node, f'address add {ipv6_of(node)}/128 dev lo')
        self.mend()

    def mend(self):
        cables = list(itertools.permutations(self._lab.nodes, 2))
        for node, other in cables:
            _ip(self._lab, node, f'link set to{other} up', f'address replace fe80::{node}/64 dev to{other} nodad')
        for node, other in cables:
            self._route(node, other, via=other)

    def cut(self, node, other, via):
        """The cable between the two fails, and they reach each other through a third node. No packet is lost."""
        self._route(node, other, via)
        self._route(other, node, via)
        _ip(self._lab, node, f'link set to{other} down')

    def switch_off(self, node):
        _ip(self._lab, node, *(f'link set to{other} down' for other in self._lab.nodes if other != node))

    def _route(self, node, other, via):
        _ip(self._lab, node, f'route replace 10.77.0.{other} via 10.77.0.{via} dev to{via} onlink src 10.77.0.{node}',
            f'route replace {ipv6_of(other)} via fe80::{via} dev to{via} src {ipv6_of(node)}')


def _open_tunnel(holder):
    """The descriptor of a new interface vpn in the network of that process."""
    tunsetiff, iff_tun, iff_no_pi = 0x400454ca, 0x1, 0x1000
    with namespaces.network_of(holder):
        descriptor = os.open('/dev/net/tun', os.O_RDWR)
        fcntl.ioctl(descriptor, tunsetiff, struct.pack('16sH22x', b'vpn', iff_tun | iff_no_pi))
    return descriptor


@contextlib.contextmanager
def vpn(lab, hub, server=None):
    """Replaces the switch for link 0. As with WireGuard, each node has one tunnel, and all packets pass the hub.

    `server`: an address on the switch that only the hub reaches directly. Yields a function that switches the hub off.
    """
    with contextlib.ExitStack() as stack:
        ends = {node: _open_tunnel(lab.holder(node)) for node in lab.nodes}
        for end in ends.values():
            stack.callback(os.close, end)
        has_ended = threading.Event()

        def carry():
            while not has_ended.is_set():
                for end in select.select(list(ends.values()), [], [], _GUEST_SECONDS)[0]:
                    packet = os.read(end, 65535)
                    to = packet[19] if end == ends[hub] else hub  # the last byte of an IPv4 destination
                    if packet[0] >> 4 == 4 and to in ends:
                        os.write(ends[to], packet)

        _forward(lab, hub)
        for node in lab.nodes:
            _ip(lab, node, 'link set vpn up')
        thread = threading.Thread(target=carry)
        thread.start()
        stack.callback(thread.join)
        stack.callback(has_ended.set)
        for node in lab.nodes:
            hosts = [f'10.77.0.{other}' for other in lab.nodes if other != node]
            hosts += [server] if server and node != hub else []
            _ip(lab, node, *(f'route add {host} dev vpn src 10.77.0.{node}' for host in hosts))
        yield has_ended.set


@contextlib.contextmanager
def guest(lab, node, other):
    """A guest of the node keeps sending packets through it to the other node."""
    with contextlib.ExitStack() as stack:
        network = EmptyNetwork()
        stack.callback(network.down)
        _forward(lab, node)
        _ip(lab, node, f'link add guest type veth peer name host netns {network.holder(node)}',
            'address add 10.79.0.1/24 dev guest', 'link set guest up')
        stack.callback(_ip, lab, node, 'link delete guest')
        _ip(network, node, 'address add 10.79.0.2/24 dev host', 'link set host up', 'route add default via 10.79.0.1')
        with namespaces.network_of(network.holder(node)):
            sender = stack.enter_context(socket.socket(type=socket.SOCK_DGRAM))
        has_ended = threading.Event()

        def send():
            while not has_ended.wait(_GUEST_SECONDS):
                sender.sendto(b'', (f'10.77.0.{other}', 9))  # the port of the service "discard"
        thread = threading.Thread(target=send)
        thread.start()
        stack.callback(thread.join)
        stack.callback(has_ended.set)
        yield
