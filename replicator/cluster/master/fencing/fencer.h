/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Runs the fencing watcher, and asks Pacemaker's fencer to fence a host. */
#ifndef VMTWIN_CLUSTER_MASTER_FENCING_FENCER_H
#define VMTWIN_CLUSTER_MASTER_FENCING_FENCER_H

#include <qb/qbloop.h>
#include <stdbool.h>
#include <stdint.h>

#include "cluster/master/helper.h"
#include "cluster/master/jobs.h"
#include "protocol/core/fence_history.h"

struct master;
struct master_unit;
struct wmsg_fence;

#define MASTER_FENCE_PEER_INTERVAL_MS 60000

struct master_watcher { /* the fencing watcher */
	struct master_helper helper;
	bool asked;
	uint64_t asked_ns;
	qb_loop_timer_handle timer; /* answer overdue, or restart */
	struct vt_fence_snapshot snap;
	struct vt_fence_memory memory;
};

struct master_fence_order {
	const char *node;
	bool off; /* else reboot */
	unsigned timeout_s;
	unsigned tolerance_s; /* a fencing within so many seconds counts instead */
};
/*
 * Asks Pacemaker's fencer to fence a node, as a job. Returns 0, and done is called later; or logs
 * and returns a negative errno.
 */
int master_fence_run(struct master *m, const struct master_fence_order *order, master_job_done done,
		     void *arg);
/* Starts the fencing watcher, and retries later if that fails. */
void master_fence_start(struct master *m);
/* Asks the watcher for a fresh snapshot of the fencing history. The answer comes later. */
void master_fence_ask(struct master *m);
/*
 * Handles the watcher's exit: reports to the workers that the fencing state is unknown, and
 * schedules a restart. status is its wait status.
 */
void master_fence_child_ended(struct master *m, int status);
/*
 * Asks Pacemaker to reboot the unit's peer, and logs the reason. A repeated request for that node
 * within MASTER_FENCE_PEER_INTERVAL_MS is only logged.
 */
void master_fence_peer(struct master_unit *unit, const char *reason);
/* Kills the fencing watcher. */
void master_fence_stop(struct master *m);
/* Fills in fence with the fencing state of the unit's hosts, from the watcher's last snapshot. */
void master_fence_fill(const struct master_unit *unit, struct wmsg_fence *fence);

#endif
