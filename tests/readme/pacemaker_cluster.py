# SPDX-License-Identifier: Apache-2.0
"""Booted machines with Pacemaker, one service, and a power switch that really ends a node.

One network switch carries corosync and the requests to the power switch. Pacemaker has its default options.
The cluster notes each harm to the service: that it runs twice, or that its node is fenced.
"""

import os
import pathlib
import shutil
import signal
import socketserver
import subprocess
import threading
import time

import bootstrap
import machine
import namespaces
from lab import corosync_conf
from networks import EmptyNetwork
from waiting import wait_until

PACKAGES = ['systemd', 'systemd-sysv', 'dbus', 'iproute2', 'corosync', 'corosync-qdevice', 'pacemaker',
            'pacemaker-cli-utils', 'pacemaker-resource-agents']
CONF = '/etc/corosync/corosync.conf'
DISK = ('etc/corosync', 'var/lib/corosync', 'var/lib/pacemaker')  # what a node keeps while it is off
POWER_ADDRESS, POWER_PORT = '10.77.0.100', 623

# The election of the first DC alone takes 20 s.
SETTLE_SECONDS = 120

RESOURCES = f'''<resources>
  <primitive id="service" class="ocf" provider="pacemaker" type="Dummy"/>
  <primitive id="power" class="stonith" type="fence_switch">
    <instance_attributes id="options">
      <nvpair id="address" name="switch_address" value="{POWER_ADDRESS}"/>
      <nvpair id="port" name="switch_port" value="{POWER_PORT}"/>
      <nvpair id="hosts" name="pcmk_host_check" value="none"/>
    </instance_attributes>
  </primitive>
</resources>'''


def system(suite):
    """As after `pcs cluster setup`, the cluster does not start at boot."""
    return bootstrap.kept(suite, machine.ROOT / 'build' / 'machines' / f'pacemaker-{suite}', PACKAGES,
                          '--customize-hook=chroot "$1" systemctl disable corosync corosync-qdevice pacemaker')


def conf(nodes, device=None, names=()):
    """With corosync's own token timeout."""
    return corosync_conf(nodes, totem={'token': None}, quorum={'two_node': 1} if nodes == 2 and not device else {},
                         device=device, names=dict(enumerate(names, 1)))


class Cluster:
    def __init__(self, root, directory, nodes, names=()):
        """Each of the names must end in the number of its node."""
        self.names = list(names) or [f'node{number}' for number in range(1, nodes + 1)]
        self.machines = {}  # those that are on
        self.fenced = []  # each node that Pacemaker has asked the power switch to end
        self.harm = set()
        self.without_power = set()  # their fence devices do not answer
        self.back_after_a_reboot = set()  # their fence devices switch them on, and their cluster starts at boot
        self.fencing_seconds = 0  # from a request to the end of the node, even if the sender has ended meanwhile
        self._root, self._directory = root, directory
        self._boots = []
        self._qnetds = []
        self._disks = {}
        self._switch = EmptyNetwork()
        self._on_switch('link add net up address 02:00:00:00:00:01 type bridge')  # not that of a node's port
        self._on_switch(f'address add {POWER_ADDRESS}/24 dev net')
        with namespaces.network_of(self._switch.holder(1)):
            self._power = socketserver.ThreadingTCPServer((POWER_ADDRESS, POWER_PORT), self._answer_the_agent)
        threading.Thread(target=self._power.serve_forever, daemon=True).start()
        self._is_down = threading.Event()
        threading.Thread(target=self._watch_the_service, daemon=True).start()

    def up(self, device=None):
        """Returns when the service runs on the last node."""
        key = os.urandom(128)
        for name in self.names:
            host = self.power_on(name)
            host.path(CONF).write_text(conf(len(self.names), device, self.names))
            host.path('/etc/corosync/authkey').write_bytes(key)
        for host in self.machines.values():
            host.run('systemctl', 'start', 'corosync', *(['corosync-qdevice'] if device else []), 'pacemaker')
        self.wait_until_idle()
        host.run('cibadmin', '--create', '--scope', 'resources', '--xml-text', RESOURCES)
        host.run('crm_resource', '--resource', 'service', '--move', '--node', self.names[-1])
        self.wait_for_service(self.names[-1])

    def down(self):
        self._is_down.set()
        self._power.shutdown()
        self._power.server_close()
        for boot in self._boots:
            boot.join()
        for qnetd in self._qnetds:
            qnetd.kill()
            qnetd.wait()
        for name in list(self.machines):
            self.power_off(name)
        for disk in self._disks.values():
            os.close(disk)
        self._switch.down()

    def power_on(self, name):
        host = self.machines[name] = machine.Machine(self._root, self._directory / f'{name}.log')
        # Otherwise a panic of Pacemaker would reset the kernel, which all machines share with the host.
        host.run('sh', '-c', '[ ! -e /proc/sysrq-trigger ] || mount --bind /dev/null /proc/sysrq-trigger')
        host.run('hostname', name)
        shutil.copy(pathlib.Path(__file__).with_name('fence_switch'), host.path('/usr/sbin'))
        if disk := self._disks.pop(name, None):
            subprocess.run(['cp', '--archive', '--parents', *DISK, host.path('/')],
                           cwd=f'/proc/{os.getpid()}/fd/{disk}', check=True)
            os.close(disk)
        self._on_switch(f'link add {name} up master net type veth peer net netns {host.pid}')
        host.run('ip', 'address', 'add', f'10.77.0.{name[-1]}/24', 'dev', 'net')
        host.run('ip', 'link', 'set', 'net', 'up')
        return host

    def power_off(self, name):
        if host := self.machines.pop(name, None):
            self._disks[name] = os.open(host.path('/'), os.O_DIRECTORY)  # keeps its file system
            self._on_switch(f'link delete {name}')
            os.kill(host.pid, signal.SIGKILL)
            host.wait()

    def start_qnetd(self, address):
        self._on_switch(f'address add {address}/24 dev net')
        files = self._directory / f'qnetd-{address}'
        self._qnetds.append(subprocess.Popen(self._switch.command(
            1, 'corosync-qnetd', '-f', '-s', 'off', '-l', address,
            '-S', f'lock_file={files}.pid,local_socket_file={files}.socket'), stderr=subprocess.DEVNULL))

    def break_the_switch(self):
        for name in self.machines:
            self._on_switch(f'link set {name} nomaster')

    def repair_the_switch(self):
        for name in self.machines:
            self._on_switch(f'link set {name} master net')

    def cut_off(self, name):
        """From the other nodes, but not from the power switch."""
        for other in self.names:
            if other != name:
                self.machines[name].run('ip', 'route', 'add', 'blackhole', f'10.77.0.{other[-1]}')

    def reconnect(self, name):
        self.machines[name].run('ip', 'route', 'flush', 'type', 'blackhole')

    def running(self):
        """The nodes on which the service runs. crm_mon can miss a second copy."""
        return [name for name, host in list(self.machines.items())
                if os.path.exists(host.path('/run/Dummy-service.state'))]  # no error if it goes off meanwhile

    def wait_for_service(self, *names):
        """Until it runs once, on one of these nodes."""
        wait_until(lambda: self.running() in [[name] for name in names], SETTLE_SECONDS,
                   f'the service runs on one of {names}')

    def wait_until_idle(self):
        """Until all nodes that are on have joined, and their DC has nothing left to do."""
        def states():
            return sorted(host.read('crmadmin', '--quiet', '--status', name)
                          for name, host in list(self.machines.items()))
        wait_until(lambda: states() == ['S_IDLE'] + ['S_NOT_DC'] * (len(self.machines) - 1), SETTLE_SECONDS,
                   'Pacemaker is idle', pause=1)

    def _watch_the_service(self):
        while not self._is_down.wait(0.05):
            nodes = self.running()
            if len(nodes) > 1 and nodes == self.running():  # and has not just moved during the look
                self.harm.add(f'the service ran on {" and ".join(nodes)}')

    def _answer_the_agent(self, connection, *_):
        with connection.makefile() as lines:
            action, name = lines.readline().split()
        self.fenced.append(name)
        if name in self.running():
            self.harm.add(f'{name} was fenced while it ran the service')
        if name not in self.without_power:
            time.sleep(self.fencing_seconds)
            self.power_off(name)
            if action == 'reboot' and name in self.back_after_a_reboot:
                self._boots.append(threading.Thread(target=self._boot, args=[name]))
                self._boots[-1].start()
            connection.sendall(b'done\n')

    def _boot(self, name):
        self.power_on(name).run('systemctl', 'start', '--no-block', 'corosync', 'pacemaker')

    def _on_switch(self, command):
        subprocess.run(self._switch.command(1, 'ip', *command.split()), check=True)
