/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Membership in one closed process group (CPG) of corosync. A member's id is (node id << 32 | pid).
 * vt_cpg_dispatch() delivers all messages and membership changes, in CPG's total order. A handle
 * whose connection has broken never recovers, and must be closed.
 */
#ifndef VMTWIN_PROTOCOL_SYSTEM_CPG_H
#define VMTWIN_PROTOCOL_SYSTEM_CPG_H

#include <stddef.h>
#include <stdint.h>

#include "base/log.h"

enum vt_cpg_change { VT_CPG_JOINED, VT_CPG_LEFT, VT_CPG_PROCDOWN, VT_CPG_NODEDOWN };

struct vt_cpg_ops {
	/* Called for each message, including this member's own. data is valid during the call. */
	void (*message)(void *ctx, uint64_t sender, const void *data, size_t len);
	/*
	 * Called when a member joins or leaves, including this process once it has joined. Members
	 * that were already there are reported as joined. Within one membership change, departures
	 * are reported before arrivals.
	 */
	void (*change)(void *ctx, uint64_t member, enum vt_cpg_change how);
};

struct vt_cpg;

/*
 * Connects to corosync and joins `group`. It blocks while corosync hangs, so the caller must guard
 * against that. Returns 0 and sets *out, which the caller closes, or a negative errno with a
 * message in `fail`: -EAGAIN if corosync does not run, or not yet; -EBUSY while it forms a
 * ring, or has not finished this process's last leave of the group.
 */
int vt_cpg_open(struct vt_cpg **out, const char *group, const struct vt_cpg_ops *ops, void *ctx,
		struct vt_fail *fail);
/* Disconnects from corosync, which leaves the group, and frees the handle. NULL is ignored. */
void vt_cpg_close(struct vt_cpg *cpg);
/* Returns the descriptor to poll; when it is readable, call vt_cpg_dispatch(). */
int vt_cpg_fd(const struct vt_cpg *cpg);
/* Returns this host's corosync node id. */
uint32_t vt_cpg_self_node(const struct vt_cpg *cpg);
/*
 * Runs the callbacks for all pending events, without blocking. Returns 0, or -ECONNRESET if
 * corosync or this membership is gone.
 */
int vt_cpg_dispatch(struct vt_cpg *cpg);
/*
 * Multicasts `len` bytes to the group, without blocking. Returns 0, -EAGAIN if corosync accepts no
 * more at the moment, or -ECONNRESET if the connection is broken.
 */
int vt_cpg_send(struct vt_cpg *cpg, const void *data, size_t len);
/*
 * Calls `each` with the name of every group that has a member on any host. It blocks while corosync
 * hangs. Returns 0, -ECONNREFUSED if corosync does not run, or -EAGAIN if some groups may have been
 * missed.
 */
int vt_cpg_groups(void (*each)(void *ctx, const char *group), void *ctx);

#endif
