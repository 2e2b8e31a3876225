/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The dirty images below a VM that runs (vm/disks/dirty.h). They cannot be repaired meanwhile. */
#ifndef VMTWIN_VM_RUNNING_DIRTY_LAYER_H
#define VMTWIN_VM_RUNNING_DIRTY_LAYER_H

#include "vm/disks/dirty.h"

/*
 * Calls visit for each layer of the running domain, with what vm_dirt_of() says of it. It needs no
 * answer from libvirt or QEMU. It never reports an image as dirty that a block job has marked.
 */
void vm_each_running_layer(const char *domain, struct vt_disks where,
			   void (*visit)(void *ctx, const struct vt_layer *layer,
					 enum vm_dirt dirt),
			   void *ctx);
/*
 * Checks that the running domain has no dirty image, so that QEMU survives a live move or a copy
 * of its disks. Returns 0, or -ENOTSUP with the reason and the way out in fail.
 */
int vm_check_no_dirty_layer(const char *unit, const char *domain, struct vt_disks where,
			    struct vt_fail *fail);

#endif
