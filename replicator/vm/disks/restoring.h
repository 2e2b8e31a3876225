/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What `vmtwin restore` leaves in a unit's directory: docs/internals/DISK-FORMAT.md. */
#ifndef VMTWIN_VM_DISKS_RESTORING_H
#define VMTWIN_VM_DISKS_RESTORING_H

#include <stdbool.h>

/* A folder in the unit's directory for what has been put aside. No image is looked for there. */
#define VM_UNUSED_DIR "unused"
#define VM_RESTORING ".restoring" /* the files may be those of two VMs: none is started */
#define VM_RESTORED ".restored"	  /* the files are complete, and the VM has not run since */
#define VM_RESTORE_WORK VM_UNUSED_DIR "/restoring"
#define VM_RESTORE_KEPT VM_UNUSED_DIR "/before-restore-" /* a time follows */

/* The text of VM_RESTORING, if `vmtwin revert` has written it. */
#define VM_REVERT_MARK "revert\n"

/* Returns true if VM_RESTORING is there. files: the unit's directory, or its store's data. */
bool vm_is_half_restored(const char *files);
/*
 * Returns the command that has left VM_RESTORING and must be run again to remove it: "restore" or
 * "revert". Returns NULL if there is no such mark.
 */
const char *vm_unfinished_job(const char *files);

#endif
