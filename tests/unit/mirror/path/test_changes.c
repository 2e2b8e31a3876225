// SPDX-License-Identifier: GPL-2.0-or-later
/* What operations name in the map of changes, and that alone nothing is changed before that is on
 * the disk. */
#include "tests/unit/mirror/path/one_path.h"

#include <signal.h>
#include <sys/resource.h>

#include "mirror/store/mapfile.h"
#include "mirror/store/placed.h"

static bool named(const struct store_inode *inode, uint64_t from, uint64_t to)
{
	uint64_t start_at, end_at = from;
	while (path.changes->map && end_at < to) {
		if (!store_map_next(path.changes->map, inode->ino, end_at, &start_at, &end_at) ||
		    start_at > from)
			return false;
		from = end_at;
	}
	return path.changes->map != NULL;
}

static bool names_anything(const struct store_inode *inode)
{
	uint64_t from, to;
	return store_map_next(path.changes->map, inode->ino, 0, &from, &to);
}

/* Is it so on the disk, for who reads it now? */
static bool on_disk(uint64_t from, uint64_t to)
{
	struct vt_fail fail = {};
	struct store_map *map, *was = path.changes->map;
	uint64_t place;
	int fd;
	assert_int_equal(store_place_of(data, &place), 0);
	if (store_map_open(&map, &fd, meta, place, &fail) < 0)
		return false;
	path.changes->map = map;
	bool yes = store_map_covers(map, SINCE) && named(file, from, to);
	path.changes->map = was;
	store_map_free(map);
	close(fd);
	return yes;
}

static void alone_a_write_waits_for_its_name(void **)
{
	struct path_op *op = new_op(FRAME_WRITE, file, 65536, 4096);
	path_guest_submit(op);
	assert_int_equal(started, 0);
	assert_false(on_disk(65536, 69632));
	until_written();
	assert_int_equal(started, 1);
	assert_true(on_disk(65536, 69632));
	end(op);
	op = new_op(FRAME_WRITE, file, 8192, 4096); /* what surrounds it is named as well */
	path_guest_submit(op);
	assert_int_equal(started, 2);
	end(op);
}

static void what_gets_a_name_is_named_as_a_whole(void **)
{
	struct path_op *op =
	    new_meta((struct metaop_op){.kind = METAOP_LINK, .name = "other"}, file);
	path_guest_submit(op);
	assert_int_equal(started, 0);
	until_written();
	assert_true(on_disk(0, STORE_MAP_TO_END));
	end(op);
	struct store_inode *second = make("second", S_IFREG | 0600);
	op = new_meta((struct metaop_op){.kind = METAOP_RENAME, .name = "second", .name2 = "third"},
		      NULL);
	path_guest_submit(op);
	assert_true(named(second, 0, STORE_MAP_TO_END));
	until_written();
	end(op);
	store_unref(second);
}

static struct path_op *create(const char *name)
{
	struct path_op *op =
	    new_meta((struct metaop_op){.kind = METAOP_CREATE, .name = name, .mode = S_IFREG},
		     NULL);
	path_guest_submit(op);
	op->made = make(name, S_IFREG | 0600);
	path_release_range(op);
	changes_made(op);
	op->life.guest = GUEST_GIVEN_UP;
	return op;
}

/* Two at once: the second one is named while the first one's name is being written. */
static void new_files_are_answered_when_named(void **)
{
	struct path_op *first = create("first"), *second = create("second");
	assert_int_equal(started, 2);
	assert_true(changes_due(first) && changes_due(second));
	assert_true(named(first->made, 0, STORE_MAP_TO_END));
	until_written();
	assert_false(changes_due(first) || changes_due(second));
	end(first);
	end(second);
}

static void a_directory_takes_every_file_along(void **)
{
	struct store_inode *dir = make("dir", S_IFDIR | 0700);
	struct path_op *op =
	    new_meta((struct metaop_op){.kind = METAOP_RENAME, .name = "dir", .name2 = "moved"},
		     NULL);
	path_guest_submit(op);
	assert_true(named(file, 0, STORE_MAP_TO_END));
	until_written();
	end(op);
	store_unref(dir);
}

/* A new file may be there after a power cut without having been named: whatever it gets is. */
static void a_file_that_grows_is_named_from_its_end(void **)
{
	struct path_op *op = new_op(FRAME_WRITE, file, 1 << 20, 4096);
	path_guest_submit(op);
	assert_true(named(file, 0, (1 << 20) + 4096));
	until_written();
	end(op);
}

/* Its size is not asked for each write, but again when it was cut. */
static void a_file_that_was_cut_grows_from_its_new_end(void **)
{
	char name[sizeof data + 8];
	struct store_inode *made;
	const struct metaop_op cut = {.kind = METAOP_SETATTR,
				      .flags = METAOP_SET_SIZE,
				      .size = 1 << 20};
	snprintf(name, sizeof name, "%s/disk", data);
	assert_int_equal(truncate(name, 8 << 20), 0);
	struct path_op *op = new_op(FRAME_WRITE, file, 6 << 20, 4096);
	path_guest_submit(op);
	assert_true(named(file, 6 << 20, (6 << 20) + 4096));
	assert_false(named(file, 3 << 20, 4 << 20));
	until_written();
	end(op);
	assert_int_equal(store_exec(path.store, &cut, NULL, NULL, file, &made), 0);
	op = new_op(FRAME_WRITE, file, 4 << 20, 4096);
	path_guest_submit(op);
	assert_true(named(file, 1 << 20, (4 << 20) + 4096));
	assert_false(named(file, 0, 4096));
	until_written();
	end(op);
}

static void what_is_cut_off_is_named(void **)
{
	char name[sizeof data + 8];
	snprintf(name, sizeof name, "%s/disk", data);
	assert_int_equal(truncate(name, 8 << 20), 0);
	struct path_op *op = new_meta((struct metaop_op){.kind = METAOP_SETATTR,
							 .flags = METAOP_SET_SIZE,
							 .size = 1 << 20},
				      file);
	path_guest_submit(op);
	assert_true(named(file, 1 << 20, STORE_MAP_TO_END));
	assert_false(named(file, 0, 4096));
	until_written();
	end(op);
}

/* In a pair: peer_res is 1 if the peer has not answered. */
static bool ends_named(int local_res, int peer_res)
{
	changes_begin(&path, SINCE);
	path.policy = PATH_PAIR;
	struct path_op *op = new_op(FRAME_WRITE, file, 0, 4096);
	assert_true(changes_before(op));
	op->life.local = LOCAL_DONE;
	op->life.peer = peer_res != 1 ? PEER_CONFIRMED : PEER_SENT;
	op->local_res = local_res;
	op->peer_res = peer_res != 1 ? peer_res : 0;
	changes_end(op);
	end(op);
	return names_anything(file);
}

static void a_pair_names_what_one_host_may_lack(void **)
{
	assert_false(ends_named(0, 0));
	assert_true(ends_named(0, 1));
	assert_true(ends_named(0, -ENOSPC));
	assert_true(ends_named(-EIO, 0));
	assert_true(ends_named(-ENOSPC, -ENOSPC)); /* each may have written a part */
	assert_false(ends_named(-EINVAL, -EINVAL));
	assert_false(on_disk(0, 4096));
}

static void going_alone_names_what_is_under_way(void **)
{
	bool done = false;
	path.policy = PATH_PAIR;
	path.role = STREAM_SOURCE;
	path.resumable = true;
	struct path_op *op = new_op(FRAME_WRITE, file, 0, 4096);
	path_guest_submit(op);
	assert_int_equal(started, 1);
	changes_persist_in_flight(&path, is_done, &done);
	assert_false(done);
	until_written();
	assert_true(done && on_disk(0, 4096));
	path.role = STREAM_NONE;
	end(op);
}

/* Received, and it could not be written. */
static void the_target_names_what_failed(void **)
{
	struct path_op *op = new_op(FRAME_WRITE, file, 0, 4096);
	changes_differ(&path, op->inode, op->offset, op->length);
	assert_true(named(file, 0, 4096));
	end(op);
}

/* Its file is gone before the next change begins, so that nobody relies on it. */
static void a_map_that_cannot_be_written_is_given_up(void **)
{
	struct path_op *op = new_op(FRAME_WRITE, file, 0, 4096);
	path_guest_submit(op);
	until_written();
	assert_true(on_disk(0, 4096));
	end(op);
	/* The next block lies behind the largest file that is allowed now; a log is shorter. */
	for (uint64_t i = 1; i < 4000; i++)
		store_map_add(path.changes->map, file->ino, i << 22, (i << 22) + 1);
	changes_write(&path);
	until_written();
	signal(SIGXFSZ, SIG_IGN);
	assert_int_equal(setrlimit(RLIMIT_FSIZE, &(struct rlimit){100000, RLIM_INFINITY}), 0);
	op = new_op(FRAME_WRITE, file, 1ull << 40, 4096);
	path_guest_submit(op);
	until_written();
	assert_int_equal(setrlimit(RLIMIT_FSIZE, &(struct rlimit){RLIM_INFINITY, RLIM_INFINITY}),
			 0);
	assert_int_equal(started, 2);
	assert_false(changes_kept(&path));
	assert_false(on_disk(0, 4096));
	end(op);
}

/* Somebody has restored an image while the worker did not run. */
static void a_file_put_there_meanwhile_is_named(void **)
{
	char command[400];
	struct vt_fail fail = {};
	struct changes *changes;
	bool done = false;
	changes_persist_in_flight(&path, is_done, &done);
	until_written();
	changes_close(&path, true);
	assert_int_equal(changes_open(&changes, meta, data, &since, &fail), 0);
	changes_attach(&path, changes);
	assert_false(names_anything(file));
	changes_close(&path, true);
	snprintf(command, sizeof command, "cp %s/disk %s/other && mv %s/other %s/disk", data, data,
		 data, data);
	assert_int_equal(system(command), 0);
	assert_int_equal(changes_open(&changes, meta, data, &since, &fail), 0);
	changes_attach(&path, changes);
	struct store_inode *stranger;
	struct stat st;
	assert_int_equal(store_lookup(path.store, store_root(path.store), "disk", &stranger, &st),
			 0);
	assert_true(named(stranger, 0, STORE_MAP_TO_END));
	store_unref(stranger);
}

/* What was asked for at the end of a solo era does not make a file for the pair that follows. */
static void a_pair_has_no_file(void **)
{
	struct path_op *op = new_op(FRAME_WRITE, file, 0, 4096);
	path_guest_submit(op);
	changes_write(&path);
	assert_true(changes_writing(&path));
	changes_begin(&path, SINCE + 1);
	path.policy = PATH_PAIR;
	path.role = STREAM_SOURCE;
	path.resumable = true;
	until_written();
	assert_true(changes_kept(&path));
	assert_int_equal(store_map_stored_to(path.changes->map), 0);
	path.role = STREAM_NONE;
	end(op);
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, setup, teardown)

int main(void)
{
	const struct CMUnitTest tests[] = {
	    TEST(alone_a_write_waits_for_its_name),
	    TEST(what_gets_a_name_is_named_as_a_whole),
	    TEST(new_files_are_answered_when_named),
	    TEST(a_directory_takes_every_file_along),
	    TEST(a_file_that_grows_is_named_from_its_end),
	    TEST(a_file_that_was_cut_grows_from_its_new_end),
	    TEST(what_is_cut_off_is_named),
	    TEST(a_pair_names_what_one_host_may_lack),
	    TEST(going_alone_names_what_is_under_way),
	    TEST(the_target_names_what_failed),
	    TEST(a_file_put_there_meanwhile_is_named),
	    TEST(a_pair_has_no_file),
	    TEST(a_map_that_cannot_be_written_is_given_up),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
