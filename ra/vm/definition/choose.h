/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Chooses the definition from which a VM is started, and logs what it leaves aside. */
#ifndef VMTWIN_RA_VM_DEFINITION_CHOOSE_H
#define VMTWIN_RA_VM_DEFINITION_CHOOSE_H

#include "ra/vm/vm.h"

/*
 * Returns the XML from which to start the VM, with the right images; the caller frees it. known is
 * the domain in this host's libvirt, or NULL. On failure it prints the exit reason, sets *code and
 * returns NULL.
 */
char *vm_choose_definition(struct vm *vm, struct records *records, virDomainPtr known,
			   enum ocf_code *code);

#endif
