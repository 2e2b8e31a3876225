// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Records the stages of a resync on both hosts, so that an interrupted resync continues where it
 * was (core/stage.h; the rules are in docs/internals/RESYNC.md).
 */
#include <errno.h>
#include <sys/statvfs.h>

#include "mirror/path/changes/internal.h"
#include "mirror/store/map.h"

/* The limit between two stages. With more records, everything is dirty. */
#define RECEIVED_RECORDS 65536u

static struct stages *stages_of(const struct data_path *path)
{
	return changes_map(path) ? &path->changes->stages : NULL;
}

/* Sets whether a worker that finds the map's file, as it is written next, must assume a crash. */
static void set_crashed(struct data_path *path, bool crashed)
{
	struct core_stage_note stage = store_map_stage(changes_map(path));
	stage.crashed = crashed;
	store_map_set_stage(changes_map(path), stage);
}

void stages_begin(struct data_path *path, bool source)
{
	struct stages *s = stages_of(path);
	if (!s)
		return;
	s->receives = !source;
	set_crashed(path, true);
}

void stages_rest(struct data_path *path)
{
	const struct stages *s = stages_of(path);
	if (!s || s->receives || s->forgets || !store_map_stage(changes_map(path)).crashed)
		return;
	set_crashed(path, false);
	changes_write(path);
}

void stages_free(struct stages *s)
{
	store_map_free(s->received[0]);
	store_map_free(s->received[1]);
	*s = (struct stages){};
}

/* ---- the target ---- */

void stage_receives(struct data_path *path, uint64_t file, uint64_t start, uint64_t end)
{
	struct stages *s = &path->changes->stages;
	if (!s->received[0])
		s->received[0] = store_map_new(0, 0, RECEIVED_RECORDS);
	if (s->received[0])
		store_map_add_exact(s->received[0], file, start, end);
	else
		s->forgets = 2;
}

static void mark_too(void *ctx, uint64_t ino, uint64_t start, uint64_t end)
{
	store_map_add_exact(ctx, ino, start, end);
}

static void mark_received(struct data_path *path, struct stages *s)
{
	for (int i = 0; i < 2; i++) {
		if (s->received[i])
			store_map_each(s->received[i], mark_too, changes_map(path));
		store_map_free(s->received[i]);
		s->received[i] = NULL;
	}
}

uint64_t stage_note(struct data_path *path)
{
	struct stages *s = stages_of(path);
	if (!s)
		return 0;
	mark_received(path, s);
	return store_map_stage(changes_map(path)).id | (s->forgets ? FRAME_CRASHED : 0);
}

void stages_close(struct data_path *path)
{
	struct stages *s = stages_of(path);
	if (!s || !s->receives)
		return;
	mark_received(path, s);
	set_crashed(path, s->forgets);
}

static bool has_room(const struct data_path *path)
{
	const struct changes *c = path->changes;
	struct statvfs fs;
	return c->fd >= 0 || fstatvfs(c->dir, &fs) < 0 || fs.f_blocks == 0 ||
	       (uint64_t)fs.f_bavail * fs.f_frsize > 2 * store_map_size(changes_map(path));
}

static void when_recorded(struct path_op *flush)
{
	struct data_path *path = flush->path;
	if (flush->gen == path->gen && !changes_stored(path, flush->ticket))
		changes_wait(flush);
	else
		flush->rw_done(flush, 0);
}

/*
 * The source's disk has all that this host has marked dirty. But it got the new id some time ago,
 * and a copy of it from then lacks what was sent since: so that is remembered for one more stage.
 */
void stage_record(struct path_op *flush, void (*done)(struct path_op *op, int res))
{
	struct data_path *path = flush->path;
	struct stages *s = stages_of(path);
	if (!s || !s->receives || flush->gen != path->gen) {
		done(flush, 0);
		return;
	}
	if (!has_room(path)) { /* the map would end with the attempt */
		done(flush, -ESTALE);
		return;
	}
	store_map_free(s->received[1]);
	s->received[1] = s->received[0];
	s->received[0] = NULL;
	s->forgets -= s->forgets > 0;
	store_map_doubt(changes_map(path));
	store_map_mark(changes_map(path));
	store_map_forget(changes_map(path));
	store_map_set_stage(changes_map(path),
			    (struct core_stage_note){.id = flush->file, .crashed = true});
	flush->ticket = store_map_next_round(changes_map(path));
	flush->rw_done = done;
	flush->start = when_recorded;
	changes_wait(flush);
}

/* ---- the source ---- */

void stage_begin_marks(struct data_path *path)
{
	store_map_mark(changes_map(path));
	path->changes->turn++; /* what waits is marked again when it starts */
	changes_running(path);
}

bool stages_crashed(const struct data_path *path)
{
	return path->changes->stages.forgets > 0;
}

void stage_recorded(struct data_path *path)
{
	path->changes->stages.forgets = 0;
}
