/* SPDX-License-Identifier: GPL-2.0-or-later */
/* From the resource's parameters and the unit's file to struct vm. */
#ifndef VMTWIN_RA_VM_PARAMS_H
#define VMTWIN_RA_VM_PARAMS_H

#include "ra/vm/vm.h"

#define VM_STAY_OFF "stay_off"

/* What the parameters are read for. */
enum vm_purpose {
	TO_CHECK, /* the unit's file has to be right */
	TO_START,
	TO_LOOK, /* the VM may run: it is the one that was started, whatever the file says now */
	TO_STOP,
};

/* OCF_SUCCESS, or a code with the reason told. OCF_NOT_RUNNING: there is nothing to stop. */
enum ocf_code vm_init(struct vm *vm, struct ocf_run *run, enum vm_purpose purpose);
enum ocf_code vm_init_numbers(struct vm *vm);
void vm_default_numbers(struct vm *vm);
/* Notes what the next monitor and stop need. An error in the unit's file is logged once. */
void vm_keep_unit(const struct vm *vm);

#endif
