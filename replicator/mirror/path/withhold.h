/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * When a resync begins, guests do not wait for the tree of names. Until the target has it, what
 * they write is done here only, for this host is alone then. The comparison that follows sees it
 * (resync/withheld.c).
 */
#ifndef VMTWIN_MIRROR_PATH_WITHHOLD_H
#define VMTWIN_MIRROR_PATH_WITHHOLD_H

#include "mirror/path/pipeline.h"

/* Is it so now? */
bool path_withholds(const struct data_path *path);
/* What a comparison finds. Pieces of a tail that is cut off belong to the change of the size: the
 * target frees them before it, too. */
static inline bool path_is_content(const struct path_op *op)
{
	return op->frame != VF_META && !op->cuts_tail;
}
/* Asked when op starts. True: it gets no frame. */
bool path_withhold(struct path_op *op);
static inline bool path_is_withheld(const struct path_op *op)
{
	return op->life.peer == PEER_WITHHELD || op->life.peer == PEER_UNSEEN;
}

#endif
