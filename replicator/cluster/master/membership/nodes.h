/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The cluster's nodes and their changes. nodes_helper.c is the helper that reads them. */
#ifndef VMTWIN_CLUSTER_MASTER_MEMBERSHIP_NODES_H
#define VMTWIN_CLUSTER_MASTER_MEMBERSHIP_NODES_H

#include <qb/qbloop.h>
#include <stdbool.h>
#include <stdint.h>

#include "cluster/master/helper.h"
#include "protocol/wire/nodelist.h"

struct master;
struct vt_fail;
struct vt_kv;

/* The helper that reports the cluster's nodes (nodes_helper.c). */
struct master_nodes_helper {
	struct master_helper helper;
	struct vt_nodes reported;   /* as it last reported them */
	uint64_t answered_ns;	    /* when corosync answered it last; 0: never */
	bool silent;		    /* corosync's silence has been logged */
	qb_loop_timer_handle timer; /* overdue, or restart */
};

/* Starts the helper that reports corosync's node list. */
void master_nodes_start(struct master *m);
/* Kills the nodes helper. */
void master_nodes_stop(struct master *m);
/* Handles the exit of the nodes helper, and schedules its restart. */
void master_nodes_child_ended(struct master *m);
/*
 * Copies the helper's latest node list to m->nodes. Returns 0, or -EAGAIN with a message in fail if
 * there is none yet or corosync does not answer.
 */
int master_nodes_take(struct master *m, struct vt_fail *fail);
/*
 * Returns true if corosync has recently answered the helper. Call corosync only then: it answers
 * nobody while it has no ring, and its library waits for ever.
 */
bool master_corosync_answers(const struct master *m);
/*
 * Sets m->self_name to the name of the node m->self_node. Returns 0, or -EINVAL with a message in
 * fail if there is no such node.
 */
int master_nodes_set_self_name(struct master *m, struct vt_fail *fail);
/*
 * Returns the node of that name in m->nodes, or NULL if there is none or it is ambiguous. A node
 * without a name in corosync may be given this one.
 */
const struct vt_node *master_nodes_peer(struct master *m, const char *name);
/*
 * Loads into facts the quorum device's state as the helper last saw it. The keys are those of
 * vt_totem_device().
 */
void master_device_facts(struct vt_kv *facts);
/*
 * Runs as the helper --tell-nodes: sends the node list to the socket fd until the master closes it.
 * Returns the exit code.
 */
int master_nodes_helper_main(int fd);

#endif
