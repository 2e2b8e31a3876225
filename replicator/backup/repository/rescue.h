/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Takes the files that a disk cannot read out of a repository, which only a person may order.
 *
 * The engines stop at such a file, even in a repair. So a file with saved data is replaced by a
 * copy that has zeros for the unreadable sectors, which the engines treat as ordinary damage
 * (repair.h). Other files are only moved away. Nothing is deleted. The rules of save.h apply.
 */
#ifndef VMTWIN_BACKUP_REPOSITORY_RESCUE_H
#define VMTWIN_BACKUP_REPOSITORY_RESCUE_H

#include "backup/repository/save.h"

/* A disk with more unreadable files is failing. */
#define RESCUE_FILES_MAX 16

enum rescue_kind {
	RESCUE_NEEDLESS,   /* the engine does not need the file, or replaces it by itself */
	RESCUE_BY_COPY,	   /* it has saved data */
	RESCUE_BY_MOVING,  /* the repository works without it */
	RESCUE_IMPOSSIBLE, /* the repository is useless without it */
};
/* Returns what helps if the file `name`, a path within the repository, cannot be read. Pure. */
enum rescue_kind rescue_kind_of(enum backup_engine engine, const char *name);

struct rescue {
	char file[RESCUE_FILES_MAX][BACKUP_NAME_TEXT]; /* paths within the repository */
	size_t count;
	char kept_at[BACKUP_KEPT_TEXT];
};

/*
 * Reads all files of a repository on a local path or a share, and fills `plan` with the unreadable
 * ones. It finds none on a server. `listed` says whether backup_list() works. Returns 0, or a
 * negative errno with a message in `fail`, also if these files cannot be taken out.
 */
int rescue_plan(const struct backup_repository *r, bool listed, struct rescue *plan,
		struct vt_fail *fail);
/* Moves the files to plan->kept_at. Returns 0, or a negative errno with a message in `fail`. */
int rescue_files(const struct backup_repository *r, const struct rescue *plan,
		 struct vt_fail *fail);
/*
 * Puts the copies in place that an interrupted rescue_files() has left. Returns 0, or a negative
 * errno with a message in `fail`.
 */
int rescue_finish(const struct backup_repository *r, struct vt_fail *fail);

#endif
