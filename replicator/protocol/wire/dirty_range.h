/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Payload of VF_DIRTY: the ranges of files that a resync has to compare because they are dirty in
 * the target's map of changes. Any number of them, one after the other.
 */
#ifndef VMTWIN_PROTOCOL_WIRE_DIRTY_RANGE_H
#define VMTWIN_PROTOCOL_WIRE_DIRTY_RANGE_H

#include "base/data/buf.h"

#define DIRTY_RANGE_SIZE 24u /* bytes of one */
#define DIRTY_RANGE_TO_END UINT64_MAX

struct dirty_range {
	uint64_t file;	     /* the session's id of it; 0: every file, and all that is in it */
	uint64_t start, end; /* bytes; end may be DIRTY_RANGE_TO_END */
};

void dirty_range_put(struct vt_wbuf *w, const struct dirty_range *range);
/* 0 or -EBADMSG: cut short, or no range. */
int dirty_range_get(struct dirty_range *range, struct vt_rbuf *r);

#endif
