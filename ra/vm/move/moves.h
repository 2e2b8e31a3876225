/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The actions that move the VM, and what start and stop do after a move. */
#ifndef VMTWIN_RA_VM_MOVE_MOVES_H
#define VMTWIN_RA_VM_MOVE_MOVES_H

#include "ra/vm/vm.h"

/* Cancels a move that is under way. No other one begins until this process ends. */
void vm_end_move(const struct vm *vm);

enum vm_role_place {
	VM_ROLE_HERE,
	/* The VM runs on the other host after a move that Pacemaker has forgotten, and Pacemaker
	 * was asked to look for it. The start has to succeed, for a failure would keep the VM off
	 * this host for good. */
	VM_ROLE_ELSEWHERE,
	VM_ROLE_FAILED,
};
/* For a start: after a move the role may not be where Pacemaker believes. arrives: Pacemaker
 * promotes later. */
enum vm_role_place vm_fetch_role(const struct vm *vm, bool arrives, struct vt_fail *fail);

/* Pacemaker answers a failure by restarting the VM, and counts it. So this succeeds by a shutdown
 * where it cannot do so live. */
enum ocf_code vm_run_migrate_to(struct ocf_run *run);
/* For vmtwin move: Pacemaker learns of it only when it has worked, by the scores. */
enum ocf_code vm_run_move(struct ocf_run *run);
/* The worker does not wait for it. */
enum ocf_code vm_run_receive(struct ocf_run *run);

#endif
