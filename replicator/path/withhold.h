/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * When a resync begins, guests do not wait for the tree of names. Until the target has it, what
 * they write is done here only, for this host is alone then. The comparison that follows sees it.
 */
#ifndef VMTWIN_PATH_WITHHOLD_H
#define VMTWIN_PATH_WITHHOLD_H

#include "path/pipeline.h"

/* Is it so now? */
bool vd_withholds(const struct vd_path *path);
/* What a comparison finds. Pieces of a tail that is cut off belong to the change of the size: the
 * target frees them before it, too. */
static inline bool vd_is_content(const struct vd_op *op)
{
	return op->frame != VF_META && op->reply != VD_REPLY_TAIL;
}
/* Asked when op starts. True: it gets no frame. */
bool vd_withhold(struct vd_op *op);
/* Its local part is done. */
void vd_withheld_done(struct vd_op *op);
/* A repair of inode has ended, perhaps of what was withheld: space and times follow. */
void vd_withheld_repaired(struct vd_path *path, struct vs_inode *inode);
/* The target has the tree: all that starts from now on is sent. */
void vd_withhold_no_more(struct vd_path *path);

#endif
