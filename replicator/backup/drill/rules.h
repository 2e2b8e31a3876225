/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The decisions of a drill. Pure. */
#ifndef VMTWIN_BACKUP_DRILL_RULES_H
#define VMTWIN_BACKUP_DRILL_RULES_H

#include "base/os/space.h"
#include "base/report/outcome.h"
#include "vm/domain/layers.h"

enum drill_use {
	DRILL_LEAVE_OUT, /* the whole disk */
	DRILL_OVERLAY,	 /* the guest's writes go to a new image above it */
	DRILL_READ,
	DRILL_MISSING, /* the VM would not start either */
	DRILL_UNFIT,   /* a drill cannot use it safely */
};
/* What becomes of a layer. One below the top is asked about only if its disk is kept. */
enum drill_use drill_use_of(const struct vt_layer *layer);

struct drill_sight {
	bool has_channel; /* for a guest agent */
	bool answers, runs;
	long waited_s, limit_s;
};
/* False: it is too early to say. Else result, seconds and text are filled. */
bool drill_judge(const struct drill_sight *sight, struct vt_outcome *outcome);

/* The available memory that a guest of that size needs. */
uint64_t drill_needs_kib(uint64_t guest_kib);
/* The overlays may still grow. The VMs' images on the same disk come first. */
bool drill_has_space(const struct vt_space *space);

#endif
