// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Flushes of the whole store, for those that can't name each file that they are about. io_uring has
 * no such call, and it may take seconds: a thread does it, and its answer comes through a pipe. Who
 * asks while one is under way shares it, or the next one.
 */
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdlib.h>
#include <unistd.h>

#include "path/internal.h"

struct job {
	int store, answer;
};

static void *work(void *arg)
{
	struct job *job = arg;
	int res = vs_flush_whole(job->store);
	ssize_t ignored = write(job->answer, &res, sizeof res);
	(void)ignored;
	close(job->store);
	close(job->answer);
	free(job);
	return NULL;
}

/* Returns where the answer will come from, or -errno. */
static int start_thread(struct data_path *path)
{
	pthread_t thread;
	pthread_attr_t attr;
	int ends[2];
	struct job *job = malloc(sizeof *job);
	if (!job)
		return -ENOMEM;
	job->store = vs_whole_fd(path->store);
	if (job->store < 0 || pipe2(ends, O_CLOEXEC) < 0) {
		int rc = job->store < 0 ? job->store : -errno;
		if (job->store >= 0)
			close(job->store);
		free(job);
		return rc;
	}
	job->answer = ends[1];
	pthread_attr_init(&attr);
	pthread_attr_setdetachstate(&attr, PTHREAD_CREATE_DETACHED);
	int err = pthread_create(&thread, &attr, work, job);
	pthread_attr_destroy(&attr);
	if (err == 0)
		return ends[0];
	close(ends[0]);
	close(ends[1]);
	close(job->store);
	free(job);
	return -ENOMEM; /* EAGAIN: too many threads, for the moment */
}

static void begin(struct data_path *path);

static void ended(struct data_path *path, int res)
{
	struct path_op *next, *op = path->pipeline->whole_now;
	path->pipeline->whole_now = NULL;
	vs_whole_end(path->store, res >= 0);
	for (; op; op = next) {
		next = op->queue_next;
		op->rw_done(op, res);
	}
	if (!path->pipeline->whole_now && path->pipeline->whole_next)
		begin(path);
}

static void answered(struct vr_op *io, int res, bool more)
{
	struct path_op *op = (struct path_op *)io;
	(void)more;
	close(op->rw_fd);
	ended(op->path, res == sizeof op->peer_res ? op->peer_res : -EIO);
}

static void begin(struct data_path *path)
{
	struct path_op *op =
	    path->pipeline
		->whole_next; /* the first one has the pipe, the others get the same answer */
	path->pipeline->whole_now = op;
	path->pipeline->whole_next = NULL;
	vs_whole_begin(path->store);
	op->rw_fd = start_thread(path);
	if (op->rw_fd < 0) {
		ended(path, op->rw_fd);
		return;
	}
	struct io_uring_sqe *sqe = vr_sqe(path->ring);
	io_uring_prep_read(sqe, op->rw_fd, &op->peer_res, sizeof op->peer_res, (__u64)-1);
	op->io.done = answered;
	vr_attach(sqe, &op->io);
}

void path_flush_store(struct path_op *op)
{
	struct data_path *path = op->path;
	/* The one under way has begun with all that is not listed any more; what came since is
	 * listed, and the flush that asks here sees to it. Behind the first, which has the pipe. */
	bool joins = path->pipeline->whole_now && !vs_whole_due(path->store);
	struct path_op **list =
	    joins ? &path->pipeline->whole_now->queue_next : &path->pipeline->whole_next;
	op->queue_next = *list;
	*list = op;
	if (!path->pipeline->whole_now)
		begin(path);
}
