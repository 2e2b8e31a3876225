/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The files of a VM's snapshot (docs/internals/DISK-FORMAT.md). A VM has at most one.
 *
 * From the moment of the snapshot on, the guest writes to an overlay on each disk's image, so the
 * image itself keeps that moment (overlays.h). A folder has the definition, the NVRAM and the TPM's
 * state of the same moment. It has a time only while all of that is whole: it gets the time
 * last, and loses it before an image is written to again.
 *
 * The functions that return int give 0, or a negative errno with the reason in fail.
 */
#ifndef VMTWIN_VM_SNAPSHOT_FILES_H
#define VMTWIN_VM_SNAPSHOT_FILES_H

#include "base/report/snapshot.h"
#include "vm/files/snapshot_names.h"
#include "vm/inventory/records.h"

/* Returns the time and size of the snapshot, or that it is unfinished; all zero if there is none.
 */
struct vt_snapshot snapshot_inspect(const struct records *r);
/* Does the same for the records in `files`: the unit's directory, or its store's data. */
struct vt_snapshot snapshot_of(const struct vt_unitconf *unit, const char *files);

/* Makes the folder in the unit's directory, with the VM's definition. */
int snapshot_begin_folder(const char *directory, const char *xml, struct vt_fail *fail);
/* Copies the VM's NVRAM and its TPM's state into that folder. */
int snapshot_save_states(const struct def_vm *def, const char *directory, struct vt_fail *fail);
/* Gives the folder its time. */
int snapshot_finish_folder(const char *directory, struct vt_fail *fail);
/* Takes that time away. There is then no way back to the snapshot. */
int snapshot_give_up_folder(const char *directory, struct vt_fail *fail);
/* Removes the folder, if there is one. */
int snapshot_remove_folder(const char *directory, struct vt_fail *fail);

/* Checks that SNAPSHOT_DIR has the NVRAM and the TPM's state that def names. */
int snapshot_check_states(const struct def_vm *def, const char *directory, struct vt_fail *fail);
/* Restores the NVRAM and the TPM's state from SNAPSHOT_DIR. The VM must be off. */
int snapshot_restore_states(const struct def_vm *def, const char *directory, struct vt_fail *fail);

#endif
