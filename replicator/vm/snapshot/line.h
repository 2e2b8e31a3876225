/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A VM's line of snapshots (docs/internals/DISK-FORMAT.md).
 *
 * From the moment of a snapshot on, the guest writes to a new overlay on each disk's image, so the
 * image itself keeps that moment (overlays.h). A folder has the rest (files.h). The inventory ties
 * both together by the snapshot's number.
 *
 * A snapshot is whole while its folder has a time. An overlay that was not made for a whole
 * snapshot is *spent*, and the next deletion merges it. So a deletion only takes the time away, and
 * then does the same as a run that finishes or takes back an interrupted job.
 */
#ifndef VMTWIN_VM_SNAPSHOT_LINE_H
#define VMTWIN_VM_SNAPSHOT_LINE_H

#include "vm/files/snapshot_names.h"
#include "vm/inventory/records.h"

struct snapshot_line {
	struct vt_snapshots shown;
	/* For each of shown.item: */
	struct snapshot_label label[VT_SNAPSHOTS_MAX + 1];
};

/*
 * Reads the line in the records' files. Returns 0, or a negative errno with the reason in fail. The
 * line then has what could be read; that is good enough to be shown, but not to change anything.
 */
int snapshot_read_line(const struct records *r, struct snapshot_line *line, struct vt_fail *fail);
/* Returns what status shows for the records in `files`: the unit's directory, or its store's data.
 */
struct vt_snapshots snapshots_of(const struct vt_unitconf *unit, const char *files);

/* Returns the snapshot with this name, or the newest for NULL. Returns NULL if there is none. */
const struct snapshot_label *snapshot_find(const struct snapshot_line *line, const char *name);
/* Returns what status shows of one of the line's snapshots. */
const struct vt_snapshot *snapshot_shown(const struct snapshot_line *line,
					 const struct snapshot_label *label);

/* Returns true if the layer is an overlay of vmtwin's that no whole snapshot needs. */
bool snapshot_is_spent(const struct snapshot_line *line, const struct inventory_layer *layer);
/* Returns the spent overlay of an attached disk that is to be merged first, or NULL. */
struct inventory_layer *snapshot_next_spent(const struct snapshot_line *line,
					    const struct inventory_disk *disk);
/* Returns the first disk that has one, or NULL. */
struct inventory_disk *snapshot_disk_to_merge(const struct snapshot_line *line,
					      const struct records *r);

#endif
