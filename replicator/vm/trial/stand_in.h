/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Finds what QEMU refuses only when it opens an image for writing, which a trial start must not do.
 * QEMU opens a stand-in instead: a nameless, empty file beside the unit's data, with the image's
 * size, permissions and header. The mount needs the same alignment as that file system.
 */
#ifndef VMTWIN_VM_TRIAL_STAND_IN_H
#define VMTWIN_VM_TRIAL_STAND_IN_H

#include <sys/types.h>

#include "vm/disks/layers.h"

/*
 * Lets QEMU's user open a stand-in for the image that the guest writes to. Returns 0, also if no
 * stand-in can be made in the store, or -EACCES with QEMU's refusal in fail.
 */
int trial_open_stand_in(const struct vt_layer *image, const char *store, uid_t user, gid_t group,
			struct vt_fail *fail);

#endif
