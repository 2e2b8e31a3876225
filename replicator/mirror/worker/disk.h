/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How long the worker waits for this host's disk, and what it says of it. */
#ifndef VMTWIN_MIRROR_WORKER_DISK_H
#define VMTWIN_MIRROR_WORKER_DISK_H

#include "base/data/kv.h"
#include "protocol/system/ring.h"

struct worker;

struct wk_disk {
	struct vr_op probe; /* a question to it */
	int fd;
	bool asked;
	uint64_t asked_ns;
	void *block;
	long wait_s; /* it has been silent for so long; 0: not worth telling */
	uint64_t sample_ns, requests,
	    busy_ns; /* when a sample of its speed ends; the sums before it */
	long bad_sectors;
	uint64_t bad_ns; /* when the last one was met */
};

/* To be called now and then. */
void wk_disk_watch(struct worker *w, uint64_t now);
/* A silent disk is given up after that; 0: never. */
long wk_disk_limit_s(const struct worker *w);
void wk_disk_put(const struct worker *w, struct vt_kv *status);
/* For struct path_events. */
bool wk_disk_probe(void *worker);
void wk_disk_bad_sector(void *worker, const char *text, bool replaced);

#endif
