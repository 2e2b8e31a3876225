/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Checks that both hosts have the free space for a copy into a unit. A full file system pauses
 * every VM on it.
 */
#ifndef VMTWIN_COMMANDS_JOB_ROOM_H
#define VMTWIN_COMMANDS_JOB_ROOM_H

#include "commands/job/job.h"

struct room_need {
	const struct vt_unitconf *conf; /* the unit, which need not exist yet */
	const char *what;		/* for the message: "disk vdb" */
	uint64_t here_bytes;		/* what this host writes; a renamed file needs nothing */
	uint64_t there_bytes;		/* what the other host receives */
};

/*
 * Returns EX_DONE if both hosts have the space, or EX_FAILED after printing which one lacks it. A
 * host that is offline, or does not report its space, passes.
 */
enum exit_code room_check(struct job *job, const struct room_need *need);
/* Prints a warning for each host that lacks the space for a thin disk to grow to `bytes`. */
void room_warn(const struct job *job, const struct vt_unitconf *conf, uint64_t bytes);

#endif
