/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The VM is started with its own TPM and NVRAM, or not at all (disks/spare.h). */
#ifndef VMTWIN_RA_VM_STORAGE_STATES_H
#define VMTWIN_RA_VM_STORAGE_STATES_H

#include "ra/vm/vm.h"

/* Updates the spare copies of the TPM and NVRAM files in states. Errors go to the unit's log. */
void vm_states_keep(const struct vm *vm, const struct vm_states *states);
/*
 * Restores missing or outdated TPM and NVRAM files from their spare copies, before a start from
 * xml. Returns OCF_SUCCESS, or an error code after printing the exit reason.
 */
enum ocf_code vm_states_restore(const struct vm *vm, const char *xml, const struct records *r);

#endif
