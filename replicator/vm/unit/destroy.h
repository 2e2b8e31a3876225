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
	bool force;	  /* although the files are old, unfinished or of unknown state */
	const char *copy; /* --copy; NULL: the better one */
	/* once nothing is in the way, and before anything is changed; or NULL */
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
	int place;	      /* enum vs_older_place of the older copy, or why it can't be used */
	struct vs_older kept; /* what it is */
	struct vt_fail why;
	bool two;		  /* there is that copy, too */
	bool overwritten;	  /* `data` is incomplete */
	bool unknown;		  /* the metadata does not say whether it is */
	bool older;		  /* the older copy is given back */
	bool exchanges;		  /* and is not `data` yet, or the other way round */
	char other[DIR_PATH_MAX]; /* where the other one is kept */
};

/* Files first, unit file last: whatever interrupts it, a further run finishes it. */
int destroy_unit(struct destroy_job *job, const char *unit, struct vt_fail *fail);

/* Its last step. Returns 0, or negative errno with fail. */
int destroy_remove_unit_file(const struct destroy_job *j, struct vt_fail *fail);

/* Renames from, in the store, to "KIND.old-DATE", durably. The path goes to out[DIR_PATH_MAX]. */
int destroy_keep_as(const struct destroy_job *job, const char *from, const char *kind, char *out);

/*
 * destroy_copy.c, in this order. d->standing 0: both records are damaged. slot_damaged: one of
 * them, and *d becomes what the worker would take it for.
 */
void destroy_look_for_copies(struct destroy_job *job, struct vc_durable *d, bool slot_damaged);
int destroy_choose_copy(struct destroy_job *job, struct vt_fail *fail);
int destroy_take_copy(const struct destroy_job *job, struct vt_fail *fail);
int destroy_keep_other_copy(struct destroy_job *job, struct vt_fail *fail);
void destroy_print_copies(const struct destroy_job *job);

#endif
