/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The hosts' versions (base/ready/versions.h). The helper of nodes_helper.c finds this host's, and
 * leaves them in a file. vmtwind sends them with each unit's status. It keeps the other host's in a
 * file too, because they explain why a host stays away.
 */
#ifndef VMTWIN_CLUSTER_MASTER_MEMBERSHIP_VERSIONS_H
#define VMTWIN_CLUSTER_MASTER_MEMBERSHIP_VERSIONS_H

#include <qb/qbloop.h>
#include <stdint.h>

#include "base/ready/versions.h"

struct master;
struct vt_kv;

struct master_versions {
	struct vt_versions own;
	uint32_t peer_node;	 /* 0 if the other host has not been heard yet */
	struct vt_versions peer; /* as the other host last reported them */
	qb_loop_timer_handle timer;
};

/*
 * Forks a child that finds this host's versions if packages have changed, and does not wait for it.
 * Runs in the helper.
 */
void master_versions_sample(void);

/* In vmtwind: */

/* Loads both hosts' versions from their files, and starts the timer that follows changes. */
void master_versions_start(struct master *m);
/* Adds this host's versions to a status for the other host, if there is room. */
void master_versions_put_for_peer(const struct master *m, struct vt_kv *status);
/* Stores the other host's versions from a status that it has sent; node is its id. */
void master_versions_take_from_peer(struct master *m, uint32_t node, const struct vt_kv *status);
/* Forgets the other host's versions if its Pacemaker would refuse this one's. A newer host that is
 * out of sight may be dead, and then starting the cluster here is what helps. */
void master_versions_forget_newer(struct master *m);
/* Adds both hosts' versions to the reply to `status`. */
void master_versions_put(const struct master *m, struct vt_kv *reply);

#endif
