/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The two ends of a live move. docs/internals/PROTOCOL.md tells the whole of it. */
#ifndef VMTWIN_RA_VM_MOVE_LIVE_H
#define VMTWIN_RA_VM_MOVE_LIVE_H

#include "ra/vm/move/migrate.h"

struct vm_departure {
	struct vm *vm;
	struct vm_migration migration;
};

/*
 * The source, under guard_run; arg is struct vm_departure. OCF_SUCCESS: the VM has left.
 * OCF_ERR_UNIMPLEMENTED: it cannot move live. OCF_ERR_PERM: it was cancelled, or the other host
 * must not have it. Else the move has failed.
 */
enum ocf_code vm_leave(struct ocf_run *run, struct guard_note *note, void *arg);
/* The destination, until Pacemaker knows of the VM here, or the move has failed. */
void vm_receive(struct vm *vm);

#endif
