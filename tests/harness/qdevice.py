# SPDX-License-Identifier: Apache-2.0
"""A real quorum device for a lab: corosync-qnetd outside of the nodes, and corosync-qdevice on each."""

import pathlib
import signal
import subprocess

from waiting import wait_until

TOOLS = ('corosync-qnetd', 'corosync-qdevice')

FAKE = pathlib.Path(__file__).with_name('fake_qdevice.py')

ARBITER = '10.77.0.100'

# The interval at which the device asks its server and votes, and its longest wait for an answer.
TIMEOUT_SECONDS = 3
SYNC_TIMEOUT_SECONDS = 6

# The longest time until the device has connected to the server again, and votes.
VOTE_SECONDS = 5 * TIMEOUT_SECONDS

# For lab.corosync_conf. If two nodes are separated, one of them gets the device's vote.
CONF = {
    'votes': 1, 'timeout': TIMEOUT_SECONDS * 1000, 'sync_timeout': SYNC_TIMEOUT_SECONDS * 1000,
    'net': {'host': ARBITER, 'tls': 'off', 'algorithm': 'ffsplit'}}


class Qdevice:
    """Its daemons end when the lab ends, or earlier."""

    def __init__(self, lab, work, flags=''):
        self._flags = flags  # of corosync-qdevice
        self._lab = lab
        self._work = work
        self._daemons = {}
        subprocess.run(lab.switch_command(
            'ip', 'address', 'add', f'{ARBITER}/24', 'dev', 'link0'), check=True)

    def start_arbiter(self, node=None, ip_version=4):
        """On the switch, or where it should not run: on a node.

        Returns once it listens, because a device that is refused sleeps for a random part of its timeout."""
        def there(*command):
            return self._lab.command(node, *command) if node else self._lab.switch_command(*command)

        self._start('arbiter', there(
            'sh', '-c', f'mkdir -p /run/corosync-qnetd && exec corosync-qnetd -f -{ip_version} -s off'))
        wait_until(lambda: subprocess.check_output(there('ss', '-Hltn', 'sport', '5403')), VOTE_SECONDS,
                   'qnetd listens')

    def kill_arbiter(self):
        self._kill('arbiter')

    def start(self, node, wait=True):
        """If a device registers while its node joins, the corosync of a peer that has never seen the node can abort
        with "Assertion `sender_node != NULL' failed". So this waits until all nodes have joined."""
        if wait:
            self._lab.wait_for_all_members()
        self._start(f'device {node}', self._lab.command(
            node, 'sh', '-c', f'mkdir -p /run/corosync-qdevice && exec corosync-qdevice -f {self._flags}'))

    def start_voting(self, seconds=VOTE_SECONDS, nodes=None):
        """Starts the devices, and waits until each votes. `nodes`, if not all, must have joined already.

        As its unit does, this starts a device again when it ends. That of a corosync that has stopped lives on for
        up to 2 s, and a new one exits if corosync refuses a request during a sync.
        """
        def all_vote():
            for node in nodes or self._lab.nodes:
                self.start(node, wait=not nodes)
            return self.casting() == set(nodes or self._lab.nodes)
        wait_until(all_vote, seconds, 'the device votes on each node')

    def leave(self, node):
        """Stops the device's daemon cleanly, so that it unregisters from votequorum."""
        daemon = self._daemons[f'device {node}']
        daemon.terminate()
        daemon.wait()

    def stop_devices(self):
        """Stops each device cleanly, but not the server."""
        for node in self._lab.nodes:
            if f'device {node}' in self._daemons:
                self.leave(node)

    def freeze(self, node):
        self._daemons[f'device {node}'].send_signal(signal.SIGSTOP)

    def kill(self, node):
        self._kill(f'device {node}')

    def stop(self):
        for name in self._daemons:
            self._kill(name)

    def casting(self):
        """The nodes whose device votes, according to node 1."""
        return {node for node, said in self._lab.status(1).device if 'V' in said}

    def _start(self, name, command):
        """Starts a daemon if it does not run."""
        if name in self._daemons and self._daemons[name].poll() is None:
            return
        with open(self._work / f'{name.replace(" ", "-")}.log', 'ab') as log:
            self._daemons[name] = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log,
                                                   stderr=subprocess.STDOUT)

    def _kill(self, name):
        self._daemons[name].kill()
        self._daemons[name].wait()
