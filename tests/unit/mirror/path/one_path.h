/* SPDX-License-Identifier: GPL-2.0-or-later */
/* One data path without mount and link, with a map of changes, and operations that do nothing. */
#ifndef VMTWIN_TESTS_UNIT_MIRROR_PATH_ONE_PATH_H
#define VMTWIN_TESTS_UNIT_MIRROR_PATH_ONE_PATH_H

#include "tests/unit/unit.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "mirror/path/assembly/parts.h"
#include "mirror/path/changes/internal.h"
#include "mirror/path/fuse/internal.h"
#include "mirror/path/internal.h"
#include "mirror/path/resync/internal.h"
#include "mirror/path/stream/internal.h"

#define SINCE 7

static const struct core_durable since = {.standing = CORE_PAIRED, .map_base = SINCE};
static char home[] = "/tmp/vmtwin-test-path-XXXXXX", data[64], meta[64];
static struct data_path path;
static struct store_inode *file;
static unsigned started;

static inline struct store_inode *make(const char *name, mode_t mode)
{
	struct metaop_op op = {.kind = METAOP_CREATE, .mode = mode, .name = name};
	struct store_inode *made;
	assert_int_equal(store_exec(path.store, &op, store_root(path.store), NULL, NULL, &made), 0);
	return made;
}

static inline int setup(void **)
{
	struct vt_fail fail = {};
	struct changes *changes;
	path = (struct data_path){.policy = PATH_SOLO};
	strcpy(home + sizeof home - 7, "XXXXXX");
	if (!mkdtemp(home))
		return -1;
	snprintf(data, sizeof data, "%s/data", home);
	snprintf(meta, sizeof meta, "%s/meta", home);
	if (mkdir(data, 0700) < 0 || mkdir(meta, 0700) < 0 || ring_open(&path.ring, 64) < 0 ||
	    data_path_open_parts(&path) < 0 || store_open(&path.store, "vm1", data, &fail) < 0 ||
	    changes_open(&changes, meta, data, NULL, &fail) < 0)
		return -1;
	changes_attach(&path, changes);
	changes_begin(&path, SINCE);
	file = make("disk", S_IFREG | 0600);
	started = 0;
	return 0;
}

static inline int teardown(void **)
{
	char command[128];
	changes_close(&path, false);
	store_unref(file);
	while (store_dirty_first(path.store, false))
		store_clean(store_dirty_first(path.store, false));
	while (store_dirty_first(path.store, true))
		store_clean(store_dirty_first(path.store, true));
	store_close(path.store);
	data_path_stop_parts(&path);
	data_path_free_parts(&path);
	ring_close(path.ring);
	snprintf(command, sizeof command, "rm -r %s", home);
	return system(command);
}

static inline void start(struct path_op *)
{
	started++;
}

static inline struct path_op *new_op(uint8_t frame, struct store_inode *inode, uint64_t offset,
				     uint64_t length)
{
	struct path_op *op = path_op_get(&path);
	op->frame = frame;
	op->inode = NULL;
	if (inode)
		op->inode = store_ref(inode);
	op->offset = offset;
	op->length = length;
	op->start = start;
	return op;
}

static inline struct path_op *new_meta(struct metaop_op meta_op, struct store_inode *inode)
{
	struct path_op *op = new_op(FRAME_META, inode, 0, 0);
	op->meta = meta_op;
	op->parent = store_ref(store_root(path.store));
	op->parent2 = store_ref(store_root(path.store));
	return op;
}

/* Nobody has asked for it, so nobody is answered. */
static inline void end(struct path_op *op)
{
	if (op->list_next || op->list_prev || path.oldest_op == op) {
		op->life.guest = GUEST_GIVEN_UP;
		path_local_done(op, 0);
	} else {
		path_op_free(op);
	}
}

static inline void until_written(void)
{
	for (uint64_t until = vt_boottime_ns() + 60000000000ull; changes_writing(&path);)
		assert_int_equal(ring_step(path.ring, until), 0);
}

static inline void is_done(void *ctx)
{
	*(bool *)ctx = true;
}

#endif
