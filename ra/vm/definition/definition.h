/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The domain's definition in the unit: libvirt's persistent one on the host that runs the VM is the
 * source of truth, the file is its mirrored copy (domain/saved.h).
 */
#ifndef VMTWIN_RA_VM_DEFINITION_DEFINITION_H
#define VMTWIN_RA_VM_DEFINITION_DEFINITION_H

#include "ra/vm/definition/follow.h"
#include "vm/domain/saved.h"

#define VM_REPLACED ".replaced" /* after the file's name: the last text that a person wrote */

/*
 * Saving has two steps. The files are looked at before libvirt is asked: an overlay that was there
 * and is not in use afterwards has no data of the VM yet, or none any more. NULL: it can't be told
 * what is there. It lives until the process ends.
 */
struct vm_kept *vm_definition_look(const struct vm *vm, struct vm_report *report);
/* What libvirt says of the domain. */
struct vm_told {
	const char *xml;    /* its persistent definition */
	const char *live;   /* what the VM runs with now, volumes as files */
	const char *backup; /* the backup job that goes on; "": none */
};
/* at: the directory of the file. Returns what the file should say, also if it can't be saved. */
const struct vm_saved *vm_definition_save(struct vm_kept *kept, int at, const struct vm_told *told);
/* Returns false if vm_definition_save() could not write the file. */
bool vm_definition_is_saved(const struct vm_kept *kept);

#endif
