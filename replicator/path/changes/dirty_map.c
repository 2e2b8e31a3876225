// SPDX-License-Identifier: GPL-2.0-or-later
/* The map of changes in memory and in its file, and who waits for that. */
#include "path/changes/changes.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "path/changes/internal.h"
#include "path/changes/activity_log.h"
#include "store/logfile.h"
#include "store/mapfile.h"

struct vd_log *vd_changes_log(const struct vd_path *path)
{
	return path->changes ? path->changes->log : NULL;
}

struct vs_map *vd_changes_map(const struct vd_path *path)
{
	return path->changes ? path->changes->map : NULL;
}

bool vd_changes_kept(const struct vd_path *path)
{
	return vd_changes_map(path) &&
	       !path->disk_error; /* more may be wrong than what was changed */
}

uint32_t vd_changes_turn(const struct vd_path *path)
{
	return vd_changes_map(path) ? path->changes->turn : 0;
}

/* ---- who waits ---- */

void vd_changes_wait(struct vd_op *op)
{
	vd_queue_push(&op->path->changes->waiting, op);
	vd_changes_write(op->path);
}

bool vd_changes_stored(const struct vd_path *path, uint64_t ticket)
{
	return !vd_changes_map(path) || vs_map_stored_to(vd_changes_map(path)) >= ticket;
}

/* Whose ticket has not come yet waits again. */
static void go_on(struct vd_path *path)
{
	struct vd_changes *c = path->changes;
	struct vd_queue q = c->waiting;
	c->waiting = (struct vd_queue){.tail = &c->waiting.head};
	for (struct vd_op *next, *op = q.head; op; op = next) {
		next = op->queue_next;
		vd_wait_none(op);
	}
	void (*done)(void *ctx) = c->done;
	if (done && vd_changes_stored(path, c->done_ticket)) {
		c->done = NULL;
		done(c->done_ctx);
	}
	vd_finish_all(path);
}

/* ---- giving a map up ---- */

static void forget(struct vd_path *path)
{
	struct vd_changes *c = path->changes;
	if (c->writing && !c->left) {
		c->left = vd_changes_map(path);
		c->left_fd = c->fd;
	} else {
		vs_map_free(vd_changes_map(path));
		if (c->fd >= 0)
			close(c->fd);
	}
	c->map = NULL;
	vd_stages_free(&c->stages);
	c->fd = -1;
	c->again = false; /* the next map is in memory only, until somebody goes alone */
}

/* Nothing may be changed unnamed while the file counts. */
static void give_up(struct vd_path *path, int res)
{
	struct vd_changes *c = path->changes;
	struct vt_fail fail = {0};
	vt_log(VT_WARN, path->unit,
	       "the map of changes in %s cannot be written: %s. The next resynchronisation "
	       "compares "
	       "everything",
	       c->meta_dir, strerror(-res));
	forget(path);
	if (vs_map_remove(c->meta_dir, &fail) < 0) {
		vt_log(VT_ERR, path->unit, "%s", fail.text);
		vd_disk_failed(path, -res, "a write of the map of changes");
		vd_set_gate(path, VD_FAILED); /* the old file still counts: nothing may begin */
	}
}

/* ---- the file ---- */

static void next_piece(struct vd_changes *c);

static struct vd_changes *changes_of(struct vr_op *io)
{
	return (struct vd_changes *)((char *)io - offsetof(struct vd_changes, io));
}

static void end_round(struct vd_changes *c)
{
	struct vd_path *path = c->path;
	c->writing = false;
	vd_aside_ends(path);
	go_on(path);
	if (c->again || c->waiting.head || c->done)
		vd_changes_write(path);
}

/* False: this round is over, because of an error or since its map is no more. */
static bool goes_on(struct vd_changes *c, int res)
{
	if (c->left) {
		vs_map_free(c->left);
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

static void on_named(struct vr_op *io, int res, bool more)
{
	struct vd_changes *c = changes_of(io);
	(void)more;
	if (!goes_on(c, res))
		return;
	c->is_new = false;
	vs_map_stored(vd_changes_map(c->path));
	end_round(c);
}

static void sync_fd(struct vd_changes *c, int fd,
		    void (*done)(struct vr_op *io, int res, bool more))
{
	struct io_uring_sqe *sqe = vr_sqe(c->path->ring);
	io_uring_prep_fsync(sqe, fd, fd == c->fd ? IORING_FSYNC_DATASYNC : 0);
	c->io.done = done;
	vr_attach(sqe, &c->io);
}

static void on_synced(struct vr_op *io, int res, bool more)
{
	struct vd_changes *c = changes_of(io);
	if (res >= 0 && c->is_new && !c->left)
		res = vs_map_name(c->dir);
	if (res >= 0 && c->is_new && !c->left)
		sync_fd(c, c->dir, on_named);
	else
		on_named(io, res, more);
}

static void on_written(struct vr_op *io, int res, bool more)
{
	struct vd_changes *c = changes_of(io);
	(void)more;
	if (goes_on(c, res < 0 || (size_t)res == c->len ? res : -EIO))
		next_piece(c);
}

static void on_not_made(struct vr_op *io, int res, bool more)
{
	struct vd_changes *c = changes_of(io);
	(void)res, (void)more;
	goes_on(c, c->error);
}

static void next_piece(struct vd_changes *c)
{
	uint64_t offset = 0;
	c->len = vs_map_gather(vd_changes_map(c->path), c->bytes, sizeof c->bytes, &offset);
	if (c->len == 0) {
		sync_fd(c, c->fd, on_synced);
		return;
	}
	struct io_uring_sqe *sqe = vr_sqe(c->path->ring);
	io_uring_prep_write(sqe, c->fd, c->bytes, (unsigned)c->len, offset);
	c->io.done = on_written;
	vr_attach(sqe, &c->io);
}

void vd_changes_write(struct vd_path *path)
{
	struct vd_changes *c = path->changes;
	c->again = c->writing;
	if (c->writing || !vd_changes_map(path))
		return;
	if (c->fd < 0) {
		c->fd = vs_map_make(vd_changes_map(path), c->dir);
		c->is_new = true;
	}
	c->writing = true;
	vd_aside_begins(path);
	if (c->fd >= 0) {
		next_piece(c);
		return;
	}
	c->error = c->fd; /* told from the loop: who asks is in the middle of something */
	struct io_uring_sqe *sqe = vr_sqe(path->ring);
	io_uring_prep_nop(sqe);
	c->io.done = on_not_made;
	vr_attach(sqe, &c->io);
}

bool vd_changes_writing(const struct vd_path *path)
{
	const struct vd_log *log = vd_changes_log(path);
	return path->changes && (path->changes->writing || (log && log->writing));
}

/* It stays as it is, until a new one takes its place. */
static void leave_file(struct vd_changes *c)
{
	if (c->fd < 0)
		return;
	close(c->fd);
	c->fd = -1;
	vs_map_move(vd_changes_map(c->path), c->place);
}

/* ---- eras ---- */

static void when_stored(struct vd_path *path, uint64_t ticket, void (*done)(void *ctx), void *ctx)
{
	struct vd_changes *c = path->changes;
	if (vd_changes_stored(path, ticket)) {
		done(ctx);
		return;
	}
	c->done = done;
	c->done_ctx = ctx;
	c->done_ticket = ticket;
	vd_changes_write(path);
}

void vd_changes_begin(struct vd_path *path, uint64_t since)
{
	struct vd_changes *c = path->changes;
	if (!c)
		return;
	forget(path);
	vd_log_forget(path);
	c->turn++;
	if (since)
		c->map = vs_map_new(c->place, since, c->records);
}

void vd_changes_log_begin(struct vd_path *path, uint64_t since, void (*done)(void *ctx), void *ctx)
{
	vd_changes_begin(path, since);
	vd_log_begin(path, since, done, ctx);
}

void vd_changes_rebase(struct vd_path *path, uint64_t was, uint64_t since, bool source,
		       void (*done)(void *ctx), void *ctx)
{
	struct vd_changes *c = path->changes;
	if (!vd_changes_map(path) && c) {
		c->turn++;
		c->map = vs_map_new(c->place, since, c->records);
		if (vd_changes_map(path))
			vs_map_all(vd_changes_map(path));
	}
	uint64_t ticket =
	    vd_changes_map(path) ? vs_map_rebase(vd_changes_map(path), was, since) : 0;
	/* A file that is younger than the map's is a stranger (open.c). */
	if (c && !source && !c->writing)
		leave_file(c);
	vd_stages_begin(path, source);
	vd_log_rest(path);
	when_stored(path, source ? ticket : 0, done, ctx);
}

void vd_changes_fold(struct vd_path *path, void (*done)(void *ctx), void *ctx)
{
	vd_changes_running(path);
	vd_log_rest(path);
	when_stored(path, vd_changes_map(path) ? vs_map_next_round(vd_changes_map(path)) : 0, done,
		    ctx);
}

void vd_changes_free(struct vd_path *path)
{
	struct vd_changes *c = path->changes;
	vd_log_close(c->log);
	forget(path);
	close(c->dir);
	free(c);
	path->changes = NULL;
}

/* A target's head says that the rest is complete, so it must not reach the disk before that. */
static int store_at_last(struct vd_changes *c, struct vs_map *map, struct vt_fail *fail)
{
	if (c->fd >= 0 && !c->stages.receives)
		return vs_map_store(map, c->fd);
	leave_file(c);
	return vs_map_create(map, &c->fd, c->meta_dir, fail);
}

void vd_changes_close(struct vd_path *path, bool whole)
{
	struct vd_changes *c = path->changes;
	struct vt_fail fail = {0};
	int rc = 0;
	if (!c)
		return;
	if (vd_changes_map(path) && whole) {
		vd_stages_close(path);
		vs_map_trim(vd_changes_map(path));
		rc = store_at_last(c, vd_changes_map(path), &fail);
	}
	if (rc < 0)
		vt_log(VT_WARN, path->unit,
		       "the map of changes in %s cannot be written: %s. The next resynchronisation "
		       "compares everything",
		       c->meta_dir, strerror(-rc));
	/* On a disk that has failed, more may be wrong than what was changed lately. */
	if (!whole && (vs_log_remove(c->meta_dir, &fail) < 0 ||
		       (c->stages.receives && vs_map_remove(c->meta_dir, &fail) < 0)))
		vt_log(VT_WARN, path->unit, "%s", fail.text);
	vd_changes_free(path);
}
