/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The decisions of a drill, as pure functions. */
#ifndef VMTWIN_BACKUP_DRILL_RULES_H
#define VMTWIN_BACKUP_DRILL_RULES_H

#include "base/files/space.h"
#include "base/marks/outcome.h"
#include "vm/disks/layers.h"

enum drill_use {
	DRILL_LEAVE_OUT, /* the whole disk is left out of the drill */
	DRILL_OVERLAY,	 /* the guest's writes go to a new image above it */
	DRILL_READ,
	DRILL_MISSING, /* the VM would not start either */
	DRILL_UNFIT,   /* a drill cannot use it safely */
};
/*
 * Returns how a drill treats this layer of a disk's image chain. Call it for a lower layer only if
 * the disk is not left out.
 */
enum drill_use drill_use_of(const struct vt_layer *layer);

struct drill_observation {
	bool has_channel; /* the VM has a channel for a guest agent */
	bool answers, runs;
	long waited_s, limit_s;
};
/*
 * Decides the result of a boot from what has been observed. Returns false if it is too early to
 * say. Otherwise fills result, seconds and text of `outcome`, and returns true.
 */
bool drill_judge(const struct drill_observation *observed, struct vt_outcome *outcome);

/* Returns the available host memory, in KiB, that a drill needs for a guest of guest_kib. */
uint64_t drill_needs_kib(uint64_t guest_kib);
/*
 * Returns true if the disk has enough free space for the overlays to keep growing. It leaves a
 * reserve for the VMs' images on the same disk.
 */
bool drill_has_space(const struct vt_space *space);

#endif
