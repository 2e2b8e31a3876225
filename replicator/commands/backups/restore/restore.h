/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * vmtwin restore, which puts a backup into its unit or makes a new VM of it. Functions that return
 * an exit code have printed the error.
 */
#ifndef VMTWIN_COMMANDS_BACKUPS_RESTORE_RESTORE_H
#define VMTWIN_COMMANDS_BACKUPS_RESTORE_RESTORE_H

#include "backup/repository/repository.h"
#include "commands/protect/birth.h"
#include "commands/backups/restore/prepare.h"
#include "commands/backups/restore/swap.h"

struct restore {
	struct job *job;
	const char *unit; /* whose backup it is */
	/* The point's name, --as and --directory as they were typed; NULL if not given. */
	const char *point_name, *as, *directory;
	char from[PATH_MAX]; /* --from with symbolic links resolved, or "" if not given */
	bool yes;
	struct backup_repository backups;
	struct backup_point point;
	uint64_t bytes;
	struct job_backup *backup; /* in the job's record */
	int task;		   /* base/marks/task.h */
};

/*
 * Replaces the files of r->unit, whose VM the cluster has, by those of the backup, after
 * confirmation. The VM is stopped for that, and started again unless it was meant to be off.
 * Returns the command's exit code.
 */
enum exit_code restore_in_place(const struct vt_call *call, struct restore *r);
/*
 * Makes a new, protected VM of the backup, named r->as or else r->unit. r->job must be &p->job.
 * Returns the command's exit code.
 */
enum exit_code restore_new_vm(const struct vt_call *call, struct restore *r, struct protect *p);

/* ---- source.c ---- */

/*
 * Finds the point to restore, or examines the directory r->from. Fills r->bytes, and the source and
 * unit of r->backup. Returns an exit code.
 */
enum exit_code restore_choose(struct restore *r);
/*
 * Returns true if the backup of an earlier run is of r->unit, and the command names
 * either the same backup or none.
 */
bool restore_is_same(const struct restore *r, const struct job_backup *earlier);
/*
 * Recreates the directory `work`, checks the free space for the unit `conf`, enters the phase
 * `fetching` unless that is VT_PHASE_NONE, fetches the backup into `work`, prepares the files, and
 * renames them to `ready`. A new VM's phase is entered just before that. After a failure the
 * fetched files are removed. Returns an exit code.
 */
enum exit_code restore_fetch(struct restore *r, const struct vt_unitconf *conf,
			     enum vt_job_phase fetching, struct restore_files *files,
			     const char *work, const char *ready);

#endif
