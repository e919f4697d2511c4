# SPDX-License-Identifier: Apache-2.0
"""Booted machines with SSH on a network of their own: a cluster of three nodes, and Debian's Prometheus.

Unless they all get one suite, node1 has Debian 13, and the others Debian 12.
"""

import json
import subprocess

import bootstrap
import machine
import namespaces
from waiting import wait_until

NODES = ('node1', 'node2', 'node3')
ADDRESSES = {'node1': '10.78.0.1', 'node2': '10.78.0.2', 'node3': '10.78.0.3', 'monitor': '10.78.0.9'}
# The network has no mirror, so the nodes have what the package depends on.
COMMON = ['systemd', 'systemd-sysv', 'dbus', 'openssh-server', 'python3', 'iproute2', 'curl', 'ca-certificates']
NODE = [*COMMON, 'corosync', 'procps', 'libyaml-0-2']

COROSYNC_CONF = ('totem {\n version: 2\n cluster_name: trial\n}\nquorum {\n provider: corosync_votequorum\n}\n'
                 'logging {\n to_syslog: yes\n}\nnodelist {\n'
                 + ''.join(f' node {{\n  name: {name}\n  nodeid: {name[-1]}\n  ring0_addr: {ADDRESSES[name]}\n }}\n'
                           for name in NODES) + '}\n')


def _system(name, suite):
    kind, packages = ('node', NODE) if name in NODES else ('monitor', [*COMMON, 'prometheus'])
    more = ['rpm', 'dnf', 'zypper'] if (kind, suite) == ('node', 'bookworm') else []
    return bootstrap.kept(suite, machine.ROOT / 'build' / 'machines' / f'{kind}-{suite}', [*packages, *more])


def bare_monitor(suite):
    """The network has no mirror, so /srv offers the packages that the manual installs."""
    return bootstrap.kept(
        suite, machine.ROOT / 'build' / 'machines' / f'bare-monitor-{suite}',
        [*sorted(set(COMMON) - {'curl'}), 'apt-utils', 'python3-aiosmtpd', 'sudo'],
        '--aptopt=APT::Get::Assume-Yes "true"',
        '--customize-hook=chroot "$1" sh -c "cd /srv && apt-get install --download-only --no-install-recommends '
        '-o Dir::Cache::Archives=/srv curl prometheus prometheus-alertmanager && apt-ftparchive packages . >Packages"')


class Network:
    def __init__(self, directory, suite=None, monitor=None):
        """`monitor`: another root directory for the host of Prometheus."""
        systems = {name: _system(name, suite or ('trixie' if name == 'node1' else 'bookworm')) for name in NODES}
        systems['monitor'] = monitor or _system('monitor', suite or 'bookworm')
        self.key = directory / 'key'
        subprocess.run(['ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', self.key], check=True)
        self.machines = {name: machine.Machine(systems[name], directory / f'{name}.log') for name in ADDRESSES}
        self.monitor = self.machines['monitor']
        self.prefix = ['nsenter', f'--target={self.monitor.pid}', '--net']  # runs a command on this network
        self._ip('monitor', 'link add net type bridge')
        for name, host in self.machines.items():
            if name in NODES:
                subprocess.run([*self.prefix, 'ip', 'link', 'add', name, 'up', 'master', 'net', 'type', 'veth',
                                'peer', 'net', 'netns', str(host.pid)], check=True)
            self._ip(name, f'address add {ADDRESSES[name]}/24 dev net')
            self._ip(name, 'link set net up')
            host.run('hostname', name)
            host.path('/etc/hosts').write_text('127.0.0.1 localhost\n' + ''.join(
                f'{address} {other}\n' for other, address in ADDRESSES.items()))
            host.path('/etc/apt/sources.list').write_text('')
            host.run('install', '-D', '-m', '600', host.give(directory / 'key.pub'), '/root/.ssh/authorized_keys')
        for name in NODES:
            self.machines[name].path('/etc/corosync/corosync.conf').write_text(COROSYNC_CONF)
            self.machines[name].run('systemctl', 'restart', 'corosync')
        for name in NODES:
            wait_until(lambda: self.machines[name].run('corosync-quorumtool', '-s'), 60, f'{name} is quorate')

    def _ip(self, name, command):
        self.machines[name].run('ip', *command.split())

    def cut(self, name):
        """The node loses the other nodes, but not Prometheus."""
        for other in set(NODES) - {name}:
            self._ip(name, f'route add blackhole {ADDRESSES[other]}')

    def heal(self, name):
        self._ip(name, 'route flush type blackhole')

    def prometheus(self, path):
        return json.loads(namespaces.request(self.monitor.pid, 9090, f'/api/v1/{path}').body)['data']

    def down(self):
        for host in self.machines.values():
            host.down()
