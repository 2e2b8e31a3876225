/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state of the VM's emulated TPM is in the unit while the VM runs (files/tpm.h). */
#ifndef VMTWIN_RA_VM_STORAGE_TPM_H
#define VMTWIN_RA_VM_STORAGE_TPM_H

#include "ra/vm/definition/follow.h"

/* Returns true if the domain has an emulated TPM whose state is in libvirt's default place. */
bool vm_tpm_is_libvirts(const char *xml);
/* Returns true if the VM runs with a TPM whose state the other host would not find in the unit. */
bool vm_tpm_is_elsewhere(virDomainPtr dom);
/*
 * Bind-mounts the TPM's state in the unit at libvirt's place for it, before the domain starts.
 * Returns OCF_SUCCESS, also if there is nothing to bind. If the VM would find another TPM, it
 * prints the exit reason and returns OCF_ERR_GENERIC.
 */
enum ocf_code vm_tpm_bind(struct vm *vm, virDomainPtr dom);
/*
 * Copies the TPM's state into the unit if it is not bound there, for a VM that runs or has just
 * ended. xml is its live definition. A copy or an error is noted in report.
 */
void vm_tpm_save(const struct vm *vm, const char *xml, struct vm_report *report);
/*
 * Defines a running domain with a TPM again if it was undefined, because libvirt would delete the
 * TPM's state as soon as it ends.
 */
void vm_tpm_keep(const struct vm *vm, virDomainPtr dom);
/* Undoes vm_tpm_bind() once the VM is off. An error is only logged. */
void vm_tpm_unbind(const struct vm *vm);

#endif
