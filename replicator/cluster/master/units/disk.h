/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * How the master handles a disk that hangs or fails.
 *
 * Any call of a worker into the file system may block while the disk hangs. The master then answers
 * Pacemaker's monitors in its place, for as long as the worker would have waited. If the lease
 * ends meanwhile, the guard pauses the guest (core/permit.h), and the master shows that.
 *
 * A secondary whose disk hangs cannot record that it steps back. But a worker's end is evidence too
 * (core/gate.c), so it is ended before its host would be fenced, and started again.
 *
 * VMs are moved away from a disk that keeps losing sectors.
 */
#ifndef VMTWIN_CLUSTER_MASTER_UNITS_DISK_H
#define VMTWIN_CLUSTER_MASTER_UNITS_DISK_H

#include <qb/qbloop.h>

#include "base/ready/ready.h"
#include "protocol/wire/wmsg.h"

struct master;
struct master_unit;

/* The disk's state for one unit. */
struct master_disk {
	uint64_t blocked_ns; /* since when its worker hangs in the kernel; 0: it does not */
	long wait_s;	     /* how long the disk has not answered, as shown in the status */
	bool guest_paused;   /* its guard has paused the guest while the worker hangs */
	qb_loop_timer_handle consent_timer;
	enum { MASTER_KEPT, MASTER_DISMISSED, MASTER_RECALLED } worker;
	uint64_t silent_ns; /* after MASTER_DISMISSED: since when the disk has not answered */
	long errors;	    /* the count of disk errors that the worker last reported */
	uint64_t move_ns;   /* no move of the VM is tried before this time */
	/* The worker gives its disk up at this time, after this limit. Both outlast the worker. */
	uint64_t expires_ns, limit_ns;
};

/* The disks' state for the whole host. */
struct master_disks {
	qb_loop_timer_handle timer;
	long bad_sectors;
	uint64_t bad_ns; /* when the last bad sector was found */
	bool moving;
	bool stall;	   /* a disk hangs, so writing any file may block */
	int probe_fd;	   /* ends when the system disk has answered */
	uint64_t probe_ns; /* when it was asked; 0: it is not being asked */
};

/* Starts the timer that checks the disks of all units twice a second. */
void master_disk_start(struct master *m);
/*
 * Inspects a message from the peer's worker to this host's, or the other way if own is true. A
 * request for consent starts a timer, and this worker's answer stops it. If it expires, a
 * secondary's worker is killed.
 */
void master_disk_inspect_message(struct master_unit *unit, const struct wmsg_cpg *cpg, bool own);
/*
 * Adds the status keys about the unit's disk to kv. Call it before adding the worker's own keys,
 * which these override.
 */
void master_disk_put(const struct master_unit *unit, struct vt_kv *kv);
/* Returns the unit's disk_timeout_s, or 0 while the other host would not take its VM over. */
long master_disk_limit_s(const struct master_unit *unit);
/* Marks the host as not ready in `ready` if its disk keeps losing sectors. */
void master_disk_judge(const struct master *m, struct vt_ready *ready);

/* ---- system_disk.c ---- */

/* Notes how long the unit's disk has not answered, and its limit, which is 0 without one. */
void master_system_disk_note(struct master_unit *unit, long wait_s, long limit_s);
/* Probes the system disk while another one hangs, and resets the host if that helps its VMs. */
void master_system_disk_follow(struct master *m);
/* Returns true if the system disk hangs, and a VM keeps the host from resetting itself. */
bool master_system_disk_blocks(const struct master *m);

#endif
