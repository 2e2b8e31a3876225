/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the agent does about dirty images below a VM's disks (vm/disks/dirty.h). */
#ifndef VMTWIN_RA_VM_STORAGE_DIRTY_H
#define VMTWIN_RA_VM_STORAGE_DIRTY_H

#include "ra/vm/vm.h"

/*
 * Repairs the dirty images of dom, which is about to start, in a part of the action's time. One
 * that is not repaired stays read-only, and is logged: the VM starts in any case.
 */
void vm_dirty_before_start(const struct vm *vm, virDomainPtr dom);
/*
 * Keeps the dirty images of the running VM read-only, and sets the conditions about them. Such a VM
 * was started without a repair, or has got a disk since. It uses the mount, which may hang.
 */
void vm_dirty_watch(const struct vm *vm, struct vt_conditions *conditions);

#endif
