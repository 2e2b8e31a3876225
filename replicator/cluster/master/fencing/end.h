/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Resets this host or switches it off, when it is ordered to or its proofs of quorum are over. */
#ifndef VMTWIN_CLUSTER_MASTER_END_H
#define VMTWIN_CLUSTER_MASTER_END_H

#include <qb/qbloop.h>
#include <stdbool.h>
#include <stdint.h>

struct group_msg;
struct master;

/* The progress of resetting or switching off this host. */
struct master_end {
	bool under_way, off;
	uint64_t request; /* the id of the order; 0 if nobody ordered it */
	uint64_t begun_ns;
	unsigned vms;	  /* VMs that are being killed */
	bool pressed;	  /* the sysrq key that resets has been written */
	bool answer_sent; /* the answer to the order has been sent */
	int sysrq_fd;	  /* -1 if the sysrq trigger cannot be written */
	qb_loop_timer_handle timer;
};

/* Prepares for ending the host: opens the sysrq trigger, and locks vmtwind into memory. */
void master_end_start(struct master *m);
/*
 * Begins to end this host, and returns: the workers and VMs are killed, then the machine is reset,
 * or switched off if off is true. request is the id of the order, which is answered to the group; 0
 * if nobody ordered it.
 */
void master_end_host(struct master *m, bool off, uint64_t request);
/*
 * Returns true if the host is being ended, so that the master must not exit. In that case it also
 * triggers the reset at once, if that has not been done yet.
 */
bool master_end_reset_if_under_way(struct master *m);
/*
 * Handles an order (GROUP_END_NODE) from the node `from`, and ends this host if it is the target.
 * An order is ignored if it is late, or if its sender was ordered to end first.
 */
void master_end_ordered(struct master *m, uint32_t from, const struct group_msg *msg);

#endif
