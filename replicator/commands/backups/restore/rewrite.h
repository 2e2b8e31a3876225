/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What changes in a VM's XML and images when it is restored. Pure. */
#ifndef VMTWIN_COMMANDS_BACKUPS_RESTORE_REWRITE_H
#define VMTWIN_COMMANDS_BACKUPS_RESTORE_REWRITE_H

#include "vm/domain/saved.h"

struct restore_change {
	char from[VT_PATH_MAX];	 /* the VM's directory when it was backed up */
	const char *to;		 /* and from now on */
	const char *name;	 /* of a copy or a renamed VM; else NULL */
	const char *uuid;	 /* of a copy, which also gets other MAC addresses; else NULL */
	char nvram[VT_PATH_MAX]; /* one outside of `from` that comes into `to`; "": none does */
};

/* Replaces a path by the new one. False: it stays. */
bool restore_move_path(const struct restore_change *c, char path[VT_PATH_MAX]);
/* Of a definition, a snapshot or a checkpoint. To be freed. NULL: it is no XML. */
char *restore_rewrite(const struct restore_change *c, const char *xml);
/* The name by which an image finds its base in any directory. image is relative to the VM's.
 * False: base is not in c->from, or the new name would not fit in the place of the old one. */
bool restore_base_name(const struct restore_change *c, const char *image, const char *base,
		       char out[VT_PATH_MAX]);

#endif
