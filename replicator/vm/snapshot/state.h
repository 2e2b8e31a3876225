/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A VM as one of its snapshots has it. The snapshot's definition names each disk by the image below
 * vmtwin's overlays, which no deletion takes away. The inventory says which layer above that has
 * the snapshot's data.
 *
 * The functions change nothing, and give 0, or a negative errno with the reason in fail: -ENOENT if
 * the snapshot or one of its files is missing, and -ESTALE if its data was changed.
 */
#ifndef VMTWIN_VM_SNAPSHOT_STATE_H
#define VMTWIN_VM_SNAPSHOT_STATE_H

#include "vm/snapshot/line.h"

/* The top image of a disk in a snapshot. */
struct snapshot_image {
	struct snapshot_image *next;
	const char *target, *format;
	const struct inventory_disk *disk;
	const struct inventory_layer *layer;
};

/* It lasts as long as the records that it was read from. */
struct snapshot_state {
	/* A disk that is left out has snapshot='no', and its present image. */
	const char *xml;
	const char *folder; /* has its NVRAM and TPM state; below r->where.at */
	struct snapshot_image *images;
};

/* Reads the snapshot with this name, or the newest for NULL. */
int snapshot_read_state(struct records *r, const struct vt_unitconf *unit, const char *name,
			struct snapshot_state *state, struct vt_fail *fail);
/* Reads it for a revert, which also leaves out the disks that today's definition leaves out. */
int snapshot_read_state_to_revert(struct records *r, const struct vt_unitconf *unit,
				  const struct snapshot_label *label, struct snapshot_state *state,
				  struct vt_fail *fail);

/*
 * Returns the line's snapshot with this name, or the newest for NULL. Returns NULL with the reason
 * in fail if there is none, or it is not whole.
 */
const struct vt_snapshot *snapshot_find_whole(const struct vt_snapshots *line, const char *unit,
					      const char *name, struct vt_fail *fail);

#endif
