/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The CPG group in which errands are asked for and answered. It is not the masters' group, so an
 * older release hears nothing of it. Only sealed messages are delivered. corosync's calls have no
 * limits: a process in which one hangs is ended (S7).
 */
#ifndef VMTWIN_CLUSTER_ERRAND_GROUP_H
#define VMTWIN_CLUSTER_ERRAND_GROUP_H

#include "protocol/system/cpg.h"
#include "protocol/wire/errand.h"

struct errand_group {
	/* msg lives until the return. sender: as in system/cpg.h. */
	void (*message)(void *ctx, uint64_t sender, const struct errand_msg *msg);
	void (*left)(void *ctx, uint64_t member); /* may be NULL */
	void *ctx;
	struct vt_cpg *cpg;
};

/* Each returns 0, or negative errno with fail. */
int errand_group_join(struct errand_group *group, struct vt_fail *fail);
int errand_group_send(struct errand_group *group, const struct errand_msg *msg,
		      struct vt_fail *fail);
/* Waits until something comes, at most so long (-1: no limit), and delivers it. */
int errand_group_listen(struct errand_group *group, int timeout_ms, struct vt_fail *fail);
void errand_group_leave(struct errand_group *group);
/* In a fork: the membership is the parent's alone from now on. */
void errand_group_disown(struct errand_group *group);

/* For hold.c, with the same limit: joins another group; vt_cpg_groups(). */
int errand_group_join_named(struct errand_group *group, const char *name, struct vt_fail *fail);
int errand_groups(void (*each)(void *ctx, const char *group), void *ctx);

#endif
