/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Has the guest still a disk to shut down with? If not, waiting for it only prolongs the outage. */
#ifndef VMTWIN_RA_VM_STORAGE_DISK_GONE_H
#define VMTWIN_RA_VM_STORAGE_DISK_GONE_H

#include "ra/vm/vm.h"

enum vm_disk_state {
	VM_DISK_WORKS,	/* or nothing is known against it */
	VM_DISK_SILENT, /* its worker has not answered in time */
	VM_DISK_GONE,
};

/* Takes limit_ms at the most, whatever hangs. Unless the disk works, *why says what is wrong. */
enum vm_disk_state vm_disk_look(const struct vm *vm, int limit_ms, const char **why);

#endif
