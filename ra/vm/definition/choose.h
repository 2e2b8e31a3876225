/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which definition a VM is started from: the unit's file, or libvirt's own on this host. A person
 * may have changed either one while the VM was off. */
#ifndef VMTWIN_RA_VM_DEFINITION_CHOOSE_H
#define VMTWIN_RA_VM_DEFINITION_CHOOSE_H

#include "ra/vm/vm.h"

/*
 * The XML, to be freed. known: the domain as libvirt here knows it, or NULL. saved gets what the
 * file tells besides. NULL with the reason told and *code set.
 */
char *vm_choose_definition(struct vm *vm, virDomainPtr known, struct vm_saved *saved,
			   enum ocf_code *code);

#endif
