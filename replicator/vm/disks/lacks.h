/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Finds the files that a VM needs and that are missing. S14: whatever vmtwin saves, restores or
 * calls ready has every file that the VM needs.
 */
#ifndef VMTWIN_VM_DISKS_LACKS_H
#define VMTWIN_VM_DISKS_LACKS_H

#include "vm/disks/layers.h"
#include "vm/disks/saved.h"

struct vm_missing_file {
	const struct vm_missing_file *next;
	const struct def_disk *disk; /* the disk whose layer this is; NULL for other files */
	bool state;		     /* the file is the NVRAM or the TPM's state */
	const char *of;		     /* for people: "disk vda", "the VM" */
	const char *name;	     /* its path, as the VM knows it */
	enum vt_place place;
	int error; /* errno */
};

/*
 * Returns the files that the VM needs to start and that are missing or unreadable, or NULL if there
 * are none. The list is freed with def. It covers:
 *  - each layer and data file of each disk, in the unit or not, named by the XML or an image;
 *  - a firmware, kernel, ROM or persistent memory in the unit;
 *  - an NVRAM or TPM state that the VM has had, unless the unit has its spare copy.
 * A file that exists outside of the unit is not missing; vt_layers_of() finds such files.
 *
 * where gives the unit's directory, and where its files are now: a view, a fetched backup, or the
 * store. `had` lists the states that the VM has had, as its inventory does, or is NULL. def is
 * the definition that the VM starts with (vm/inventory/next_start.h).
 */
const struct vm_missing_file *vm_find_missing_files(struct def_vm *def, struct vt_disks where,
						    const struct vm_states *had);
/*
 * Returns true if this layer is missing or unreadable, and the VM needs it to start. This is the
 * rule of vm_find_missing_files, for callers that walk the layers anyway.
 */
bool vm_needed_layer_is_missing(const struct vt_layer *layer);

#endif
