/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What the agent's monitor has found wrong with a VM that it leaves running. Pacemaker records
 * only that the VM is degraded, and keeps the first reason while that lasts. So the agent writes
 * VT_RUN_DIR/UNIT.conditions, and vmtwind passes that on to both hosts.
 */
#ifndef VMTWIN_BASE_READY_CONDITIONS_H
#define VMTWIN_BASE_READY_CONDITIONS_H

#include "base/data/kv.h"
#include "base/version.h"

/* The conditions, worst first. Each comment says what the condition's detail holds. */
enum vt_condition {
	VT_NO_SPACE, /* the directory */
	VT_CRASHED,  /* what it is kept for, and how long */
	VT_UNSAVED,  /* the directory, in which the VM's new images are still to be recorded */
	VT_PAUSED,   /* how: "paused by a user" */
	/* How it sleeps, worded as for VT_PAUSED. */
	VT_ASLEEP,
	VT_UNWATCHED,	     /* the URI at which libvirt does not answer */
	VT_UNMIRRORED,	     /* the disk */
	VT_DIRTY,	     /* the image, which a crash has left dirty */
	VT_DIRTY_FOR_PERSON, /* the same, if vmtwin does not repair it */
	VT_CONDITIONS
};

/* Follows the advice to repair an image with qemu-img. */
#define VT_KEY_FOR_CHECK \
	"An encrypted one needs encrypt.key-secret; see " VT_MANUAL "reference/VM-DETAILS.md"

struct vt_conditions {
	char detail[VT_CONDITIONS][160]; /* "": the condition does not hold */
};

extern const char *const vt_condition_names[VT_CONDITIONS];

/* Sets the condition with this detail, copied as one line. NULL or "" clears the condition. */
void vt_condition_set(struct vt_conditions *c, enum vt_condition which, const char *detail);
/*
 * Adds a key to kv for each condition that holds: vm-paused and so on (docs/internals/CONTROL.md).
 */
void vt_conditions_put(const struct vt_conditions *c, struct vt_kv *kv);
/* Fills in *c from the keys PREFIXvm-paused and so on in kv. A missing key clears its condition. */
void vt_conditions_take(struct vt_conditions *c, const struct vt_kv *kv, const char *prefix);
/*
 * Writes *c to the unit's run file, without blocking. After a failure, readers find no conditions.
 * Does nothing if unit is NULL.
 */
void vt_conditions_save(const struct vt_conditions *c, const char *unit);
/*
 * Reads *c from the unit's run file, without blocking. If that fails, or unit is NULL, no condition
 * is set.
 */
void vt_conditions_load(struct vt_conditions *c, const char *unit);

#endif
