/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Fills struct vm from the resource's parameters and the unit's file. */
#ifndef VMTWIN_RA_VM_PARAMS_H
#define VMTWIN_RA_VM_PARAMS_H

#include "ra/vm/vm.h"

#define VM_STAY_OFF "stay_off"

/* What the parameters are read for. */
enum vm_purpose {
	TO_CHECK, /* the unit's file has to be right */
	TO_START,
	/* The VM may be running. It is the one that was started, whatever the file contains now. */
	TO_INSPECT,
	TO_STOP,
};

/*
 * Initialises vm from the parameters and the unit's file. Returns OCF_SUCCESS, or an error code
 * after printing the exit reason. With TO_STOP it returns OCF_NOT_RUNNING if no VM can have been
 * started with these parameters.
 */
enum ocf_code vm_init(struct vm *vm, struct ocf_run *run, enum vm_purpose purpose);
/*
 * Reads the tries, intervals and delay into vm, and validates on_guest_shutdown and the guest
 * check. Returns OCF_SUCCESS, or OCF_ERR_CONFIGURED after printing the exit reason.
 */
enum ocf_code vm_init_numbers(struct vm *vm);
/*
 * Sets default tries and intervals and logs that, so that a stop works despite an invalid number.
 */
void vm_default_numbers(struct vm *vm);
/*
 * Stores the domain's name and directory on this host, for later monitors and the stop. An error in
 * the unit's file is logged once.
 */
void vm_keep_unit(const struct vm *vm);

#endif
