/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Detects that the destination was put in standby or banned during a move. Pacemaker would take the
 * VM off it again, and may not even know that it is there.
 */
#ifndef VMTWIN_RA_VM_MOVE_BARRED_H
#define VMTWIN_RA_VM_MOVE_BARRED_H

#include "ra/vm/vm.h"

/*
 * Asks Pacemaker whether the VM may run on host. Returns -ECANCELED with the cause in fail if it
 * may not. Returns 0 and leaves fail unchanged if it may, or if Pacemaker does not answer.
 */
int vm_check_barred(const struct vm *vm, const char *host, struct vt_fail *fail);

#endif
