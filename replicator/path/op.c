// SPDX-License-Identifier: GPL-2.0-or-later
/* The pipeline's memory. Operations of all kinds come from one bounded free list. */
#include <stdlib.h>
#include <string.h>

#include "path/internal.h"

#define SLAB_OPS 64

static int grow(struct vd_path *path)
{
	if (path->pipeline->op_count + SLAB_OPS > VD_OPS_MAX)
		return -ENOMEM;
	void **slabs =
	    realloc(path->pipeline->slabs, (path->pipeline->slab_count + 1) * sizeof *slabs);
	if (!slabs)
		return -ENOMEM;
	path->pipeline->slabs = slabs;
	struct vd_op *ops = calloc(SLAB_OPS, sizeof *ops);
	if (!ops)
		return -ENOMEM;
	slabs[path->pipeline->slab_count++] = ops;
	path->pipeline->op_count += SLAB_OPS;
	for (int i = 0; i < SLAB_OPS; i++) {
		ops[i].queue_next = path->pipeline->free_ops;
		path->pipeline->free_ops = &ops[i];
	}
	return 0;
}

struct vd_op *vd_op_init(struct vd_path *path, struct vd_op *op)
{
	memset(op, 0, sizeof *op);
	op->path = path;
	op->gen = path->gen;
	path->pipeline->ops_used++;
	return op;
}

struct vd_op *vd_op_get(struct vd_path *path)
{
	if (!path->pipeline->free_ops && grow(path) < 0)
		return NULL;
	struct vd_op *op = path->pipeline->free_ops;
	path->pipeline->free_ops = op->queue_next;
	return vd_op_init(path, op);
}

void vd_op_free(struct vd_op *op)
{
	struct vd_path *path = op->path;
	vd_lag_ends(op);
	if (op->inode)
		path->hooks->releases(path, op->inode);
	vs_unref(op->inode);
	vs_unref(op->parent);
	vs_unref(op->parent2);
	vs_unref(op->made);
	if (op == &path->pipeline->core_flush) {
		path->pipeline->core_flushes = false;
	} else {
		op->queue_next = path->pipeline->free_ops;
		path->pipeline->free_ops = op;
	}
	path->pipeline->ops_used--;
	vp_put(op->buf); /* last: may wake the front, which takes the next operation */
}

bool vd_ops_in_use(const struct vd_path *path)
{
	return path->pipeline->ops_used > 0;
}

int vd_pipeline_open(struct vd_path *path, const struct vd_hooks *hooks)
{
	struct vd_pipeline *pipeline = calloc(1, sizeof *pipeline);
	if (!pipeline)
		return -ENOMEM;
	path->pipeline = pipeline;
	path->hooks = hooks;
	pipeline->path = path;
	pipeline->held.tail = &pipeline->held.head;
	pipeline->ready.tail = &pipeline->ready.head;
	pipeline->held_flushes.tail = &pipeline->held_flushes.head;
	pipeline->defer_timer.fire = vd_report_deferred;
	return rg_init(&pipeline->ranges, VD_RANGES_MAX);
}

void vd_pipeline_free(struct vd_path *path)
{
	struct vd_pipeline *pipeline = path->pipeline;
	if (!pipeline)
		return;
	rg_free(&pipeline->ranges);
	vd_set_ahead(path, false);
	for (uint32_t i = 0; i < pipeline->slab_count; i++)
		free(pipeline->slabs[i]);
	free(pipeline->slabs);
	free(pipeline);
	path->pipeline = NULL;
}
