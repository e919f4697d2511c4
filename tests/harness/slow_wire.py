#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Forwards frames between two network interfaces with a delay, and drops some of them.

Usage: slow_wire.py SECONDS LOSS INTERFACE INTERFACE

LOSS is the share of dropped frames, from 0 to 1. It replaces tc's netem on kernels that lack it.
It prints "ready" when it forwards frames, and exits at the end of its input.
"""

import collections
import os
import random
import select
import socket
import sys
import time

_ETH_P_ALL = 3
_SOL_PACKET = 263
_PACKET_VNET_HDR = 15
_FRAME_SIZE = 65536 + 64


def _tap(interface):
    tap = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(_ETH_P_ALL))
    # Each frame keeps its offload header. Between two veths, packets have no checksum yet; without the
    # header, the receiver would drop them as damaged.
    tap.setsockopt(_SOL_PACKET, _PACKET_VNET_HDR, 1)
    tap.bind((interface, 0))
    return tap


def main():
    # Corosync runs at realtime priority, so its packets must not wait while others use the CPU.
    os.sched_setscheduler(0, os.SCHED_RR, os.sched_param(1))
    delay, loss = map(float, sys.argv[1:3])
    ends = [_tap(interface) for interface in sys.argv[3:]]
    others = dict(zip(ends, reversed(ends)))
    chance = random.Random(1)
    under_way = collections.deque()  # (arrival time, socket, frame), in the order of arrival
    print('ready', flush=True)
    while True:
        timeout = max(0, under_way[0][0] - time.monotonic()) if under_way else None
        readable = select.select([sys.stdin, *ends], [], [], timeout)[0]
        if sys.stdin in readable:
            break
        for end in readable:
            frame, address = end.recvfrom(_FRAME_SIZE)
            if address[2] != socket.PACKET_OUTGOING and chance.random() >= loss:
                under_way.append((time.monotonic() + delay, others[end], frame))
        while under_way and under_way[0][0] <= time.monotonic():
            _, end, frame = under_way.popleft()
            end.send(frame)


if __name__ == '__main__':
    main()
