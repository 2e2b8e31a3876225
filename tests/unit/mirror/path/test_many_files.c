// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The data path with many files. Either host takes the tree of a resync in pieces: if the thread
 * did nothing else meanwhile, the link would break each time. And a host without descriptors has no
 * bad disk.
 */
#include "tests/unit/mirror/path/data_path.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <unistd.h>

#include "protocol/link/internal.h"

enum { FILES = 5000 }; /* no host makes so many in one piece of time */

static char home[] = "/tmp/vmtwin-test-tree-XXXXXX";
static struct data_path path;
static struct link_conn conn;
static struct link link_up = {.up = &conn};

static int setup(void **)
{
	path.policy = PATH_SOLO;
	path.link = &link_up;
	return path_begin(&path, home, 4);
}

static int teardown(void **)
{
	data_path_end_stream(&path);
	return path_end_all(&path, home);
}

static void frame(uint64_t seq, uint8_t type, const struct vt_wbuf *w, struct pool_buf *buf)
{
	struct frame_header h = {.type = type, .seq = seq, .length = w ? (uint32_t)w->len : 0};
	stream_apply_frame(&path, &h, buf);
}

static void put(struct vt_wbuf *w, uint64_t file, uint32_t mode, const char *name)
{
	struct metaop_entry e = {.file = file,
				 .parent = file > 1,
				 .mode = mode,
				 .name = name,
				 .target = ""};
	metaop_put_entry(w, &e);
}

static unsigned pieces(void)
{
	unsigned n = 0;
	while (path.resync->tree_op) {
		tree_target_step(&path);
		n++;
	}
	return n;
}

static unsigned names(void)
{
	unsigned n = 0;
	DIR *d = opendir(home);
	while (readdir(d))
		n++;
	closedir(d);
	return n - 2;
}

static void target_takes_it_over(void **)
{
	char name[32];
	struct vt_wbuf w;
	struct pool_buf *buf = pool_get(path.pool, false);
	int dir = open(home, O_PATH);
	assert_int_equal(mkdirat(dir, "old", 0700), 0);
	assert_int_equal(mkdirat(dir, "old/older", 0700), 0);
	close(dir);
	buf->data = buf->mem;
	vt_wbuf_init(&w, buf->data, FRAME_PAYLOAD_MAX);
	put(&w, 1, S_IFDIR | 0700, "");
	for (unsigned i = 0; i < FILES; i++) {
		snprintf(name, sizeof name, "n%u", i);
		put(&w, i + 2, S_IFREG | 0600, name);
	}
	assert_false(w.failed);
	data_path_start_target(&path);
	path.connected = false; /* nobody hears what it answers */
	frame(1, FRAME_TREE, &w, buf);
	frame(2, FRAME_TREE_END, NULL, NULL);
	assert_int_equal(names(), 1); /* its turn comes when the link has been served */
	tree_target_step(&path);
	assert_true(names() < FILES);
	assert_true(path.undurable);
	assert_true(pieces() > 1);
	assert_int_equal(names(), FILES);
	assert_false(path.undurable);
	assert_true(path.stream->applied.done[1] && path.stream->applied.done[2]);
	assert_int_equal(path.stream->applied.result[1], 0);
	assert_int_equal(path.stream->applied.result[2], 0);
}

static void remove_file(const char *name)
{
	struct store_inode *made;
	struct metaop_op op = {.kind = METAOP_UNLINK, .name = name};
	assert_int_equal(store_exec(path.store, &op, store_root(path.store), NULL, NULL, &made), 0);
}

/* Any number of names: one file has more of them here than a unit could have before. */
static void more_than_a_million_names(void **)
{
	enum { NAMES = 1100000, IN_FRAME = 10000 };
	struct vt_wbuf w;
	struct metaop_entry again = {.file = 2,
				     .parent = 1,
				     .link = true,
				     .mode = S_IFREG | 0600,
				     .name = "n",
				     .target = ""};
	uint64_t seq = 1;
	data_path_start_target(&path);
	path.connected = false;
	for (int n = 0; n < NAMES; n += IN_FRAME) {
		struct pool_buf *buf = pool_get(path.pool, false);
		buf->data = buf->mem;
		vt_wbuf_init(&w, buf->data, FRAME_PAYLOAD_MAX);
		if (n == 0) {
			put(&w, 1, S_IFDIR | 0700, "");
			put(&w, 2, S_IFREG | 0600, "n");
		}
		for (int i = 0; i < IN_FRAME; i++)
			metaop_put_entry(&w, &again);
		assert_false(w.failed);
		frame(seq, FRAME_TREE, &w, buf);
		pieces();
		assert_true(path.stream->applied.done[seq]);
		assert_int_equal(path.stream->applied.result[seq], 0);
		seq++;
	}
	frame(seq, FRAME_TREE_END, NULL, NULL);
	pieces();
	assert_int_equal(path.stream->applied.result[seq], 0);
	assert_int_equal(names(), 1);
	remove_file("n");
}

/* What is in the place of a file may be a large directory: it is removed with all else that is too
 * much, in pieces. */
static void file_in_place_of_a_directory(void **)
{
	struct vt_wbuf w;
	struct pool_buf *buf = pool_get(path.pool, false);
	char name[32];
	int dir = open(home, O_PATH);
	assert_int_equal(mkdirat(dir, "d", 0700), 0);
	for (unsigned i = 0; i < FILES; i++) {
		snprintf(name, sizeof name, "d/n%u", i);
		close(openat(dir, name, O_WRONLY | O_CREAT, 0600));
	}
	buf->data = buf->mem;
	vt_wbuf_init(&w, buf->data, FRAME_PAYLOAD_MAX);
	put(&w, 1, S_IFDIR | 0700, "");
	put(&w, 2, S_IFREG | 0600, "d");
	data_path_start_target(&path);
	path.connected = false;
	frame(1, FRAME_TREE, &w, buf);
	pieces();
	assert_int_equal(path.stream->applied.result[1], 0);
	assert_int_equal(names(), 2); /* the directory has only made way */
	frame(2, FRAME_TREE_END, NULL, NULL);
	assert_true(pieces() > 2);
	assert_int_equal(path.stream->applied.result[2], 0);
	assert_int_equal(names(), 1);
	remove_file("d");
	close(dir);
}

static void fill(int fd)
{
	static const char bytes[1 << 20] = "x";
	for (int i = 0; i < 20; i++)
		assert_int_equal(pwrite(fd, bytes, sizeof bytes, i << 20), sizeof bytes);
	fsync(fd); /* so that it has its blocks */
}

static void source_has_cut(const char *file)
{
	uint8_t payload[1 + sizeof(uint64_t)];
	struct vt_wbuf w;
	vt_wbuf_init(&w, payload, sizeof payload);
	vt_put_u8(&w, REMOVALS_LETTER);
	vt_put_u64(&w, removals_entry(REMOVAL_REPLACED, file, strlen(file)));
	assert_int_equal(removals_decode(&path.resync->discard.removals, payload, w.len), 0);
}

/* A tree with one file, of 5 bytes. */
static void short_file_comes(void)
{
	struct vt_wbuf w;
	struct pool_buf *buf = pool_get(path.pool, false);
	struct metaop_entry e = {.file = 2,
				 .parent = 1,
				 .mode = S_IFREG | 0600,
				 .size = 5,
				 .mtime = {.sec = 7},
				 .name = "f",
				 .target = ""};
	buf->data = buf->mem;
	vt_wbuf_init(&w, buf->data, FRAME_PAYLOAD_MAX);
	put(&w, 1, S_IFDIR | 0700, "");
	metaop_put_entry(&w, &e);
	data_path_start_target(&path);
	path.connected = false;
	source_has_cut("f");
	frame(1, FRAME_TREE, &w, buf);
	pieces();
	frame(2, FRAME_TREE_END, NULL, NULL);
	tree_target_step(&path);
	assert_true(path.resync->cutting);
}

static void cutting_ends(void)
{
	for (uint64_t until = vt_boottime_ns() + 60000000000ull;
	     path.resync->tree_op && vt_boottime_ns() < until; tree_target_step(&path))
		if (path.resync->cutting)
			assert_int_equal(ring_step(path.ring, until), 0);
	assert_null(path.resync->tree_op);
}

/* What is here under the name of a short file is large: its blocks are freed while the thread does
 * other things. */
static void large_file_becomes_short(void **)
{
	struct stat st;
	int dir = open(home, O_PATH), fd = openat(dir, "f", O_WRONLY | O_CREAT, 0600);
	fill(fd);
	short_file_comes();
	data_path_start_target(
	    &path); /* the stream ends: the next one must not meet what is under way */
	tree_target_step(&path);
	assert_non_null(path.resync->tree_op);
	cutting_ends();
	assert_int_equal(fstat(fd, &st), 0);
	assert_int_equal(st.st_size, 20 << 20);
	fill(fd);
	short_file_comes();
	cutting_ends();
	assert_true(path.stream->applied.done[2]);
	assert_int_equal(path.stream->applied.result[2], 0);
	assert_int_equal(fstat(fd, &st), 0);
	assert_int_equal(st.st_size, 5);
	assert_int_equal(st.st_mtim.tv_sec, 7);
	close(fd);
	close(dir);
	remove_file("f");
}

/* A new stream begins in the middle: what is left of the old one does nothing. */
static void target_begins_anew(void **)
{
	struct vt_wbuf w;
	struct pool_buf *buf = pool_get(path.pool, false);
	buf->data = buf->mem;
	vt_wbuf_init(&w, buf->data, FRAME_PAYLOAD_MAX);
	put(&w, 1, S_IFDIR | 0700, "");
	data_path_start_target(&path);
	path.connected = false;
	frame(1, FRAME_TREE, &w, buf);
	frame(2, FRAME_TREE_END, NULL, NULL);
	data_path_start_target(&path);
	pieces();
	assert_int_equal(names(), FILES);
	assert_int_equal(path.apply_count, 0);
}

static void source_reads_it(void **)
{
	data_path_start_source(&path, false);
	assert_int_equal(path.role, STREAM_STARTING);
	resync_step(&path);
	assert_true(path_resyncing(&path));
	data_path_link_down(&path);
	assert_int_equal(path.role, STREAM_NONE);
	assert_false(path_resyncing(&path));
}

static void ignore(struct ring_timer *)
{
}

/* More than the link can hold: said at once, and guests do not wait for the same result again. */
static void source_has_too_many_files(void **)
{
	path.pipeline->defer_timer.fire = ignore; /* would report it */
	path.resync->too_large_ns = vt_boottime_ns();
	data_path_start_source(&path, false);
	assert_true(path.broken);
	assert_non_null(strstr(path.pipeline->broken_text, "too many files"));
	assert_false(path_resyncing(&path));
	/* An hour ago: it may fit now. Before the machine's start it wraps around, as the
	 * difference does. */
	path.resync->too_large_ns -= 3600000000000u;
	data_path_start_source(&path, false);
	assert_false(path.broken);
	assert_true(path_resyncing(&path));
	assert_int_equal(path.resync->too_large_ns, 0);
	data_path_link_down(&path);
}

static void all_is_removed(void **)
{
	struct vt_wbuf w;
	struct pool_buf *buf = pool_get(path.pool, false);
	buf->data = buf->mem;
	vt_wbuf_init(&w, buf->data, FRAME_PAYLOAD_MAX);
	put(&w, 1, S_IFDIR | 0700, "");
	data_path_start_target(&path);
	path.connected = false;
	frame(1, FRAME_TREE, &w, buf);
	frame(2, FRAME_TREE_END, NULL, NULL);
	assert_true(pieces() > 2);
	assert_int_equal(names(), 0);
}

/* Writers wait for flushes that the store has asked for, so that files can be closed. If the disk
 * hangs, that is the only sign. */
static void flush_for_the_store_hangs(void **)
{
	struct store_inode *made;
	struct metaop_op op = {.kind = METAOP_CREATE, .mode = S_IFREG | 0600, .name = "f"};
	uint64_t now = vt_boottime_ns(), limit = 30000000000ull;
	path.pipeline->defer_timer.fire = ignore; /* would report it */
	assert_int_equal(store_exec(path.store, &op, store_root(path.store), NULL, NULL, &made), 0);
	path_flush_aside(&path, made);
	assert_true(path_disk_wait_ns(&path, now + limit / 2) < limit);
	assert_true(path_disk_wait_ns(&path, now + 10 * limit) > limit);
	while (path.pipeline->asides > 0)
		assert_int_equal(ring_step(path.ring, now + 2 * limit), 0);
	assert_int_equal(path_disk_wait_ns(&path, now + 10 * limit), 0);
	store_unref(made);
	op.kind = METAOP_UNLINK;
	assert_int_equal(store_exec(path.store, &op, store_root(path.store), NULL, NULL, &made), 0);
}

/* A flush waits for what everybody has written. As long as the disk answers others, that is no
 * fault of it. */
static void long_flush_of_the_peer(void **)
{
	const uint64_t s = 1000000000u;
	path.pipeline->defer_timer.fire = ignore; /* would report it */
	path.pipeline->answered_ns = 0;
	data_path_start_target(&path);
	path.connected = false;
	frame(1, FRAME_FLUSH, NULL, NULL);
	uint64_t began = path_long_since(&path);
	assert_true(began > 0);
	path_disk_probed(&path, true, began + 20 * s);
	path_disk_probed(&path, false, began + 40 * s);
	assert_int_equal(path_disk_wait_ns(&path, began + 49 * s), 29 * s);
	path_disk_probed(&path, true, began + 600 * s);
	assert_int_equal(path_disk_wait_ns(&path, began + 600 * s), 0);
	assert_int_equal(path_disk_wait_ns(&path, began + 601 * s), 601 * s); /* it has an end */
	path.connected = true;
	path.policy = PATH_READONLY;
	path_disk_overdue(&path);
	path.connected = false;
	assert_true(path.broken); /* the peer doesn't wait any more */
	assert_int_equal(path.disk_error, 0);
	while (path.apply_count > 0)
		assert_int_equal(ring_step(path.ring, vt_boottime_ns() + 60 * s), 0);
	assert_int_equal(path_long_since(&path), 0);
	path.pipeline->answered_ns = 0;
}

/* An earlier flush reported a write error. The next one succeeds in the kernel, but the copy still
 * lacks that write. */
static void flush_after_a_lost_write(void **)
{
	uint64_t until = vt_boottime_ns() + 60000000000ull;
	data_path_start_target(&path);
	path.connected = false;
	path.disk_error = EIO;
	frame(1, FRAME_FLUSH, NULL, NULL);
	while (path.apply_count > 0 && vt_boottime_ns() < until)
		assert_int_equal(ring_step(path.ring, until), 0);
	path.disk_error = 0;
	assert_true(path.stream->applied.done[1]);
	assert_int_equal(path.stream->applied.result[1], -EIO);
}

static void answer_frame(uint8_t type, int res)
{
	struct path_op *op = path_op_get(&path);
	path.disk_error = 0;
	path.apply_count++;
	op->frame = type;
	op->gen = path.gen - 1; /* of an older stream: nobody is answered */
	stream_apply_done(op, res);
}

/* With direct I/O a bad sector is not EIO. The secondary must say that its disk has failed, or the
 * resync begins anew for ever. */
static void bad_sector_of_the_target(void **)
{
	path.pipeline->defer_timer.fire = ignore; /* would report it */
	data_path_start_target(&path);
	path.connected = false;
	answer_frame(FRAME_HASH, -ENODATA);
	assert_int_equal(path.disk_error, ENODATA);
	answer_frame(FRAME_WRITE, -ETIMEDOUT);
	assert_int_equal(path.disk_error, ETIMEDOUT);
	answer_frame(FRAME_WRITE, -ENOSPC);
	assert_int_equal(path.disk_error, 0);
	answer_frame(FRAME_COPY, -ESTALE);
	assert_int_equal(path.disk_error, 0);
	answer_frame(FRAME_FLUSH, -ENOSPC); /* of what was acknowledged, something is lost */
	assert_int_equal(path.disk_error, ENOSPC);
	answer_frame(FRAME_META, -ENODATA); /* there is no such attribute */
	assert_int_equal(path.disk_error, 0);
}

static void flushed(void *ctx, int res)
{
	*(int *)ctx = res;
}

static void run_until(const int *res)
{
	for (uint64_t until = vt_boottime_ns() + 60000000000ull;
	     *res == 1 && vt_boottime_ns() < until;)
		assert_int_equal(ring_step(path.ring, until), 0);
}

/* The first flush covers what was written before the start. It does not go from file to file if
 * there are very many. */
static void first_flush_of_many_files(void **)
{
	char name[32];
	int res = 1, dir = open(home, O_PATH);
	for (unsigned i = 0; i < FILES; i++) {
		snprintf(name, sizeof name, "n%u", i);
		close(openat(dir, name, O_WRONLY | O_CREAT, 0600));
	}
	path.undurable = true;
	path_flush(&path, flushed, &res);
	assert_false(path.undurable);
	assert_int_equal(res, 1);
	unsigned listed = 0;
	for (const struct store_inode *i = store_dirty_first(path.store, false); i;
	     i = i->dirty_next)
		listed++;
	assert_true(listed < FILES);
	run_until(&res);
	assert_int_equal(res, 0);
	assert_null(store_dirty_first(path.store, false));
	assert_false(store_whole_due(path.store));
	for (unsigned i = 0; i < FILES; i++) {
		snprintf(name, sizeof name, "n%u", i);
		unlinkat(dir, name, 0);
	}
	close(dir);
}

/* No operation can be had, as if there was no memory for one. */
static void no_memory_for_a_flush(void **)
{
	struct store_inode *made;
	struct metaop_op op = {.kind = METAOP_CREATE, .mode = S_IFREG | 0600, .name = "f"};
	int res = 1;
	assert_int_equal(store_exec(path.store, &op, store_root(path.store), NULL, NULL, &made), 0);
	store_unref(made);
	struct path_op *had = path.pipeline->free_ops;
	uint32_t count = path.pipeline->op_count;
	path.pipeline->free_ops = NULL;
	path.pipeline->op_count = PATH_OPS_MAX;
	path.undurable = false;
	path_flush(&path, flushed, &res);
	path_disk_failed(&path, ENOMEM, "a read");
	assert_int_equal(res, 1); /* not done, and not given up */
	assert_int_equal(path.disk_error, 0);
	path.pipeline->free_ops = had;
	path.pipeline->op_count = count;
	run_until(&res);
	assert_int_equal(res, 0);
	assert_null(store_dirty_first(path.store, false));
	op.kind = METAOP_UNLINK;
	assert_int_equal(store_exec(path.store, &op, store_root(path.store), NULL, NULL, &made), 0);
}

static void no_descriptor_for_a_flush(void **)
{
	struct rlimit was, none;
	struct store_inode *made;
	struct metaop_op op = {.kind = METAOP_CREATE, .mode = S_IFREG | 0600, .name = "f"};
	int res = 1;
	assert_int_equal(store_exec(path.store, &op, store_root(path.store), NULL, NULL, &made), 0);
	store_unref(made);
	getrlimit(RLIMIT_NOFILE, &was);
	none = (struct rlimit){.rlim_cur = 3, .rlim_max = was.rlim_max};
	setrlimit(RLIMIT_NOFILE, &none);
	path.undurable = false;
	path_flush(&path, flushed, &res);
	path_disk_failed(&path, EMFILE, "a read");
	setrlimit(RLIMIT_NOFILE, &was);
	assert_int_equal(res, 1); /* not done, and not given up */
	assert_int_equal(path.disk_error, 0);
	for (uint64_t until = vt_boottime_ns() + 60000000000ull;
	     res == 1 && vt_boottime_ns() < until;)
		assert_int_equal(ring_step(path.ring, until), 0);
	assert_int_equal(res, 0);
	assert_null(store_dirty_first(path.store, false));
	op.kind = METAOP_UNLINK;
	assert_int_equal(store_exec(path.store, &op, store_root(path.store), NULL, NULL, &made), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(target_takes_it_over),
	    cmocka_unit_test(target_begins_anew),
	    cmocka_unit_test(source_reads_it),
	    cmocka_unit_test(source_has_too_many_files),
	    cmocka_unit_test(all_is_removed),
	    cmocka_unit_test(more_than_a_million_names),
	    cmocka_unit_test(file_in_place_of_a_directory),
	    cmocka_unit_test(large_file_becomes_short),
	    cmocka_unit_test(first_flush_of_many_files),
	    cmocka_unit_test(no_memory_for_a_flush),
	    cmocka_unit_test(no_descriptor_for_a_flush),
	    cmocka_unit_test(flush_for_the_store_hangs),
	    cmocka_unit_test(long_flush_of_the_peer),
	    cmocka_unit_test(flush_after_a_lost_write),
	    cmocka_unit_test(bad_sector_of_the_target),
	};
	return cmocka_run_group_tests(tests, setup, teardown);
}
