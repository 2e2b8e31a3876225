/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Writes the attributes that are only for people, when Pacemaker is idle: each write aborts its
 * transition.
 */
#ifndef VMTWIN_CLUSTER_MASTER_DISPLAY_H
#define VMTWIN_CLUSTER_MASTER_DISPLAY_H

#include <qb/qbloop.h>
#include <stdint.h>

struct master;
struct master_published;

struct master_display {
	/* deadline for updates that wait until Pacemaker is idle; 0: none waits */
	uint64_t latest_ns;
	uint64_t busy_ns; /* until then, Pacemaker counts as busy with a new score */
	unsigned turn;	  /* selects the node that is assumed to be the DC */
	qb_loop_timer_handle timer;
};

/*
 * Notes that the attribute manager has accepted a new value. Values other than scores are then
 * written to the CIB when Pacemaker is idle.
 */
void master_display_follow(struct master_published *p);
/*
 * Arranges for master_publish_deferred() to be called, and unwritten values to be written, when
 * Pacemaker is idle, or after 30 s at the latest.
 */
void master_display_await_idle(struct master *m);

#endif
