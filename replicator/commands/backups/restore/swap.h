/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Replaces a unit's files by prepared ones. Each step is one durable rename in the mirrored
 * directory, so either host can continue where the other one has stopped:
 *
 *   1. The prepared files become RESTORE_READY.
 *   2. The mark VM_RESTORING is written, and the VM is stopped.
 *   3. The old files are moved aside.
 *   4. RESTORE_READY becomes RESTORE_INCOMING.
 *   5. The new files are moved in.
 *   6. The mark becomes VM_RESTORED.
 *
 * The definition is moved out first and moved in last, so an agent that does not know the mark
 * cannot start the VM from a mixture of old and new files.
 */
#ifndef VMTWIN_COMMANDS_BACKUPS_RESTORE_SWAP_H
#define VMTWIN_COMMANDS_BACKUPS_RESTORE_SWAP_H

#include <time.h>

#include "base/conf/unitconf.h"
#include "vm/disks/restoring.h"
#include "vm/unit/dirs.h"

#define RESTORE_READY VM_RESTORE_WORK "/ready"
#define RESTORE_INCOMING VM_RESTORE_WORK "/incoming"

/* The content of the file that marks a restore as begun or done. */
struct restore_mark {
	char source[VT_PATH_MAX];	 /* a point's name, or a directory */
	char unit[VT_UNIT_NAME_MAX + 1]; /* whose backup it is */
	char domain[128];
	time_t begun; /* this time is in the name of the old files' directory */
	bool new_vm;
	bool starts; /* for a restore in place: the VM is to be started afterwards */
};

/*
 * Reads the mark `name` (VM_RESTORING or VM_RESTORED) in the directory `files`. Returns false if it
 * is missing, empty or unreadable.
 */
bool restore_mark_read(struct restore_mark *mark, const char *files, const char *name);
/*
 * Writes the mark as the file `name` in the directory `files`, replacing an older one. Returns 0,
 * or a negative errno with `fail` set.
 */
int restore_mark_write(const struct restore_mark *mark, const char *files, const char *name,
		       struct vt_fail *fail);
/* Stores in `out` the path below `directory` where the old files are kept. Returns out. */
const char *restore_old_files_path(const struct restore_mark *mark, const char *directory,
				   char out[DIR_PATH_MAX]);

/*
 * Returns true if the restore in the directory `files` can be continued: step 2 is done, step 6 is
 * not, and the prepared files still exist.
 */
bool restore_can_resume(const char *files);
/*
 * Does steps 3 to 6, or those that remain, in the unit's `directory`. The VM must be off. Returns
 * 0, or a negative errno with `fail` set.
 */
int restore_swap(const struct restore_mark *mark, const char *directory, struct vt_fail *fail);

#endif
