// SPDX-License-Identifier: GPL-2.0-or-later
/* The beginning and the end of what resync/ holds. */
#include <stdlib.h>

#include "path/resync/internal.h"

int vd_resync_open(struct vd_path *path)
{
	struct vd_resync *resync = calloc(1, sizeof *resync);
	if (!resync)
		return -ENOMEM;
	path->resync = resync;
	resync->path = path;
	resync->copies.tail = &resync->copies.head;
	return 0;
}

void vd_resync_stop_timers(struct vd_path *path)
{
	vr_timer_cancel(path->ring, &path->resync->repairs.timer);
	vd_pace_stop(path);
}

void vd_resync_free(struct vd_path *path)
{
	free(path->resync);
	path->resync = NULL;
}

void vd_sync_start(struct vd_path *path, bool by_map)
{
	path->resync->by_map = by_map;
	if (!by_map && vd_changes_map(path))
		vs_map_all(
		    vd_changes_map(path)); /* if it is interrupted before it has compared some */
	vd_sync_try_tree(path);
}

void vd_sync_forget(struct vd_path *path)
{
	vd_sync_stop(path);
	vd_repair_forget(path);
}

bool vd_target_lacks(const struct vd_path *path)
{
	return vd_repairing(path) || path->broken;
}

void vd_resync_frame(struct vd_op *op)
{
	if (op->frame == VF_HASH) {
		vd_hash_start(op);
		return;
	}
	op->path->resync->tree_op = op;
	vr_again(op->path->ring); /* the idle hook goes on */
}
