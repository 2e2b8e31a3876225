/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Reports a disk of the running VM that is outside the unit's directory, where virt-manager creates
 * new ones.
 */
#ifndef VMTWIN_RA_VM_STORAGE_UNMIRRORED_H
#define VMTWIN_RA_VM_STORAGE_UNMIRRORED_H

#include "ra/vm/vm.h"

/*
 * Names the first disk that is not mirrored in the unit's log, and writes its target to disk, or ""
 * if all are mirrored. live is the VM's live XML, which the inventory has followed.
 */
void vm_unmirrored_report(const struct vm *vm, const char *live, const struct inventory *inventory,
			  char disk[VM_DISK_NAME]);

#endif
