// SPDX-License-Identifier: GPL-2.0-or-later
/* Creates and frees the state of resync/, starts a resync, and dispatches its frames. */
#include <stdlib.h>

#include "mirror/path/resync/internal.h"

int resync_open(struct data_path *path)
{
	struct resync *resync = calloc(1, sizeof *resync);
	if (!resync)
		return -ENOMEM;
	path->resync = resync;
	resync->path = path;
	resync->copies.tail = &resync->copies.head;
	return 0;
}

void resync_stop_timers(struct data_path *path)
{
	ring_timer_cancel(path->ring, &path->resync->repairs.timer);
	pace_stop(path);
}

void resync_free(struct data_path *path)
{
	free(path->resync);
	path->resync = NULL;
}

void resync_start(struct data_path *path, bool by_map)
{
	path->resync->by_map = by_map;
	/* Mark everything, in case the resync is interrupted before it has compared anything. */
	if (!by_map && changes_map(path))
		store_map_all(changes_map(path));
	resync_try_tree(path);
}

void resync_forget(struct data_path *path)
{
	resync_stop(path);
	repair_forget(path);
}

bool resync_target_lacks(const struct data_path *path)
{
	return path_repairing(path) || path->broken;
}

void resync_frame(struct path_op *op)
{
	if (op->frame == FRAME_HASH) {
		need_compare(op);
		return;
	}
	op->path->resync->tree_op = op;
	ring_again(op->path->ring); /* the idle hook applies the frame */
}
