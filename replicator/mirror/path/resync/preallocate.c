// SPDX-License-Identifier: GPL-2.0-or-later
/* A preallocated file gets its disk space on the target too. */
#include <fcntl.h>
#include <limits.h>
#include <unistd.h>

#include "mirror/path/resync/internal.h"
#include "mirror/path/space.h"

static void kept(struct path_op *op)
{
	struct data_path *path = op->path;
	char link[STORE_PROC_PATH], name[PATH_MAX];
	if (!path_is_lost(op) && path_no_space(op->peer_res)) {
		ssize_t n = readlink(store_proc_path(op->inode, link), name, sizeof name - 1);
		name[n > 0 ? n : 0] = '\0';
		vt_log(VT_WARN, path->unit,
		       "%s is preallocated here, but the other host has too little space to do the "
		       "same. Its copy is complete, but later writes can run out of space there: "
		       "free space on that host",
		       name);
	}
	/* Other errors are limits of the target's file system. The content is there in any case. */
	path_op_free(op);
}

void resync_preallocate(struct data_path *path, struct store_inode *inode)
{
	uint64_t size = space_size_if_allocated(inode);
	if (size == 0)
		return;
	struct path_op *op = batch_new(path, inode, 0, size, NULL);
	if (!op)
		return;
	op->frame = FRAME_ZERO;
	/* neither a hole nor a zero range: only space */
	op->zero_mode = FALLOC_FL_KEEP_SIZE | FRAME_IF_ROOM;
	op->on_ack = kept;
	inode->timed = true; /* this changes the file's time on the target */
	stream_emit(op);
	if (!op->seq) /* the stream has ended meanwhile */
		path_op_free(op);
}
