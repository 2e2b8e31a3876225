/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef VMTWIN_RA_VM_START_ORDER_H
#define VMTWIN_RA_VM_START_ORDER_H

#include "ra/vm/vm.h"

/* Waits until the resources in names, separated by blanks, have been running for delay_s; what was
 * started longer ago costs no time. */
void vm_order_wait(const struct vm *vm, const char *names, long delay_s);

#endif
