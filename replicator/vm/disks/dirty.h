/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Dirty images that QEMU opens read-only, such as the base of a snapshot (S17).
 *
 * A qcow2 image with lazy refcounts is marked dirty while its reference counts are only in QEMU's
 * memory. After a crash, QEMU rebuilds them when it opens the image for writing, but not when a
 * commit reopens it. That commit overwrites clusters which are in use. QEMU also aborts when it
 * lets go of such an image, as in a live move. Reading from it is safe.
 */
#ifndef VMTWIN_VM_DISKS_DIRTY_H
#define VMTWIN_VM_DISKS_DIRTY_H

#include "vm/disks/layers.h"

enum vm_dirt {
	VM_CLEAN, /* or the guest writes to it, and so QEMU repairs it */
	VM_DIRTY,
	/*
	 * Only a person may repair it: it is outside the unit, has a data file, is encrypted, or
	 * QEMU has marked it as corrupt.
	 */
	VM_DIRTY_FOR_PERSON,
};

/*
 * Judges a layer. It stays dirty for as long as it is sealed (vm/files/seal.h). in_job says that
 * QEMU has opened it for a block job, which marks it dirty and does no harm: then only a seal
 * counts.
 */
enum vm_dirt vm_dirt_of(const struct vt_layer *layer, bool in_job);

/*
 * Seals a dirty layer of the unit, or takes the seal off one that the guest writes to. It may be in
 * use. Returns 0, also for all other layers, or a negative errno with the reason in fail.
 */
int vm_dirty_guard(const struct vt_layer *layer, enum vm_dirt dirt, struct vt_fail *fail);
/* Returns true if vm_dirty_guard() would change the layer. It does not enter the unit's mount. */
bool vm_dirty_needs_guard(const struct vt_layer *layer, enum vm_dirt dirt);

/*
 * Makes a layer safe for a start. The VM must be off. If the layer is dirty, it is repaired within
 * limit_ms, or else stays sealed. Its data and its modification time stay as they are, wherever
 * this is interrupted. Returns 1 if it was repaired, 0 if that was not needed, or a negative errno
 * with the reason in fail: -ETIMEDOUT if it took too long, and -EPERM if it is left to a person.
 */
int vm_dirty_repair(const struct vt_layer *layer, int limit_ms, struct vt_fail *fail);

#define VM_DIRTY_ADVICE (VT_PATH_MAX + 256)
/* Writes to out what a person must do to have the dirty image at path repaired, and returns out. */
const char *vm_dirty_advice(enum vm_dirt dirt, const char *unit, const char *path,
			    char out[VM_DIRTY_ADVICE]);

#endif
