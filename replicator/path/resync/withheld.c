// SPDX-License-Identifier: GPL-2.0-or-later
/* What follows for a resync from the writes that were withheld from its target (path/withhold.h).
 */
#include "path/resync/internal.h"
#include "path/withhold.h"

/* What was read before such a write ended would say that both hosts have the same. */
static void compare_when_done(struct vd_path *path)
{
	if (path->phase == VD_PHASE_TAKEN && path->withheld == 0)
		vd_named_end(path);
}

void vd_withheld_done(struct vd_op *op)
{
	if (!vd_is_withheld(op))
		return;
	if (op->life.peer == PEER_UNSEEN)
		vd_repair(op->path, op->inode, op->offset, op->length);
	compare_when_done(op->path);
}

void vd_withheld_repaired(struct vd_path *path, struct vs_inode *inode)
{
	/* The end of the resync looks only at files that are in the tree. */
	if (vd_sync_running(path) && inode->id >= path->first_new && vd_window_room(path, 0))
		vd_space_keep(path, inode);
	if (inode->opens == 0)
		vd_note_times(path, inode);
}

void vd_withhold_no_more(struct vd_path *path)
{
	path->phase = VD_PHASE_TAKEN;
	compare_when_done(path);
}
