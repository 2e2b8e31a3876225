/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * vmtwin drill, which test-boots a copy or a backup of a VM. command.c chooses the host, and
 * here.c does the work there.
 */
#ifndef VMTWIN_COMMANDS_BACKUPS_DRILL_DRILL_H
#define VMTWIN_COMMANDS_BACKUPS_DRILL_DRILL_H

#include "commands/job/job.h"

/* The options of vmtwin drill. */
struct drill_options {
	/* What is booted. With none of these it is this host's copy. */
	bool backup;
	const char *point, *from, *branch, *side;
	long limit_s;
	uint64_t limit_mib;
	bool keep;
};

/*
 * Runs a drill of the unit job->subject on this host, and prints the result. Returns EX_DONE if the
 * guest has booted, EX_NOT_BOOTED if it has failed, EX_UNPROVEN if that is uncertain, EX_CUT_SHORT
 * if the drill was ended before it had a result, or EX_FAILED on an error.
 */
enum exit_code drill_here(struct job *job, const struct drill_options *options);

#endif
