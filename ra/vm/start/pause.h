/* SPDX-License-Identifier: GPL-2.0-or-later */
/* An interruptible sleep for start, because a waiting action holds up the whole cluster. */
#ifndef VMTWIN_RA_VM_START_PAUSE_H
#define VMTWIN_RA_VM_START_PAUSE_H

#include "ra/vm/vm.h"

/*
 * Sleeps for ms milliseconds. It returns early, with a line in the unit's log, if another VM is
 * down and waits for the end of this start.
 */
void vm_interruptible_sleep(const struct vm *vm, int ms);

#endif
