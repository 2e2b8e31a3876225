// SPDX-License-Identifier: GPL-2.0-or-later
/* A preallocated file gets its disk space on the target too. */
#include <fcntl.h>
#include <limits.h>
#include <unistd.h>

#include "path/resync/internal.h"
#include "path/space.h"

static void kept(struct vd_op *op)
{
	struct vd_path *path = op->path;
	char link[VS_PROC_PATH], name[PATH_MAX];
	if (!vd_is_lost(op) && vd_no_space(op->peer_res)) {
		ssize_t n = readlink(vs_proc_path(op->inode, link), name, sizeof name - 1);
		name[n > 0 ? n : 0] = '\0';
		vt_log(VT_WARN, path->unit,
		       "%s is preallocated here, but the other host has too little space to do the "
		       "same. Its copy is complete, but later writes can run out of space there: "
		       "free space on that host",
		       name);
	}
	vd_op_free(op); /* all else is a matter of its file system: the content is there */
}

void vd_space_keep(struct vd_path *path, struct vs_inode *inode)
{
	/* An older release would fill its disk before it finds that there is too little space. */
	uint64_t size = vl_peer_compares(path->link) ? vd_space_all(inode) : 0;
	struct vd_op *op = size ? vd_batch_new(path, inode, 0, size, NULL) : NULL;
	if (!op)
		return;
	op->frame = VF_ZERO;
	/* neither a hole nor a zero range: only space */
	op->zero_mode = FALLOC_FL_KEEP_SIZE | VF_IF_ROOM;
	op->on_ack = kept;
	inode->timed = true; /* it changes the file's time there */
	vd_emit(op);
	if (!op->seq) /* the stream ended under us */
		vd_op_free(op);
}
