/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Takes the files of a VM that is off back to a snapshot. It gets new overlays on the snapshot's
 * images, and the snapshot's NVRAM, TPM and definition. No step changes the snapshot, so a further
 * run simply starts from the beginning. All newer snapshots are given up.
 *
 * The functions that return int give 0, or a negative errno with the reason in fail.
 */
#ifndef VMTWIN_VM_SNAPSHOT_REVERT_H
#define VMTWIN_VM_SNAPSHOT_REVERT_H

#include "vm/snapshot/line.h"
#include "vm/snapshot/overlays.h"

/* What a revert does. It lasts as long as the records that it was made from. */
struct snapshot_revert {
	const char *xml;		   /* the very definition that it writes */
	struct snapshot_overlay *overlays; /* that it makes */
	unsigned number;		   /* of the snapshot */
	const char *folder;		   /* of the snapshot */
	/* These end with NULL, and have the newest first. */
	const char **newer;    /* the folders that it gives up */
	const char **given_up; /* the overlays that it deletes */
};

/* Reads the snapshot of this name, and checks that its images still have the snapshot's data. */
int snapshot_plan_revert(struct records *r, const struct vt_unitconf *unit, const char *name,
			 struct snapshot_revert *plan, struct vt_fail *fail);
/*
 * These carry the plan out, in this order and on locked records. The first only deletes files,
 * so it works on a full disk. Until the second has succeeded, the unit must have the record that
 * keeps the VM from starting (vm/job/record.h).
 */
int snapshot_give_up(const struct snapshot_revert *plan, struct vt_fail *fail);
int snapshot_revert(struct records *r, const struct snapshot_revert *plan, struct vt_fail *fail);

#endif
