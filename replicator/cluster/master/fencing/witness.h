/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The host's witnesses, and the helper that probes them. */
#ifndef VMTWIN_CLUSTER_MASTER_FENCING_WITNESS_H
#define VMTWIN_CLUSTER_MASTER_FENCING_WITNESS_H

#include <qb/qbloop.h>
#include <stdbool.h>
#include <stdint.h>

#include "base/conf/witness.h"
#include "cluster/master/helper.h"

struct master;
struct master_unit;
struct vt_kv;

struct master_witness {		     /* the witnesses and their prober */
	struct vt_witness_conf conf; /* of the host's file */
	char problem[512];	     /* why the file can't be used; "": nothing */
	struct master_helper prober;
	/* send time of the last probe that enough witnesses answered; 0: never */
	uint64_t proof_ns;
	uint64_t since_ns; /* since when enough have answered without a gap */
	bool logged, logged_reached;
	qb_loop_timer_handle timer; /* overdue, or restart */
};

/*
 * Loads the host's configuration into m->host, and starts the prober if it names witnesses. If the
 * file cannot be used, no witness counts as reached.
 */
void master_witness_start(struct master *m);
/*
 * Checks that no witness is a node of the cluster. If one is, logs an error, and no witness counts
 * from then on.
 */
void master_witness_check(struct master *m);
/* Handles the prober's exit, and schedules its restart. status is its wait status. */
void master_witness_child_ended(struct master *m, int status);
/* Kills the prober, if it runs. */
void master_witness_stop(struct master *m);
/*
 * Returns the time (CLOCK_BOOTTIME) from which a proof of quorum sent at sent_ns counts for the
 * unit. That is sent_ns if there are no witnesses or the peer is a member. Otherwise it is no later
 * than the last probe that the witnesses answered, and 0 if they never did or cannot be used.
 */
uint64_t master_witness_proof(const struct master *m, const struct master_unit *unit,
			      uint64_t sent_ns);
/*
 * Returns the time from which a proof sent at sent_ns counts for the whole host, or 0 if it does
 * not count. This is like master_witness_proof(), but the witnesses matter whenever any node is
 * absent.
 */
uint64_t master_witness_host_proof(const struct master *m, uint64_t sent_ns);
/*
 * Returns since when (CLOCK_BOOTTIME) enough witnesses have answered without a gap, or 0 if they do
 * not answer now or there are none.
 */
uint64_t master_witness_since(const struct master *m);
/*
 * Adds the keys "witness" and "witness-text" to a status reply, if witnesses are configured or the
 * host's file cannot be used.
 */
void master_witness_status(const struct master *m, struct vt_kv *reply);

#endif
