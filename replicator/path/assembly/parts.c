// SPDX-License-Identifier: GPL-2.0-or-later
/* Who hears the events of the pipeline. Where several do, the order is here. */
#include "path/assembly/parts.h"

#include "path/changes/marks.h"
#include "path/fuse/front.h"
#include "path/resync/older_copy.h"
#include "path/stream/frames.h"

static void written(struct vd_op *op)
{
	vd_changes_made(op);
	vd_withheld_done(op);
}

static void ends(struct vd_op *op)
{
	vd_repair_if_unequal(op);
	vd_sent_op_ends(op);
	vd_changes_end(op);
}

static const struct vd_hooks hooks = {
    .starts = vd_changes_before,
    .overwrites = vd_old_first,
    .written = written,
    .unfinished = vd_changes_due,
    .answer = vd_answer,
    .ends = ends,
    .quiet = vd_sync_try_tree,
    .releases = vd_note_gone,
};

int vd_parts_open(struct vd_path *path)
{
	int rc = vd_pipeline_open(path, &hooks);
	if (rc >= 0)
		rc = vd_stream_open(path, vd_resync_frame);
	return rc < 0 ? rc : vd_resync_open(path);
}

void vd_parts_stop(struct vd_path *path)
{
	vd_defer_stop(path);
	vd_resync_stop_timers(path);
}

void vd_parts_free(struct vd_path *path)
{
	vd_resync_free(path);
	vd_stream_free(path);
	vd_pipeline_free(path);
}
