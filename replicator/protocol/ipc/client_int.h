/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Declarations shared by client.c and client_old.c. Sizes are in bytes, and deadlines are times of
 * vt_boottime_ns().
 */
#ifndef VMTWIN_PROTOCOL_IPC_CLIENT_INT_H
#define VMTWIN_PROTOCOL_IPC_CLIENT_INT_H

#include <stddef.h>
#include <stdint.h>
#include <sys/socket.h>
#include <sys/types.h>

#define VT_CTL_PAUSE_MS 20 /* between tries while the server's queue is full */

/*
 * Translates the positive errno of a socket call, and returns a negative one. All errors that mean
 * that the server is absent or has gone away become -ECONNREFUSED. EPERM becomes -EACCES, 0 becomes
 * -EIO, and the others are only negated.
 */
int vt_ctl_connect_error(int err);
/*
 * Sends the first `len` bytes of `msg` to a vmtwind of an older release, and overwrites `msg` with
 * the reply, of at most `cap` bytes. Returns the reply's length, or a negative errno. -EKEYREJECTED
 * means that the listening process is not root's; nothing was sent to it, and *who identifies it.
 */
ssize_t vt_ctl_old_exchange(void *msg, size_t len, size_t cap, uint64_t deadline_ns,
			    struct ucred *who);

#endif
