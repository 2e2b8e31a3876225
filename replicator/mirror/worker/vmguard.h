/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The worker's side of its guard, which halts the guest if the worker cannot (core/permit.h). */
#ifndef VMTWIN_MIRROR_WORKER_VMGUARD_H
#define VMTWIN_MIRROR_WORKER_VMGUARD_H

#include <limits.h>
#include <sys/types.h>

#include "protocol/core/permit.h"

struct worker;

struct worker_vmguard {
	char program[PATH_MAX];
	const char *run_dir;
	pid_t pid; /* 0: there is no guard */
	int fd;
	struct core_permit sent;
	uint64_t retry_ns; /* no other guard is started before */
	bool missing;	   /* the last attempt to start one has failed, and that was logged */
};

/* Starts the first guard. Ends the process if that fails, because no VM may run without one. */
void worker_vmguard_start(struct worker *w, const char *run_dir);
/* Sends the permit if it has changed. Call it after each change of the core's state, and before
 * any action: each of them may block. */
void worker_vmguard_update(struct worker *w);
/* Replaces a guard that has ended, and continues one that was stopped. Call it at each tick. */
void worker_vmguard_supervise(struct worker *w);

#endif
