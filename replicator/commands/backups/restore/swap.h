/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * How prepared files take the place of a unit's. Each step is one durable rename in the mirrored
 * directory, so either host can go on from where the other one has stopped:
 *
 *   1. the files become RESTORE_READY     2. the mark VM_RESTORING is written; the VM is stopped
 *   3. the old files are moved aside      4. RESTORE_READY becomes RESTORE_INCOMING
 *   5. the new files are moved in         6. the mark becomes VM_RESTORED
 *
 * The definition leaves first and comes last, so an agent that knows no mark starts no mixture.
 */
#ifndef VMTWIN_COMMANDS_BACKUPS_RESTORE_SWAP_H
#define VMTWIN_COMMANDS_BACKUPS_RESTORE_SWAP_H

#include "vm/domain/restoring.h"
#include "vm/unit/dirs.h"

#define RESTORE_READY VM_RESTORE_WORK "/ready"
#define RESTORE_INCOMING VM_RESTORE_WORK "/incoming"

struct restore_mark {
	char source[VT_PATH_MAX];	 /* a point's name, or a directory */
	char unit[VT_UNIT_NAME_MAX + 1]; /* whose backup it is */
	char domain[128];
	time_t begun; /* names the place of the old files */
	bool new_vm;
	bool starts; /* in place: the VM was not stopped before */
};

/* name: VM_RESTORING or VM_RESTORED. False: there is none. */
bool restore_mark_read(struct restore_mark *mark, const char *files, const char *name);
/* 0, or negative errno with fail. */
int restore_mark_write(const struct restore_mark *mark, const char *files, const char *name,
		       struct vt_fail *fail);
const char *restore_kept(const struct restore_mark *mark, const char *directory,
			 char out[DIR_PATH_MAX]);

/* Step 2 is done, step 6 is not, and nobody has deleted the prepared files. */
bool restore_can_go_on(const char *files);
/* Steps 3 to 6, or the rest of them. The VM is off. 0, or negative errno with fail. */
int restore_swap(const struct restore_mark *mark, const char *directory, struct vt_fail *fail);

#endif
