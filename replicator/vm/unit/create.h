/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Making a unit on one host. First everything is looked at and nothing is changed, then the steps
 * are done in an order in which being killed anywhere leaves something that the next run
 * recognises:
 *
 *   1. store's directories   2. metadata, complete, under its name by a rename
 *   3. data: the VM's directory renamed into the store (other host: an empty one made)
 *   4. the VM's directory made anew, empty and immutable   5. the unit file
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
	bool good;	       /* this host is it */
	bool own_store;	       /* --store was given */
	bool adopting;	       /* the files come from elsewhere, as adopt/adopt.h tells */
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
 * Looks at everything; changes nothing. 0: create_make may run. Else negative errno and fail tells
 * what is wrong and what to do. The caller frees job->tree with tree_free in any case.
 */
int create_check(struct create_job *job, struct vt_fail *fail);
/* Compares with the units that exist: directories, stores, ports, domains. Part of create_check. */
int create_check_others(const struct create_job *job, struct vt_fail *fail);
/* What the first record of this host holds. */
void create_first_record(const struct create_job *job, struct vc_durable *out);
/*
 * Does the steps. *immutable tells whether the empty directory could be protected. On an error
 * before the VM's directory was renamed everything is taken back; after it, running create again
 * goes on.
 */
int create_make(struct create_job *job, bool *immutable, struct vt_fail *fail);

/* Makes the directory of unit files and keeps other commands that make units out. The descriptor to
 * close, or negative errno. */
int create_lock(const struct create_job *job, struct vt_fail *fail);
/* Its steps 1, 2 and 4, each of which may be repeated. */
int create_make_store(const struct create_job *job, struct vt_fail *fail);
int create_make_meta(const struct create_job *job, struct vt_fail *fail);
int create_make_directory(const struct create_job *job, bool *immutable, struct vt_fail *fail);
/* Takes back steps 1 and 2, as far as they are there. Data is never touched. */
void create_take_back(const struct create_job *job);

#endif
