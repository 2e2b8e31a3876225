/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Receives notifications of quorum and cluster membership from corosync. */
#ifndef VMTWIN_PROTOCOL_SYSTEM_QUORUM_H
#define VMTWIN_PROTOCOL_SYSTEM_QUORUM_H

#include <stdbool.h>
#include <stdint.h>

#include "base/log.h"

/* Called from vt_quorum_dispatch, first with the present state, then at each change. */
typedef void (*vt_quorum_fn)(void *ctx, bool quorate, const uint32_t *node, unsigned nodes);

struct vt_quorum;

/*
 * Connects to corosync's quorum service and registers `fn`. It blocks while corosync hangs. Returns
 * 0 and sets *out, which the caller closes, or a negative errno with a message in `fail`: -EAGAIN
 * if corosync does not run (yet) or has no quorum provider.
 */
int vt_quorum_open(struct vt_quorum **out, vt_quorum_fn fn, void *ctx, struct vt_fail *fail);
/* Disconnects from corosync and frees the handle. NULL is ignored. */
void vt_quorum_close(struct vt_quorum *quorum);
/* Returns the descriptor to poll; when it is readable, call vt_quorum_dispatch(). */
int vt_quorum_fd(const struct vt_quorum *quorum);
/*
 * Runs the callback for all pending notifications, without blocking. Returns 0, or -ECONNRESET if
 * corosync is gone.
 */
int vt_quorum_dispatch(struct vt_quorum *quorum);

#endif
