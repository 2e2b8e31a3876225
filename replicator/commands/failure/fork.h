/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Giving up one host's branch of a fork: it is kept under another name, and an empty store takes
 * its place, which the first resynchronisation fills (S9: nothing is dropped silently, nothing is
 * deleted but by name). Beside the store STORE there may be
 *
 *   STORE.discard-new            an empty store being prepared; or, after the exchange, the branch,
 *                                not yet under its name
 *   STORE.fork-DATE-TIME         a branch given up
 *   STORE.fork-DATE-TIME.deleting   one whose deletion was begun
 *
 *   1. STORE.discard-new made, as `vmtwin create` makes a second host's store   2. the worker
 * stopped
 *   3. STORE and STORE.discard-new exchanged by one rename                     4. the worker
 * started
 *   5. the branch named
 *
 * There is a whole store under STORE at every moment, the one or the other. A run that was killed
 * is told by STORE.discard-new: if that holds data or a history, 3 was done.
 */
#ifndef VMTWIN_COMMANDS_FAILURE_FORK_H
#define VMTWIN_COMMANDS_FAILURE_FORK_H

#include <stdbool.h>
#include <stdint.h>

#include "base/conf/unitconf.h"
#include "vm/unit/dirs.h"

struct fk_job {
	/* given */
	struct vt_unitconf conf;
	const char *unit_dir;
	bool even_so;
	/* found */
	char meta[DIR_PATH_MAX], data[DIR_PATH_MAX];
	char fresh[DIR_PATH_MAX]; /* STORE.discard-new */
	char kept[DIR_PATH_MAX];  /* where the branch is in the end */
	bool started;		  /* vmtwind runs the unit here, and is to do so in the end */
	bool failed;		  /* ... but could not */
	bool resumed;		  /* an earlier run had exchanged them */
	uint64_t bytes;		  /* the branch occupies */
};

/* ---- fork_make.c: the steps */
enum fk_left {
	FK_NONE,
	FK_SCRATCH, /* an earlier run was killed before the exchange */
	FK_BRANCH,  /* ... after it: STORE.discard-new is the branch */
};
/* Fills in the paths and says what an earlier run left. enum fk_left or negative errno. */
int fk_look(struct fk_job *job, struct vt_fail *fail);
/* True if the unit's metadata says that the other host's last words were of another branch. False
 * also while a worker holds it: that one is to be asked. */
bool fk_fork_recorded(const struct fk_job *job);
/* Step 1. May be repeated. */
int fk_prepare(struct fk_job *job, struct vt_fail *fail);
/* Removes what step 1 made. */
void fk_unprepare(struct fk_job *job);
/* Step 3, with the unit's metadata locked: no worker runs, none can start. -EBUSY: one does. */
int fk_exchange(struct fk_job *job, struct vt_fail *fail);
/* Step 5. */
int fk_name_branch(struct fk_job *job, struct vt_fail *fail);

/* ---- fork_kept.c: the branches that are kept */
/* Bytes that the tree at dir occupies on disk. 0 or negative errno. */
int fk_tree_bytes(const char *dir, uint64_t *out);
/* "12 MiB" into out. */
void fk_size_text(char *out, size_t cap, uint64_t bytes);
/* Says so if the files of this store or branch are incomplete, and if it has an older copy. */
void fk_tell_incomplete(const struct fk_job *j, const char *store);
enum fk_detail { FK_BRIEF, FK_RANGES, FK_ALL_RANGES };
/* Prints the kept branches with size, history and age, and unless FK_BRIEF what differs from the
 * live copy. How many, or negative errno. */
int fk_list(const struct fk_job *job, enum fk_detail detail, struct vt_fail *fail);
/* The path of the kept branch of that name. */
int fk_find_kept(const struct fk_job *job, const char *name, char *path, struct vt_fail *fail);
/* Locks a branch, LOCK_EX or LOCK_SH: a worker that serves this store, under whatever unit file,
 * holds its metadata's lock. A descriptor; -EBUSY; -1: an interrupted deletion left no metadata. */
int fk_lock_kept(const char *path, int how, struct vt_fail *fail);
/* Looks whether name is a kept branch of the unit, and how big. Changes nothing. */
int fk_check_delete(const struct fk_job *job, const char *name, char *path, uint64_t *bytes,
		    struct vt_fail *fail);
/* Deletes what fk_check_delete found. Killed: listed as .deleting, and can be repeated. */
int fk_delete(const char *path, struct vt_fail *fail);

/* ---- fork_compare.c */
/* Prints which files and ranges of a branch differ from the live copy, whose directory is
 * job->data. 0; -ECANCELED: interrupted; other negative errno: not everything could be read. */
int fk_compare(const struct fk_job *job, const char *branch, bool all_ranges);
/* Prints the name of a file; control characters as \ooo. */
void fk_put_name(const char *name);

/* ---- fork_export.c */
/* Copies the file "BRANCH/PATH" to output, which must not exist, and says so. */
int fk_export(const struct fk_job *job, const char *what, const char *output, struct vt_fail *fail);

#endif
