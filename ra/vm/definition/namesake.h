/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Resolves conflicts of name or uuid with other domains. libvirt identifies a domain by both, and
 * accepts no definition that has the name of one domain and the uuid of another.
 */
#ifndef VMTWIN_RA_VM_DEFINITION_NAMESAKE_H
#define VMTWIN_RA_VM_DEFINITION_NAMESAKE_H

#include "ra/vm/vm.h"

/*
 * Searches libvirt for the VM by its uuid, and renames it to vm->domain. Call it if libvirt has no
 * domain of that name: the VM may have been renamed, here or on the other host. Returns the domain,
 * which the caller frees. Returns NULL with *code OCF_SUCCESS if there is none, or NULL with an
 * error in *code after printing the exit reason.
 */
virDomainPtr vm_rename_back(struct vm *vm, enum ocf_code *code);
/*
 * Undefines the domain that has the VM's name but another uuid than xml, if it is the same VM. Its
 * disks are files and stay. A domain that is active or has snapshots is kept, since snapshots known
 * only to libvirt would be lost. Returns 0 if it was undefined, else -1; fail is filled only if it
 * is another VM.
 */
int vm_undefine_namesake(struct vm *vm, const char *xml, struct vt_fail *fail);

#endif
