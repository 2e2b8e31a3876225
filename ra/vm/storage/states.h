/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The VM is started with its own TPM and NVRAM, or not at all (domain/spare.h). */
#ifndef VMTWIN_RA_VM_STORAGE_STATES_H
#define VMTWIN_RA_VM_STORAGE_STATES_H

#include "ra/vm/vm.h"

/* Brings their copies up to date. The unit's log tells what goes wrong. */
void vm_states_keep(const struct vm *vm, const struct vm_states *states);
/* Before a start from this XML. Not OCF_SUCCESS: the reason is told. */
enum ocf_code vm_states_restore(const struct vm *vm, const char *xml, const struct vm_saved *saved);

#endif
