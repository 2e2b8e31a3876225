/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Has Pacemaker forget the VM's finished moves, because of which a cleanup would restart the guest
 * (cluster/pacemaker/history.h). A run file notes that none is left, so most monitors ask nothing.
 */
#ifndef VMTWIN_RA_VM_MOVE_FORGET_H
#define VMTWIN_RA_VM_MOVE_FORGET_H

#include "ra/vm/vm.h"

/* For a start or an arrival: the next monitor has to look at Pacemaker's history again. */
void vm_expect_recorded_moves(const struct vm *vm);
/* For a recurring monitor that has found the VM here. If it fails, the next monitor tries again. */
void vm_forget_recorded_moves(const struct vm *vm);

#endif
