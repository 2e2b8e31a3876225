/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The definition with which the agent would start a VM from a unit's files. */
#ifndef VMTWIN_VM_DISKS_NEXT_START_H
#define VMTWIN_VM_DISKS_NEXT_START_H

#include "vm/disks/saved.h"

/*
 * Reads the saved definition in `files`, and enters the images that have the newest data. `files`
 * is the unit's directory, a view or a backup. Returns the XML, which the caller frees, and fills
 * saved for vm_saved_free(). Returns NULL with fail if no VM would be started; the code is -EPERM
 * if others than root could have written the definition.
 */
char *vm_next_definition(const struct vt_unitconf *conf, const char *files, struct vm_saved *saved,
			 struct vt_fail *fail);

#endif
