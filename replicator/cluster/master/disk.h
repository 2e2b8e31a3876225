/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What the master does about a sick disk.
 *
 * Any call of a worker into the file system may block while the disk hangs. The master then answers
 * Pacemaker's monitors in its place, for as long as the worker would have waited. If the lease
 * ends meanwhile, the guard pauses the guest (core/permit.h), and the master shows that.
 *
 * A secondary whose disk hangs cannot record that it steps back. But a worker's end is evidence too
 * (core/gate.c), so it is ended before its host would be fenced, and started again.
 *
 * The VMs leave a disk that keeps losing sectors.
 */
#ifndef VMTWIN_CLUSTER_MASTER_DISK_H
#define VMTWIN_CLUSTER_MASTER_DISK_H

#include <qb/qbloop.h>

#include "base/report/ready.h"
#include "protocol/wire/wmsg.h"

struct ma_master;
struct ma_unit;

struct ma_disk {	     /* of a unit */
	uint64_t blocked_ns; /* since when its worker hangs in the kernel; 0: it does not */
	long wait_s;	     /* as it is shown */
	bool guest_paused;   /* by its guard, while the worker hangs */
	qb_loop_timer_handle consent_timer;
	enum { MA_KEPT, MA_DISMISSED, MA_RECALLED } worker;
	uint64_t silent_ns; /* once it is dismissed: since when the disk has been so */
	long errors;	    /* as its worker said last */
	uint64_t move_ns;   /* no move is tried before */
};

struct ma_disks { /* of the host */
	qb_loop_timer_handle timer;
	long bad_sectors;
	uint64_t bad_ns; /* when the last one was met */
	bool moving;
	bool stall; /* whoever writes a file now may block */
};

void ma_disk_start(struct ma_master *m);
/* A message of the other host's worker to this one's, or (own) the other way. */
void ma_disk_overhear(struct ma_unit *unit, const struct vw_cpg *cpg, bool own);
/* Before the worker's own keys, which these override. */
void ma_disk_put(const struct ma_unit *unit, struct vt_kv *kv);
void ma_disk_judge(const struct ma_master *m, struct vt_ready *ready);

#endif
