/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Whether both hosts can take a copy into a unit. A full file system pauses every VM on it. */
#ifndef VMTWIN_COMMANDS_JOB_ROOM_H
#define VMTWIN_COMMANDS_JOB_ROOM_H

#include "commands/job/job.h"

struct room_need {
	const struct vt_unitconf *conf; /* the unit, which need not exist yet */
	const char *what;		/* for the message: "disk vdb" */
	uint64_t here_bytes;		/* what this host writes; a renamed file needs nothing */
	uint64_t there_bytes;		/* what the other host receives */
};

/* Refuses if a host has too little room. One that is away or too old to tell is no reason. */
int room_check(struct job *job, const struct room_need *need);
/* Warns of each host that has less room than a thin disk may take one day. */
void room_warn(const struct job *job, const struct vt_unitconf *conf, uint64_t bytes);

#endif
