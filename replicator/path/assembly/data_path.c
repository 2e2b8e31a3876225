// SPDX-License-Identifier: GPL-2.0-or-later
/* Opening and closing the data path, and what it does when the ring is idle. */
#include "path/assembly/data_path.h"

#include <stdlib.h>
#include <string.h>

#include "path/assembly/parts.h"
#include "path/changes/marks.h"
#include "path/fuse/front.h"
#include "path/stream/frames.h"

static void idle(void *ctx)
{
	struct vd_path *path = ctx;
	vd_tree_step(path);
	vd_flush_acks(path);
	vd_sync_step(path);
}

static void closed(struct vr_op *op, int res, bool more)
{
	(void)op, (void)res, (void)more;
}

/* In a thread of the ring's. */
static void end_file(void *ctx, int fd)
{
	static struct vr_op nobody = {.done = closed};
	const struct vd_path *path = ctx;
	struct io_uring_sqe *sqe = vr_sqe(path->ring);
	io_uring_prep_close(sqe, fd);
	io_uring_sqe_set_flags(sqe, IOSQE_ASYNC);
	vr_attach(sqe, &nobody);
}

static void free_path(struct vd_path *path)
{
	if (path->store)
		vs_on_end(path->store, NULL, NULL); /* nobody runs the ring any more */
	vs_close(path->store);
	vd_parts_free(path);
	free(path);
}

static int copy_config(struct vd_path *path, const struct vd_config *config, struct vt_fail *fail)
{
	if (strlen(config->unit) >= sizeof path->unit ||
	    strlen(config->data_dir) >= sizeof path->data_dir ||
	    strlen(config->mount_dir) >= VD_MOUNT_DIR_MAX)
		return vt_fail(fail, -ENAMETOOLONG, "unit %.64s: a path is too long; shorten it",
			       config->unit);
	strcpy(path->unit, config->unit);
	strcpy(path->data_dir, config->data_dir);
	return 0;
}

int vd_open(struct vd_path **out, struct vr_ring *ring, struct vp_pool *pool,
	    const struct vd_config *config, const struct vd_events *events, struct vt_fail *fail)
{
	struct vd_path *path = calloc(1, sizeof *path);
	if (!path)
		return vt_fail(fail, -ENOMEM, "unit %s: no memory", config->unit);
	path->ring = ring;
	path->pool = pool;
	path->events = *events;
	path->gate = VD_READONLY;
	path->undurable = true;
	int rc = copy_config(path, config, fail);
	if (rc >= 0 && vd_parts_open(path) < 0)
		rc = vt_fail(fail, -ENOMEM, "unit %s: no memory", config->unit);
	if (rc >= 0)
		rc = vs_open(&path->store, path->unit, path->data_dir, fail);
	if (rc >= 0) {
		vs_on_end(path->store, end_file, path);
		vs_on_crowd(path->store, vd_flush_aside, path);
		rc = vd_front_open(path, config->mount_dir, fail);
	}
	if (rc < 0) {
		free_path(path);
		return rc;
	}
	vd_changes_attach(path, config->changes);
	vr_on_idle(ring, idle, path);
	*out = path;
	return 0;
}

void vd_progress(const struct vd_path *path, struct vd_progress *out)
{
	*out = (struct vd_progress){.writes = path->writes,
				    .reads = path->reads,
				    .flushes = path->flushes};
	vd_held_progress(path, out);
	vd_resync_progress(path, out);
}

/* Operations whose I/O the kernel still has must end before their memory goes. */
#define CLOSE_WAIT_NS 10000000000u

void vd_close(struct vd_path *path)
{
	if (!path)
		return;
	path->closing = true;
	vd_set_gate(path, VD_FAILED);
	vd_stream_end(path);
	vd_front_close(path);
	uint64_t until = vt_boottime_ns() + CLOSE_WAIT_NS;
	while ((vd_ops_in_use(path) || vd_changes_writing(path)) && vt_boottime_ns() < until)
		if (vr_step(path->ring, until) < 0)
			break;
	vd_parts_stop(path);
	vr_on_idle(path->ring, NULL, path);
	if (vd_ops_in_use(path) || vd_changes_writing(path))
		return; /* a disk that never answers: leaking is safe, freeing is not (S7) */
	vd_changes_close(path, !path->disk_error);
	vd_front_destroy(path);
	free_path(path);
}
