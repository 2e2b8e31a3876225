// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The steps of a stage. Whichever of them a power cut interrupts, the map's file covers all that
 * may differ from a target that has one of its ids.
 */
#include <errno.h>
#include <string.h>

#include "protocol/core/stage.h"
#include "mirror/path/resync/internal.h"
#include "mirror/store/map.h"

/* The time between two stages is chosen so that they take a small part of the disks' time. */
#define APART 20u /* times as long as the last one took */
#define APART_MIN_NS 1000000000u
#define APART_MAX_NS 60000000000u

void stage_exchange(struct data_path *path, uint64_t note)
{
	const struct core_stage_note theirs = {.id = note & ~(uint64_t)FRAME_CRASHED,
					       .crashed = note & FRAME_CRASHED};
	if (!changes_map(path))
		return;
	struct core_stage_note mine = store_map_stage(changes_map(path));
	mine.crashed = stages_crashed(path);
	path->resync->source->stage.theirs = theirs.id;
	if (core_stages_fit(&mine, &theirs))
		return;
	vt_log(VT_INFO, path->unit, "%s, so everything is compared",
	       mine.crashed && theirs.crashed
		   ? "both hosts crashed during the last resynchronisation"
		   : "the two hosts do not agree on how far the last resynchronisation came");
	store_map_all(changes_map(path));
}

static void write_map(struct data_path *path, enum stage_step step)
{
	path->resync->source->stage.step = step;
	path->resync->source->stage.ticket = store_map_next_round(changes_map(path));
	changes_write(path);
}

static void write_ids(struct data_path *path, uint64_t next, enum stage_step step)
{
	const struct core_stage_note ids = {.id = path->resync->source->stage.theirs,
					    .next = next,
					    .crashed = true};
	store_map_set_stage(changes_map(path), ids);
	write_map(path, step);
}

static void end(struct stage *stage)
{
	uint64_t now = vt_boottime_ns(), apart = (now - stage->began_ns) * APART;
	if (apart < APART_MIN_NS)
		apart = APART_MIN_NS;
	else if (apart > APART_MAX_NS)
		apart = APART_MAX_NS;
	stage->step = STAGE_NONE;
	stage->due_ns = now + apart;
}

static void flushed(struct path_op *op, int res)
{
	struct data_path *path = op->path;
	if (res < 0)
		path_disk_failed(path, -res, "a flush");
	if (op->gen == path->gen && path->resync->source && res >= 0)
		path->resync->source->stage.flushes = false;
	path_op_free(op);
}

static void begin(struct data_path *path)
{
	struct stage *stage = &path->resync->source->stage;
	/*
	 * If the stream is not resumable, a guest's operation was given up, and only the map knows
	 * of it.
	 */
	if (!path->resumable || path->resync->repairs.running > 0)
		return;
	struct path_op *op = path_op_get(path);
	if (!op)
		return;
	stage->began_ns = vt_boottime_ns();
	stage_begin_marks(path);
	repair_mark_dirty(path);
	stage->complete = scope_mark_rest(path);
	write_map(path, STAGE_MARKS);
	stage->flushes = true;
	path_flush_inodes(op, flushed);
}

static void answered(struct path_op *op)
{
	struct data_path *path = op->path;
	bool ours =
	    op->gen == path->gen && !path_is_lost(op) && path->resync->source && changes_map(path);
	int res = op->peer_res;
	path_op_free(op);
	if (ours && res == -ESTALE)
		end(&path->resync->source->stage);
	else if (ours && res < 0)
		path_break_stream(path, "the peer can't make its copy durable: %s", strerror(-res));
	if (!ours || res < 0 || path->broken)
		return;
	path->resync->source->stage.theirs = path->resync->source->stage.id;
	write_ids(path, 0, STAGE_RECORDS);
}

static void ask(struct data_path *path)
{
	if (!path_window_room(path, 0))
		return;
	struct path_op *op = path_op_get(path);
	if (!op)
		return;
	path->resync->source->stage.step = STAGE_ASKS;
	op->frame = FRAME_FLUSH;
	op->file = path->resync->source->stage.id;
	op->on_ack = answered;
	stream_emit(op);
	if (!op->seq) /* the stream has ended meanwhile */
		path_op_free(op);
}

void stage_step(struct data_path *path)
{
	struct stage *stage = &path->resync->source->stage;
	if (!changes_kept(path) || stage->flushes || !changes_stored(path, stage->ticket))
		return;
	switch (stage->step) {
	case STAGE_NONE:
		if (stage->due_ns == 0)
			stage->due_ns = vt_boottime_ns() + APART_MIN_NS;
		if (vt_boottime_ns() >= stage->due_ns)
			begin(path);
		break;
	case STAGE_MARKS:
		stage->id = (vt_random_u64() | 2) & ~(uint64_t)FRAME_CRASHED;
		write_ids(path, stage->id, STAGE_OFFERS);
		break;
	case STAGE_OFFERS:
		ask(path);
		break;
	case STAGE_ASKS:
		break;
	case STAGE_RECORDS:
		stage_recorded(path);
		if (stage->complete)
			store_map_forget(changes_map(path));
		changes_write(path);
		end(stage);
		break;
	}
}
