#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""cut.py SOCKET N HOW: stands between one client and the tester's libvirtd, and ends as libvirtd would at the client's Nth request.

HOW: eof (the request was read), reset (it was not), pipe (the one before was answered, and this one can't be sent).
Exit code 0: the connection was cut; 3: the client was done before."""
import os
import socket
import sys


def message(peer):
    head = peer.recv(4, socket.MSG_WAITALL)
    return head and head + peer.recv(int.from_bytes(head, "big") - 4, socket.MSG_WAITALL)


path, cut_at, how = sys.argv[1], int(sys.argv[2]), sys.argv[3]
socket.setdefaulttimeout(30)
listener = socket.socket(socket.AF_UNIX)
listener.bind(path + ".new")
listener.listen()
os.rename(path + ".new", path)
client = listener.accept()[0]
os.unlink(path)
libvirtd = socket.socket(socket.AF_UNIX)
libvirtd.connect("/run/libvirt/libvirt-sock")
for peer in client, libvirtd:
    peer.setblocking(True)
for number in range(1, cut_at):
    request = message(client)
    if not request:
        sys.exit(3)
    libvirtd.sendall(request)
    answer = message(libvirtd)
    if how == "pipe" and number == cut_at - 1:
        client.shutdown(socket.SHUT_RD)
    client.sendall(answer)
if how == "pipe" and cut_at > 1:
    sys.exit(0)
sys.exit(0 if client.recv(65536, socket.MSG_PEEK if how == "reset" else 0) else 3)
