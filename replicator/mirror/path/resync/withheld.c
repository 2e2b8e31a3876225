// SPDX-License-Identifier: GPL-2.0-or-later
/* Lets a resync catch up on the writes that were withheld from its target (path/withhold.h). */
#include "mirror/path/resync/internal.h"
#include "mirror/path/withhold.h"

/* A range that is read before a withheld write has ended would wrongly seem equal on both hosts. */
static void compare_when_done(struct data_path *path)
{
	if (path->phase == RESYNC_TAKEN_OVER && path->withheld == 0)
		scope_begin(path);
}

void withheld_done(struct path_op *op)
{
	if (!path_is_withheld(op))
		return;
	if (op->life.peer == PEER_UNSEEN)
		repair_range(op->path, op->inode, op->offset, op->length);
	compare_when_done(op->path);
}

void withheld_repaired(struct data_path *path, struct store_inode *inode)
{
	/* The end of the resync handles only the files that are in the tree. */
	if (path_resyncing(path) && inode->id >= path->first_new && path_window_room(path, 0))
		resync_preallocate(path, inode);
	stream_note_times(path, inode);
}

void withheld_no_more(struct data_path *path)
{
	path->phase = RESYNC_TAKEN_OVER;
	compare_when_done(path);
}
