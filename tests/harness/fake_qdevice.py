#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A replacement for corosync-qdevice that registers with its node's votequorum and obeys commands.

It reads one command from each line, and answers "ok", or "refused" if RING has ended meanwhile:

    vote RING       votes, twice a second, like a device that works; RING as corosync-quorumtool prints it
    abstain RING    the same, but without a vote
    silent          stops polling, like a device that hangs
    leave           unregisters

It exits at the end of its input.
"""

import ctypes
import select
import sys

NAME = b'Standin'
CS_OK = 1
POLL_SECONDS = 0.5  # after quorum.device.timeout (10 s by default), votequorum counts a device as dead


class _Ring(ctypes.Structure):
    _fields_ = [('node', ctypes.c_uint32), ('sequence', ctypes.c_uint64)]

    @classmethod
    def of(cls, text):
        node, sequence = text.split('.')
        return cls(int(node, 16), int(sequence, 16))


def _check(code):
    if code != CS_OK:
        sys.exit(f'votequorum returned error {code}')


def main():
    votequorum = ctypes.CDLL('libvotequorum.so.8')
    handle = ctypes.c_uint64()
    _check(votequorum.votequorum_initialize(ctypes.byref(handle), None))
    _check(votequorum.votequorum_qdevice_register(handle, NAME))
    vote = ring = None
    while True:
        if ring:
            # votequorum refuses an answer about an old ring. A real device can be late, too.
            votequorum.votequorum_qdevice_poll(handle, NAME, vote, ring)
        if not select.select([sys.stdin], [], [], POLL_SECONDS)[0]:
            continue
        command = sys.stdin.readline().split()
        if not command:
            break
        if command[0] == 'leave':
            _check(votequorum.votequorum_qdevice_unregister(handle, NAME))
        vote = int(command[0] == 'vote')
        ring = _Ring.of(command[1]) if len(command) > 1 else None
        accepted = not ring or votequorum.votequorum_qdevice_poll(handle, NAME, vote, ring) == CS_OK
        print('ok' if accepted else 'refused', flush=True)


if __name__ == '__main__':
    main()
