// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Saves old data before it is overwritten. A thread reads, appends and flushes it, in one batch for
 * all operations that have come in the meantime. While it flushes, the kernel already reads for the
 * next batch.
 */
#include "mirror/path/resync/older_copy.h"

#include <errno.h>
#include <fcntl.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "mirror/path/pipeline.h"
#include "mirror/store/undo.h"
#include "protocol/system/thread.h"

#define BATCH_FIRST 64u /* operations that a batch has room for at first */

struct waiter {
	struct path_op *op;
	void (*again)(struct path_op *op, int res);
};

struct batch {
	uint32_t count, cap;
	struct waiter *waiter;
	struct store_undo_range *range;
};

struct older_copy {
	struct ring_thread thread; /* must be first: completions are cast to this struct */
	struct data_path *path;
	struct store_undo *old;
	struct batch batch[2]; /* one is being filled while the thread has the other */
	unsigned filling;
	struct ring_op ahead; /* for all requests to read ahead */
	/* The number of those requests in flight. They use the files of the batch being filled. */
	uint32_t asking;
	bool busy, ending;
};

static void begin(struct older_copy *k);

static void free_older_copy(struct older_copy *k)
{
	for (int i = 0; i < 2; i++) {
		free(k->batch[i].waiter);
		free(k->batch[i].range);
	}
	store_undo_close(k->old);
	free(k);
}

static int make_room(struct batch *b)
{
	uint32_t cap = b->cap ? b->cap * 2 : BATCH_FIRST;
	if (b->count < b->cap)
		return 0;
	struct waiter *waiter = realloc(b->waiter, cap * sizeof *waiter);
	if (!waiter)
		return -ENOMEM;
	b->waiter = waiter;
	struct store_undo_range *range = realloc(b->range, cap * sizeof *range);
	if (!range)
		return -ENOMEM;
	b->range = range;
	b->cap = cap;
	return 0;
}

static int work(void *arg)
{
	struct older_copy *k = arg;
	struct batch *b = &k->batch[1 - k->filling];
	store_undo_keep(k->old, b->range, b->count);
	return 0; /* each range has its own result */
}

static void go_on(struct older_copy *k)
{
	if (k->busy || k->asking > 0)
		return;
	if (k->batch[k->filling].count > 0)
		begin(k);
	else if (k->ending)
		free_older_copy(k);
}

static void kept(struct ring_thread *thread, [[maybe_unused]] int res, bool ran)
{
	struct older_copy *k = (struct older_copy *)thread;
	struct batch *b = &k->batch[1 - k->filling];
	if (!ran)
		work(k);
	uint32_t count = b->count;
	b->count = 0;
	/* The callbacks may bring further operations, which fill the other batch. */
	for (uint32_t i = 0; i < count; i++) {
		const struct store_undo_range *r = &b->range[i];
		if (r->lost_to)
			path_read_failed(k->path, b->waiter[i].op->inode, r->lost_from,
					 r->lost_to - r->lost_from, -EIO, UNREAD_IN_OLDER_COPY);
		b->waiter[i].again(b->waiter[i].op, r->res);
	}
	k->busy = false;
	go_on(k);
}

static void asked(struct ring_op *io, int res, [[maybe_unused]] bool more)
{
	struct older_copy *k =
	    (struct older_copy *)((char *)io - offsetof(struct older_copy, ahead));
	(void)res; /* the thread reads what is missing */
	k->asking--;
	go_on(k);
}

/* The advice goes through the ring, because it blocks if the disk's queue is full. */
static void read_ahead(struct older_copy *k, const struct store_undo_range *r)
{
	uint64_t offset;
	uint32_t length = store_undo_ahead(r, &offset);
	if (length == 0)
		return;
	struct io_uring_sqe *sqe = ring_sqe(k->path->ring);
	io_uring_prep_fadvise(sqe, r->fd, offset, length, POSIX_FADV_WILLNEED);
	k->ahead.done = asked;
	ring_attach(sqe, &k->ahead);
	k->asking++;
}

static void begin(struct older_copy *k)
{
	k->filling = 1 - k->filling;
	k->busy = true;
	k->thread.done = kept;
	ring_thread_run(k->path->ring, &k->thread, work, k);
}

static int open_file(struct store_inode *inode)
{
	char path[STORE_PROC_PATH];
	int fd = store_fd(inode);
	if (fd < 0)
		return fd;
	fd = open(store_proc_path(inode, path), O_RDONLY | O_CLOEXEC);
	return fd < 0 ? -errno : fd;
}

static struct older_copy *older_copy_of(const struct data_path *path)
{
	return path->role == STREAM_TARGET ? store_older_owner(path->store) : NULL;
}

bool older_copy_saves(struct path_op *op, bool zeroes, void (*again)(struct path_op *op, int res))
{
	struct older_copy *k = older_copy_of(op->path);
	if (!k || op->length == 0 || store_undo_has(k->old, op->inode->ino, op->offset, op->length))
		return false;
	struct batch *b = &k->batch[k->filling];
	int fd = make_room(b);
	if (fd == 0)
		fd = open_file(op->inode);
	if (fd < 0) {
		again(op, fd);
		return true;
	}
	b->waiter[b->count] = (struct waiter){.op = op, .again = again};
	b->range[b->count++] = (struct store_undo_range){.inode = op->inode->ino,
							 .offset = op->offset,
							 .length = op->length,
							 .fd = fd,
							 .zeroes = zeroes};
	/*
	 * The guest's writes get no read-ahead, because they often go where all is saved already.
	 */
	if (k->busy && op->frame == FRAME_COPY)
		read_ahead(k, &b->range[b->count - 1]);
	go_on(k);
	return true;
}

/*
 * Saves the tail that the store is about to cut off. This can be done synchronously, because a
 * large tail was freed before, in pieces.
 */
static int shrinks(void *ctx, struct store_inode *inode, uint64_t size, uint64_t old_size)
{
	struct older_copy *k = ctx;
	struct store_undo_range r = {.inode = inode->ino,
				     .offset = size,
				     .length = old_size - size,
				     .zeroes = true};
	if (!older_copy_of(k->path) || store_undo_has(k->old, r.inode, r.offset, r.length))
		return 0;
	r.fd = open_file(inode);
	if (r.fd < 0)
		return r.fd;
	store_undo_keep(k->old, &r, 1);
	return r.res;
}

void older_copy_begin(struct data_path *path, const char *store)
{
	if (store_older_owner(path->store))
		return;
	struct older_copy *k = calloc(1, sizeof *k);
	int rc = -ENOMEM;
	if (k)
		rc = store_undo_open(&k->old, store);
	if (rc < 0) {
		free(k);
		path_break_stream(path, "the older copy in %s cannot be kept: %s", store,
				  strerror(-rc));
		return;
	}
	k->path = path;
	store_set_older_owner(path->store, k, shrinks);
}

void older_copy_end(struct data_path *path)
{
	struct older_copy *k = store_older_owner(path->store);
	if (!k)
		return;
	store_set_older_owner(path->store, NULL, NULL);
	k->ending = true;
	go_on(k);
}
