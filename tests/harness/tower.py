# SPDX-License-Identifier: Apache-2.0
"""A network namespace for the monitoring of many clusters: it reaches the exporter of every node.

It is separate from corosync's networks, like a management network, and nodes have the addresses
10.78.CLUSTER.NODE in it. So a node that is cut off from its cluster is still monitored.
"""

import socket
import subprocess

import namespaces

ADDRESS = '10.78.0.1'

_SETUP = f'''
ip link set lo up
ip link add nodes type bridge stp_state 0 forward_delay 0
ip address add {ADDRESS}/16 dev nodes
ip link set nodes up
echo ready
exec cat
'''


class Tower:
    """Exists until stop(), or until this process ends."""

    def __init__(self):
        self._process = subprocess.Popen(['unshare', '--net', 'sh', '-euc', _SETUP],
                                         stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        if self._process.stdout.readline() != 'ready\n':
            raise RuntimeError('cannot create the network for monitoring')

    def stop(self):
        self._process.stdin.close()
        self._process.wait(timeout=10)
        self._process.stdout.close()

    @property
    def holder(self):
        return self._process.pid

    def command(self, *command):
        """The command line that runs a command in this namespace."""
        return ['nsenter', f'--target={self.holder}', '--net', '--', *map(str, command)]

    def listen(self):
        """A socket that listens on a free port of its loopback address."""
        with namespaces.network_of(self.holder):
            return socket.create_server(('127.0.0.1', 0))

    def plug_in(self, holder, cluster, node):
        """Connects a node; `holder` is a process in its namespaces. Returns the node's address."""
        port, address = _port(cluster, node), f'10.78.{cluster}.{node}'
        _ip(self.holder, f'link add {port} type veth peer name watched netns {holder}',
            f'link set {port} master nodes up')
        _ip(holder, f'address add {address}/16 dev watched', 'link set watched up')
        return address

    def pull_out(self, cluster, node):
        """Disconnects the node, as if it had no power."""
        _ip(self.holder, f'link set {_port(cluster, node)} down')

    def put_back(self, cluster, node):
        _ip(self.holder, f'link set {_port(cluster, node)} up')


def _port(cluster, node):
    return f'cluster{cluster}-{node}'


def _ip(holder, *commands):
    subprocess.run(['nsenter', f'--target={holder}', '--net', 'ip', '-batch', '-'],
                   input='\n'.join(commands), check=True, text=True)
