/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Chooses the definition from which a VM is started: the unit's file, or libvirt's own on this
 * host. A person may have changed either one while the VM was off.
 */
#ifndef VMTWIN_RA_VM_DEFINITION_CHOOSE_H
#define VMTWIN_RA_VM_DEFINITION_CHOOSE_H

#include "ra/vm/vm.h"

/*
 * Returns the XML from which to start the VM; the caller frees it. known is the domain in this
 * host's libvirt, or NULL. saved receives the other records in the unit's file. On failure it
 * prints the exit reason, sets *code and returns NULL.
 */
char *vm_choose_definition(struct vm *vm, virDomainPtr known, struct vm_saved *saved,
			   enum ocf_code *code);

#endif
