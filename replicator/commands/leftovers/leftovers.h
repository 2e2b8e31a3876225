/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What vmtwin has set aside. Each may be a last copy, so only a person deletes it, by name. */
#ifndef VMTWIN_COMMANDS_LEFTOVERS_LEFTOVERS_H
#define VMTWIN_COMMANDS_LEFTOVERS_LEFTOVERS_H

#include <glib.h>

#include "base/conf/unitconf.h"

enum leftover_kind {
	LEFTOVER_PLAIN,
	LEFTOVER_MIRRORED,    /* in the unit's directory, and so on both hosts */
	LEFTOVER_BRANCH,      /* of a fork */
	LEFTOVER_OLD_COPY,    /* the directory that unprotect has left, with the VM's definition */
	LEFTOVER_FORMER_DISK, /* the store from before the move to a larger disk */
};

struct leftover {
	enum leftover_kind kind;
	const char *what; /* for people */
	char *path;
	struct vt_unitconf unit;
	bool is_former; /* the unit has ended */
};

/*
 * Returns this host's struct leftover, of one unit or with NULL of all. Mirrored ones are among
 * them only if `host` is their primary. The caller unreferences the array.
 */
GPtrArray *leftovers_find(const char *host, const char *unit);
/* Returns 0 if nothing uses it, or a negative errno with the reason in fail. */
int leftover_check(const struct leftover *l, struct vt_fail *fail);
/* Checks it, and deletes it. What an interruption leaves of it is found again. */
int leftover_delete(const struct leftover *l, struct vt_fail *fail);

#endif
