/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The overlays of a VM's snapshots, as its inventory knows them. The functions that return int give
 * 0, or a negative errno with the reason in fail. Those that change something need locked records
 * that were read in the unit's directory.
 */
#ifndef VMTWIN_VM_SNAPSHOT_OVERLAYS_H
#define VMTWIN_VM_SNAPSHOT_OVERLAYS_H

#include "vm/files/snapshot_names.h"
#include "vm/inventory/records.h"

/* Returns true if the disk gets an overlay, and is taken back by a revert. */
bool snapshot_covers(const struct def_disk *disk);

/* An overlay that is to be made. */
struct snapshot_overlay {
	struct snapshot_overlay *next;
	const char *target, *path;
	const char *base, *base_format; /* a raw or qcow2 file in the unit */
};
/* Chooses the name of an overlay on a disk's top image. The result lasts as long as r. */
struct snapshot_overlay *snapshot_plan_overlay(const struct records *r,
					       const struct snapshot_label *snapshot,
					       const char *target, const char *base,
					       const char *format);
/*
 * Records the overlays as those of the snapshot with this number, and then makes them. The guest
 * may continue to write to their bases. xml and libvirts are as for records_write().
 */
int snapshot_make_overlays(struct records *r, const struct snapshot_overlay *overlays,
			   unsigned number, const char *xml, const char *libvirts,
			   struct vt_fail *fail);

/* Returns the name by which the head of the image `above` should call its base. */
const char *snapshot_name_of_base(const struct records *r, const char *above, const char *base);
/* Returns the bytes by which the base of an overlay may grow in a merge. */
uint64_t snapshot_growth_of_base(const struct records *r, const struct inventory_layer *layer);
/* Checks that an image can still be merged into its base if it grows to this size. */
int snapshot_check_size(const struct records *r, const char *path, uint64_t bytes,
			struct vt_fail *fail);

/* Deletes the overlays that inventory_may_delete() allows. wants are those of the definition. */
int snapshot_remove_overlays(const struct records *r, const struct inventory_want *wants,
			     struct vt_fail *fail);
/*
 * Returns the first overlay that the VM has left without a merge, and that has data, or NULL. It
 * stays until a person removes it.
 */
const char *snapshot_abandoned_overlay(const struct records *r);

#endif
