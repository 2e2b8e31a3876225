/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Estimates how long a live migration takes, and defines its time limits. */
#ifndef VMTWIN_BASE_REPORT_MOVE_TIME_H
#define VMTWIN_BASE_REPORT_MOVE_TIME_H

#include <stdint.h>

#include "base/data/kv.h"

/* What vmtwin-config adds to the stop's time limit for migrate_to. The agent ends a move that makes
 * no progress long before, so this only has to be enough for a large guest on a slow network. */
#define VT_MOVE_CLUSTER_S (6 * 3600)
#define VT_MOVE_OWN_S (24 * 3600) /* of a move by vmtwin's commands */

/* The figures of a live move, as the VM's host sees them. A member is 0 if it is unknown. */
struct vt_move_time {
	long mib;	/* of memory that is to be sent */
	long kib_per_s; /* that the network is expected to carry */
	/* The time that Pacemaker allows for the move. */
	long cluster_s;
	/* The time allowed for all VMs of a host that shuts down. */
	long shutdown_s;
};

/* Returns the estimated seconds for moving an idle guest, or 0 if size or rate is unknown. */
long vt_move_time_s(const struct vt_move_time *t);

/*
 * Adds *t to kv as the keys ready-move_mib and so on (docs/internals/CONTROL.md). Adds nothing if
 * size or rate is unknown.
 */
void vt_move_time_put(const struct vt_move_time *t, struct vt_kv *kv);
/* Returns the figures in the keys PREFIXready-move_mib and so on; a missing or bad one is 0. */
struct vt_move_time vt_move_time_take(const struct vt_kv *kv, const char *prefix);

/* Returns the saved rate of the last long move from this host, in KiB/s, or 0 if there is none. */
long vt_move_rate_load(void);
/* Saves the rate for vt_move_rate_load() in a file that survives reboots. Errors are ignored. */
void vt_move_rate_save(long kib_per_s);

#endif
