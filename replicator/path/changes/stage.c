// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * What both hosts remember of the stages of a resync, so that an interrupted one goes on where it
 * was (core/stage.h; the rules are in docs/RESYNC.md).
 */
#include <errno.h>
#include <sys/statvfs.h>

#include "path/changes/internal.h"
#include "store/map.h"

#define RECEIVED_RECORDS 65536u /* between two stages; more: everything is named */

static struct vd_stages *stages_of(const struct vd_path *path)
{
	return vd_changes_map(path) ? &path->changes->stages : NULL;
}

/* What a worker would have to assume that found the map's file as it is written next. */
static void say_crashed(struct vd_path *path, bool crashed)
{
	struct vc_stage_note stage = vs_map_stage(vd_changes_map(path));
	stage.crashed = crashed;
	vs_map_set_stage(vd_changes_map(path), stage);
}

void vd_stages_begin(struct vd_path *path, bool source)
{
	struct vd_stages *s = stages_of(path);
	if (!s)
		return;
	s->receives = !source;
	say_crashed(path, true);
}

void vd_stages_rest(struct vd_path *path)
{
	const struct vd_stages *s = stages_of(path);
	if (!s || s->receives || s->forgets || !vs_map_stage(vd_changes_map(path)).crashed)
		return;
	say_crashed(path, false);
	vd_changes_write(path);
}

void vd_stages_free(struct vd_stages *s)
{
	vs_map_free(s->received[0]);
	vs_map_free(s->received[1]);
	*s = (struct vd_stages){0};
}

/* ---- the target ---- */

void vd_stage_receives(struct vd_path *path, uint64_t file, uint64_t start, uint64_t end)
{
	struct vd_stages *s = &path->changes->stages;
	if (!s->received[0])
		s->received[0] = vs_map_new(0, 0, RECEIVED_RECORDS);
	if (s->received[0])
		vs_map_add_exact(s->received[0], file, start, end);
	else
		s->forgets = 2;
}

static void name_too(void *ctx, uint64_t ino, uint64_t start, uint64_t end)
{
	vs_map_add_exact(ctx, ino, start, end);
}

static void name_received(struct vd_path *path, struct vd_stages *s)
{
	for (int i = 0; i < 2; i++) {
		if (s->received[i])
			vs_map_each(s->received[i], name_too, vd_changes_map(path));
		vs_map_free(s->received[i]);
		s->received[i] = NULL;
	}
}

uint64_t vd_stage_note(struct vd_path *path)
{
	struct vd_stages *s = stages_of(path);
	if (!s)
		return 0;
	name_received(path, s);
	return vs_map_stage(vd_changes_map(path)).id | (s->forgets ? VF_CRASHED : 0);
}

void vd_stages_close(struct vd_path *path)
{
	struct vd_stages *s = stages_of(path);
	if (!s || !s->receives)
		return;
	name_received(path, s);
	say_crashed(path, s->forgets);
}

static bool has_room(const struct vd_path *path)
{
	const struct vd_changes *c = path->changes;
	struct statvfs fs;
	return c->fd >= 0 || fstatvfs(c->dir, &fs) < 0 || fs.f_blocks == 0 ||
	       (uint64_t)fs.f_bavail * fs.f_frsize > 2 * vs_map_size(vd_changes_map(path));
}

static void when_recorded(struct vd_op *flush)
{
	struct vd_path *path = flush->path;
	if (flush->gen == path->gen && !vd_changes_stored(path, flush->ticket))
		vd_changes_wait(flush);
	else
		flush->rw_done(flush, 0);
}

/*
 * The source's disk names all that this host has named. But it got the new id some time ago, and a
 * copy of it from then lacks what was sent since: so that is remembered for one more stage.
 */
void vd_stage_record(struct vd_op *flush, void (*done)(struct vd_op *op, int res))
{
	struct vd_path *path = flush->path;
	struct vd_stages *s = stages_of(path);
	if (!s || !s->receives || flush->gen != path->gen) {
		done(flush, 0);
		return;
	}
	if (!has_room(path)) { /* the map would end with the attempt */
		done(flush, -ESTALE);
		return;
	}
	vs_map_free(s->received[1]);
	s->received[1] = s->received[0];
	s->received[0] = NULL;
	s->forgets -= s->forgets > 0;
	vs_map_doubt(vd_changes_map(path));
	vs_map_mark(vd_changes_map(path));
	vs_map_forget(vd_changes_map(path));
	vs_map_set_stage(vd_changes_map(path),
			 (struct vc_stage_note){.id = flush->file, .crashed = true});
	flush->ticket = vs_map_next_round(vd_changes_map(path));
	flush->rw_done = done;
	flush->start = when_recorded;
	vd_changes_wait(flush);
}

/* ---- the source ---- */

void vd_changes_mark(struct vd_path *path)
{
	vs_map_mark(vd_changes_map(path));
	path->changes->turn++; /* what waits is named again when it starts */
	vd_changes_running(path);
}

bool vd_stages_crashed(const struct vd_path *path)
{
	return path->changes->stages.forgets > 0;
}

void vd_stage_recorded(struct vd_path *path)
{
	path->changes->stages.forgets = 0;
}
