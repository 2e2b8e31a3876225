/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Withholds the guest's writes from the target at the start of a resync, so that guests need not
 * wait for the tree of names. Until the target has the tree, writes are done on this host only,
 * which is alone at that time. The comparison that follows finds them (resync/withheld.c).
 */
#ifndef VMTWIN_MIRROR_PATH_WITHHOLD_H
#define VMTWIN_MIRROR_PATH_WITHHOLD_H

#include "mirror/path/pipeline.h"

/*
 * Returns true if writes are being withheld: this host is alone, and the resync's target does not
 * have the tree yet.
 */
bool path_withholds(const struct data_path *path);
/*
 * Returns true unless op changes names or attributes, which comparing content would not find. The
 * holes punched for a truncation count as part of the size change: the target also frees them
 * before it.
 */
static inline bool path_is_content(const struct path_op *op)
{
	return op->frame != FRAME_META && !op->cuts_tail;
}
/*
 * Decides, when op starts, whether to withhold it from the target. Returns true if op gets no
 * frame, and records that in the state of a write.
 */
bool path_withhold(struct path_op *op);
/* Returns true if op changes data and was withheld from the target. */
static inline bool path_is_withheld(const struct path_op *op)
{
	return op->life.peer == PEER_WITHHELD || op->life.peer == PEER_UNSEEN;
}

#endif
