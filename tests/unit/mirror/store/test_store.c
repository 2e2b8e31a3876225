// SPDX-License-Identifier: GPL-2.0-or-later
/* The store's files: any number of them by few descriptors, what becomes of one that is deleted,
 * how deep directories may be. */
#include "tests/unit/unit.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>
#include <linux/fs.h>

#include "mirror/store/internal.h"

static char home[] = "/tmp/vmtwin-test-store-XXXXXX";
static struct store *store;
static int given; /* descriptors that are to be closed elsewhere */

static void end(void *, int fd)
{
	struct stat st;
	assert_int_equal(fstat(fd, &st), 0);
	assert_int_equal(st.st_nlink, 0);
	assert_int_equal(close(fd), 0);
	given++;
}

static int setup(void **)
{
	struct vt_fail fail = {.code = 0};
	struct rlimit files;
	getrlimit(RLIMIT_NOFILE, &files);
	files.rlim_cur = files.rlim_max;
	setrlimit(RLIMIT_NOFILE, &files);
	if (!mkdtemp(home) || store_open(&store, "vm1", home, &fail) != 0)
		return -1;
	store_on_end(store, end, NULL);
	return 0;
}

static int teardown(void **)
{
	store_close(store);
	return rmdir(home);
}

/* A file of so many bytes that the store knows. */
static struct store_inode *make(size_t size)
{
	static const char bytes[4 << 20] = "x";
	struct store_inode *inode = NULL;
	struct stat st;
	char path[64];
	snprintf(path, sizeof path, "%s/file", home);
	int fd = open(path, O_WRONLY | O_CREAT | O_EXCL, 0600);
	assert_int_equal(write(fd, bytes, size), size);
	close(fd);
	assert_int_equal(store_lookup(store, store_root(store), "file", &inode, &st), 0);
	assert_true(store_data_fd(inode) >= 0);
	given = 0;
	return inode;
}

static void delete (void)
{
	char path[64];
	snprintf(path, sizeof path, "%s/file", home);
	assert_int_equal(unlink(path), 0);
}

static void blocks_are_freed_elsewhere(void **)
{
	struct store_inode *inode = make(4 << 20);
	delete ();
	assert_int_equal(given, 0); /* somebody still has it */
	store_unref(inode);
	assert_int_equal(given, 1);
}

static void what_is_quick_is_done_at_once(void **)
{
	struct store_inode *inode = make(4096);
	delete ();
	store_unref(inode);
	assert_int_equal(given, 0);
	inode = make(4 << 20); /* and one that keeps its name */
	store_unref(inode);
	assert_int_equal(given, 0);
	delete ();
}

/* The last of so many directories inside each other, the first of them named name. */
static struct store_inode *nest(const char *name, unsigned count)
{
	struct store_inode *at = store_ref(store_root(store)), *next;
	struct stat st;
	for (unsigned i = 0; i < count; i++) {
		const char *own = i == 0 ? name : "d";
		assert_int_equal(mkdirat(at->fd, own, 0700), 0);
		assert_int_equal(store_lookup(store, at, own, &next, &st), 0);
		store_unref(at);
		at = next;
	}
	return at;
}

/* Whoever reads a directory leaves a time in it. */
static bool was_read(int dir, const char *name)
{
	struct stat st;
	assert_int_equal(fstatat(dir, name, &st, 0), 0);
	return st.st_atim.tv_sec != 1;
}

/* A directory of any size gets another place at once, unless that is deeper: then other directories
 * in it count, but no files. */
static void a_move_does_not_look_at_files(void **)
{
	const struct timespec long_ago[2] = {{.tv_sec = 1}, {.tv_sec = 2}};
	struct store_inode *root = store_root(store), *from, *to, *deeper;
	struct stat st;
	from = nest("from", 2);
	to = nest("to", 1);
	deeper = nest("deeper", 3);
	int dir = from->fd;
	assert_int_equal(mkdirat(dir, "large", 0700), 0);
	assert_int_equal(mkdirat(dir, "large/below", 0700), 0);
	close(openat(dir, "large/below/file", O_WRONLY | O_CREAT, 0600));
	assert_int_equal(utimensat(dir, "large", long_ago, 0), 0);
	assert_int_equal(utimensat(dir, "large/below", long_ago, 0), 0);
	assert_true(store_fits(from, "large", to));
	assert_false(was_read(dir, "large"));
	assert_true(store_fits(from, "large", deeper));
	bool counted = fstatat(dir, "large", &st, 0) == 0 && st.st_nlink == 3; /* not on btrfs */
	assert_false(counted && was_read(dir, "large/below"));
	store_unref(from);
	store_unref(to);
	store_unref(deeper);
	assert_int_equal(store_remove_tree(store, root, "from"), 0);
	assert_int_equal(store_remove_tree(store, root, "to"), 0);
	assert_int_equal(store_remove_tree(store, root, "deeper"), 0);
}

static void no_deeper_than_can_be_read(void **)
{
	struct store_inode *root = store_root(store), *half = nest("half", STORE_DEPTH_MAX / 2),
			   *rest = nest("rest", STORE_DEPTH_MAX - 1), *last;
	struct stat st;
	assert_true(store_fits(NULL, NULL, root));
	assert_true(store_fits(NULL, NULL, rest));
	assert_int_equal(mkdirat(rest->fd, "d", 0700), 0);
	assert_int_equal(store_lookup(store, rest, "d", &last, &st), 0);
	assert_int_equal(store_dirty_tree(store), 0); /* it can still be read */
	assert_false(store_fits(NULL, NULL, last));
	assert_false(store_fits(root, "rest", half)); /* moved with all that is in it */
	assert_true(store_fits(root, "half", root));
	assert_true(store_fits(root, "not there", half));
	store_unref(last);
	store_unref(rest);
	last = nest("other", STORE_DEPTH_MAX / 2);
	assert_true(store_fits(root, "half", last));
	store_unref(last);
	store_unref(half);
	assert_int_equal(store_remove_tree(store, root, "half"), 0);
	assert_int_equal(store_remove_tree(store, root, "rest"), 0);
	assert_int_equal(store_remove_tree(store, root, "other"), 0);
}

static unsigned open_files(void)
{
	unsigned n = 0;
	DIR *d = opendir("/proc/self/fd");
	while (readdir(d))
		n++;
	closedir(d);
	return n;
}

enum { MANY = 6000 };
static struct store_inode *file[MANY];
static unsigned flushed;

/* As the data path does it, but at once and without a disk. */
static void flush(void *, struct store_inode *inode)
{
	store_flush_end(inode, store_flush_begin(inode), store_data_fd(inode) >= 0);
	flushed++;
}

static void do_op(struct metaop_op *op, const char *name, struct store_inode **made)
{
	op->name = name;
	assert_int_equal(store_exec(store, op, store_root(store), store_root(store), NULL, made),
			 0);
}

/* All are known, as they are to a peer or to the kernel. */
static void make_files(unsigned n, bool written)
{
	char name[32];
	for (unsigned i = 0; i < n; i++) {
		snprintf(name, sizeof name, "n%u", i);
		do_op(&(struct metaop_op){.kind = METAOP_CREATE, .mode = S_IFREG | 0600}, name,
		      &file[i]);
		store_set_id(file[i], i + 1);
		if (written) {
			assert_int_equal(write(store_data_fd(file[i]), &i, sizeof i), sizeof i);
			store_dirty(file[i], STORE_DATA);
		}
		store_unref(file[i]);
	}
}

static void delete_files(void)
{
	struct store_inode *none;
	char name[32];
	store_clear_ids(store);
	while (store_dirty_first(store, false))
		store_clean(store_dirty_first(store, false));
	for (unsigned i = 0; i < MANY; i++) {
		struct stat st;
		snprintf(name, sizeof name, "n%u", i);
		if (store_lookup(store, store_root(store), name, &none, &st) < 0)
			continue;
		store_unref(none);
		do_op(&(struct metaop_op){.kind = METAOP_UNLINK}, name, &none);
	}
}

/* Each can be used at any time, also without a name. */
static void many_files_few_descriptors(void **)
{
	struct store_inode *none;
	struct stat st;
	if (store->mount_fd < 0) /* a container may not open files by handle */
		skip();
	store_on_crowd(store, flush, NULL);
	flushed = 0;
	make_files(MANY, true);
	assert_in_range(open_files(), 1, 2500);
	assert_true(flushed >= MANY - 2500);
	/* The first ones were closed long ago. One is deleted, one is replaced. */
	do_op(&(struct metaop_op){.kind = METAOP_UNLINK}, "n0", &none);
	do_op(&(struct metaop_op){.kind = METAOP_RENAME, .name2 = "n1"}, "n2", &none);
	for (unsigned i = 0; i < MANY; i++) {
		unsigned content = MANY;
		assert_int_equal(store_stat(file[i], &st), 0);
		assert_int_equal(st.st_nlink, i > 1);
		assert_int_equal(pread(store_data_fd(file[i]), &content, sizeof content, 0),
				 sizeof content);
		assert_int_equal(content, i);
	}
	assert_in_range(open_files(), 1, 2500);
	delete_files();
}

static void ignore(void *ctx, struct store_inode *inode)
{
	(void)ctx, (void)inode;
}

/* The kernel would forget that a write of theirs had failed. */
static void what_is_not_durable_stays_open(void **)
{
	store_on_crowd(store, ignore, NULL);
	make_files(MANY / 2, true);
	for (unsigned i = 0; i < MANY / 2; i++)
		assert_true(file[i]->fd >= 0);
	delete_files();
}

static void process_has_no_descriptor_left(void **)
{
	struct rlimit was, few;
	if (store->mount_fd < 0)
		skip();
	getrlimit(RLIMIT_NOFILE, &was);
	few = (struct rlimit){.rlim_cur = 120, .rlim_max = was.rlim_max};
	setrlimit(RLIMIT_NOFILE, &few);
	make_files(200, false);
	delete_files();
	setrlimit(RLIMIT_NOFILE, &was);
}

/* A flush of the whole store makes all durable whose names or attributes changed. One that is kept
 * waits in another flush, which must not miss it. */
static void kept_file_waits_for_its_own_flush(void **)
{
	make_files(MANY, false);
	struct store_inode *kept = store_ref(file[0]), *other = store_ref(file[1]);
	store_keep(kept);
	assert_true(store_whole_due(store)); /* there are more than are listed */
	assert_true(kept->in_dirty && other->in_dirty);
	store_whole_begin(store);
	assert_false(other->in_dirty);
	assert_true(kept->in_dirty);
	store_whole_end(store, true);
	store_unkeep(kept);
	store_unref(kept);
	store_unref(other);
	delete_files();
}

static int count(void *ctx, struct store_inode *parent, const char *name, struct store_inode *inode,
		 const struct stat *st)
{
	(void)parent, (void)name, (void)inode, (void)st;
	++*(unsigned *)ctx;
	return 0;
}

/* However short the time is, it gets on, and not by more than a name. */
static void walk_in_pieces(void **)
{
	struct store_walker *walker;
	unsigned seen = 0, pieces = 0;
	int rc;
	store_unref(nest("a", 3));
	store_unref(nest("b", 2));
	assert_int_equal(store_walk_begin(&walker, store, count, &seen), 0);
	while ((rc = store_walk_on(walker, 0)) > 0)
		assert_true(seen <= ++pieces);
	assert_int_equal(rc, 0);
	assert_int_equal(seen, 5);
	assert_int_equal(store_walk_on(walker, 0), 0);
	store_walk_end(walker);
	assert_int_equal(store_walk_begin(&walker, store, count, &seen), 0);
	store_walk_on(walker, 0);
	store_walk_end(walker); /* in the middle */
	assert_int_equal(store_remove_tree(store, store_root(store), "a"), 0);
	assert_int_equal(store_remove_tree(store, store_root(store), "b"), 0);
}

static void names_that_cannot_be(void **)
{
	char name[METAOP_NAME_MAX + 2];
	struct store_inode *none;
	struct stat st;
	memset(name, 'n', sizeof name);
	name[METAOP_NAME_MAX + 1] = 0;
	assert_int_equal(store_lookup(store, store_root(store), name, &none, &st), -ENAMETOOLONG);
	name[METAOP_NAME_MAX] = 0;
	assert_int_equal(store_lookup(store, store_root(store), name, &none, &st), -ENOENT);
	assert_int_equal(store_lookup(store, store_root(store), "..", &none, &st), -EINVAL);
}

/* chattr; false: this file system can't. */
static bool protect(const char *name, int flag)
{
	char path[64];
	int flags = 0;
	snprintf(path, sizeof path, "%s/%s", home, name);
	int fd = open(path, O_RDONLY);
	bool done = ioctl(fd, FS_IOC_GETFLAGS, &flags) == 0;
	flags = (flags & ~(FS_IMMUTABLE_FL | FS_APPEND_FL)) | flag;
	done = done && ioctl(fd, FS_IOC_SETFLAGS, &flags) == 0;
	close(fd);
	return done;
}

/* People protect base images so. They are read and flushed like any other file. */
static void protected_file(void **)
{
	static const int flag[] = {FS_IMMUTABLE_FL, FS_APPEND_FL};
	struct metaop_op cut = {.kind = METAOP_SETATTR, .flags = METAOP_SET_SIZE};
	struct store_inode *none;
	char byte = 0;
	for (int i = 0; i < 2; i++) {
		struct store_inode *inode = make(4096);
		store_release_data(inode);
		store_unref(inode); /* whoever knew it had it open for writing */
		if (!protect("file", flag[i])) {
			delete ();
			skip();
		}
		struct stat st;
		assert_int_equal(store_lookup(store, store_root(store), "file", &inode, &st), 0);
		int fd = store_data_fd(inode);
		assert_true(fd >= 0);
		assert_int_equal(pread(fd, &byte, 1, 0), 1);
		assert_int_equal(byte, 'x');
		assert_int_equal(fsync(fd), 0);
		store_direct_align(inode);
		assert_int_equal(store_write_fd(inode), -EPERM);
		assert_int_equal(store_direct_fd(inode, 0, 4096, NULL), -1);
		assert_int_equal(store_exec(store, &cut, NULL, NULL, inode, &none), -EPERM);
		assert_true(protect("file", 0)); /* reads in flight still use the number */
		assert_int_equal(store_write_fd(inode), fd);
		assert_int_equal(pwrite(fd, "y", 1, 0), 1);
		assert_true(inode->direct_fd < 0 ||
			    (fcntl(inode->direct_fd, F_GETFL) & O_ACCMODE) == O_RDWR);
		assert_false(store_unprotect(inode));
		assert_true(protect("file", flag[i]));
		assert_true(store_unprotect(inode));
		assert_true(protect("file", flag[i]));
		store_unref(inode);
		assert_int_equal(store_remove_tree(store, store_root(store), "file"), 0);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(blocks_are_freed_elsewhere),
	    cmocka_unit_test(what_is_quick_is_done_at_once),
	    cmocka_unit_test(no_deeper_than_can_be_read),
	    cmocka_unit_test(a_move_does_not_look_at_files),
	    cmocka_unit_test(many_files_few_descriptors),
	    cmocka_unit_test(what_is_not_durable_stays_open),
	    cmocka_unit_test(process_has_no_descriptor_left),
	    cmocka_unit_test(kept_file_waits_for_its_own_flush),
	    cmocka_unit_test(walk_in_pieces),
	    cmocka_unit_test(names_that_cannot_be),
	    cmocka_unit_test(protected_file),
	};
	return cmocka_run_group_tests(tests, setup, teardown);
}
