/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A data path without FUSE, for unit tests: its store is a new directory. */
#ifndef VMTWIN_TESTS_DATA_PATH_H
#define VMTWIN_TESTS_DATA_PATH_H

#include "tests/unit/unit.h"

#include <stdlib.h>
#include <unistd.h>

#include "path/pipeline.h"

/* home: for mkdtemp. Without a ring of the caller's, it gets one, and that many buffers. */
static inline int path_begin(struct vd_path *path, char *home, uint32_t buffers)
{
	struct vt_fail fail = {0};
	path->next_seq = path->oldest_seq = path->next_id = 1;
	path->gated.tail = &path->gated.head;
	path->open.tail = &path->open.head;
	path->copies.tail = &path->copies.head;
	path->held_flushes.tail = &path->held_flushes.head;
	if (!path->ring && vr_open(&path->ring, 64) < 0)
		return -1;
	if (!path->pool)
		path->pool = vp_create(buffers);
	if (!path->pool || !mkdtemp(home) || rg_init(&path->ranges, VD_RANGES_MAX) < 0)
		return -1;
	return vs_open(&path->store, "vm1", home, &fail);
}

/* Its stream has ended, and home is empty. Ring and buffers stay. */
static inline int path_end(struct vd_path *path, const char *home)
{
	for (int dirs = 0; dirs < 2; dirs++)
		while (vs_dirty_first(path->store, dirs))
			vs_clean(vs_dirty_first(path->store, dirs));
	vs_close(path->store);
	rg_free(&path->ranges);
	for (uint32_t i = 0; i < path->slab_count; i++)
		free(path->slabs[i]);
	free(path->slabs);
	return rmdir(home);
}

/* The same, with a ring and buffers of its own. */
static inline int path_end_all(struct vd_path *path, const char *home)
{
	int rc = path_end(path, home);
	vr_close(path->ring);
	vp_destroy(path->pool);
	return rc;
}

#endif
