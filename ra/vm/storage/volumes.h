/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Disks that are volumes of libvirt's storage pools. */
#ifndef VMTWIN_RA_VM_STORAGE_VOLUMES_H
#define VMTWIN_RA_VM_STORAGE_VOLUMES_H

#include "ra/vm/vm.h"

/* The XML with the file of each volume in its place, for those who look at files and can't ask
 * libvirt. To be freed. NULL: libvirt is lost, or no memory. */
char *vm_volumes_as_files(const struct vm *vm, const char *xml);
/* Before a start: the VM's pools are active, and have seen what was mounted or copied there. */
void vm_volumes_prepare(const struct vm *vm, const char *xml);

#endif
