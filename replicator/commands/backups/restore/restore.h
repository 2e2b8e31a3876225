/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vmtwin restore. Functions that return int return an exit code, and have told what is wrong. */
#ifndef VMTWIN_COMMANDS_BACKUPS_RESTORE_RESTORE_H
#define VMTWIN_COMMANDS_BACKUPS_RESTORE_RESTORE_H

#include "backup/repository/repository.h"
#include "commands/protect/protect.h"
#include "commands/backups/restore/prepare.h"
#include "commands/backups/restore/swap.h"

#define RESTORE_OLD_SETTINGS "unit.conf.old" /* in the directory of a new VM */

struct restore {
	struct job *job;
	const char *unit;		   /* whose backup it is */
	const char *wish, *as, *directory; /* as typed; NULL: not given */
	char from[PATH_MAX];		   /* the same, without links; "": not given */
	int (*confirm)(const char *unit, bool yes);
	bool yes;
	struct backup_repository backups;
	struct backup_point point;
	uint64_t bytes;
	struct restore_mark mark;
	int task; /* base/report/task.h */
};

/* The unit has this VM in the cluster. */
int restore_in_place(struct restore *r);
/* r->job is p's. */
int restore_new_vm(struct restore *r, struct protect *p);

/* ---- source.c ---- */

/* Finds the point or looks at the directory: fills bytes, and the mark's source and unit. */
int restore_choose(struct restore *r);
/* The command names no other backup than the mark of an earlier run. */
bool restore_is_same(const struct restore *r, const struct restore_mark *mark);
/* Makes `work` anew, checks the room for conf, fetches into `work`, prepares the files and renames
 * them to `ready`. Nothing stays of a failure. */
int restore_fetch(struct restore *r, const struct vt_unitconf *conf, struct restore_files *files,
		  const char *work, const char *ready);

#endif
