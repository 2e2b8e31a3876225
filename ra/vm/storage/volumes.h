/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Disks that are volumes of libvirt's storage pools. */
#ifndef VMTWIN_RA_VM_STORAGE_VOLUMES_H
#define VMTWIN_RA_VM_STORAGE_VOLUMES_H

#include "ra/vm/vm.h"

/*
 * Returns a copy of xml in which each volume is replaced by its file, for code that cannot ask
 * libvirt. The caller frees it. Returns NULL if the connection to libvirt is lost, or memory runs
 * out.
 */
char *vm_volumes_as_files(const struct vm *vm, const char *xml);
/*
 * Starts or refreshes the storage pools that xml uses, so that libvirt sees what was mounted or
 * copied there. Call it before a start. Errors are only logged.
 */
void vm_volumes_prepare(const struct vm *vm, const char *xml);

#endif
