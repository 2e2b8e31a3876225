/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vmtwin drill: drill.c chooses the host, and drill_here.c does the work there. */
#ifndef VMTWIN_COMMANDS_BACKUPS_DRILL_H
#define VMTWIN_COMMANDS_BACKUPS_DRILL_H

#include "commands/job/job.h"

enum { EX_NOT_BOOTED = 2, EX_UNPROVEN = 5, EX_CUT_SHORT = 6 };

struct drill_wish {
	/* What is booted. With none of these it is this host's copy. */
	bool backup;
	const char *point, *from, *branch, *side;
	long limit_s;
	uint64_t limit_mib;
	bool keep;
};

/* A drill of the job's subject on this host. Returns an exit code. */
int drill_here(struct job *job, const struct drill_wish *wish);

#endif
