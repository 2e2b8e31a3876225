/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A start that waits holds up the whole cluster, as every action does. */
#ifndef VMTWIN_RA_VM_START_PAUSE_H
#define VMTWIN_RA_VM_START_PAUSE_H

#include "ra/vm/vm.h"

/* Waits that long, unless another VM is down and waits for the end of this start. Then the unit's
 * log says so. */
void vm_pause(const struct vm *vm, int ms);

#endif
