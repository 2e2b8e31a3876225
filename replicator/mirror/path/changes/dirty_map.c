// SPDX-License-Identifier: GPL-2.0-or-later
/* Keeps the map of changes in memory and in its file, and queues those who wait for the file. */
#include "mirror/path/changes/changes.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "mirror/path/changes/internal.h"
#include "mirror/path/changes/activity_log.h"
#include "mirror/store/activity_file.h"
#include "mirror/store/mapfile.h"

struct activity_log *changes_activity_log(const struct data_path *path)
{
	return path->changes ? path->changes->activity_log : NULL;
}

struct store_map *changes_map(const struct data_path *path)
{
	return path->changes ? path->changes->map : NULL;
}

bool changes_kept(const struct data_path *path)
{
	return changes_map(path) && !path->disk_error; /* more may be wrong than what was changed */
}

uint32_t changes_turn(const struct data_path *path)
{
	return changes_map(path) ? path->changes->turn : 0;
}

/* ---- waiting operations ---- */

void changes_wait(struct path_op *op)
{
	path_queue_push(&op->path->changes->waiting, op);
	changes_write(op->path);
}

bool changes_stored(const struct data_path *path, uint64_t ticket)
{
	return !changes_map(path) || store_map_stored_to(changes_map(path)) >= ticket;
}

/* Restarts the waiting operations. One whose ticket is not on the disk yet waits again. */
static void go_on(struct data_path *path)
{
	struct changes *c = path->changes;
	struct path_queue q = c->waiting;
	c->waiting = (struct path_queue){.tail = &c->waiting.head};
	for (struct path_op *next, *op = q.head; op; op = next) {
		next = op->queue_next;
		path_queue_ready(op);
	}
	void (*done)(void *ctx) = c->done;
	if (done && changes_stored(path, c->done_ticket)) {
		c->done = NULL;
		done(c->done_ctx);
	}
	path_finish_all(path);
}

/* ---- giving a map up ---- */

static void forget(struct data_path *path)
{
	struct changes *c = path->changes;
	store_map_free(c->since_crash);
	c->since_crash = NULL;
	if (c->writing && !c->left) {
		c->left = changes_map(path);
		c->left_fd = c->fd;
	} else {
		store_map_free(changes_map(path));
		if (c->fd >= 0)
			close(c->fd);
	}
	c->map = NULL;
	stages_free(&c->stages);
	c->fd = -1;
	/* The next map stays in memory only, until a host continues alone. */
	c->again = false;
}

/* Nothing may be changed unmarked while the file counts. */
static void give_up(struct data_path *path, int res)
{
	struct changes *c = path->changes;
	struct vt_fail fail = {};
	vt_log(VT_WARN, path->unit,
	       "the map of changes in %s cannot be written: %s. The next resynchronisation "
	       "compares everything",
	       c->meta_dir, strerror(-res));
	forget(path);
	if (store_map_remove(c->meta_dir, &fail) < 0) {
		vt_log(VT_ERR, path->unit, "%s", fail.text);
		path_disk_failed(path, -res, "a write of the map of changes");
		/* The old file still counts, so no write may begin. */
		path_set_policy(path, PATH_FAILED);
	}
}

/* ---- the file ---- */

static void next_piece(struct changes *c);

static struct changes *changes_of(struct ring_op *io)
{
	return (struct changes *)((char *)io - offsetof(struct changes, io));
}

static void end_round(struct changes *c)
{
	struct data_path *path = c->path;
	c->writing = false;
	path_aside_ends(path);
	go_on(path);
	if (c->again || c->waiting.head || c->done)
		changes_write(path);
}

/*
 * Returns true if the round continues. Otherwise ends it, after an error or because its map was
 * given up, and returns false.
 */
static bool goes_on(struct changes *c, int res)
{
	if (c->left) {
		store_map_free(c->left);
		close(c->left_fd);
		c->left = NULL;
	} else if (res < 0) {
		c->writing = false; /* nobody uses the map any more */
		give_up(c->path, res);
		c->writing = true;
	} else {
		return true;
	}
	end_round(c);
	return false;
}

static void on_renamed(struct ring_op *io, int res, [[maybe_unused]] bool more)
{
	struct changes *c = changes_of(io);
	if (!goes_on(c, res))
		return;
	c->is_new = false;
	store_map_stored(changes_map(c->path));
	end_round(c);
}

static void flush_fd(struct changes *c, int fd,
		     void (*done)(struct ring_op *io, int res, bool more))
{
	struct io_uring_sqe *sqe = ring_sqe(c->path->ring);
	io_uring_prep_fsync(sqe, fd, fd == c->fd ? IORING_FSYNC_DATASYNC : 0);
	c->io.done = done;
	ring_attach(sqe, &c->io);
}

static void on_flushed(struct ring_op *io, int res, bool more)
{
	struct changes *c = changes_of(io);
	if (res >= 0 && c->is_new && !c->left)
		res = store_map_name(c->dir);
	if (res >= 0 && c->is_new && !c->left)
		flush_fd(c, c->dir, on_renamed);
	else
		on_renamed(io, res, more);
}

static void on_written(struct ring_op *io, int res, [[maybe_unused]] bool more)
{
	struct changes *c = changes_of(io);
	if (goes_on(c, res < 0 || (size_t)res == c->len ? res : -EIO))
		next_piece(c);
}

static void on_not_made(struct ring_op *io, int res, bool more)
{
	struct changes *c = changes_of(io);
	(void)res, (void)more;
	goes_on(c, c->error);
}

static void next_piece(struct changes *c)
{
	uint64_t offset = 0;
	c->len = store_map_gather(changes_map(c->path), c->bytes, sizeof c->bytes, &offset);
	if (c->len == 0) {
		flush_fd(c, c->fd, on_flushed);
		return;
	}
	struct io_uring_sqe *sqe = ring_sqe(c->path->ring);
	io_uring_prep_write(sqe, c->fd, c->bytes, (unsigned)c->len, offset);
	c->io.done = on_written;
	ring_attach(sqe, &c->io);
}

void changes_write(struct data_path *path)
{
	struct changes *c = path->changes;
	c->again = c->writing;
	if (c->writing || !changes_map(path))
		return;
	if (c->fd < 0) {
		c->fd = store_map_make(changes_map(path), c->dir);
		c->is_new = true;
	}
	c->writing = true;
	path_aside_begins(path);
	if (c->fd >= 0) {
		next_piece(c);
		return;
	}
	/*
	 * The error is reported from the event loop, because the caller is in the middle of its
	 * work.
	 */
	c->error = c->fd;
	struct io_uring_sqe *sqe = ring_sqe(path->ring);
	io_uring_prep_nop(sqe);
	c->io.done = on_not_made;
	ring_attach(sqe, &c->io);
}

bool changes_writing(const struct data_path *path)
{
	const struct activity_log *l = changes_activity_log(path);
	const struct changes *c = path->changes;
	return c && (c->writing || c->written.writing || (l && l->writing));
}

/* Closes the map's file, which stays as it is until a new one takes its place. */
static void leave_file(struct changes *c)
{
	if (c->fd < 0)
		return;
	close(c->fd);
	c->fd = -1;
	store_map_move(changes_map(c->path), c->place);
}

/* ---- eras ---- */

static void when_stored(struct data_path *path, uint64_t ticket, void (*done)(void *ctx), void *ctx)
{
	struct changes *c = path->changes;
	if (changes_stored(path, ticket)) {
		done(ctx);
		return;
	}
	c->done = done;
	c->done_ctx = ctx;
	c->done_ticket = ticket;
	changes_write(path);
}

void changes_begin(struct data_path *path, uint64_t since)
{
	struct changes *c = path->changes;
	if (!c)
		return;
	forget(path);
	activity_log_forget(path);
	c->turn++;
	c->base = since;
	if (since)
		c->map = store_map_new(c->place, since, c->records);
}

void changes_begin_with_activity_log(struct data_path *path, uint64_t since,
				     void (*done)(void *ctx), void *ctx)
{
	renames_forget(path); /* the copies are equal, so no hint is due */
	removals_forget(path);
	changes_begin(path, since);
	activity_log_begin(path, since, done, ctx);
}

void changes_rebase(struct data_path *path, uint64_t was, uint64_t since, bool source,
		    void (*done)(void *ctx), void *ctx)
{
	struct changes *c = path->changes;
	if (c)
		c->base = since;
	if (!changes_map(path) && c) {
		c->turn++;
		c->map = store_map_new(c->place, since, c->records);
		if (changes_map(path))
			store_map_all(changes_map(path));
	}
	uint64_t ticket = 0;
	if (changes_map(path))
		ticket = store_map_rebase(changes_map(path), was, since);
	/* A file that is younger than the map's file counts as put there from outside (open.c). */
	if (c && !source && !c->writing)
		leave_file(c);
	stages_begin(path, source);
	activity_log_rest(path);
	when_stored(path, source ? ticket : 0, done, ctx);
}

void changes_persist_in_flight(struct data_path *path, void (*done)(void *ctx), void *ctx)
{
	changes_running(path);
	activity_log_rest(path);
	uint64_t ticket = 0;
	if (changes_map(path))
		ticket = store_map_next_round(changes_map(path));
	when_stored(path, ticket, done, ctx);
}

void changes_free(struct data_path *path)
{
	struct changes *c = path->changes;
	written_free(path);
	activity_log_close(c->activity_log);
	forget(path);
	close(c->dir);
	free(c);
	path->changes = NULL;
}

/* The header of a target's map says that the rest is complete, so it must reach the disk last. */
static int store_at_last(struct changes *c, struct store_map *map, struct vt_fail *fail)
{
	if (c->fd >= 0 && !c->stages.receives)
		return store_map_store(map, c->fd);
	leave_file(c);
	return store_map_create(map, &c->fd, c->meta_dir, fail);
}

void changes_close(struct data_path *path, bool whole)
{
	struct changes *c = path->changes;
	struct vt_fail fail = {};
	int rc = 0;
	if (!c)
		return;
	if (changes_map(path) && whole) {
		stages_close(path);
		store_map_trim(changes_map(path));
		rc = store_at_last(c, changes_map(path), &fail);
	}
	if (rc < 0)
		vt_log(VT_WARN, path->unit,
		       "the map of changes in %s cannot be written: %s. The next resynchronisation "
		       "compares everything",
		       c->meta_dir, strerror(-rc));
	written_close(path, whole);
	/* On a disk that has failed, more may be wrong than what was changed lately. */
	if (!whole && (store_activity_remove(c->meta_dir, &fail) < 0 ||
		       (c->stages.receives && store_map_remove(c->meta_dir, &fail) < 0)))
		vt_log(VT_WARN, path->unit, "%s", fail.text);
	changes_free(path);
}
