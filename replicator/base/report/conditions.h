/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What the agent's monitor has found wrong with a VM that it leaves running. Pacemaker records
 * only that the VM is degraded, and keeps the first reason while that lasts. So the agent writes
 * VT_RUN_DIR/UNIT.conditions, and vmtwind passes that on to both hosts.
 */
#ifndef VMTWIN_BASE_REPORT_CONDITIONS_H
#define VMTWIN_BASE_REPORT_CONDITIONS_H

#include "base/data/kv.h"

/* The worst first, each with its detail. */
enum vt_condition {
	VT_NO_SPACE,   /* the directory */
	VT_CRASHED,    /* what it is kept for, and how long */
	VT_PAUSED,     /* how: "paused by a user" */
	VT_ASLEEP,     /* the same */
	VT_UNWATCHED,  /* the URI at which libvirt does not answer */
	VT_UNMIRRORED, /* the disk */
	VT_CONDITIONS
};

struct vt_conditions {
	char detail[VT_CONDITIONS][160]; /* "": the condition does not hold */
};

extern const char *const vt_condition_names[VT_CONDITIONS];

void vt_condition_set(struct vt_conditions *c, enum vt_condition which, const char *detail);
/* As the keys PREFIXvm-paused and so on (docs/internals/CONTROL.md). */
void vt_conditions_put(const struct vt_conditions *c, struct vt_kv *kv);
void vt_conditions_take(struct vt_conditions *c, const struct vt_kv *kv, const char *prefix);
/* These never block. If they fail, or unit is NULL, there are no conditions. */
void vt_conditions_save(const struct vt_conditions *c, const char *unit);
void vt_conditions_load(struct vt_conditions *c, const char *unit);

#endif
