/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Computes how a VM's XML and images change in a restore. The functions do no input or output. */
#ifndef VMTWIN_COMMANDS_BACKUPS_RESTORE_REWRITE_H
#define VMTWIN_COMMANDS_BACKUPS_RESTORE_REWRITE_H

#include "vm/disks/saved.h"

struct restore_change {
	char from[VT_PATH_MAX];	 /* the VM's directory when it was backed up */
	const char *to;		 /* the VM's directory from now on */
	const char *name;	 /* the new name of a copy or a renamed VM, or NULL */
	const char *uuid;	 /* the UUID of a copy, which also gets new MACs, or NULL */
	char nvram[VT_PATH_MAX]; /* an NVRAM file outside `from` that moves into `to`, or "" */
};

/*
 * Replaces `path`, in place, by the path that the file has after the restore. Returns false if it
 * is left unchanged.
 */
bool restore_move_path(const struct restore_change *c, char path[VT_PATH_MAX]);
/*
 * Applies the change to the XML of a definition, a snapshot or a checkpoint. Returns the new XML,
 * which the caller frees, or NULL if `xml` is not XML or memory runs out.
 */
char *restore_rewrite(const struct restore_change *c, const char *xml);
/*
 * Stores in `out` the relative name by which `image` finds its backing file `base` wherever the
 * VM's directory is. `image` is relative to that directory. Returns false if base is not in
 * c->from, or if the new name would not fit in the place of the old one.
 */
bool restore_base_name(const struct restore_change *c, const char *image, const char *base,
		       char out[VT_PATH_MAX]);

#endif
