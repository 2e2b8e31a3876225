// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Makes files durable, with one fsync for each inode, all at once through the ring. An inode whose
 * earlier flush is still under way is flushed again, because that flush may have begun before the
 * last write. If more inodes are dirty than the store lists, the whole store is flushed
 * (flush_store.c).
 */
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "mirror/path/internal.h"

/* The most fsyncs in flight for one flush. A unit may have any number of files. */
#define AT_ONCE 256u
/* The limit for background flushes, which the store requests when it has too many files open. */
#define ASIDE 64u
/* The least time between two messages about the same shortage. */
#define LOG_INTERVAL_NS 60000000000u

struct flush_todo {
	uint32_t len, cap, at;
	struct store_inode *inode[]; /* kept */
};

static void flush_one(struct path_op *op, struct store_inode *inode, bool datasync);

static void first_error(struct path_op *op, int res)
{
	/* The kernel reports an error only once, so a temporary shortage must not hide it. */
	if (res < 0 && (op->local_res == 0 || path_is_shortage(op->local_res)))
		op->local_res = res;
}

static void child_done(struct path_op *op)
{
	struct flush_todo *todo = op->todo;
	while (todo && todo->at < todo->len && op->pending <= AT_ONCE) {
		struct store_inode *inode = todo->inode[todo->at++];
		if (inode->in_dirty) /* else it became durable, or lost its name, meanwhile */
			flush_one(op, inode, true);
		op->path->hooks->releases(op->path, inode);
		store_unkeep(inode);
	}
	if (--op->pending > 0)
		return;
	free(todo);
	op->todo = NULL;
	op->rw_done(op, op->local_res);
}

/* Queues inode to be flushed when others are done. Returns false if memory is short. */
static bool flush_later(struct path_op *op, struct store_inode *inode)
{
	struct flush_todo *todo = op->todo;
	if (!todo || todo->len == todo->cap) {
		uint32_t cap = todo ? todo->cap * 2 : 1024;
		todo = realloc(todo, sizeof *todo + cap * sizeof(struct store_inode *));
		if (!todo)
			return false;
		if (!op->todo)
			todo->len = todo->at = 0;
		todo->cap = cap;
		op->todo = todo;
	}
	store_keep(inode);
	todo->inode[todo->len++] = inode;
	return true;
}

static void flush_cqe(struct ring_op *io, int res, [[maybe_unused]] bool more)
{
	struct path_op *child = (struct path_op *)io, *op = child->owner;
	path_disk_on_complete(child);
	store_flush_end(child->inode, child->dirty_flags, res >= 0);
	/*
	 * ENOMEM is no mere shortage here: a write was lost, and the kernel reports that only once.
	 */
	first_error(op, res == -ENOMEM ? -EIO : res);
	path_op_free(child);
	child_done(op);
}

static void flush_one(struct path_op *op, struct store_inode *inode, bool datasync)
{
	int fd = store_data_fd(inode);
	if (fd < 0) {
		first_error(op, fd);
		return;
	}
	struct path_op *child = path_op_get(op->path);
	if (!child) {
		first_error(op, -ENOMEM);
		return;
	}
	child->owner = op;
	child->inode = store_ref(inode);
	child->dirty_flags = store_flush_begin(inode);
	op->pending++;
	struct io_uring_sqe *sqe = ring_sqe(op->path->ring);
	bool only_data = datasync && !(child->dirty_flags & STORE_META);
	io_uring_prep_fsync(sqe, fd, only_data ? IORING_FSYNC_DATASYNC : 0);
	child->io.done = flush_cqe;
	path_disk_on_submit(child, sqe);
}

/* Flushes all directories, or all other inodes, that are dirty now. */
static void flush_list(struct path_op *op, bool dirs)
{
	struct store_inode *next;
	for (struct store_inode *i = store_dirty_first(op->path->store, dirs); i; i = next) {
		next = i->dirty_next;
		if (i == op->inode)
			continue;
		if (op->pending <= AT_ONCE)
			flush_one(op, i, true);
		else if (!flush_later(op, i))
			first_error(op, -ENOMEM);
	}
}

static void whole_flushed(struct path_op *child, int res)
{
	struct path_op *op = child->owner;
	first_error(op, res);
	path_op_free(child);
	child_done(op);
}

static void flush_whole(struct path_op *op)
{
	struct path_op *child = path_op_get(op->path);
	if (!child) {
		first_error(op, -ENOMEM);
		return;
	}
	child->owner = op;
	child->rw_done = whole_flushed;
	op->pending++;
	path_flush_store(child);
}

static void begin(struct path_op *op);

static void begin_again(struct ring_op *io, int res, bool more)
{
	(void)res, (void)more;
	begin((struct path_op *)io);
}

static void log_shortage(struct data_path *path, int res)
{
	uint64_t now = vt_boottime_ns();
	if (path->pipeline->short_ns == 0 || now - path->pipeline->short_ns > LOG_INTERVAL_NS)
		vt_log(VT_WARN, path->unit, "a flush has to wait: %s. It is tried again",
		       strerror(-res));
	path->pipeline->short_ns = now;
}

/*
 * Ends the flush, or retries it after a shortage, which is no fault of the disk. If the shortage
 * lasts, path_disk_overdue or the caller's limit ends the wait.
 */
static void settled(struct path_op *op, int res)
{
	static struct __kernel_timespec soon = {.tv_nsec = 100000000};
	struct data_path *path = op->path;
	if (!path_is_shortage(res) || path->closing) {
		op->flushed(op, res);
		return;
	}
	log_shortage(path, res);
	struct io_uring_sqe *sqe = ring_sqe(path->ring);
	io_uring_prep_timeout(sqe, &soon, 0, 0);
	op->io.done = begin_again;
	ring_attach(sqe, &op->io);
}

static void begin(struct path_op *op)
{
	struct data_path *path = op->path;
	op->rw_done = settled;
	op->local_res = 0;
	op->pending = 1; /* until all are started */
	if (!op->inode && path->undurable) {
		int rc = store_dirty_tree(path->store);
		path->undurable = rc < 0;
		first_error(op, rc);
	}
	if (store_whole_due(path->store) || path->pipeline->whole_now)
		flush_whole(op);
	if (op->inode)
		flush_one(op, op->inode, op->datasync);
	/*
	 * All dirty inodes are flushed, even in a flush of one file. That flush takes the new names
	 * and sizes of all other files to the disk, and these must not be there without their data.
	 */
	flush_list(op, false);
	flush_list(op, true);
	child_done(op);
}

void path_flush_inodes(struct path_op *op, void (*done)(struct path_op *op, int res))
{
	op->flushed = done;
	begin(op);
}

int path_flush_result(const struct data_path *path, int res)
{
	return res >= 0 && path->disk_error ? -path->disk_error : res;
}

static void aside_done(struct path_op *op, int res)
{
	struct data_path *path = op->path;
	path_aside_ends(path);
	if (res < 0)
		path_disk_failed(path, -res, "a flush");
	path_op_free(op);
	path_pump(path); /* start what has waited because too many files were open */
}

void path_flush_aside(void *ctx, struct store_inode *inode)
{
	struct data_path *path = ctx;
	if (path->closing || path->pipeline->asides >= ASIDE)
		return;
	struct path_op *op = path_op_get(path);
	if (!op)
		return;
	path_aside_begins(path);
	op->rw_done = aside_done;
	flush_one(op, inode, true);
	/*
	 * The flush has not started. Nothing else is run from here, because the caller is in the
	 * middle of getting a descriptor.
	 */
	if (op->pending == 0) {
		path->pipeline->asides--;
		path_op_free(op);
	}
}

/* ---- for the core, and for a checkpoint ---- */

static void flushed(struct path_op *op, int res)
{
	struct data_path *path = op->path;
	void (*done)(void *ctx, int res) = op->flush_done;
	void *ctx = op->ctx;
	if (res < 0)
		path_disk_failed(path, -res, "a flush");
	path_op_free(op);
	done(ctx, res < 0 ? res : 0);
}

void path_flush(struct data_path *path, void (*done)(void *ctx, int res), void *ctx)
{
	struct path_op *op;
	if (path->pipeline->core_flushes)
		op = path_op_get(path);
	else
		op = path_op_init(path, &path->pipeline->core_flush);
	if (!op) {
		done(ctx, -ENOMEM);
		return;
	}
	path->pipeline->core_flushes = true;
	op->flush_done = done;
	op->ctx = ctx;
	if (path->owed > 0)
		path_queue_push(&path->pipeline->held_flushes, op);
	else
		path_flush_inodes(op, flushed);
}

void path_flush_begin(struct data_path *path)
{
	struct path_op *next, *op = path->owed == 0 ? path->pipeline->held_flushes.head : NULL;
	if (!op)
		return;
	path->pipeline->held_flushes.head = NULL;
	path->pipeline->held_flushes.tail = &path->pipeline->held_flushes.head;
	for (; op; op = next) {
		next = op->queue_next;
		path_flush_inodes(op, flushed);
	}
}
