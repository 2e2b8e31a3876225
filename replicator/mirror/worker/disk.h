/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Watches this host's disk for stalls, slowness and bad sectors, and reports them. */
#ifndef VMTWIN_MIRROR_WORKER_DISK_H
#define VMTWIN_MIRROR_WORKER_DISK_H

#include "base/data/kv.h"
#include "protocol/system/ring.h"

struct worker;

struct worker_disk {
	struct ring_op probe; /* a read that tests whether the disk answers */
	int fd;
	bool asked;
	uint64_t asked_ns;
	void *block;
	long wait_s; /* how long the disk has not answered; 0: too short to report */
	/* When the current sample of the disk's speed ends, and the sums at its start. */
	uint64_t sample_ns, requests, busy_ns;
	long bad_sectors;
	uint64_t bad_ns; /* when the last one was met */
};

/*
 * Checks how long the disk has not answered, probes it, and logs stalls and slowness. When the
 * limit is reached it gives the disk up, which may end the process. Call it at each tick; now is
 * CLOCK_BOOTTIME in ns.
 */
void worker_disk_watch(struct worker *w, uint64_t now);
/*
 * Returns after how many seconds a silent disk is given up (disk_timeout_s), or 0 for no such
 * limit: on a secondary, or if no peer would take the VM over.
 */
long worker_disk_limit_s(const struct worker *w);
/* Adds the keys disk-silent_s, disk-limit_s and disk-errors to status. */
void worker_disk_put(const struct worker *w, struct vt_kv *status);
/*
 * Starts a direct read of a metadata block, whose result goes to path_disk_probed. Returns true if
 * such a read is in flight, false if none can be started. For struct path_events.
 */
bool worker_disk_probe(void *worker);
/*
 * Counts a bad sector, and logs text unless it is NULL. One that was not replaced counts only if it
 * is the first, because it is met repeatedly. For struct path_events.
 */
void worker_disk_bad_sector(void *worker, const char *text, bool replaced);

#endif
