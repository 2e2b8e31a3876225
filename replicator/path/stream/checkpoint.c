// SPDX-License-Identifier: GPL-2.0-or-later
/* The source's steps of a checkpoint of the activity logs (changes/checkpoint.c), and their frames.
 */
#include "path/changes/marks.h"
#include "path/stream/internal.h"
#include "wire/logblock.h"

static void installed_there(struct vd_op *op)
{
	struct vd_path *path = op->path;
	struct vd_checkpoint_steps *steps = &path->stream->checkpoint;
	bool lost = vd_is_lost(op) || !vd_checkpoint_counts(path) || path->disk_error;
	int res = op->peer_res;
	vd_op_free(op);
	steps->pending--;
	if (!lost)
		vd_checkpoint_answered(path, steps->id, res);
}

static void flushed(struct vd_path *path, bool good)
{
	struct vd_checkpoint_steps *steps = &path->stream->checkpoint;
	steps->failed |= !good || !vd_checkpoint_counts(path);
	if (--steps->pending > 0 || steps->failed)
		return;
	steps->id = lb_id_of(vt_random_u64());
	vd_checkpoint_ask(path);
	steps->pending = 1;
	if (vd_emit_plain(path, VF_FLUSH, steps->id, NULL, 0, installed_there) < 0)
		steps->pending = 0;
}

static void flushed_here(void *ctx, int res)
{
	flushed(ctx, vd_flush_result(ctx, res) >= 0);
}

static void flushed_there(struct vd_op *op)
{
	struct vd_path *path = op->path;
	bool good = !vd_is_lost(op) && op->peer_res >= 0;
	vd_op_free(op);
	flushed(path, good);
}

void vd_changes_look(struct vd_path *path, uint64_t now_ns)
{
	struct vd_checkpoint_steps *steps = &path->stream->checkpoint;
	bool live = vd_stream_live(path) && !path->disk_error && path->gate == VD_PAIR &&
		    vd_window_room(path, VD_WINDOW_KEEP);
	if (!live || steps->pending > 0 || !vd_checkpoint_begin(path, now_ns))
		return;
	steps->failed = false;
	steps->pending = 2;
	if (vd_emit_plain(path, VF_FLUSH, VF_MARKS_LOG, NULL, 0, flushed_there) < 0)
		flushed(path, false);
	vd_flush(path, flushed_here, path);
}
