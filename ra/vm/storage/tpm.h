/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state of the VM's emulated TPM is in the unit while the VM runs (domain/tpm.h). */
#ifndef VMTWIN_RA_VM_STORAGE_TPM_H
#define VMTWIN_RA_VM_STORAGE_TPM_H

#include "ra/vm/definition/follow.h"

/* The domain has an emulated TPM, and libvirt chooses where its state is. */
bool vm_tpm_is_libvirts(const char *xml);
/* The VM runs with a TPM whose state the other host would not find in the unit. */
bool vm_tpm_is_elsewhere(virDomainPtr dom);
/* Before the domain starts. Not OCF_SUCCESS: it would find another TPM; the reason is told. */
enum ocf_code vm_tpm_bind(struct vm *vm, virDomainPtr dom);
/* The VM runs, or has just ended, and its state is not bound: the unit gets a copy. xml: what it
 * runs with. */
void vm_tpm_save(const struct vm *vm, const char *xml, struct vm_report *report);
/* libvirt deletes the state of a domain that was undefined while it ran, as soon as it ends: such a
 * one is defined again. */
void vm_tpm_keep(const struct vm *vm, virDomainPtr dom);
/* When it is off. */
void vm_tpm_unbind(const struct vm *vm);

#endif
