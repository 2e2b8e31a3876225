/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Decides when this host has to reset itself, and feeds the watchdog. Call master_guard_start()
 * after master_end_start().
 */
#ifndef VMTWIN_CLUSTER_MASTER_FENCING_SELF_FENCE_H
#define VMTWIN_CLUSTER_MASTER_FENCING_SELF_FENCE_H

#include <qb/qbloop.h>
#include <stdbool.h>
#include <stdint.h>

#include "base/conf/hostconf.h"

struct master;
struct vt_fail;
struct vt_shutdown;

struct master_guard {	      /* self_fence and watchdog */
	uint64_t proof_ns;    /* the last proof of quorum; 0: none yet, nothing to end */
	uint64_t shutdown_ns; /* when corosync's shutdown was asked for last; 0: never */
	bool disarmed;	      /* corosync was shut down in order, so the host is not ended */
	/*
	 * If vmtwind started with an expired proof for the first time, it waits for a new one until
	 * then.
	 */
	uint64_t grace_ns;
	bool stale_logged, watchdog_logged, feed_logged;
	char path[VT_WATCHDOG_PATH_MAX]; /* "": no watchdog */
	uint32_t watchdog_ms;
	int fd; /* -1: none */
	struct vt_shutdown *shutdown;
	qb_loop_timer_handle tick;
};

/*
 * Starts self-fencing and the watchdog as configured, taking over the last proof and an armed
 * watchdog from an earlier vmtwind.
 */
void master_guard_start(struct master *m);
/*
 * Closes the watchdog when vmtwind exits. It and self-fencing are disarmed only if the exit code is
 * 0 and no worker runs.
 */
void master_guard_stop(struct master *m);
/*
 * Disarms self-fencing and the watchdog if corosync was shut down on purpose and Pacemaker does not
 * run.
 */
void master_guard_corosync_lost(struct master *m);
/*
 * Subscribes to corosync's shutdown requests, if self_fence or a watchdog is configured. Returns 0,
 * or a negative errno with a message in fail.
 */
int master_guard_watch(struct master *m, struct vt_fail *fail);
/* Ends the subscription of master_guard_watch(), if there is one. */
void master_guard_unwatch(struct master *m);
/*
 * Records that this host had quorum at sent_ns, which postpones self-fencing. Arms a configured
 * watchdog if it is not armed yet.
 */
void master_guard_proof(struct master *m, uint64_t sent_ns);

#endif
