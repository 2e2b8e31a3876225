/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The two ends of a live move. docs/internals/PROTOCOL.md describes it in full. */
#ifndef VMTWIN_RA_VM_MOVE_LIVE_H
#define VMTWIN_RA_VM_MOVE_LIVE_H

#include "ra/vm/move/migrate.h"

struct vm_departure {
	struct vm *vm;
	struct vm_migration migration;
};

/*
 * Moves the VM live to the other host. It runs under guard_run(), and arg is a struct vm_departure.
 * Returns OCF_SUCCESS if the VM has left, OCF_ERR_UNIMPLEMENTED if it cannot move live,
 * OCF_ERR_PERM if the move was cancelled or the other host must not have the VM, and another code
 * if the move has failed.
 */
enum ocf_code vm_leave(struct ocf_run *run, struct guard_note *note, void *arg);
/*
 * Receives a VM that moves here live. Returns when the move has failed, or when Pacemaker knows
 * that the VM is here or has not answered for minutes.
 */
void vm_receive(struct vm *vm);

#endif
