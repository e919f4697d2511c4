# SPDX-License-Identifier: Apache-2.0
"""Traffic in a cluster: some of its nodes continuously send messages to a group (libcpg)."""

import signal
import subprocess

import exporter

GROUP = 'traffic'

# SIGTERM ends a sender at once, even if corosync does not answer. After this time, it is killed.
_END_SECONDS = 2


def program():
    return exporter.built('cpg_traffic')


class Traffic:
    """Sends from its construction until stop(). A sender also ends if its corosync ends."""

    def __init__(self, lab, nodes, messages_a_second, size, group=GROUP):
        self._senders = [
            subprocess.Popen(
                lab.command(node, program(), group, messages_a_second, size),
                stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL,
                text=True)
            for node in nodes]

    def wait_until_joined(self):
        for sender in self._senders:
            if sender.stdout.readline() != 'joined\n':
                raise RuntimeError('cpg_traffic did not join its group')

    def freeze_first(self):
        self._senders[0].send_signal(signal.SIGSTOP)

    def stop(self):
        for sender in self._senders:
            sender.terminate()
        for sender in self._senders:
            try:
                sender.communicate(timeout=_END_SECONDS)
            except subprocess.TimeoutExpired:
                sender.kill()
                sender.communicate()
