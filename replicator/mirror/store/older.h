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

struct vs_older {
	uint64_t era;	      /* number of its last one */
	int64_t last_write_s; /* of the VM, by the clock of people */
	bool linked;	      /* it has the same files: what they contained is in store/undo.h */
};

enum vs_older_place {
	VS_OLDER_NONE,
	VS_OLDER_KEPT,	/* beside `data` */
	VS_OLDER_IN_USE /* it is `data`, and what was overwritten in part lies in its place */
};

/* Where it is, with its facts in out; or negative errno with the reason: what is there is not this
 * store's (-ESTALE), is damaged (-EBADMSG), or can't be read. */
int vs_older_look(const char *store, struct vs_older *out, struct vt_fail *fail);
/* Is there something of the others' that vs_older_drop would delete? */
bool vs_older_leftovers(const char *store);
/*
 * For a process of its own, as this may take long. Keeps `data` as it is now, by shared blocks or
 * by links; nobody may write to it meanwhile. It is durable, and replaces an older one, when this
 * returns 0. Else negative errno with the reason.
 */
int vs_older_keep(const char *store, uint64_t era, bool links, struct vt_fail *fail);
/* The same kind. Deletes what is left of other steps, and with all the older copy too. */
int vs_older_drop(const char *store, bool all, struct vt_fail *fail);
/* The older copy does not count any more, durably; vs_older_drop deletes it. Quick, and it works on
 * a full disk. */
int vs_older_give_up(const char *store, struct vt_fail *fail);
/* Exchanges `data` and the older copy by one rename, durably. Nobody may use `data`. */
int vs_older_exchange(const char *store, struct vt_fail *fail);

#endif
