/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Pacemaker restarts a VM only if its monitor reports that it is off, and counts each such report
 * towards the limit that keeps the VM off this host. If an administrator has ended the VM, monitor
 * leaves a mark, and the stop that follows has the failure forgotten.
 */
#ifndef VMTWIN_RA_VM_MONITOR_EXCUSE_H
#define VMTWIN_RA_VM_MONITOR_EXCUSE_H

#include "ra/vm/vm.h"

/* Sets the mark if by_person is true, and else removes it. */
void vm_mark_ended_by_person(const struct vm *vm, bool by_person);
/* If the mark is there, removes it, and takes one failure off Pacemaker's count for this host. */
void vm_discount_marked_failure(const struct vm *vm);

#endif
