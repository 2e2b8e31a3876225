#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""committers.py write SOCKET LOG | check IMAGE LOG: ten clients of qemu-nbd commit small writes into new and discarded clusters."""
import random
import socket
import struct
import sys
import threading

CLIENTS, CLUSTERS, CLUSTER, BLOCK = 10, 16000, 65536, 4096
WRITE, FLUSH, TRIM = 1, 3, 4


def place(n):
    return n * 7 % 16 * BLOCK


def record(n):
    return struct.pack("Q", n + 1) * (BLOCK // 8)


def commit(path, first, log):
    s = socket.socket(socket.AF_UNIX)
    s.connect(path)
    stream = s.makefile("rb")
    stream.read(18)
    s.sendall(struct.pack(">I8sII", 3, b"IHAVEOPT", 1, 0))
    stream.read(10)

    def ask(kind, offset=0, length=0, data=b"", flags=0):
        s.sendall(struct.pack(">IHHQQI", 0x25609513, flags, kind, 0, offset, length) + data)
        if stream.read(16)[4:8] != bytes(4):
            sys.exit()

    for n in range(first, CLUSTERS, CLIENTS):
        if random.random() < 0.1:
            ask(WRITE, n * CLUSTER, CLUSTER, b"\xee" * CLUSTER)
            ask(TRIM, n * CLUSTER, CLUSTER)
        forced = random.random() < 0.2
        ask(WRITE, n * CLUSTER + place(n), BLOCK, record(n), forced)
        if not forced:
            ask(FLUSH)
        log.write(b"%d\n" % n)


def lacks(image, n):
    image.seek(n * CLUSTER)
    return image.read(CLUSTER) != (bytes(place(n)) + record(n)).ljust(CLUSTER, b"\0")


if sys.argv[1] == "write":
    acknowledged = open(sys.argv[3], "ab", buffering=0)
    for client in range(CLIENTS):
        threading.Thread(target=commit, args=(sys.argv[2], client, acknowledged)).start()
else:
    with open(sys.argv[2], "rb") as raw, open(sys.argv[3]) as lines:
        lost = [n for n in map(int, lines) if lacks(raw, n)]
    sys.exit(f"{len(lost)} commits are lost or altered: {lost[:10]}" if lost else 0)
