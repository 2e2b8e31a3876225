/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reports an orderly shutdown of corosync, so that it can be distinguished from a crash. */
#ifndef VMTWIN_PROTOCOL_SYSTEM_SHUTDOWN_H
#define VMTWIN_PROTOCOL_SYSTEM_SHUTDOWN_H

#include "base/log.h"

struct vt_shutdown;
typedef void (*vt_shutdown_fn)(void *ctx); /* an orderly shutdown of corosync has begun */

/*
 * Connects to corosync, so that vt_shutdown_dispatch() calls fn(ctx) when an orderly shutdown
 * begins. A process may have one such connection. It blocks while corosync hangs. Returns 0 and
 * sets *out, which the caller closes, or a negative errno with a message in `fail`.
 */
int vt_shutdown_open(struct vt_shutdown **out, vt_shutdown_fn fn, void *ctx, struct vt_fail *fail);
/* Disconnects from corosync and frees the handle. NULL is ignored. */
void vt_shutdown_close(struct vt_shutdown *s);
/* Returns the descriptor to poll; when it is readable, call vt_shutdown_dispatch(). */
int vt_shutdown_fd(const struct vt_shutdown *s);
/*
 * Agrees to a pending shutdown request, if there is one, and runs the callback. It does not block.
 * Returns 0, or -ECONNRESET if corosync is gone.
 */
int vt_shutdown_dispatch(struct vt_shutdown *s);

#endif
