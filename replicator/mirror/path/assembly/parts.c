// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Connects the pipeline's hooks to the other parts, and fixes the order in which they are called.
 */
#include "mirror/path/assembly/parts.h"

#include "mirror/path/changes/marks.h"
#include "mirror/path/fuse/front.h"
#include "mirror/path/heal/heal.h"
#include "mirror/path/resync/older_copy.h"
#include "mirror/path/stream/frames.h"
#include "mirror/path/view/views.h"

static bool alters(struct path_op *op, const struct store_inode *file)
{
	return path_defer_for_disk_probe(op) || views_save_tail(op, file);
}

static bool starts(struct path_op *op)
{
	return !alters(op, op->inode) && changes_before(op);
}

static bool overwrites(struct path_op *op, bool zeroes, void (*again)(struct path_op *op, int res))
{
	return views_save(op, zeroes, again) || older_copy_saves(op, zeroes, again);
}

static void written(struct path_op *op)
{
	changes_made(op);
	renames_note(op);
	removals_note(op);
	withheld_done(op);
}

static void ends(struct path_op *op)
{
	repair_if_unequal(op);
	stream_op_ends(op);
	changes_end(op);
}

static const struct path_hooks hooks = {
    .starts = starts,
    .overwrites = overwrites,
    .alters = alters,
    .written = written,
    .unfinished = changes_due,
    .answer = front_answer,
    .ends = ends,
    .quiet = resync_try_tree,
    .releases = stream_note_gone,
};

int data_path_open_parts(struct data_path *path)
{
	int rc = pipeline_open(path, &hooks);
	if (rc >= 0)
		rc = stream_open(path, resync_frame);
	if (rc >= 0)
		rc = heal_open(path, resync_target_has);
	if (rc < 0)
		return rc;
	return resync_open(path);
}

void data_path_stop_parts(struct data_path *path)
{
	path_defer_stop(path);
	early_flush_forget(path);
	resync_stop_timers(path);
}

void data_path_free_parts(struct data_path *path)
{
	resync_free(path);
	heal_free(path);
	stream_free(path);
	pipeline_free(path);
}
