/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Detects by QEMU's file locks that it has stopped writing. QEMU locks each file that it may write
 * to. At the source of a live move it releases these locks after its last write, also for files
 * that it keeps open.
 */
#ifndef VMTWIN_RA_VM_MOVE_LOCKS_H
#define VMTWIN_RA_VM_MOVE_LOCKS_H

#include "ra/vm/vm.h"

#define VM_LOCKS_MAX 256

struct vm_locks {
	unsigned count;
	int fd[VM_LOCKS_MAX]; /* open until this process ends */
};

/* Opens the files in the unit that the VM's QEMU has locked for writing, and fills locks. */
void vm_locks_find(const struct vm *vm, struct vm_locks *locks);
/* Returns true if locks has at least one file, and none of them is locked any more. */
bool vm_locks_are_gone(const struct vm_locks *locks);

#endif
