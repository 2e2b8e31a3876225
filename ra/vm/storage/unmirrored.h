/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A disk of the running VM that is outside of the unit's directory, as virt-manager makes new ones.
 */
#ifndef VMTWIN_RA_VM_STORAGE_UNMIRRORED_H
#define VMTWIN_RA_VM_STORAGE_UNMIRRORED_H

#include "ra/vm/vm.h"

/* The unit's log names the first one. live: what the VM runs
 * with; saved: what is saved of that; disk: its target, "": all are mirrored. */
void vm_unmirrored_tell(const struct vm *vm, const char *live, const struct vm_saved *saved,
			char disk[VM_DISK_NAME]);

#endif
