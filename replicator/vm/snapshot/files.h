/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The folder of a snapshot (line.h). It has the definition, the NVRAM and the TPM's state of the
 * snapshot's moment. It has a time only while all of that is whole: it gets the time last, and
 * loses it before an image is written to again.
 *
 * The functions give 0, or a negative errno with the reason in fail. `folder` is a folder's path.
 */
#ifndef VMTWIN_VM_SNAPSHOT_FILES_H
#define VMTWIN_VM_SNAPSHOT_FILES_H

#include "base/text/shell.h"
#include "vm/snapshot/line.h"

#define SNAPSHOT_FOLDER(files, label) VT_WORD("%s/%s", files, (label)->folder)

/*
 * Gives *label, which has its name and note, the next number and a folder. That gets xml as the
 * VM's definition. The records must be locked, and be written before an overlay is made.
 */
int snapshot_begin_folder(struct records *r, struct snapshot_label *label, const char *xml,
			  struct vt_fail *fail);
/* Copies the NVRAM and the TPM's state with which the VM runs, or would start, into the folder. */
int snapshot_save_states(const struct records *r, const struct def_vm *def, const char *folder,
			 struct vt_fail *fail);
/* Gives the folder its time. */
int snapshot_finish_folder(const char *folder, struct vt_fail *fail);
/* Takes that time away. There is then no way back to the snapshot. */
int snapshot_give_up_folder(const char *folder, struct vt_fail *fail);
/* Removes the folders of all snapshots that are not whole. */
int snapshot_remove_unfinished(const struct records *r, struct vt_fail *fail);

/* Checks that the folder has the NVRAM and the TPM's state that def names. */
int snapshot_check_states(const struct def_vm *def, const char *directory, const char *folder,
			  struct vt_fail *fail);
/* Restores the NVRAM and the TPM's state from the folder. The VM must be off. */
int snapshot_restore_states(const struct def_vm *def, const char *directory, const char *folder,
			    struct vt_fail *fail);

#endif
