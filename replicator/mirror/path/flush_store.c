// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Flushes of the whole store, for those that can't name each file that they are about. io_uring has
 * no such call, and it may take seconds: a thread does it. Who asks while one is under way shares
 * it, or the next one.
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

static void flushed(struct ring_thread *thread, int res, bool ran)
{
	struct pipeline *pipeline =
	    (struct pipeline *)((char *)thread - offsetof(struct pipeline, whole_thread));
	(void)ran;
	close(pipeline->whole_now->rw_fd);
	ended(pipeline->path, res);
}

static void begin(struct data_path *path)
{
	struct pipeline *pipeline = path->pipeline;
	/* The first one has the descriptor, the others get the same answer. */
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
	/* The one under way has begun with all that is not listed any more; what came since is
	 * listed, and the flush that asks here sees to it. Behind the first, which has the
	 * descriptor. */
	bool joins = path->pipeline->whole_now && !store_whole_due(path->store);
	struct path_op **list =
	    joins ? &path->pipeline->whole_now->queue_next : &path->pipeline->whole_next;
	op->queue_next = *list;
	*list = op;
	if (!path->pipeline->whole_now)
		begin(path);
}
