# SPDX-License-Identifier: Apache-2.0
"""Places for an exporter that needs no lab. Each offers what Exporter needs of a Lab, whatever the node."""

import os
import socket

from tower import Tower


class OwnNetwork:
    """That of this process."""

    def holder(self, node):
        return os.getpid()

    def command(self, node, *command):
        return list(map(str, command))

    def free_port(self):
        with socket.create_server(('127.0.0.1', 0)) as listener:
            return listener.getsockname()[1]


class EmptyNetwork:
    """A new one, in which all ports are free. It exists until down()."""

    def __init__(self):
        self._tower = Tower()

    def down(self):
        self._tower.stop()

    def holder(self, node):
        return self._tower.holder

    def command(self, node, *command):
        return self._tower.command(*command)
