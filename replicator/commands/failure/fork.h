/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Discarding one host's branch of a fork. The branch is kept under another name, and an empty store
 * takes its place, which the first resynchronisation fills (S9: nothing is dropped silently, and
 * nothing is deleted except by name). These may exist beside the store STORE:
 *
 *   STORE.discard-new              an empty store being prepared; or, after the exchange, the
 *                                  branch, not yet under its final name
 *   STORE.fork-DATE-TIME           a discarded branch
 *   STORE.fork-DATE-TIME.deleting  a discarded branch whose deletion has begun
 *
 * The steps are:
 *
 *   1. STORE.discard-new is made, as `vmtwin create` makes a second host's store.
 *   2. The worker is stopped.
 *   3. STORE and STORE.discard-new are exchanged by one rename.
 *   4. The worker is started.
 *   5. The branch gets its final name.
 *
 * STORE is a whole store at every moment, either the old or the new one. STORE.discard-new shows
 * how far a killed run got: if it holds data or a history, step 3 was done.
 */
#ifndef VMTWIN_COMMANDS_FAILURE_FORK_H
#define VMTWIN_COMMANDS_FAILURE_FORK_H

#include <stdbool.h>
#include <stdint.h>

#include "base/conf/unitconf.h"
#include "vm/unit/dirs.h"

struct fork_job {
	/* Set by the caller: */
	struct vt_unitconf conf;
	const char *unit_dir;
	bool even_so;
	/* Filled in by the steps: */
	char meta[DIR_PATH_MAX], data[DIR_PATH_MAX];
	char fresh[DIR_PATH_MAX]; /* STORE.discard-new */
	char kept[DIR_PATH_MAX];  /* where the branch is in the end */
	bool started;		  /* vmtwind runs the unit here, and is to do so in the end */
	bool failed;		  /* vmtwind could not start the unit again */
	bool resumed;		  /* an earlier run had exchanged the stores */
	uint64_t bytes;		  /* the space that the branch occupies */
};

/* ---- fork_make.c: the steps */
enum fork_leftover {
	FORK_NONE,
	FORK_SCRATCH, /* an earlier run was killed before the exchange */
	FORK_BRANCH,  /* one was killed after the exchange: STORE.discard-new is the branch */
};
/*
 * Fills in job->meta, job->data and job->fresh, and checks that the store can be renamed. Returns
 * what an earlier run has left, as an enum fork_leftover, or a negative errno with `fail` set.
 */
int fork_inspect_store(struct fork_job *job, struct vt_fail *fail);
/*
 * Returns true if the unit's metadata records that the other host last reported another branch.
 * Returns false also while a worker holds the metadata; ask that worker instead.
 */
bool fork_recorded(const struct fork_job *job);
/*
 * Creates the empty store STORE.discard-new (step 1). It may be repeated. Returns 0, or a negative
 * errno with `fail` set.
 */
int fork_prepare(struct fork_job *job, struct vt_fail *fail);
/* Removes the empty store that fork_prepare() has made. It never removes a branch. */
void fork_unprepare(struct fork_job *job);
/*
 * Exchanges STORE and STORE.discard-new (step 3), with the unit's metadata locked so that no worker
 * can start. Returns 0, or a negative errno with `fail` set: -EBUSY if a worker runs, or the unit's
 * directory is still mounted.
 */
int fork_exchange(struct fork_job *job, struct vt_fail *fail);
/*
 * Renames the branch to STORE.fork-DATE-TIME (step 5), and stores that path in job->kept. Returns
 * 0, or a negative errno with `fail` set.
 */
int fork_name_branch(struct fork_job *job, struct vt_fail *fail);

/* ---- fork_kept.c: the branches that are kept */
/*
 * Sets *out to the bytes that the tree at `dir` occupies on disk. Returns 0, or a negative errno.
 */
int fork_tree_bytes(const char *dir, uint64_t *out);
/* Formats `bytes` in KiB, MiB or GiB, such as "12 MiB", into `out`, which has `cap` bytes. */
void fork_size_text(char *out, size_t cap, uint64_t bytes);
/*
 * Prints a note if the files of `store`, a store or a kept branch, are or may be incomplete, and
 * another if it has an older copy.
 */
void fork_print_incomplete_note(const struct fork_job *j, const char *store);
enum fork_detail { FORK_BRIEF, FORK_RANGES, FORK_ALL_RANGES };
/*
 * Prints the kept branches with size, history and age and, unless detail is FORK_BRIEF, what
 * differs from the live copy. Returns the number of branches, or a negative errno with `fail` set.
 */
int fork_list(const struct fork_job *job, enum fork_detail detail, struct vt_fail *fail);
/*
 * Finds the unit's kept branch `name`, given as a name or a full path, and stores its path in
 * path[DIR_PATH_MAX]. Returns 0, or a negative errno with `fail` set.
 */
int fork_find_kept(const struct fork_job *job, const char *name, char *path, struct vt_fail *fail);
/*
 * Locks the metadata of the branch at `path` without waiting; `how` is LOCK_EX or LOCK_SH. A worker
 * that serves this store, under whatever unit file, holds the same lock. Returns a descriptor that
 * the caller closes to unlock, -EBUSY with `fail` set if the branch is in use, or -1 if its
 * metadata cannot be opened, as after an interrupted deletion.
 */
int fork_lock_kept(const char *path, int how, struct vt_fail *fail);
/*
 * Checks that `name` is a kept branch of the unit with nothing mounted in it, and stores its path
 * in path[DIR_PATH_MAX] and its size in *bytes. Changes nothing. Returns 0, or a negative errno
 * with `fail` set.
 */
int fork_check_delete(const struct fork_job *job, const char *name, char *path, uint64_t *bytes,
		      struct vt_fail *fail);
/*
 * Deletes the branch at `path`, which fork_check_delete() has found. If the process is killed, the
 * branch is listed as .deleting, and the deletion can be repeated. Returns 0, or a negative errno
 * with `fail` set: -EBUSY if the branch is in use.
 */
int fork_delete(const char *path, struct vt_fail *fail);

/* ---- fork_compare.c */
/*
 * Prints which files and ranges of the branch at the path `branch` differ from the live copy in
 * job->data. Returns 0, -ECANCELED if it was interrupted, or another negative errno if not
 * everything could be read. If either directory cannot be opened, it prints that and returns 0.
 */
int fork_compare(const struct fork_job *job, const char *branch, bool all_ranges);
/* Prints a file's name on standard output, with control characters and backslashes as \ooo. */
void fork_put_name(const char *name);

/* ---- fork_export.c */
/*
 * Copies the file `what`, given as "BRANCH/PATH", to `output`, which must not exist, and prints a
 * confirmation. Returns 0, or a negative errno with `fail` set.
 */
int fork_export(const struct fork_job *job, const char *what, const char *output,
		struct vt_fail *fail);

#endif
