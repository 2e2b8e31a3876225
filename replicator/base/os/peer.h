/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Who is at the other end of a local socket. */
#ifndef VMTWIN_BASE_OS_PEER_H
#define VMTWIN_BASE_OS_PEER_H

#include <stdbool.h>
#include <sys/socket.h>

/* Is it a process of root's? who, if not NULL, is told in any case; pid 0 and uid -1: not known. */
bool vt_peer_is_root(int fd, struct ucred *who);
/* Did a process of root's send the next message of fd, a datagram socket with SO_PASSCRED? The
 * message stays there. */
bool vt_peer_next_is_roots(int fd);

#endif
