/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What client.c and client_old.c share. Sizes in bytes, deadlines by vt_boottime_ns(). */
#ifndef VMTWIN_PROTOCOL_IPC_CLIENT_INT_H
#define VMTWIN_PROTOCOL_IPC_CLIENT_INT_H

#include <stddef.h>
#include <stdint.h>
#include <sys/socket.h>
#include <sys/types.h>

#define VT_CTL_PAUSE_MS 20 /* between tries while the server's queue is full */

/* Makes the errors of a server that is not there, or goes away, one: -ECONNREFUSED. */
int vt_ctl_connect_error(int err);
/*
 * Sends msg[len] to a vmtwind of an older release and puts its reply into msg[cap]: the reply's
 * length, or negative errno. -EKEYREJECTED: a process that is not root's listens there, who; it was
 * told nothing but that somebody is here.
 */
ssize_t vt_ctl_old_exchange(void *msg, size_t len, size_t cap, uint64_t deadline_ns,
			    struct ucred *who);

#endif
