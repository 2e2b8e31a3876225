// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Keeps the file of the activity log. activity_log_write makes it durable before the waiting writes
 * start.
 */
#include "mirror/path/changes/activity_log.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "protocol/core/activity.h"
#include "mirror/path/changes/internal.h"
#include "mirror/store/activity_file.h"
#include "protocol/wire/activity_block.h"

struct activity_log *activity_log_open(const char *meta_dir, int dir, uint64_t place,
				       uint64_t map_base)
{
	struct vt_fail why = {};
	struct activity_log *l = calloc(1, sizeof *l);
	if (l)
		l->regions = store_activity_new();
	if (!l || !l->regions) {
		free(l);
		return NULL;
	}
	l->meta_dir = meta_dir;
	l->dir = dir;
	l->place = place;
	l->new_fd = -1;
	l->waiting.tail = &l->waiting.head;
	l->fd = store_activity_open(l->regions, meta_dir, place, &why);
	l->open = l->fd >= 0 && core_log_counts(store_activity_base(l->regions), map_base);
	return l;
}

void activity_log_close(struct activity_log *l)
{
	if (!l)
		return;
	if (l->fd >= 0)
		close(l->fd);
	store_activity_free(l->regions);
	free(l);
}

/* ---- waiting operations ---- */

static void go_on(struct activity_log *l)
{
	struct data_path *path = l->path;
	struct path_queue q = l->waiting;
	bool due = l->due;
	l->waiting = (struct path_queue){.tail = &l->waiting.head};
	for (struct path_op *next, *op = q.head; op; op = next) {
		next = op->queue_next;
		path_queue_ready(op);
	}
	l->due = false; /* an operation that was marked too late for this round sets it again */
	if (due)
		path_finish_all(path);
	else
		path_pump(path);
}

static void begun(struct activity_log *l)
{
	void (*done)(void *ctx) = l->begun;
	l->begun = NULL;
	if (done)
		done(l->begun_ctx);
}

void activity_log_wait(struct path_op *op)
{
	struct activity_log *l = changes_activity_log(op->path);
	path_queue_push(&l->waiting, op);
	activity_log_write(l);
}

bool activity_log_touch(struct data_path *path, uint64_t ino, uint64_t start, uint64_t end)
{
	struct activity_log *l = changes_activity_log(path);
	/*
	 * After the pair has ended, the writes that this host owes still belong to it (mode semi).
	 */
	if (!l || !l->open || (!l->marks && path->owed == 0))
		return true;
	return store_activity_touch(l->regions, ino, start, end) || !l->marks;
}

/* ---- giving the log up ---- */

static void no_file(struct activity_log *l)
{
	/*
	 * The file stays open during a round. A request that has not reached the kernel yet has
	 * only the descriptor's number, which could soon be an image's. end_round() calls this
	 * function again.
	 */
	if (l->fd >= 0 && !l->writing) {
		close(l->fd);
		l->fd = -1;
	}
	l->open = l->marks = false;
	l->next.id = 0;
	checkpoint_stored(l, false);
}

/* What is changed from now on is not marked dirty, so the file must not count any more. */
void activity_log_give_up(struct activity_log *l, int res, const char *why)
{
	struct data_path *path = l->path;
	struct vt_fail fail = {};
	vt_log(res < 0 ? VT_WARN : VT_NOTICE, path->unit,
	       "no activity log is kept until the two hosts pair again: %s%s%s. If this host "
	       "crashes before, the next resynchronisation compares everything",
	       why, res < 0 ? ": " : "", res < 0 ? strerror(-res) : "");
	no_file(l);
	res = store_activity_remove(l->meta_dir, &fail);
	if (res < 0) {
		vt_log(VT_ERR, path->unit, "%s", fail.text);
		path_disk_failed(path, -res, "a change of the activity log");
		/* The old file still counts, so no write may begin. */
		path_set_policy(path, PATH_FAILED);
	}
}

/* ---- the file ---- */

static struct activity_log *activity_log_of(struct ring_op *io)
{
	return (struct activity_log *)((char *)io - offsetof(struct activity_log, io));
}

static void end_round(struct activity_log *l, int res)
{
	struct data_path *path = l->path;
	bool was_new = l->new_fd >= 0;
	l->writing = false;
	path_aside_ends(path);
	if (was_new) {
		if (l->fd >= 0)
			close(l->fd);
		l->fd = l->new_fd;
		l->new_fd = -1;
	}
	if (!l->open)
		no_file(l); /* given up meanwhile */
	else if (res < 0)
		activity_log_give_up(l, res, "it cannot be written");
	else
		store_activity_stored(l->regions);
	if (was_new && res >= 0)
		checkpoint_stored(l, true);
	if ((was_new || res < 0) && !l->flushing && !l->next.id)
		begun(l);
	go_on(l);
	if (l->next.id || l->waiting.head || l->due)
		activity_log_write(l);
}

static void on_renamed(struct ring_op *io, int res, [[maybe_unused]] bool more)
{
	end_round(activity_log_of(io), res);
}

static void on_written(struct ring_op *io, int res, [[maybe_unused]] bool more)
{
	struct activity_log *l = activity_log_of(io);
	if (l->error < 0)
		res = l->error;
	else if (res >= 0 && (size_t)res != l->len)
		res = -ENOSPC; /* a short write */
	/* What was flushed may be lost all the same: see path_flush_result. */
	if (res >= 0 && l->new_fd >= 0)
		res = path_flush_result(l->path, l->open ? 0 : -ECANCELED);
	if (res >= 0 && l->new_fd >= 0)
		res = store_activity_name(l->dir);
	if (res < 0 || l->new_fd < 0) {
		end_round(l, res);
		return;
	}
	struct io_uring_sqe *sqe = ring_sqe(l->path->ring);
	io_uring_prep_fsync(sqe, l->dir, 0);
	l->io.done = on_renamed;
	ring_attach(sqe, &l->io);
}

static void mark_too(void *ctx, uint64_t ino, uint64_t start, uint64_t end)
{
	store_activity_touch(ctx, ino, start, end);
}

/*
 * Starts a new file. It holds what was touched since the checkpoint's flush began, and the ranges
 * in which the hosts are known to differ.
 */
static void renew(struct activity_log *l)
{
	uint64_t place = l->place;
	l->new_fd = store_activity_make(l->dir, &place);
	l->error = l->new_fd < 0 ? l->new_fd : 0;
	store_activity_renew(l->regions, place, l->next.base, l->next.id);
	if (changes_map(l->path))
		store_map_each(changes_map(l->path), mark_too, l->regions);
	l->next.id = 0;
}

void activity_log_write(struct activity_log *l)
{
	struct data_path *path = l->path;
	const uint8_t *bytes;
	uint64_t offset;
	if (l->writing || !l->open)
		return;
	/* Until the next file may begin, the present one takes the marks. */
	bool renews = l->next.id && written_allows_log(path, l->next.id);
	if (!renews && (l->fd < 0 || !store_activity_is_behind(l->regions)))
		return;
	l->error = 0;
	if (renews)
		renew(l);
	l->writing = true;
	path_aside_begins(path);
	bytes = store_activity_gather(l->regions, &l->len, &offset);
	struct io_uring_sqe *sqe = ring_sqe(path->ring);
	/*
	 * The error is reported from the event loop, because the caller is in the middle of its
	 * work.
	 */
	if (l->error < 0) {
		io_uring_prep_nop(sqe);
	} else {
		io_uring_prep_write(sqe, l->new_fd >= 0 ? l->new_fd : l->fd, bytes,
				    (unsigned)l->len, offset);
		sqe->rw_flags = RWF_DSYNC;
	}
	l->io.done = on_written;
	ring_attach(sqe, &l->io);
}

/* ---- eras ---- */

/* Earlier writes are in no activity log, so they had to be flushed before the new one begins. */
static void flushed(struct path_op *op, int res)
{
	struct data_path *path = op->path;
	struct activity_log *l = changes_activity_log(path);
	l->next.base = op->offset;
	path_op_free(op);
	l->flushing = false;
	res = path_flush_result(path, res);
	if (res < 0) {
		path_disk_failed(path, -res, "a flush");
		activity_log_give_up(l, res, "a flush failed");
	}
	if (l->marks) {
		l->next.id = activity_id_of(l->next.base); /* the same on both hosts */
		activity_log_write(l);
	} else {
		begun(l);
		go_on(l);
	}
}

void activity_log_begin(struct data_path *path, uint64_t map_base, void (*done)(void *ctx),
			void *ctx)
{
	struct activity_log *l = changes_activity_log(path);
	struct path_op *op = NULL;
	if (l && changes_map(path))
		op = path_op_get(path);
	if (!op) {
		activity_log_forget(path);
		done(ctx);
		return;
	}
	/* Answers to an older checkpoint no longer count. */
	l->checkpoint.gen = l->checkpoint.began_ns = 0;
	l->checkpoint.unfinished = false;
	l->begun = done;
	l->begun_ctx = ctx;
	l->open = l->marks = l->flushing = true;
	store_activity_mark(l->regions);
	changes_touch_all(path);
	op->offset = map_base;
	path_flush_inodes(op, flushed);
}

void activity_log_rest(struct data_path *path)
{
	struct activity_log *l = changes_activity_log(path);
	if (!l || !l->marks)
		return;
	l->marks = false;
	go_on(l);
}

void activity_log_forget(struct data_path *path)
{
	struct activity_log *l = changes_activity_log(path);
	if (!l)
		return;
	activity_log_rest(path);
	l->open = false;
}
