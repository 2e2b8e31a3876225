/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The actions that move the VM, and what start and stop do after a move. */
#ifndef VMTWIN_RA_VM_MOVE_MOVES_H
#define VMTWIN_RA_VM_MOVE_MOVES_H

#include "ra/vm/vm.h"

/* Cancels a move that is under way. No other one begins until this process ends. */
void vm_end_move(const struct vm *vm);

enum vm_role_place {
	VM_ROLE_HERE,
	/*
	 * The VM runs on the other host after a move that Pacemaker has forgotten, and Pacemaker
	 * was asked to probe for it. The start has to succeed, for a failure would keep the VM off
	 * this host for good.
	 */
	VM_ROLE_ELSEWHERE,
	VM_ROLE_FAILED,
};
/*
 * Makes this host the primary before a start, since after a move the role may not be where
 * Pacemaker believes. Set arrives if Pacemaker promotes only later. Returns where the role is, or
 * VM_ROLE_FAILED with fail filled.
 */
enum vm_role_place vm_fetch_role(const struct vm *vm, bool arrives, struct vt_fail *fail);

/*
 * Runs Pacemaker's action migrate_to, and returns its OCF code. If the VM cannot move live, it
 * shuts the VM down and gives up the role. That counts as success, because Pacemaker would count a
 * failure and restart the VM.
 */
enum ocf_code vm_run_migrate_to(struct ocf_run *run);
/*
 * Moves the VM live for `vmtwin move`. Pacemaker learns of the move from the scores, and only if it
 * has worked. Returns an OCF code, as vm_leave() does.
 */
enum ocf_code vm_run_move(struct ocf_run *run);
/*
 * Runs vm_receive() in a child process, so that the calling worker need not wait. Returns
 * OCF_SUCCESS at once, the error of vm_init(), or OCF_ERR_GENERIC if no child can be started.
 */
enum ocf_code vm_run_receive(struct ocf_run *run);

#endif
