/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Is a domain of libvirt that has a VM's name or uuid just an older definition of that VM? */
#ifndef VMTWIN_VM_DOMAIN_SAME_VM_H
#define VMTWIN_VM_DOMAIN_SAME_VM_H

#include "vm/domain/definition.h"

/* One of its disks is in the unit's directory ("": none), or the VM's definition has it too.
 * at: as in struct vt_disks. */
bool vm_is_same(virDomainPtr other, const struct def_vm *ours, const char *directory,
		const char *at);

#endif
