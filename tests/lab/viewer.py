#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Uses a VM's screen as a viewer does, for t_screen.sh.

usage: viewer.py vnc SOCKET      fetches one whole picture, and prints its size
       viewer.py watch SOCKET    the same, and then stays until the connection ends
       viewer.py spice SOCKET    opens eight connections at once, and links each
       viewer.py menu COMMAND... presses Esc on the command's terminal until SeaBIOS shows its menu, and leaves by Ctrl-]
"""
import os
import pty
import select
import socket
import struct
import sys


def connect(path):
    s = socket.socket(socket.AF_UNIX)
    s.connect(path)
    return s


def read(s, length):
    data = b""
    while len(data) < length:
        more = s.recv(length - len(data))
        if not more:
            sys.exit("the connection has ended")
        data += more
    return data


def vnc(path):
    s = connect(path)
    s.sendall(read(s, 12))
    if 1 not in read(s, read(s, 1)[0]):
        sys.exit("a password is needed")
    s.sendall(b"\1")
    read(s, 4)
    s.sendall(b"\1")
    width, height, bits, name = struct.unpack(">HHB15xI", read(s, 24))
    name = read(s, name).decode()
    s.sendall(struct.pack(">BBHHHH", 3, 0, 0, 0, width, height))
    pixels = 0
    for _ in range(struct.unpack(">2xH", read(s, 4))[0]):
        w, h = struct.unpack(">4xHH4x", read(s, 12))
        pixels += len(read(s, w * h * bits // 8)) * 8 // bits
    print(f"{name}: {'a whole picture' if pixels == width * height else 'a part'} of {width}x{height}", flush=True)
    return s


def spice(path):
    channels = [connect(path) for _ in range(8)]
    link = struct.pack("<IBBIII", 0, 1, 0, 0, 0, 18)
    for s in channels:
        s.sendall(b"REDQ" + struct.pack("<III", 2, 2, len(link)) + link)
    for s in channels:
        magic, error = struct.unpack("<4s12xI", read(s, 20))
        if (magic, error) != (b"REDQ", 0):
            sys.exit(f"the answer is {magic}, error {error}")
    print(len(channels), "channels are linked")


def menu(command):
    pid, terminal = pty.fork()
    if pid == 0:
        os.execvp(command[0], command)
    seen = b""
    try:
        while True:
            if select.select([terminal], [], [], 1)[0]:
                seen += os.read(terminal, 4096)
            elif b"Escape character" in seen:
                os.write(terminal, b"\x1d" if b"Select boot device" in seen else b"\x1b")
    except OSError:  # the command has ended
        print(seen.decode(errors="replace").replace("\x1b", ""))
    sys.exit(os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]))


if sys.argv[1] == "menu":
    menu(sys.argv[2:])
elif sys.argv[1] == "spice":
    spice(sys.argv[2])
else:
    connection = vnc(sys.argv[2])
    while sys.argv[1] == "watch" and connection.recv(4096):
        pass
