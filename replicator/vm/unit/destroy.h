/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The end of a unit on this host: the VM's files go back to its directory. */
#ifndef VMTWIN_VM_UNIT_DESTROY_H
#define VMTWIN_VM_UNIT_DESTROY_H

#include "base/conf/unitconf.h"
#include "vm/unit/dirs.h"
#include "mirror/store/metafile.h"
#include "mirror/store/older.h"

struct destroy_job {
	const char *unit_dir;
	bool force;	  /* proceed even if the files are old, unfinished or of unknown state */
	const char *copy; /* --copy; NULL: the better one */
	/* If not NULL, this is called when all checks have passed, before anything is changed. */
	int (*before)(struct destroy_job *job, struct vt_fail *fail);
	void *ctx;
	/* found */
	struct vt_unitconf conf;
	/* old: where the metadata is kept */
	char meta[DIR_PATH_MAX], old[DIR_PATH_MAX], data[DIR_PATH_MAX];
	char file[DIR_PATH_MAX + VT_UNIT_NAME_MAX];
	struct metafile lock;	  /* held: no worker can start */
	char files[DIR_PATH_MAX]; /* what is given back, before anything is changed */
	/* destroy_copy.c: of a host that was being resynchronised */
	int place; /* enum store_older_place of the older copy, or why it can't be used */
	struct store_older kept; /* the description of the older copy */
	struct vt_fail why;
	bool two;		  /* the store also has the older copy */
	bool overwritten;	  /* `data` is incomplete */
	bool unknown;		  /* the metadata does not say whether `data` is incomplete */
	bool older;		  /* the older copy is given back */
	bool exchanges;		  /* the chosen copy is not `data` yet, so the two are exchanged */
	char other[DIR_PATH_MAX]; /* where the copy that was not chosen is kept */
};

/*
 * Removes the unit from this host, and moves the VM's files back to its directory. The unit file
 * goes last, so that another run finishes an interrupted one. Returns 0, or a negative errno with
 * the reason in fail.
 */
int destroy_unit(struct destroy_job *job, const char *unit, struct vt_fail *fail);

/*
 * Deletes the unit file durably, the last step of destroy_unit. Returns 0, or a negative errno with
 * the reason in fail.
 */
int destroy_remove_unit_file(const struct destroy_job *j, struct vt_fail *fail);

/*
 * Renames `from` durably to "KIND.old-DATE" in the store, and writes the new path to
 * out[DIR_PATH_MAX]. Returns 0, or a negative errno.
 */
int destroy_keep_as(const struct destroy_job *job, const char *from, const char *kind, char *out);

/*
 * Records in job whether the store has an older copy, and whether `data` is incomplete. d->standing
 * is 0 if both metadata slots are damaged. If only one is (slot_damaged), *d becomes what a worker
 * would take it for. The functions from here on (destroy_copy.c) are called in this order.
 */
void destroy_find_copies(struct destroy_job *job, struct core_durable *d, bool slot_damaged);
/*
 * Decides which copy is given back, by job->copy or by default; it changes nothing on disk. Returns
 * 0, or a negative errno with the reason in fail.
 */
int destroy_choose_copy(struct destroy_job *job, struct vt_fail *fail);
/*
 * Makes the chosen copy the store's `data`, if it is not already. Returns 0, or a negative errno
 * with the reason in fail.
 */
int destroy_take_copy(const struct destroy_job *job, struct vt_fail *fail);
/*
 * Keeps the copy that was not chosen as data.old-DATE (job->other), unless the two share their
 * files, and deletes what is left of the older copy. Returns 0, or a negative errno with the reason
 * in fail.
 */
int destroy_keep_other_copy(struct destroy_job *job, struct vt_fail *fail);
/* Prints to stdout which copy was given back, and where the other one is kept, if that applies. */
void destroy_print_copies(const struct destroy_job *job);

#endif
