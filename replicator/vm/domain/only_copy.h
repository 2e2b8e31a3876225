/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Data that would be lost with a running QEMU, because its file was deleted, renamed or replaced,
 * or because the definition no longer names it. */
#ifndef VMTWIN_VM_DOMAIN_ONLY_COPY_H
#define VMTWIN_VM_DOMAIN_ONLY_COPY_H

#include <sys/types.h>

#include "base/report/ready.h"
#include "vm/domain/layers.h"

struct vm_only_copy {
	char text[VT_READY_TEXT];    /* "": there is none */
	char command[VT_READY_TEXT]; /* saves the data while the VM runs */
};

/* Finds the first such layer of a disk, or else the NVRAM. qemu: the process; if it is 0, or its
 * files cannot be seen, only a missing layer is found. */
bool vm_only_copy_of(const struct def_vm *live, struct vt_disks where, pid_t qemu,
		     struct vm_only_copy *out);
/* The same for the unit's domain on this host. A VM that is no unit has no directory and no store.
 */
bool vm_only_copy_ask(virConnectPtr conn, const struct vt_unitconf *unit, struct vm_only_copy *out);
/* Returns true if the running guest writes to an overlay, and its next start would be on an image
 * below that. */
bool vm_overlay_is_given_up(virConnectPtr conn, const struct vt_unitconf *unit,
			    struct vm_only_copy *out);

#endif
