# SPDX-License-Identifier: Apache-2.0
"""Adds latency and packet loss to one link of a node; see slow_wire.py."""

import pathlib
import subprocess

_PROGRAM = pathlib.Path(__file__).parent / 'slow_wire.py'


class Wire:
    """Delays all packets of the node on this link, and drops some of them, until remove()."""

    def __init__(self, lab, node, link, delay, loss=0):
        self._lab, self._link = lab, link
        self._port = f'node{node}-link{link}'
        self._name, socket = f'wire{node}-{link}', f'socket{node}-{link}'
        self._switch(f'link add {self._name} type veth peer name {socket}',
                     f'link set {self._name} up', f'link set {socket} up')
        self._carrier = subprocess.Popen(
            lab.switch_command('/usr/bin/python3', _PROGRAM, delay, loss, self._port, self._name),
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        said = self._carrier.stdout.readline()
        if said != 'ready\n':
            raise RuntimeError(f'slow_wire.py printed {said!r}')
        self._switch(f'link set {self._port} nomaster', f'link set {socket} master link{link}')

    def remove(self):
        self._carrier.stdin.close()
        status = self._carrier.wait(timeout=20)
        self._carrier.stdout.close()
        if status != 0:
            raise RuntimeError(f'slow_wire.py failed with status {status}')
        self._switch(f'link delete {self._name}',
                     f'link set {self._port} master link{self._link}')

    def _switch(self, *commands):
        subprocess.run(self._lab.switch_command('ip', '-batch', '-'), input='\n'.join(commands),
                       check=True, text=True)
