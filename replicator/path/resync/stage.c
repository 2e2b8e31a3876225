// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The steps of a stage. Whichever of them a power cut interrupts, the map's file names all that may
 * differ from a target that has one of its ids.
 */
#include <errno.h>
#include <string.h>

#include "path/changes/internal.h"
#include "path/resync/internal.h"
#include "store/map.h"

/* Between two stages, of which each takes a small part of the disks' time. */
#define APART 20u /* times as long as the last one took */
#define APART_MIN_NS 1000000000u
#define APART_MAX_NS 60000000000u

void vd_stage_exchange(struct vd_path *path, uint64_t note)
{
	const struct vc_stage_note theirs = {.id = note & ~(uint64_t)VF_CRASHED,
					     .crashed = note & VF_CRASHED};
	if (!path->changes || !path->changes_file)
		return;
	struct vc_stage_note mine = vs_map_stage(path->changes);
	mine.crashed = path->changes_file->stages.forgets;
	path->sync->stage.theirs = theirs.id;
	if (vc_stages_fit(&mine, &theirs))
		return;
	vt_log(VT_INFO, path->unit, "%s, so everything is compared",
	       mine.crashed && theirs.crashed
		   ? "both hosts crashed during the last resynchronisation"
		   : "the two hosts do not agree on how far the last resynchronisation came");
	vs_map_all(path->changes);
}

static void write_map(struct vd_path *path, enum vd_stage_step step)
{
	path->sync->stage.step = step;
	path->sync->stage.ticket = vs_map_next_round(path->changes);
	vd_changes_write(path);
}

static void write_ids(struct vd_path *path, uint64_t next, enum vd_stage_step step)
{
	const struct vc_stage_note ids = {.id = path->sync->stage.theirs,
					  .next = next,
					  .crashed = true};
	vs_map_set_stage(path->changes, ids);
	write_map(path, step);
}

static void end(struct vd_stage *stage)
{
	uint64_t now = vt_boottime_ns(), apart = (now - stage->began_ns) * APART;
	apart = apart < APART_MIN_NS ? APART_MIN_NS : apart > APART_MAX_NS ? APART_MAX_NS : apart;
	stage->step = VD_STAGE_NONE;
	stage->due_ns = now + apart;
}

static void flushed(struct vd_op *op, int res)
{
	struct vd_path *path = op->path;
	if (res < 0)
		vd_disk_failed(path, -res, "a flush");
	if (op->gen == path->gen && path->sync && res >= 0)
		path->sync->stage.flushes = false;
	vd_op_free(op);
}

static void begin(struct vd_path *path)
{
	struct vd_stage *stage = &path->sync->stage;
	/* Not resumable: a guest's operation was given up, and only the map knows of it. */
	struct vd_op *op = path->resumable && path->repairs_running == 0 ? vd_op_get(path) : NULL;
	if (!op)
		return;
	stage->began_ns = vt_boottime_ns();
	vd_changes_mark(path);
	stage->complete = vd_named_rest(path);
	write_map(path, VD_STAGE_NAMES);
	stage->flushes = true;
	vd_sync_inodes(op, flushed);
}

static void answered(struct vd_op *op)
{
	struct vd_path *path = op->path;
	bool ours = op->gen == path->gen && !op->lost && path->sync && path->changes;
	int res = op->peer_res;
	vd_op_free(op);
	if (ours && res == -ESTALE)
		end(&path->sync->stage);
	else if (ours && res < 0)
		vd_broken(path, "the peer can't make its copy durable: %s", strerror(-res));
	if (!ours || res < 0 || path->broken)
		return;
	path->sync->stage.theirs = path->sync->stage.id;
	write_ids(path, 0, VD_STAGE_RECORDS);
}

static void ask(struct vd_path *path)
{
	struct vd_op *op = vd_window_room(path, 0) ? vd_op_get(path) : NULL;
	if (!op)
		return;
	path->sync->stage.step = VD_STAGE_ASKS;
	op->frame = VF_FLUSH;
	op->file = path->sync->stage.id;
	op->on_ack = answered;
	vd_emit(op);
	if (!op->seq) /* the stream ended under us */
		vd_op_free(op);
}

void vd_stage_step(struct vd_path *path)
{
	struct vd_stage *stage = &path->sync->stage;
	if (!path->changes_file || !vd_changes_kept(path) || stage->flushes ||
	    !vd_changes_stored(path, stage->ticket))
		return;
	switch (stage->step) {
	case VD_STAGE_NONE:
		if (stage->due_ns == 0)
			stage->due_ns = vt_boottime_ns() + APART_MIN_NS;
		if (vt_boottime_ns() >= stage->due_ns)
			begin(path);
		break;
	case VD_STAGE_NAMES:
		stage->id = (vt_random_u64() | 2) & ~(uint64_t)VF_CRASHED;
		write_ids(path, stage->id, VD_STAGE_OFFERS);
		break;
	case VD_STAGE_OFFERS:
		ask(path);
		break;
	case VD_STAGE_ASKS:
		break;
	case VD_STAGE_RECORDS:
		path->changes_file->stages.forgets = 0;
		if (stage->complete)
			vs_map_forget(path->changes);
		vd_changes_write(path);
		end(stage);
		break;
	}
}
