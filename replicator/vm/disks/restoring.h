/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What `vmtwin restore` leaves in a unit's directory: docs/internals/DISK-FORMAT.md. */
#ifndef VMTWIN_VM_DISKS_RESTORING_H
#define VMTWIN_VM_DISKS_RESTORING_H

#include "vm/disks/overlays.h"

#define VM_RESTORING ".restoring" /* the files may be those of two VMs: none is started */
#define VM_RESTORED ".restored"	  /* they are complete, and the VM has not run since */
#define VM_RESTORE_WORK VM_UNUSED_DIR "/restoring"
#define VM_RESTORE_KEPT VM_UNUSED_DIR "/before-restore-" /* a time follows */

#define VM_REVERT_MARK                                                            \
	"revert\n" /* the text of VM_RESTORING, if `vmtwin revert` has written it \
		    */

/* Returns true if VM_RESTORING is there. files: the unit's directory, or its store's data. */
bool vm_is_half_restored(const char *files);
/* Returns the command that has left that mark and removes it, "restore" or "revert", or NULL. */
const char *vm_unfinished_job(const char *files);

#endif
