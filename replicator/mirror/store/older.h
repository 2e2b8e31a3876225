/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The older copy: what `data` was before a resync began to overwrite it, kept beside it in the
 * store until the resync has ended (docs/internals/DISK-FORMAT.md). All steps may end at any
 * moment, by a kill or a power cut: what is left of them is recognised by its name.
 */
#ifndef VMTWIN_MIRROR_STORE_OLDER_H
#define VMTWIN_MIRROR_STORE_OLDER_H

#include <stdbool.h>
#include <stdint.h>

#include "base/log.h"

struct store_older {
	uint64_t era;	      /* the number of the copy's last era */
	int64_t last_write_s; /* the VM's last write, as Unix time */
	/* It consists of hard links to the files of `data`; their old content is kept by undo.h. */
	bool linked;
};

enum store_older_place {
	STORE_OLDER_NONE,
	STORE_OLDER_KEPT,  /* beside `data` */
	STORE_OLDER_IN_USE /* it is `data` now, exchanged with the partly overwritten copy */
};

/*
 * Looks for the store's older copy, and describes it in *out. Returns an enum store_older_place, or
 * a negative errno with the reason in fail: the copy belongs to another store (-ESTALE), is damaged
 * (-EBADMSG), or cannot be read.
 */
int store_older_find(const char *store, struct store_older *out, struct vt_fail *fail);
/*
 * Returns true if unfinished, replaced or given-up copies are left for store_older_drop to delete.
 */
bool store_older_leftovers(const char *store);
/*
 * Saves `data` as it is now as the older copy of this era: by hard links if `links`, else by
 * reflinks. Nobody may write to `data` meanwhile. This may take long, so run it in a separate
 * process. Returns 0 when the copy is durable and has replaced any earlier one, or a negative errno
 * with the reason in fail.
 */
int store_older_keep(const char *store, uint64_t era, bool links, struct vt_fail *fail);
/*
 * Deletes the leftovers of other steps and, if `all`, the older copy too. This may take long, so
 * run it in a separate process. Returns 0, or a negative errno with the reason in fail.
 */
int store_older_drop(const char *store, bool all, struct vt_fail *fail);
/*
 * Marks the older copy durably as invalid; store_older_drop deletes it later. This is quick, and
 * works on a full disk. Returns 0, or a negative errno with the reason in fail.
 */
int store_older_give_up(const char *store, struct vt_fail *fail);
/*
 * Exchanges `data` and the older copy by one rename, durably. Nobody may use `data` meanwhile.
 * Returns 0, or a negative errno with the reason in fail.
 */
int store_older_exchange(const char *store, struct vt_fail *fail);

#endif
