/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Does what must not wait while Pacemaker waits for a slow action, such as asking for a fencing.
 */
#ifndef VMTWIN_CLUSTER_MASTER_STALL_H
#define VMTWIN_CLUSTER_MASTER_STALL_H

#include <qb/qbloop.h>
#include <stdbool.h>
#include <stdint.h>

#include "protocol/wire/nodelist.h"

struct master;

/* The absence of a node from the cluster (stall.c). */
struct master_absence {
	uint64_t since_ns; /* since when it is absent while this host has quorum; 0: it is not */
	uint64_t next_ns;  /* time of the next check */
	uint64_t record;   /* of its last fencing */
	bool unclean;	   /* the scheduler would fence it */
	bool settled;	   /* it was fenced, or Pacemaker has had its turn */
	bool logged;
};

struct master_stall {
	struct master_absence absence[VT_NODES_MAX]; /* by place in nodes */
	bool polling;				     /* a check is running; it began at begun_ns */
	uint64_t begun_ns;
	bool stuck;  /* this check found the controller in a transition, and a node absent */
	bool asking; /* a request for fencing is running */
	bool failure_logged;
	uint64_t waits_next_ns;
	qb_loop_timer_handle timer;
};

/* Updates which nodes are absent after a report of quorum or membership, and schedules a check. */
void master_stall_quorum(struct master *m);
/* Takes note of the nodes that the watcher's latest snapshot shows as newly fenced. */
void master_stall_fenced(struct master *m);

#endif
