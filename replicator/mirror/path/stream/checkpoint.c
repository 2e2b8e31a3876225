// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The source's steps of a checkpoint of the activity logs (changes/checkpoint.c), and their frames.
 */
#include "mirror/path/changes/marks.h"
#include "mirror/path/stream/internal.h"
#include "protocol/wire/activity_block.h"

static void installed_there(struct path_op *op)
{
	struct data_path *path = op->path;
	struct checkpoint_steps *steps = &path->stream->checkpoint;
	bool lost = path_is_lost(op) || !checkpoint_counts(path) || path->disk_error;
	int res = op->peer_res;
	path_op_free(op);
	steps->pending--;
	if (!lost)
		checkpoint_answered(path, steps->id, res);
}

static void flushed(struct data_path *path, bool good)
{
	struct checkpoint_steps *steps = &path->stream->checkpoint;
	steps->failed |= !good || !checkpoint_counts(path);
	if (--steps->pending > 0 || steps->failed)
		return;
	steps->id = activity_id_of(vt_random_u64());
	checkpoint_ask(path);
	steps->pending = 1;
	if (stream_emit_plain(path, FRAME_FLUSH, steps->id, NULL, 0, installed_there) < 0)
		steps->pending = 0;
}

static void flushed_here(void *ctx, int res)
{
	flushed(ctx, path_flush_result(ctx, res) >= 0);
}

static void flushed_there(struct path_op *op)
{
	struct data_path *path = op->path;
	bool good = !path_is_lost(op) && op->peer_res >= 0;
	path_op_free(op);
	flushed(path, good);
}

void stream_checkpoint(struct data_path *path, uint64_t now_ns)
{
	struct checkpoint_steps *steps = &path->stream->checkpoint;
	bool live = path_stream_live(path) && !path->disk_error && path->policy == PATH_PAIR &&
		    path_window_room(path, PATH_WINDOW_KEEP);
	if (!live || steps->pending > 0 || !checkpoint_begin(path, now_ns))
		return;
	steps->failed = false;
	steps->pending = 2;
	if (stream_emit_plain(path, FRAME_FLUSH, FRAME_MARKS_LOG, NULL, 0, flushed_there) < 0)
		flushed(path, false);
	path_flush(path, flushed_here, path);
}
