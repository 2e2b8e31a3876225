/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The parameters start_after and start_delay: gives other VMs time to boot first. */
#ifndef VMTWIN_RA_VM_START_ORDER_H
#define VMTWIN_RA_VM_START_ORDER_H

#include "ra/vm/vm.h"

/*
 * Waits until the resources in names, separated by blanks, have been running for delay_s. Those
 * that are not running, or were started longer ago, cost no time. The wait leaves a minute of the
 * time limit for the start itself.
 */
void vm_order_wait(const struct vm *vm, const char *names, long delay_s);

#endif
