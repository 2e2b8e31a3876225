/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Checks whether the guest still has a disk to shut down with. If it has none, waiting for it only
 * prolongs the outage.
 */
#ifndef VMTWIN_RA_VM_STORAGE_DISK_GONE_H
#define VMTWIN_RA_VM_STORAGE_DISK_GONE_H

#include "ra/vm/vm.h"

enum vm_disk_state {
	VM_DISK_WORKS,	/* or no fault is known */
	VM_DISK_SILENT, /* its worker has not answered in time */
	VM_DISK_GONE,
};

/*
 * Returns the state of the VM's disk, from the unit's worker and QEMU's open files. It takes at
 * most limit_ms, whatever hangs. Unless the disk works, *why is a static text that says what is
 * wrong.
 */
enum vm_disk_state vm_disk_query_state(const struct vm *vm, int limit_ms, const char **why);

#endif
