/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The domain's definition in the unit: libvirt's persistent one on the host that runs the VM is the
 * source of truth, the file is its mirrored copy (disks/saved.h).
 */
#ifndef VMTWIN_RA_VM_DEFINITION_DEFINITION_H
#define VMTWIN_RA_VM_DEFINITION_DEFINITION_H

#include "ra/vm/definition/follow.h"
#include "vm/disks/saved.h"

/* The suffix of the file that keeps the last definition that a person wrote. */
#define VM_REPLACED ".replaced"

/*
 * Reads the saved definition and lists the unit's images, as the first of the two steps of saving.
 * Returns the state for vm_definition_save(), which is never freed, or NULL if the images cannot be
 * listed. Both steps put their messages into report.
 *
 * Call it before asking libvirt: an overlay that existed before and is not in use afterwards has no
 * data of the VM yet, or none any more.
 */
struct vm_kept *vm_definition_begin_save(const struct vm *vm, struct vm_report *report);
/* The domain's XML documents, as libvirt reports them. */
struct vm_libvirt_xml {
	const char *xml;    /* its persistent definition */
	const char *live;   /* what the VM runs with now, volumes as files */
	const char *backup; /* the running backup job; "": none */
};
/*
 * Writes the definition in reported to the unit's file, unless that is up to date. at is a
 * descriptor of the file's directory. Returns the records that the file should have, even if it
 * could not be written; they belong to kept.
 */
const struct vm_saved *vm_definition_save(struct vm_kept *kept, int at,
					  const struct vm_libvirt_xml *reported);
/* Returns false if vm_definition_save() could not write the file. */
bool vm_definition_is_saved(const struct vm_kept *kept);

#endif
