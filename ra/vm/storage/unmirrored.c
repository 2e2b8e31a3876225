// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm/storage/unmirrored.h"

#include <stdio.h>

void vm_unmirrored_report(const struct vm *vm, const char *live, const struct inventory *inventory,
			  char disk[VM_DISK_NAME])
{
	const struct inventory_disk *found = inventory_outside(inventory);
	DEF_AUTO struct def_vm def = def_read(found ? live : NULL);
	disk[0] = '\0';
	if (!vm->unit || !found || !def.live)
		return;
	snprintf(disk, VM_DISK_NAME, "%s", found->target);
	vm_unit_log(vm,
		    "disk %s of the VM is not mirrored: %s is not in the unit's directory, and the "
		    "other host does not start the VM without it; `vmtwin status %s` has the "
		    "command that brings it in",
		    found->target, found->outside, vm->unit);
}
