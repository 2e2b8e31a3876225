/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * libvirt tells domains apart by name and by uuid, and accepts no definition that has one of these
 * from one domain and the other from another.
 */
#ifndef VMTWIN_RA_VM_DEFINITION_NAMESAKE_H
#define VMTWIN_RA_VM_DEFINITION_NAMESAKE_H

#include "ra/vm/vm.h"

/*
 * libvirt knows no domain of the VM's name: perhaps it knows the VM by the name that it had before
 * it was renamed, here or on the other host. Then it gets its name, and is returned. NULL with
 * *code OCF_SUCCESS: it knows no such domain; else the reason is told.
 */
virDomainPtr vm_rename_back(struct vm *vm, enum ocf_code *code);
/*
 * Makes room for xml if libvirt has another uuid for the domain of this name: if that is the same
 * VM, it is undefined. Its disks are files and stay; snapshots known only to libvirt would be lost,
 * so not with those. 0; or -1, with the reason in fail if it is another VM.
 */
int vm_undefine_namesake(struct vm *vm, const char *xml, struct vt_fail *fail);

#endif
