/* SPDX-License-Identifier: GPL-2.0-or-later */
/* QEMU locks each file that it may write to. At the source of a live move it gives these locks up
 * when its last write is done, also for files that it keeps open. */
#ifndef VMTWIN_RA_VM_MOVE_LOCKS_H
#define VMTWIN_RA_VM_MOVE_LOCKS_H

#include "ra/vm/vm.h"

#define VM_LOCKS_MAX 256

struct vm_locks {
	unsigned count;
	int fd[VM_LOCKS_MAX]; /* open until this process ends */
};

/* Finds the files in the unit that the VM's QEMU has locked so. */
void vm_locks_find(const struct vm *vm, struct vm_locks *locks);
/* There were some, and none is locked now. */
bool vm_locks_are_gone(const struct vm_locks *locks);

#endif
