/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How long a live move takes, and how long it may take. */
#ifndef VMTWIN_BASE_REPORT_MOVE_TIME_H
#define VMTWIN_BASE_REPORT_MOVE_TIME_H

#include <stdint.h>

#include "base/data/kv.h"

/* What vmtwin-config adds to the stop's time limit for migrate_to. The agent ends a move that makes
 * no progress long before, so this only has to be enough for a large guest on a slow network. */
#define VT_MOVE_CLUSTER_S (6 * 3600)
#define VT_MOVE_OWN_S (24 * 3600) /* of a move by vmtwin's commands */

/* As the VM's host sees it. 0: not known. */
struct vt_move_time {
	long mib;	 /* of memory that is to be sent */
	long kib_per_s;	 /* that the network is expected to carry */
	long cluster_s;	 /* for so long Pacemaker lets it move */
	long shutdown_s; /* and all VMs of a host that shuts down */
};

/* For a guest that rests. 0: not known. */
long vt_move_time_s(const struct vt_move_time *t);

/* As the keys PREFIXready-move_mib and so on (docs/internals/CONTROL.md). */
void vt_move_time_put(const struct vt_move_time *t, struct vt_kv *kv);
struct vt_move_time vt_move_time_take(const struct vt_kv *kv, const char *prefix);

/* The rate of the last long move from this host, which outlasts a reboot. 0: there was none. */
long vt_move_rate_load(void);
void vt_move_rate_save(long kib_per_s);

#endif
