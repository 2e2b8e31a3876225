// SPDX-License-Identifier: GPL-2.0-or-later
#include "path/withhold.h"

#include <fcntl.h>

#include "path/resync/internal.h"
#include "path/space.h"

bool vd_withholds(const struct vd_path *path)
{
	const struct vd_sync *sync = path->sync;
	return sync && sync->phase <= VD_PHASE_NAMED && !sync->taken && path->gate == VD_SOLO;
}

static bool grows(const struct vd_op *op)
{
	struct stat st;
	if (op->frame == VF_ZERO && op->zero_mode & FALLOC_FL_KEEP_SIZE)
		return false;
	return vs_stat(op->inode, &st) < 0 || op->offset + op->length > (uint64_t)st.st_size;
}

bool vd_withhold(struct vd_op *op)
{
	struct vd_path *path = op->path;
	if (!op->guest || !vd_is_content(op) || !vd_withholds(path))
		return false;
	if (op->frame == VF_FLUSH)
		return true;
	/* Sizes are in the tree, which may have been read before, and so are the files that will be
	 * compared. */
	op->unseen = op->inode->id >= path->sync->first_new || grows(op);
	op->withheld = true;
	path->withheld++;
	return true;
}

/* What was read before such a write ended would say that both hosts have the same. */
static void compare_when_done(struct vd_path *path)
{
	const struct vd_sync *sync = path->sync;
	if (sync && sync->taken && sync->phase == VD_PHASE_NAMED && path->withheld == 0)
		vd_named_end(path);
}

void vd_withheld_done(struct vd_op *op)
{
	struct vd_path *path = op->path;
	if (!op->withheld)
		return;
	op->withheld = false;
	path->withheld--;
	if (op->unseen)
		vd_repair(path, op->inode, op->offset, op->length);
	compare_when_done(path);
}

void vd_withheld_repaired(struct vd_path *path, struct vs_inode *inode)
{
	/* The end of the resync looks only at files that are in the tree. */
	if (path->sync && inode->id >= path->sync->first_new && vd_window_room(path, 0))
		vd_space_keep(path, inode);
	if (inode->opens == 0)
		vd_note_times(path, inode);
}

void vd_withhold_no_more(struct vd_path *path)
{
	path->sync->taken = true;
	compare_when_done(path);
}
