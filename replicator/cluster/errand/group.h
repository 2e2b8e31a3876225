/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The CPG group that carries the requests and replies of errands. It is separate from the masters'
 * group. Only messages with a valid seal (seal.h) are delivered. corosync's calls have no timeouts,
 * so the process exits if one hangs (S7).
 */
#ifndef VMTWIN_CLUSTER_ERRAND_GROUP_H
#define VMTWIN_CLUSTER_ERRAND_GROUP_H

#include "protocol/system/cpg.h"
#include "protocol/wire/errand.h"

struct errand_group {
	/* Called for each message; msg is valid only during the call. sender: see system/cpg.h. */
	void (*message)(void *ctx, uint64_t sender, const struct errand_msg *msg);
	/* Called when a member leaves the group; may be NULL. */
	void (*left)(void *ctx, uint64_t member);
	void *ctx;
	struct vt_cpg *cpg;
};

/*
 * Joins the errands' group, and waits up to 10 s for a corosync that is busy. The caller sets the
 * callbacks. Returns 0, or a negative errno with a message in fail.
 */
int errand_group_join(struct errand_group *group, struct vt_fail *fail);
/*
 * Seals msg and multicasts it to the group, retrying for up to 10 s while corosync is busy. Returns
 * 0, or a negative errno with a message in fail.
 */
int errand_group_send(struct errand_group *group, const struct errand_msg *msg,
		      struct vt_fail *fail);
/*
 * Waits up to timeout_ms (-1 for no limit) for events, and passes them to the callbacks. Returns 0,
 * also on a timeout, or -ECONNRESET with a message in fail if corosync has ended.
 */
int errand_group_listen(struct errand_group *group, int timeout_ms, struct vt_fail *fail);
/* Leaves the group and closes the connection, if it is open. */
void errand_group_leave(struct errand_group *group);
/* Closes a forked child's copy of the connection, so that only the parent is a member. */
void errand_group_disown(struct errand_group *group);

/*
 * Joins the CPG group `name` instead of the errands' group, for claim.c. Returns 0, or a negative
 * errno with a message in fail.
 */
int errand_group_join_named(struct errand_group *group, const char *name, struct vt_fail *fail);
/*
 * Calls each() with the names of the existing CPG groups. This is vt_cpg_groups() with this file's
 * protection against hangs. Returns 0, or a negative errno.
 */
int errand_groups(void (*each)(void *ctx, const char *group), void *ctx);

#endif
