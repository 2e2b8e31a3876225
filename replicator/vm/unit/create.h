/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Creates a unit on one host. First everything is checked, and nothing is changed. Then these steps
 * are done, in an order in which being killed at any point leaves a state that the next run
 * recognises:
 *
 *   1. The store's directories are created.
 *   2. The metadata is written completely, and gets its name by a rename.
 *   3. The VM's directory is renamed to the store's `data` (the other host creates an empty one).
 *   4. The VM's directory is created again, empty and immutable.
 *   5. The unit file is written.
 *
 * A unit exists when its unit file does.
 */
#ifndef VMTWIN_VM_UNIT_CREATE_H
#define VMTWIN_VM_UNIT_CREATE_H

#include <stdbool.h>

#include "base/conf/unitconf.h"
#include "protocol/core/types.h"
#include "vm/unit/dirs.h"
#include "vm/unit/tree.h"

struct create_job {
	/* given */
	struct vt_unitconf conf;
	const char *text;      /* the unit file that was given; NULL: options */
	const char *unit_dir;  /* where unit files are */
	const char *host;      /* this host's node name */
	const char *good_host; /* whose files become the unit's */
	bool good;	       /* this host is good_host */
	bool own_store;	       /* --store was given */
	bool adopting;	       /* the files come from elsewhere: see adopt/adopt.h */
	/* found by create_check */
	char parent[DIR_PATH_MAX]; /* of the VM's directory */
	char base[DIR_PATH_MAX];   /* of the store: .vmtwin, or the given store's parent */
	char meta[DIR_PATH_MAX], meta_new[DIR_PATH_MAX], data[DIR_PATH_MAX];
	int directory_kind, data_kind; /* enum dir_kind */
	bool need_data;		       /* steps 1 to 3 are to be done */
	bool resumed;		       /* an earlier run was killed */
	/* the files' directory becomes root's, with this mode; 0: it is so already */
	mode_t mode;
	struct tree tree; /* good host, if need_data: the files */
};

/*
 * Checks that the unit can be created, and fills in the rest of job; it changes nothing on disk.
 * Returns 0 if create_make may run, or a negative errno with the problem and the remedy in fail.
 * The caller frees job->tree with tree_free in any case.
 */
int create_check(struct create_job *job, struct vt_fail *fail);
/*
 * Checks that the directory, store, port and domain conflict with no existing unit, and that the
 * host may have another unit. Part of create_check. Returns 0, or a negative errno with the reason
 * in fail.
 */
int create_check_others(const struct create_job *job, struct vt_fail *fail);
/*
 * Fills *out with this host's first metadata record: solo with a new random unit id on the good
 * host, syncing on the other one.
 */
void create_first_record(const struct create_job *job, struct core_durable *out);
/*
 * Creates the unit by the five steps above. *immutable says whether the empty directory could be
 * protected. Returns 0, or a negative errno with the reason in fail. An error before the VM's
 * directory was renamed undoes everything; after that, running create again continues.
 */
int create_make(struct create_job *job, bool *immutable, struct vt_fail *fail);

/*
 * Creates the directory of unit files, and locks it against other commands that create units,
 * without waiting. Returns a descriptor, which the caller closes to unlock, or a negative errno
 * with the reason in fail.
 */
int create_lock(const struct create_job *job, struct vt_fail *fail);
/*
 * Creates the store's directories (step 1; repeatable). Returns 0, or a negative errno with the
 * reason in fail.
 */
int create_make_store(const struct create_job *job, struct vt_fail *fail);
/*
 * Writes the first metadata, replacing any earlier one (step 2; repeatable). Returns 0, or a
 * negative errno with the reason in fail.
 */
int create_make_meta(const struct create_job *job, struct vt_fail *fail);
/*
 * Creates the VM's directory again, empty and immutable (step 4; repeatable). *immutable says
 * whether it could be protected. Returns 0, or a negative errno with the reason in fail.
 */
int create_make_directory(const struct create_job *job, bool *immutable, struct vt_fail *fail);
/* Undoes steps 1 and 2, as far as they were done. Does nothing if the store has its `data`. */
void create_undo(const struct create_job *job);

#endif
