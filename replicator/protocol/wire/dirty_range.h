/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Payload of FRAME_DIRTY: the ranges of files that a resync has to compare because they are dirty
 * in the target's map of changes. Any number of them, one after the other.
 */
#ifndef VMTWIN_PROTOCOL_WIRE_DIRTY_RANGE_H
#define VMTWIN_PROTOCOL_WIRE_DIRTY_RANGE_H

#include "base/data/buf.h"

#define DIRTY_RANGE_SIZE 24u /* bytes of one encoded range */
#define DIRTY_RANGE_TO_END UINT64_MAX

struct dirty_range {
	uint64_t file;	     /* the file's id in this session; 0: all of every file */
	uint64_t start, end; /* bytes; end may be DIRTY_RANGE_TO_END */
};

/* Appends a range to w, in DIRTY_RANGE_SIZE bytes. */
void dirty_range_put(struct vt_wbuf *w, const struct dirty_range *range);
/* Reads a range from r. Returns 0, or -EBADMSG if it is truncated, empty or otherwise invalid. */
int dirty_range_get(struct dirty_range *range, struct vt_rbuf *r);

#endif
