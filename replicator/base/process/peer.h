/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Checks the credentials of the process at the other end of a Unix socket. */
#ifndef VMTWIN_BASE_OS_PEER_H
#define VMTWIN_BASE_OS_PEER_H

#include <stdbool.h>
#include <sys/socket.h>

/*
 * Returns true if the peer of the connected socket fd runs as root. Unless who is NULL, always
 * stores the peer's credentials there: pid 0 and uid -1 if they are unknown.
 */
bool vt_peer_is_root(int fd, struct ucred *who);

#endif
