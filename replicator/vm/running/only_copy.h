/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Data that would be lost with a running QEMU, because its file was deleted, renamed or replaced,
 * or because the definition no longer names it. */
#ifndef VMTWIN_VM_RUNNING_ONLY_COPY_H
#define VMTWIN_VM_RUNNING_ONLY_COPY_H

#include <sys/types.h>

#include "base/ready/ready.h"
#include "vm/disks/layers.h"

struct vm_only_copy {
	char text[VT_READY_TEXT];    /* "": there is none */
	char command[VT_READY_TEXT]; /* saves the data while the VM runs */
};

/*
 * Looks for a layer of a disk, or else the NVRAM, whose file was deleted, renamed or replaced under
 * the running QEMU. Returns true, and describes the first one in *out, if there is one. qemu is the
 * pid; if it is 0, or its files cannot be seen, only a missing layer is found.
 */
bool vm_only_copy_of(const struct def_vm *live, struct vt_disks where, pid_t qemu,
		     struct vm_only_copy *out);
/*
 * Runs vm_only_copy_of for the unit's domain on this host. Returns true if it finds such a file;
 * false also if the domain does not run or conn is NULL. For a VM that is no unit, leave the unit's
 * directory and store empty.
 */
bool vm_only_copy_query(virConnectPtr conn, const struct vt_unitconf *unit,
			struct vm_only_copy *out);
/*
 * Returns true if the running guest writes to an overlay, and its next start would be on an image
 * below that. This cannot happen to a mirrored unit, which has an inventory.
 */
bool vm_overlay_is_given_up(virConnectPtr conn, const struct vt_unitconf *unit,
			    struct vm_only_copy *out);

#endif
