// SPDX-License-Identifier: GPL-2.0-or-later
/* The pipeline's memory. Operations of all kinds come from one bounded free list. */
#include <stdlib.h>
#include <string.h>

#include "mirror/path/internal.h"

#define SLAB_OPS 64

static int grow(struct data_path *path)
{
	if (path->pipeline->op_count + SLAB_OPS > PATH_OPS_MAX)
		return -ENOMEM;
	void **slabs =
	    realloc(path->pipeline->slabs, (path->pipeline->slab_count + 1) * sizeof *slabs);
	if (!slabs)
		return -ENOMEM;
	path->pipeline->slabs = slabs;
	struct path_op *ops = calloc(SLAB_OPS, sizeof *ops);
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

struct path_op *path_op_init(struct data_path *path, struct path_op *op)
{
	memset(op, 0, sizeof *op);
	op->path = path;
	op->gen = path->gen;
	path->pipeline->ops_used++;
	return op;
}

struct path_op *path_op_get(struct data_path *path)
{
	if (!path->pipeline->free_ops && grow(path) < 0)
		return NULL;
	struct path_op *op = path->pipeline->free_ops;
	path->pipeline->free_ops = op->queue_next;
	return path_op_init(path, op);
}

void path_op_free(struct path_op *op)
{
	struct data_path *path = op->path;
	lag_ends(op);
	if (op->inode)
		path->hooks->releases(path, op->inode);
	store_unref(op->inode);
	store_unref(op->parent);
	store_unref(op->parent2);
	store_unref(op->made);
	if (op == &path->pipeline->core_flush) {
		path->pipeline->core_flushes = false;
	} else {
		op->queue_next = path->pipeline->free_ops;
		path->pipeline->free_ops = op;
	}
	path->pipeline->ops_used--;
	pool_put(op->buf); /* last: may wake the front, which takes the next operation */
}

bool path_ops_in_use(const struct data_path *path)
{
	return path->pipeline->ops_used > 0;
}

int pipeline_open(struct data_path *path, const struct path_hooks *hooks)
{
	struct pipeline *pipeline = calloc(1, sizeof *pipeline);
	if (!pipeline)
		return -ENOMEM;
	path->pipeline = pipeline;
	path->hooks = hooks;
	pipeline->path = path;
	pipeline->held.tail = &pipeline->held.head;
	pipeline->ready.tail = &pipeline->ready.head;
	pipeline->held_flushes.tail = &pipeline->held_flushes.head;
	pipeline->probing.tail = &pipeline->probing.head;
	TAILQ_INIT(&pipeline->at_disk);
	pipeline->defer_timer.fire = path_report_deferred;
	return range_init(&pipeline->ranges, PATH_RANGES_MAX);
}

void pipeline_free(struct data_path *path)
{
	struct pipeline *pipeline = path->pipeline;
	if (!pipeline)
		return;
	range_free(&pipeline->ranges);
	path_set_ahead(path, VT_SYNC);
	for (uint32_t i = 0; i < pipeline->slab_count; i++)
		free(pipeline->slabs[i]);
	free(pipeline->slabs);
	free(pipeline);
	path->pipeline = NULL;
}
