/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Saves what libvirt reports of a VM in the unit's records (vm/inventory/records.h). Both steps put
 * their messages into a report.
 */
#ifndef VMTWIN_RA_VM_DEFINITION_DEFINITION_H
#define VMTWIN_RA_VM_DEFINITION_DEFINITION_H

#include "ra/vm/definition/follow.h"

/*
 * Locks the records and lists the unit's images; call it before asking libvirt. Returns the
 * records, or NULL if that fails.
 */
struct records *vm_definition_begin_save(const struct vm *vm, struct vm_report *report);

/* The domain's XML documents, as libvirt reports them. */
struct vm_libvirt_xml {
	const char *xml;    /* its persistent definition */
	const char *live;   /* what the VM runs with now, volumes as files */
	const char *backup; /* the running backup job; "": none */
};
/*
 * Makes the records follow the VM, and writes what has changed. Returns false if that could not be
 * written; the inventory in memory is up to date all the same.
 */
bool vm_definition_save(const struct vm *vm, struct records *records,
			const struct vm_libvirt_xml *reported, struct vm_report *report);

#endif
