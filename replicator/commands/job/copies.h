/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which host's copy of a unit is the newest. The core decides that, with both hosts' metadata. */
#ifndef VMTWIN_COMMANDS_JOB_COPIES_H
#define VMTWIN_COMMANDS_JOB_COPIES_H

#include "commands/job/job.h"
#include "protocol/core/newest.h"
#include "vm/unit/history.h"

struct copies {
	struct unit_history here, there; /* A and B for enum core_newest */
};

/*
 * Reads both, also of a host that no longer has the unit's file. Returns true, or false with the
 * reason in job->output if the other host does not tell.
 */
bool copies_try_read(struct job *job, const struct vt_unitconf *conf, struct copies *copies);
/* Does the same, but returns an exit code, and has printed the error. */
enum exit_code copies_read(struct job *job, const struct vt_unitconf *conf, struct copies *copies);
enum core_newest copies_newest(const struct copies *copies);
/* Prints the error for CORE_NEWEST_FORK. Returns EX_FAILED. */
enum exit_code copies_refuse_fork(const struct job *job);
/* Returns the snapshots of job->unit as its primary has them: this host's copy may be outdated. */
struct vt_snapshots copies_find_snapshots(const struct job *job);

#endif
