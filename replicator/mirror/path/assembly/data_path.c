// SPDX-License-Identifier: GPL-2.0-or-later
/* Opening and closing the data path, and what it does when the ring is idle. */
#include "mirror/path/assembly/data_path.h"

#include <stdlib.h>
#include <string.h>

#include "mirror/path/assembly/parts.h"
#include "mirror/path/changes/marks.h"
#include "mirror/path/fuse/front.h"
#include "mirror/path/stream/frames.h"
#include "mirror/path/view/views.h"

static void idle(void *ctx)
{
	struct data_path *path = ctx;
	tree_target_step(path);
	stream_send_acks(path);
	resync_step(path);
}

static void closed(struct ring_op *op, int res, bool more)
{
	(void)op, (void)res, (void)more;
}

/* Closes fd in a worker thread of the ring. */
static void end_file(void *ctx, int fd)
{
	static struct ring_op nobody = {.done = closed};
	const struct data_path *path = ctx;
	struct io_uring_sqe *sqe = ring_sqe(path->ring);
	io_uring_prep_close(sqe, fd);
	io_uring_sqe_set_flags(sqe, IOSQE_ASYNC);
	ring_attach(sqe, &nobody);
}

static void free_path(struct data_path *path)
{
	if (path->store)
		store_on_end(path->store, NULL, NULL); /* nobody runs the ring any more */
	store_close(path->store);
	data_path_free_parts(path);
	free(path);
}

static int copy_config(struct data_path *path, const struct data_path_config *config,
		       struct vt_fail *fail)
{
	if (strlen(config->unit) >= sizeof path->unit ||
	    strlen(config->data_dir) >= sizeof path->data_dir ||
	    strlen(config->mount_dir) >= FRONT_MOUNT_DIR_MAX)
		return vt_fail(fail, -ENAMETOOLONG, "unit %.64s: a path is too long; shorten it",
			       config->unit);
	strcpy(path->unit, config->unit);
	strcpy(path->data_dir, config->data_dir);
	return 0;
}

int data_path_open(struct data_path **out, struct ring *ring, struct pool *pool,
		   const struct data_path_config *config, const struct path_events *events,
		   struct vt_fail *fail)
{
	struct data_path *path = calloc(1, sizeof *path);
	if (!path)
		return vt_fail(fail, -ENOMEM, "unit %s: no memory", config->unit);
	path->ring = ring;
	path->pool = pool;
	path->events = *events;
	path->policy = PATH_READONLY;
	path->undurable = true;
	int rc = copy_config(path, config, fail);
	if (rc >= 0 && data_path_open_parts(path) < 0)
		rc = vt_fail(fail, -ENOMEM, "unit %s: no memory", config->unit);
	if (rc >= 0)
		rc = store_open(&path->store, path->unit, path->data_dir, fail);
	if (rc >= 0) {
		store_on_end(path->store, end_file, path);
		store_on_crowd(path->store, path_flush_aside, path);
		rc = front_open(path, config->mount_dir, fail);
	}
	if (rc < 0) {
		free_path(path);
		return rc;
	}
	changes_attach(path, config->changes);
	ring_on_idle(ring, idle, path);
	*out = path;
	return 0;
}

void data_path_progress(const struct data_path *path, struct path_progress *out)
{
	*out = (struct path_progress){.writes = path->writes,
				      .reads = path->reads,
				      .flushes = path->flushes,
				      .sums = path->sums};
	path_held_progress(path, out);
	resync_progress(path, out);
}

/* Operations whose I/O the kernel still has must end before their memory goes. */
#define CLOSE_WAIT_NS 10000000000u

void data_path_close(struct data_path *path)
{
	if (!path)
		return;
	path->closing = true;
	views_end(path, VIEW_STOPS);
	path_set_policy(path, PATH_FAILED);
	data_path_end_stream(path);
	front_close(path);
	uint64_t until = vt_boottime_ns() + CLOSE_WAIT_NS;
	while ((path_ops_in_use(path) || changes_writing(path)) && vt_boottime_ns() < until)
		if (ring_step(path->ring, until) < 0)
			break;
	data_path_stop_parts(path);
	ring_on_idle(path->ring, NULL, path);
	if (path_ops_in_use(path) || changes_writing(path))
		return; /* a disk that never answers: leaking is safe, freeing is not (S7) */
	changes_close(path, !path->disk_error);
	front_destroy(path);
	free_path(path);
}
