// SPDX-License-Identifier: GPL-2.0-or-later
#include "mirror/path/withhold.h"

#include <fcntl.h>

bool path_withholds(const struct data_path *path)
{
	return (path->phase == RESYNC_TREE || path->phase == RESYNC_TAKING_OVER) &&
	       path->policy == PATH_SOLO;
}

static bool grows(const struct path_op *op)
{
	struct stat st;
	if (op->frame == FRAME_ZERO && op->zero_mode & FALLOC_FL_KEEP_SIZE)
		return false;
	return store_stat(op->inode, &st) < 0 || op->offset + op->length > (uint64_t)st.st_size;
}

bool path_withhold(struct path_op *op)
{
	struct data_path *path = op->path;
	if (!path_is_guest(op) || !path_is_content(op) || !path_withholds(path))
		return false;
	if (op->frame == FRAME_FLUSH)
		return true;
	/*
	 * The tree, which may have been read already, fixes the sizes and the files that are
	 * compared. So the comparison would miss a new or a growing file.
	 */
	bool unseen = op->inode->id >= path->first_new || grows(op);
	path_transition(op, unseen ? WRITE_WITHHELD_UNSEEN : WRITE_WITHHELD);
	path->withheld++;
	return true;
}
