/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The first boot of a VM from `vmtwin new` (vm/definition/first_boot.h). As with virt-install it
 * happens once, however it ends, because an installer that boots again may erase the disks.
 */
#ifndef VMTWIN_RA_VM_START_INSTALLER_H
#define VMTWIN_RA_VM_START_INSTALLER_H

#include "ra/vm/vm.h"

/*
 * Returns xml as it is for the first boot, which the caller frees, or NULL if that is not due. It
 * removes the files of a first boot that is over.
 */
char *vm_installer_prepare(const struct vm *vm, const char *xml);
/* Fails if an installer is due, and this host lacks its CD: its only boot would be spent. */
enum ocf_code vm_installer_check(const struct vm *vm, virDomainPtr dom);
/* Records that the first boot, if one was due, is no longer. */
void vm_installer_note_begun(const struct vm *vm);
/* Returns true if the VM's last boot was its installer's, whose reboot ends QEMU. */
bool vm_installer_has_run(const struct vm *vm);

#endif
