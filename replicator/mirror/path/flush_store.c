// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Flushes the whole store, for flushes that cannot name each of their files. io_uring has no such
 * call, and it may take seconds, so a thread does it. A request that arrives while one is under way
 * shares that one or the next.
 */
#include <stddef.h>
#include <unistd.h>

#include "mirror/path/internal.h"

static int work(void *arg)
{
	const int *store = arg;
	return store_flush_whole(*store);
}

static void begin(struct data_path *path);

static void ended(struct data_path *path, int res)
{
	struct path_op *next, *op = path->pipeline->whole_now;
	path->pipeline->whole_now = NULL;
	store_whole_end(path->store, res >= 0);
	for (; op; op = next) {
		next = op->queue_next;
		op->rw_done(op, res);
	}
	if (!path->pipeline->whole_now && path->pipeline->whole_next)
		begin(path);
}

static void flushed(struct ring_thread *thread, int res, [[maybe_unused]] bool ran)
{
	struct pipeline *pipeline =
	    (struct pipeline *)((char *)thread - offsetof(struct pipeline, whole_thread));
	close(pipeline->whole_now->rw_fd);
	ended(pipeline->path, res);
}

static void begin(struct data_path *path)
{
	struct pipeline *pipeline = path->pipeline;
	/* The first operation holds the descriptor. The others get the same result. */
	struct path_op *op = pipeline->whole_next;
	pipeline->whole_now = op;
	pipeline->whole_next = NULL;
	store_whole_begin(path->store);
	op->rw_fd = store_whole_fd(path->store);
	if (op->rw_fd < 0) {
		ended(path, op->rw_fd);
		return;
	}
	pipeline->whole_thread.done = flushed;
	ring_thread_run(path->ring, &pipeline->whole_thread, work, &op->rw_fd);
}

void path_flush_store(struct path_op *op)
{
	struct data_path *path = op->path;
	/*
	 * If no new flush is due, the running one covers all that the store no longer lists. Later
	 * changes are listed, and the caller flushes them itself. op then joins behind the first
	 * operation, which holds the descriptor.
	 */
	bool joins = path->pipeline->whole_now && !store_whole_due(path->store);
	struct path_op **list =
	    joins ? &path->pipeline->whole_now->queue_next : &path->pipeline->whole_next;
	op->queue_next = *list;
	*list = op;
	if (!path->pipeline->whole_now)
		begin(path);
}
