// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/system/thread.h"

#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdlib.h>
#include <unistd.h>

/* The thread owns its job, because the caller may be gone as soon as the result is written. */
struct job {
	int (*work)(void *arg);
	void *arg;
	int answer;
};

static void *run(void *arg)
{
	struct job *job = arg;
	int res = job->work(job->arg);
	ssize_t ignored = write(job->answer, &res, sizeof res);
	(void)ignored;
	close(job->answer);
	free(job);
	return NULL;
}

/* Starts the thread. Returns the descriptor from which its result can be read, or -1. */
static int start(int (*work)(void *arg), void *arg)
{
	pthread_t id;
	int ends[2];
	struct job *job = malloc(sizeof *job);
	if (!job || pipe2(ends, O_CLOEXEC) < 0) {
		free(job);
		return -1;
	}
	*job = (struct job){.work = work, .arg = arg, .answer = ends[1]};
	if (pthread_create(&id, NULL, run, job) == 0) {
		pthread_detach(id);
		return ends[0];
	}
	close(ends[0]);
	close(ends[1]);
	free(job);
	return -1;
}

static void answered(struct ring_op *op, int res, [[maybe_unused]] bool more)
{
	struct ring_thread *thread = (struct ring_thread *)op;
	if (thread->fd < 0) {
		thread->done(thread, -ENOMEM, false);
		return;
	}
	close(thread->fd);
	thread->done(thread, res == sizeof thread->res ? thread->res : -EIO, true);
}

void ring_thread_run(struct ring *ring, struct ring_thread *thread, int (*work)(void *arg),
		     void *arg)
{
	thread->fd = start(work, arg);
	struct io_uring_sqe *sqe = ring_sqe(ring);
	if (thread->fd < 0)
		io_uring_prep_nop(sqe);
	else
		io_uring_prep_read(sqe, thread->fd, &thread->res, sizeof thread->res, (__u64)-1);
	thread->op.done = answered;
	ring_attach(sqe, &thread->op);
}
