/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A data path without FUSE, for unit tests: its store is a new directory. */
#ifndef VMTWIN_TESTS_UNIT_MIRROR_PATH_DATA_PATH_H
#define VMTWIN_TESTS_UNIT_MIRROR_PATH_DATA_PATH_H

#include "tests/unit/unit.h"

#include <stdlib.h>
#include <unistd.h>

#include "mirror/path/assembly/parts.h"
#include "mirror/path/changes/internal.h"
#include "mirror/path/fuse/internal.h"
#include "mirror/path/internal.h"
#include "mirror/path/resync/internal.h"
#include "mirror/path/stream/internal.h"

/* home: for mkdtemp. Without a ring of the caller's, it gets one, and that many buffers. */
static inline int path_begin(struct data_path *path, char *home, uint32_t buffers)
{
	struct vt_fail fail = {};
	if (!path->ring && ring_open(&path->ring, 64) < 0)
		return -1;
	if (!path->pool)
		path->pool = pool_create(buffers);
	if (!path->pool || !mkdtemp(home) || data_path_open_parts(path) < 0)
		return -1;
	return store_open(&path->store, "vm1", home, &fail);
}

/* Its stream has ended, and home is empty. Ring and buffers stay. */
static inline int path_end(struct data_path *path, const char *home)
{
	for (int dirs = 0; dirs < 2; dirs++)
		while (store_dirty_first(path->store, dirs))
			store_clean(store_dirty_first(path->store, dirs));
	store_close(path->store);
	data_path_stop_parts(path);
	data_path_free_parts(path);
	return rmdir(home);
}

/* The same, with a ring and buffers of its own. */
static inline int path_end_all(struct data_path *path, const char *home)
{
	int rc = path_end(path, home);
	ring_close(path->ring);
	pool_destroy(path->pool);
	return rc;
}

#endif
