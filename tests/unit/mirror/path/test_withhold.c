// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A guest writes while a resync begins. With very many files, the source reads and the target takes
 * over the tree of names for a long time. Nobody waits for that, and in the end both hosts hold the
 * same.
 */
#include "tests/unit/mirror/path/path_pair.h"

static struct fuse_lowlevel_ops ops;
static struct front front;
static unsigned asked, answered;

/* Instead of libfuse's: the guest's answer. */

void *fuse_req_userdata([[maybe_unused]] fuse_req_t req)
{
	return &a.path;
}

const struct fuse_ctx *fuse_req_ctx([[maybe_unused]] fuse_req_t req)
{
	static const struct fuse_ctx root;
	return &root;
}

int fuse_reply_err([[maybe_unused]] fuse_req_t req, int err)
{
	assert_int_equal(err, 0);
	answered++;
	return 0;
}

int fuse_reply_write(fuse_req_t req, size_t count)
{
	assert_int_equal(count, GRAIN);
	return fuse_reply_err(req, 0);
}

int fuse_reply_attr(fuse_req_t req, const struct stat *attr, double timeout)
{
	(void)attr, (void)timeout;
	return fuse_reply_err(req, 0);
}

int fuse_reply_buf(fuse_req_t req, const char *bytes, size_t size)
{
	(void)bytes, (void)size;
	return fuse_reply_err(req, 0);
}

/* ---- the guest ---- */

static struct store_inode *find(const char *name)
{
	struct store_inode *inode;
	struct stat st;
	assert_int_equal(store_lookup(a.path.store, store_root(a.path.store), name, &inode, &st),
			 0);
	return inode;
}

enum request { WRITES, RESERVES, FLUSHES, CREATES, CLOSES, EMPTIES };

static void guest(enum request what, const char *name, uint64_t grain, char with)
{
	struct fuse_file_info fi = {};
	struct store_inode *inode = what == CREATES ? NULL : find(name);
	struct pool_buf *buf = pool_get(a.path.pool, false);
	fuse_ino_t ino = (fuse_ino_t)(uintptr_t)inode;
	assert_non_null(buf);
	front.current = buf;
	asked++;
	if (what == WRITES) {
		memset(buf->mem, with, GRAIN);
		ops.write(NULL, ino, (char *)buf->mem, GRAIN, (off_t)(grain * GRAIN), &fi);
	} else if (what == RESERVES) {
		ops.fallocate(NULL, ino, 0, (off_t)(grain * GRAIN), 32 * GRAIN, &fi);
	} else if (what == CLOSES) {
		ops.release(NULL, ino, &fi);
	} else if (what == EMPTIES) {
		struct stat attr = {.st_size = 0};
		ops.setattr(NULL, ino, &attr, FUSE_SET_ATTR_SIZE, &fi);
	} else if (what == FLUSHES) {
		ops.fsync(NULL, ino, 0, &fi);
	} else {
		ops.create(NULL, FUSE_ROOT_ID, name, 0600, &fi);
	}
	pool_put(buf);
	store_unref(inode);
}

static void same(const char *file)
{
	struct stat x, y;
	assert_int_equal(stat(name_of(&a, file), &x), 0);
	assert_int_equal(stat(name_of(&b, file), &y), 0);
	assert_int_equal(x.st_size, y.st_size);
	for (uint64_t grain = 0; grain * GRAIN < (uint64_t)x.st_size; grain++)
		assert_int_equal(at(&a, file, grain), at(&b, file, grain));
}

/* ---- tests ---- */

static int begin(void **)
{
	a.path.front = &front;
	front.path = &a.path;
	front_open_ops(&ops);
	front_read_ops(&ops);
	front_change_ops(&ops);
	front_name_ops(&ops);
	fill(&a, "disk", 0, 8, 'd');
	fill(&a, "other", 0, 8, 'o');
	a.tree_waits = b.tree_waits = true;
	start(false);
	return 0;
}

static void tree_is_read(void)
{
	a.tree_waits = false;
	STEPS_UNTIL(a.path.role == STREAM_SOURCE);
}

static void ends(void)
{
	b.tree_waits = false;
	STEPS_UNTIL(a.synced || a.broken);
	assert_false(a.broken);
	assert_int_equal(a.path.withheld, 0);
	same("disk");
	same("other");
}

static void while_the_source_reads(void **)
{
	guest(WRITES, "disk", 1, 'x');
	guest(RESERVES, "disk", 20, 0);
	guest(FLUSHES, "disk", 0, 0);
	STEPS_UNTIL(answered == asked);
	assert_int_equal(a.path.role, STREAM_STARTING);
	tree_is_read();
	ends();
	assert_int_equal(at(&b, "disk", 1), 'x');
	end_streams();
}

/* Sizes were read before, and a new file is not among those that are compared. */
static void while_the_target_takes_over(void **)
{
	tree_is_read();
	guest(WRITES, "disk", 2, 'y');
	guest(WRITES, "other", 12, 'g');
	guest(RESERVES, "disk", 30, 0);
	guest(CREATES, "new", 0, 0);
	STEPS_UNTIL(answered == asked);
	guest(WRITES, "new", 3, 'n');
	STEPS_UNTIL(answered == asked);
	guest(WRITES, "new", 1, 'n'); /* within its size */
	guest(FLUSHES, "new", 0, 0);
	STEPS_UNTIL(answered == asked);
	assert_true(at(&b, "disk", 2) != 'y');
	ends();
	same("new");
	assert_int_equal(at(&b, "new", 1), 'n');
	end_streams();
	unlink(name_of(&a, "new"));
	unlink(name_of(&b, "new"));
}

/* Names may wait, and writes do not wait for them once the tree was read. */
static void names_wait_for_the_source_only(void **)
{
	guest(CREATES, "new", 0, 0);
	for (unsigned i = 0; i < 20; i++)
		step();
	assert_int_equal(answered, asked - 1);
	tree_is_read();
	guest(WRITES, "disk", 4, 'w');
	STEPS_UNTIL(answered == asked);
	ends();
	same("new");
	end_streams();
	unlink(name_of(&a, "new"));
	unlink(name_of(&b, "new"));
}

/* Each would take a place in the stream, and there are not many. */
static void closing_sends_nothing(void **)
{
	tree_is_read();
	uint64_t seq = a.path.next_seq;
	for (unsigned i = 0; i < 8; i++) {
		guest(WRITES, "disk", i, 'c');
		STEPS_UNTIL(answered == asked);
		guest(CLOSES, "disk", 0, 0);
	}
	assert_int_equal(a.path.next_seq, seq);
	ends();
	struct stat x, y;
	assert_int_equal(stat(name_of(&a, "disk"), &x), 0);
	assert_int_equal(stat(name_of(&b, "disk"), &y), 0);
	assert_int_equal(x.st_mtim.tv_nsec, y.st_mtim.tv_nsec);
	end_streams();
}

static unsigned holes;

static void count_holes(struct frame_header *h)
{
	holes += h->type == FRAME_ZERO;
}

/* The target's only thread would be busy for long if it had to free all at once. */
static void large_file_is_cut_in_pieces(void **)
{
	fill(&a, "disk", 0, 400, 'd');
	tree_is_read();
	b.on_frame = count_holes;
	guest(EMPTIES, "disk", 0, 0);
	STEPS_UNTIL(answered == asked && holes > 0);
	b.on_frame = NULL;
	assert_true(b.tree_waits);
	ends();
	end_streams();
}

static void new_file_keeps_its_space(void **)
{
	struct stat st;
	tree_is_read();
	guest(CREATES, "new", 0, 0);
	STEPS_UNTIL(answered == asked);
	guest(RESERVES, "new", 0, 0);
	STEPS_UNTIL(answered == asked);
	ends();
	assert_int_equal(stat(name_of(&b, "new"), &st), 0);
	assert_true(st.st_size == 32 * PATH_GRAIN && st.st_blocks * 512 >= st.st_size);
	end_streams();
	unlink(name_of(&a, "new"));
	unlink(name_of(&b, "new"));
}

static void drained(void *)
{
}

/* The VM is stopped: what the target still lacks is the resync's matter. */
static void the_vm_stops(void **)
{
	tree_is_read();
	guest(WRITES, "disk", 500, 'e');
	STEPS_UNTIL(answered == asked);
	assert_true(path_repairing(&a.path));
	path_set_policy(&a.path, PATH_FAILED);
	path_drain(&a.path, drained, NULL);
	assert_false(a.path.broken);
	a.path.pipeline->drain_done = NULL;
	ends();
	end_streams();
}

static struct path_op *slow;

static void slow_start(struct path_op *op)
{
	stream_emit(op);
	slow = op;
}

/* If it were read before the write is done, both hosts would seem to have the same. */
static void compared_when_all_is_written(void **)
{
	tree_is_read();
	struct path_op *op = path_op_get(&a.path);
	op->inode = find("disk");
	op->offset = 3 * GRAIN;
	op->length = GRAIN;
	op->frame = FRAME_WRITE;
	front_request_of(op)->reply = REPLY_WRITE;
	front_request_of(op)->size = GRAIN;
	op->start = slow_start;
	asked++;
	path_guest_submit(op);
	assert_ptr_equal(slow, op);
	b.tree_waits = false;
	STEPS_UNTIL(a.path.oldest_seq == a.path.next_seq);
	guest(WRITES, "disk", 5, 'm'); /* is sent: nobody waits for the slow one */
	STEPS_UNTIL(answered == asked - 1);
	assert_int_equal(at(&b, "disk", 5), 'm');
	assert_int_equal(b.hashed, 0);
	fill(&a, "disk", 3, 1, 's');
	path_local_done(slow, GRAIN);
	ends();
	assert_int_equal(at(&b, "disk", 3), 's');
	end_streams();
}

/* Nothing of the broken resync is left for the next one. */
static void link_breaks(void **)
{
	guest(WRITES, "disk", 40, 'l');
	STEPS_UNTIL(answered == asked);
	data_path_link_down(&a.path);
	assert_int_equal(a.path.role, STREAM_NONE);
	assert_null(a.path.resync->repairs.waiting);
	guest(WRITES, "disk", 41, 'l');
	STEPS_UNTIL(answered == asked);
	start(false);
	tree_is_read();
	ends();
	end_streams();
}

int main(void)
{
#define TEST(f) cmocka_unit_test_setup(f, begin)
	const struct CMUnitTest tests[] = {
	    TEST(while_the_source_reads),
	    TEST(while_the_target_takes_over),
	    TEST(names_wait_for_the_source_only),
	    TEST(compared_when_all_is_written),
	    TEST(link_breaks),
	    TEST(closing_sends_nothing),
	    TEST(large_file_is_cut_in_pieces),
	    TEST(new_file_keeps_its_space),
	    TEST(the_vm_stops),
	};
	return cmocka_run_group_tests(tests, setup, teardown);
}
