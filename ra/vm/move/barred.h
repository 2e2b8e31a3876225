/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A destination that is put in standby or banned during a move. Pacemaker would take the VM off it
 * again, and may not even know that it is there.
 */
#ifndef VMTWIN_RA_VM_MOVE_BARRED_H
#define VMTWIN_RA_VM_MOVE_BARRED_H

#include "ra/vm/vm.h"

/* -ECANCELED with the cause. 0, also if Pacemaker does not answer: fail is unchanged. */
int vm_check_barred(const struct vm *vm, const char *host, struct vt_fail *fail);

#endif
