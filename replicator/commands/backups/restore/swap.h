/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Replaces a unit's files by prepared ones. Each step is one durable rename in the mirrored
 * directory, so either host can continue where the other one has stopped:
 *
 *   1. The old files are moved aside.
 *   2. RESTORE_READY, which has the prepared files, becomes RESTORE_INCOMING.
 *   3. The new files are moved in.
 *
 * The definition is moved out first and moved in last, so an agent that does not know the job's
 * record cannot start the VM from a mixture of old and new files.
 */
#ifndef VMTWIN_COMMANDS_BACKUPS_RESTORE_SWAP_H
#define VMTWIN_COMMANDS_BACKUPS_RESTORE_SWAP_H

#include "vm/disks/restoring.h"
#include "vm/job/record.h"
#include "vm/unit/dirs.h"

#define RESTORE_READY VM_RESTORE_WORK "/ready"
#define RESTORE_INCOMING VM_RESTORE_WORK "/incoming"

/* Stores in `out` the path below `directory` where the old files are kept. Returns out. */
const char *restore_old_files_path(const struct job_backup *backup, const char *directory,
				   char out[DIR_PATH_MAX]);
/* Returns true if the directory `files` has prepared files, whether or not a swap has begun. */
bool restore_has_prepared(const char *files);
/*
 * Does the steps that remain in the unit's `directory`. The job's record must keep the VM from
 * starting. Returns 0, or a negative errno with `fail` set.
 */
int restore_swap(const struct job_backup *backup, const char *directory, struct vt_fail *fail);

#endif
