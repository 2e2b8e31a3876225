// SPDX-License-Identifier: GPL-2.0-or-later
#include "path/withhold.h"

#include <fcntl.h>

bool vd_withholds(const struct vd_path *path)
{
	return (path->phase == VD_PHASE_TREE || path->phase == VD_PHASE_NAMED) &&
	       path->gate == VD_SOLO;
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
	if (!vd_is_guest(op) || !vd_is_content(op) || !vd_withholds(path))
		return false;
	if (op->frame == VF_FLUSH)
		return true;
	/* Sizes are in the tree, which may have been read before, and so are the files that will be
	 * compared. */
	bool unseen = op->inode->id >= path->first_new || grows(op);
	vd_take(op, unseen ? WRITE_WITHHELD_UNSEEN : WRITE_WITHHELD);
	path->withheld++;
	return true;
}
