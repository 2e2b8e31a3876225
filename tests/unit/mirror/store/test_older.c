// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The older copy on a real file system that can share blocks, in an image. Each of its steps is
 * ended by a kill and a power cut after any of its system calls. Needs root, a loop device and
 * mkfs.xfs, for some tests mkfs.btrfs, else they are skipped.
 */
#include "tests/unit/unit.h"

#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <sys/ptrace.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "mirror/store/undo.h"
#include "mirror/store/undo_record.h"
#include "mirror/store/older.h"

#define ERA 7
#define XFS_GOINGDOWN _IOR('X', 125, uint32_t)
#define XFS_NO_LOG_FLUSH 2u

static char dir[] = "/var/tmp/vmtwin-test-older-XXXXXX";
static char store[64];

static int run(const char *fmt, ...) __attribute__((format(printf, 1, 2)));
static int run(const char *fmt, ...)
{
	char command[1024];
	va_list ap;
	int status = -1;
	va_start(ap, fmt);
	vsnprintf(command, sizeof command, fmt, ap);
	va_end(ap);
	pid_t pid = fork();
	if (pid == 0) {
		if (chdir(dir) == 0)
			execl("/bin/bash", "bash", "-ec", command, NULL);
		_exit(127);
	}
	assert_int_equal(waitpid(pid, &status, 0), pid);
	return status;
}

/* Names, attributes, links, content. A directory that is moved gets another time, so the time of
 * the outermost one does not count. */
#define LIST                                                                                    \
	"stat -c '%%a %%u %%g' .; find . -mindepth 1 -printf "                                  \
	"'%%P|%%y|%%m|%%U|%%G|%%s|%%T@|%%l|%%n\\n' | sort; getfattr -Rhdm- . | grep . | sort; " \
	"find . -type f -print0 | sort -z | xargs -0r sha256sum"
static bool same(const char *a, const char *b)
{
	return run("diff <(cd '%s'; " LIST ") <(cd '%s'; " LIST ")", a, b) == 0;
}

static int mount_image(void)
{
	return run("mount -o loop image fs");
}

static int begin(void **)
{
	if (geteuid() != 0 || unshare(CLONE_NEWNS) != 0 || !mkdtemp(dir))
		return 0;
	snprintf(store, sizeof store, "%s/fs", dir);
	if (run("mount --make-rprivate /; mkdir fs; truncate -s 400M image; mkfs.xfs -q image") ==
	    0)
		mount_image();
	return 0;
}

static int end(void **)
{
	run("umount fs; rm -rf '%s'", dir);
	return 0;
}

static void need_xfs(void)
{
	if (run("[ \"$(stat -fc %%T fs)\" = xfs ]") != 0)
		skip();
}

/* Something of every kind in `data`, and the same in `was`. */
static void fill(void)
{
	assert_int_equal(
	    run("rm -rf fs/*; mkdir -p fs/data/dir/sub; cd fs/data\n"
		"dd if=/dev/urandom of=disk bs=64k count=9 seek=99 status=none\n"
		"echo x >dir/odd; ln dir/odd hard; ln -s dir/odd soft; ln soft soft2; mkfifo fifo\n"
		"setfattr -n trusted.a -v 1 disk; setfattr -n user.b -v 2 dir\n"
		"setfattr -hn trusted.c -v 3 soft; chown 7:8 hard; chmod 4711 disk; chmod 711 .\n"
		"touch -d '2020-02-02 00:00:02 UTC' disk dir/odd dir .; cp -a . ../was; cd ../..; "
		"sync -f fs"),
	    0);
}

static void overwrite(void)
{
	assert_int_equal(run("cd fs/data; rm -r dir soft; echo y >soft; mkdir new\n"
			     "dd if=/dev/urandom of=disk bs=64k count=3 seek=101 conv=notrunc "
			     "status=none"),
			 0);
}

static void keep_and_return(void)
{
	struct store_older older;
	assert_int_equal(store_older_find(store, &older, NULL), STORE_OLDER_NONE);
	assert_int_equal(store_older_keep(store, ERA, false, NULL), 0);
	assert_int_equal(store_older_find(store, &older, NULL), STORE_OLDER_KEPT);
	assert_int_equal(older.era, ERA);
	assert_int_equal(older.last_write_s, 1580601602);
	assert_true(same("fs/was", "fs/data"));
	assert_true(same("fs/was", "fs/before/data"));
	assert_int_equal(run("[ $(stat -c %%b fs/before/data/disk) = $(stat -c %%b fs/data/disk) "
			     "]"),
			 0); /* holes */
	overwrite();
	assert_true(same("fs/was", "fs/before/data"));
	assert_int_equal(store_older_exchange(store, NULL), 0);
	assert_int_equal(store_older_find(store, &older, NULL), STORE_OLDER_IN_USE);
	assert_true(same("fs/was", "fs/data"));
	assert_int_equal(run("chattr +i fs/before/data/disk; chattr +a fs/before/data/new"), 0);
	assert_int_equal(store_older_drop(store, true, NULL), 0);
	assert_int_equal(store_older_find(store, &older, NULL), STORE_OLDER_NONE);
	assert_int_equal(run("[ \"$(ls fs | xargs)\" = 'data was' ]"), 0);
	assert_true(same("fs/was", "fs/data"));
}

static void leads_back(void **)
{
	need_xfs();
	fill();
	keep_and_return();
}

/* It has the same device as the store. */
static void what_is_mounted_is_not_deleted(void **)
{
	need_xfs();
	fill();
	assert_int_equal(run("mkdir -p fs/before.old/x; mount --bind fs/data fs/before.old/x"), 0);
	int rc = store_older_drop(store, false, NULL);
	assert_int_equal(run("umount fs/before.old/x"), 0);
	assert_int_equal(rc, -EBUSY);
	assert_true(same("fs/was", "fs/data"));
}

/* A store that was copied: nobody knows any more which is which. */
static void copied_store_is_not_used(void **)
{
	struct store_older older;
	struct vt_fail fail = {};
	need_xfs();
	fill();
	assert_int_equal(store_older_keep(store, ERA, false, NULL), 0);
	assert_int_equal(run("cp -a fs/before fs/copy; rm -r fs/before; mv fs/copy fs/before"), 0);
	assert_int_equal(store_older_find(store, &older, &fail), -ESTALE);
	assert_non_null(strstr(fail.text, "belongs to another store"));
	assert_int_equal(run("echo >fs/before/about"), 0);
	assert_int_equal(store_older_find(store, &older, &fail), -EBADMSG);
	assert_int_equal(store_older_keep(store, ERA, false, NULL), 0);
	assert_int_equal(store_older_find(store, &older, NULL), STORE_OLDER_KEPT);
}

static int keep(void)
{
	return store_older_keep(store, ERA, false, NULL);
}

static int exchange(void)
{
	return store_older_exchange(store, NULL);
}

static int drop(void)
{
	return store_older_drop(store, true, NULL);
}

/* Lets step make so many stops at system calls, then kills it. False: it had ended before. */
static bool killed_after(int (*step)(void), unsigned stops)
{
	int status;
	pid_t pid = fork();
	if (pid == 0) {
		ptrace(PTRACE_TRACEME, 0, NULL, NULL);
		raise(SIGSTOP);
		int rc = step();
		_exit(rc == 0 ? 0 : 1);
	}
	assert_int_equal(waitpid(pid, &status, 0), pid);
	for (; stops > 0 && WIFSTOPPED(status); stops--) {
		ptrace(PTRACE_SYSCALL, pid, NULL, NULL);
		assert_int_equal(waitpid(pid, &status, 0), pid);
	}
	if (!WIFSTOPPED(status)) {
		assert_int_equal(status, 0);
		return false;
	}
	kill(pid, SIGKILL);
	while (!WIFSIGNALED(status))
		assert_int_equal(waitpid(pid, &status, 0), pid);
	return true;
}

/* What was not flushed is gone. */
static void power_cut(void)
{
	uint32_t how = XFS_NO_LOG_FLUSH;
	int fd = open(store, O_RDONLY | O_DIRECTORY);
	assert_true(fd >= 0);
	assert_int_equal(ioctl(fd, XFS_GOINGDOWN, &how), 0);
	close(fd);
	assert_int_equal(run("umount fs"), 0);
	assert_int_equal(mount_image(), 0);
}

/* stride: stops, two for a system call, from one place to end at to the next one. */
static void ends_anywhere(int (*step)(void), unsigned stride, void (*before)(void),
			  void (*judge)(void))
{
	unsigned stops = 1, ended = 0; /* few, for the test is one of many and has two minutes */
	for (bool killed = true; killed; stops += stride) {
		before();
		killed = killed_after(step, stops);
		ended += killed;
		power_cut();
		judge();
	}
	assert_true(ended >= 2);
}

static void judge_kept(void)
{
	struct store_older older;
	int place = store_older_find(store, &older, NULL);
	assert_true(place == STORE_OLDER_NONE || place == STORE_OLDER_KEPT);
	assert_true(same("fs/was", "fs/data"));
	if (place == STORE_OLDER_KEPT)
		assert_true(same("fs/was", "fs/before/data"));
	/* What is left does not hinder the next one. */
	assert_int_equal(keep(), 0);
	assert_true(same("fs/was", "fs/before/data"));
	assert_int_equal(store_older_drop(store, false, NULL), 0);
	assert_false(store_older_leftovers(store));
}

static void fresh(void)
{
	assert_int_equal(drop(), 0);
	assert_int_equal(run("sync -f fs"), 0);
}

static void keeping_ends_anywhere(void **)
{
	need_xfs();
	fill();
	ends_anywhere(keep, 83, fresh, judge_kept);
}

static void half_overwritten(void)
{
	fill();
	assert_int_equal(keep(), 0);
	overwrite();
	assert_int_equal(run("rm -rf fs/half; cp -a fs/data fs/half; sync -f fs"), 0);
}

static void judge_exchanged(void)
{
	struct store_older older;
	int place = store_older_find(store, &older, NULL);
	assert_true(place == STORE_OLDER_KEPT || place == STORE_OLDER_IN_USE);
	assert_true(same(place == STORE_OLDER_KEPT ? "fs/half" : "fs/was", "fs/data"));
	assert_true(same(place == STORE_OLDER_KEPT ? "fs/was" : "fs/half", "fs/before/data"));
}

static void exchange_ends_anywhere(void **)
{
	need_xfs();
	ends_anywhere(exchange, 7, half_overwritten, judge_exchanged);
}

static void judge_dropped(void)
{
	struct store_older older;
	int place = store_older_find(store, &older, NULL);
	assert_true(place == STORE_OLDER_NONE || place == STORE_OLDER_KEPT);
	assert_true(same("fs/half", "fs/data"));
	if (place == STORE_OLDER_KEPT) /* whole, or not there */
		assert_true(same("fs/was", "fs/before/data"));
	else
		assert_int_equal(store_older_drop(store, false, NULL), 0);
	assert_false(place == STORE_OLDER_NONE && store_older_leftovers(store));
}

static void dropping_ends_anywhere(void **)
{
	need_xfs();
	ends_anywhere(drop, 83, half_overwritten, judge_dropped);
}

/* ---- btrfs ---------------------------------------------------------------------------------- */

/* Over the other one, until leave_btrfs. */
static void need_btrfs(void)
{
	need_xfs();
	if (run("truncate -s 200M btrfs; mkfs.btrfs -qf btrfs >/dev/null; mount -o loop btrfs fs"))
		skip();
}

static int leave_btrfs(void **)
{
	return run("[ \"$(stat -fc %%T fs)\" != btrfs ] || umount fs");
}

/* libvirt turns copy on write off for its images. Such a file shares blocks only with its like. */
static void image_without_cow_leads_back(void **)
{
	need_btrfs();
	fill();
	assert_int_equal(run("cd fs/data; mv disk ..; touch disk; chattr +C disk; cp -a "
			     "--reflink=never --sparse=always ../disk disk; rm ../disk; sync disk"),
			 0);
	keep_and_return();
	assert_int_equal(run("lsattr fs/data/disk | grep -q C-"), 0);
}

/* The VM's directory was one, so `data` has another device than the store. */
static void subvolume_leads_back(void **)
{
	struct vt_fail fail = {};
	need_btrfs();
	fill();
	assert_int_equal(run("cd fs; rm -r data; btrfs -q subvolume create data; cp -a was/. data"),
			 0);
	assert_int_equal(store_older_keep(store, ERA, true, &fail), -EXDEV);
	assert_non_null(strstr(fail.text, "subvolume"));
	keep_and_return();
}

/* ---- where blocks can't be shared ------------------------------------------------------------ */

static void keep_before(struct store_undo *old, const char *name, uint64_t offset, uint64_t length,
			bool zeroes)
{
	char path[128];
	struct stat st;
	snprintf(path, sizeof path, "%s/data/%s", store, name);
	struct store_undo_range r = {.offset = offset,
				     .length = length,
				     .fd = open(path, O_RDONLY),
				     .zeroes = zeroes,
				     .res = 1};
	assert_int_equal(fstat(r.fd, &st), 0);
	r.inode = st.st_ino;
	store_undo_keep(old, &r, 1);
	assert_int_equal(r.res, 0);
	assert_true(zeroes || store_undo_has(old, r.inode, offset, length));
}

/* What a resync does, in two goes: what the first one left is not what was there before. */
static void overwritten_with_links(void)
{
	struct store_undo *old;
	fill();
	assert_int_equal(run("echo base >fs/data/image; cp -a fs/data/image fs/was; chattr +i "
			     "fs/data/image"),
			 0);
	assert_int_equal(store_older_keep(store, ERA, true, NULL), 0);
	for (int go = 0; go < 2; go++) {
		assert_int_equal(store_undo_open(&old, store), 0);
		keep_before(old, "disk", 64 * 1024 * 101 + 77, 100000, false);
		assert_int_equal(run("dd if=/dev/urandom of=fs/data/disk bs=1 seek=6619213 "
				     "count=100000 conv=notrunc status=none"),
				 0);
		keep_before(old, "disk", 64 * 1024 * 50, 64 * 1024 * 51, true);
		assert_int_equal(run("fallocate -p -o 3276800 -l 3342336 fs/data/disk"), 0);
		keep_before(old, "disk", 10, 10, false); /* a hole */
		assert_int_equal(run("echo x | dd of=fs/data/disk seek=10 bs=1 conv=notrunc "
				     "status=none"),
				 0);
		store_undo_close(old);
	}
	assert_int_equal(store_undo_open(&old, store), 0);
	keep_before(old, "disk", 64 * 1024 * 104 + 5, 1 << 20, true);
	assert_int_equal(run("truncate -s 6815749 fs/data/disk; chmod 600 fs/data/disk; chown 5:6 "
			     "fs/data/disk; setfattr -x trusted.a fs/data/disk; setfattr -n "
			     "trusted.z -v 1 fs/data/disk"),
			 0);
	/* Where there was a hole, there is something when it has its old length again. */
	keep_before(old, "disk", 10, 108 * STORE_UNDO_GRAIN - 10, true);
	assert_int_equal(run("truncate -s 10 fs/data/disk"), 0);
	keep_before(old, "disk", 60 * STORE_UNDO_GRAIN + 7, 48 * STORE_UNDO_GRAIN - 7, false);
	assert_int_equal(run("dd if=/dev/urandom of=fs/data/disk bs=64k seek=60 count=48 "
			     "conv=notrunc status=none"),
			 0);
	assert_int_equal(run("truncate -s 100000 fs/data/dir/odd"), 0);
	keep_before(old, "dir/odd", 0, 2, false);
	assert_int_equal(run("echo yyy >fs/data/dir/odd; rm -r fs/data/soft fs/data/dir; echo new "
			     ">fs/data/dir; sync -f fs"),
			 0);
	store_undo_close(old);
}

static int restore(void)
{
	return store_undo_restore(store, NULL);
}

static void judge_restored(void)
{
	struct store_older older;
	assert_int_equal(store_older_find(store, &older, NULL), STORE_OLDER_KEPT);
	assert_true(older.linked);
	assert_int_equal(restore(), 0);
	assert_int_equal(exchange(), 0);
	assert_int_equal(run("lsattr fs/data/image | grep -q i-"), 0);
	assert_int_equal(drop(), 0);
	assert_int_equal(run("lsattr fs/data/image | grep -q i-; chattr -i fs/data/image"), 0);
	assert_true(same("fs/was", "fs/data"));
	/* holes; XFS may have reserved a grain more */
	assert_int_equal(run("[ $(($(stat -c %%b fs/was/disk) + 128)) -ge $(stat -c %%b "
			     "fs/data/disk) ]"),
			 0);
}

static void links_lead_back(void **)
{
	need_xfs();
	ends_anywhere(restore, 251, overwritten_with_links, judge_restored);
}

/* The file became shorter, and then longer again, where it had a hole. */
static void hole_behind_the_end_leads_back(void **)
{
	struct store_undo *old;
	need_xfs();
	fill();
	assert_int_equal(store_older_keep(store, ERA, true, NULL), 0);
	assert_int_equal(store_undo_open(&old, store), 0);
	keep_before(old, "disk", 64 * 1024 * 50, 64 * 1024 * 58, true);
	assert_int_equal(run("truncate -s 3276800 fs/data/disk"), 0);
	keep_before(old, "disk", 64 * 1024 * 60, 65536, false);
	assert_int_equal(run("dd if=/dev/urandom of=fs/data/disk bs=64k seek=60 count=1 "
			     "conv=notrunc status=none"),
			 0);
	store_undo_close(old);
	assert_int_equal(restore(), 0);
	assert_int_equal(exchange(), 0);
	assert_int_equal(drop(), 0);
	assert_true(same("fs/was", "fs/data"));
}

/* Nothing is overwritten for a record that is not whole, nor for those behind it. */
static void torn_record_ends_a_file(void **)
{
	static uint8_t record[UNDO_HEAD + STORE_UNDO_GRAIN];
	char path[128];
	struct stat st;
	need_xfs();
	overwritten_with_links();
	snprintf(path, sizeof path, "%s/data/disk", store);
	assert_int_equal(stat(path, &st), 0);
	memset(record + UNDO_HEAD, 7, STORE_UNDO_GRAIN);
	size_t size = undo_encode(record, st.st_ino, 60 * STORE_UNDO_GRAIN, STORE_UNDO_GRAIN);
	memset(record + size - 512, 0, 512); /* a sector that was not written */
	snprintf(path, sizeof path, "%s/" UNDO_NAME, store, 3u);
	int fd = open(path, O_WRONLY | O_CREAT | O_EXCL, 0600);
	assert_int_equal(write(fd, record, size), size);
	close(fd);
	assert_int_equal(run("cd fs/before; head -c 3000 old.0 >old.4; head -c 30 old.0 >old.5"),
			 0);
	judge_restored();
}

/* Eight grains are kept, in two batches, and then overwritten. `half` is what `data` is then. */
static void eight_grains_overwritten(void)
{
	struct store_undo *old;
	fill();
	assert_int_equal(store_older_keep(store, ERA, true, NULL), 0);
	assert_int_equal(store_undo_open(&old, store), 0);
	keep_before(old, "disk", 99 * STORE_UNDO_GRAIN, 4 * STORE_UNDO_GRAIN, false);
	keep_before(old, "disk", 103 * STORE_UNDO_GRAIN, 4 * STORE_UNDO_GRAIN, false);
	store_undo_close(old);
	assert_int_equal(run("dd if=/dev/urandom of=fs/data/disk bs=64k seek=99 count=8 "
			     "conv=notrunc status=none; cp -a fs/data/disk fs/half; cp "
			     "fs/before/old.0 fs/whole"),
			 0);
}

static void is_refused(int error, const char *words)
{
	struct vt_fail fail = {};
	assert_int_equal(store_undo_restore(store, &fail), error);
	assert_non_null(strstr(fail.text, words));
	assert_int_equal(run("cmp fs/data/disk fs/half"), 0); /* nothing was touched */
}

static void is_restored(void)
{
	assert_int_equal(restore(), 0);
	assert_int_equal(run("cmp fs/data/disk fs/was/disk"), 0);
}

static void zero_out(size_t at, size_t length)
{
	assert_int_equal(run("cp fs/whole fs/before/old.0; dd if=/dev/zero of=fs/before/old.0 bs=1 "
			     "seek=%zu count=%zu conv=notrunc status=none",
			     at, length),
			 0);
}

#define RECORD (UNDO_HEAD + STORE_UNDO_GRAIN)

static void damage_is_no_torn_end(void **)
{
	/* the first head, content, a head in the middle, the very last record */
	const size_t places[] = {0, 2 * RECORD + 999, 5 * RECORD + 2 * UNDO_HEAD, 8 * RECORD - 999};
	need_xfs();
	eight_grains_overwritten();
	for (size_t i = 0; i < sizeof places / sizeof *places; i++) {
		zero_out(places[i], 16);
		is_refused(-EBADMSG, "old.0 is damaged");
	}
	assert_int_equal(run("cp fs/whole fs/before/old.1; rm fs/before/old.0"), 0);
	is_refused(-EBADMSG, "old.0 is missing");
	assert_int_equal(run("cd fs/before; mv old.1 old.0; mv twins ..; mkdir twins"), 0);
	is_refused(-EBADMSG, "twins/");
	assert_int_equal(run("cd fs/before; rmdir twins; mv ../twins ."), 0);
	is_restored();
}

/* The release before wrote no marks. */
static void damage_without_marks(void **)
{
	need_xfs();
	eight_grains_overwritten();
	assert_int_equal(run("cd fs; for at in %u %u; do tail -c +$((at + 1)) before/old.0 | head "
			     "-c %u; done >whole",
			     UNDO_HEAD, 4 * RECORD + 2 * UNDO_HEAD, 4 * RECORD),
			 0);
	zero_out(2 * RECORD + 999, 16);
	is_refused(-EBADMSG, "old.0 is damaged");
	zero_out(0, 0);
	is_restored();
}

/* A disk writes the records of one batch in any order. None of their grains was overwritten. */
static void torn_batch_has_holes(void **)
{
	need_xfs();
	eight_grains_overwritten();
	zero_out(5 * RECORD, 4096);
	assert_int_equal(run("truncate -s -%u fs/before/old.0; dd if=fs/was/disk of=fs/data/disk "
			     "bs=64k skip=103 seek=103 count=4 conv=notrunc status=none",
			     UNDO_HEAD),
			 0);
	is_restored();
}

static off_t bad_sector = -1; /* of each file */

/* Takes the place of the C library's. */
ssize_t pread(int fd, void *buf, size_t length, off_t at)
{
	if (bad_sector >= at && bad_sector < at + (off_t)length) {
		errno = EIO;
		return -1;
	}
	return syscall(SYS_pread64, fd, buf, length, at);
}

static void failed_read_is_no_torn_end(void **)
{
	need_xfs();
	eight_grains_overwritten();
	bad_sector = 2 * RECORD + 999;
	is_refused(-EIO, "old.0 cannot be read");
	bad_sector = -1;
	is_restored();
}

/* Taken for a copy by reflinks, it would be used as it is: overwritten. */
static void lost_links_are_noticed(void **)
{
	struct store_older older;
	need_xfs();
	eight_grains_overwritten();
	assert_int_equal(run("rm -r fs/before/files"), 0);
	assert_int_equal(store_older_find(store, &older, NULL), STORE_OLDER_KEPT);
	assert_true(older.linked);
	is_refused(-ENOENT, "files");
}

static uint64_t asked_in_time; /* grains that the disk was asked for before a second was kept */

/* Takes the place of the C library's. */
int posix_fadvise([[maybe_unused]] int fd, off_t offset, off_t len, int advise)
{
	char path[128];
	struct stat st;
	snprintf(path, sizeof path, "%s/" UNDO_NAME, store, 0u);
	if (advise == POSIX_FADV_WILLNEED && stat(path, &st) == 0 && st.st_size <= 3 * UNDO_HEAD)
		for (off_t at = offset; at < offset + len; at += STORE_UNDO_GRAIN)
			asked_in_time |= 1ull << at / STORE_UNDO_GRAIN % 64;
	return 0;
}

/* One read after the other would leave the disk idle for most of a resync. Not asked for: a long
 * range, zeroes, and what is kept already. */
static void scattered_grains_are_read_at_once(void **)
{
	char path[128];
	struct store_undo *old;
	struct store_undo_range r[] = {
	    {.offset = 64 * 1024 * 3, .length = STORE_UNDO_GRAIN},
	    {.offset = 64 * 1024 * 9 - 1, .length = 2},
	    {.offset = 64 * 1024 * 20, .length = 1 << 20},
	    {.offset = 64 * 1024 * 40, .length = STORE_UNDO_GRAIN, .zeroes = true},
	    {.offset = 64 * 1024 * 50, .length = STORE_UNDO_GRAIN},
	    {.offset = 64 * 1024 * 12 + 5, .length = 1},
	};
	const uint32_t count = sizeof r / sizeof *r;
	need_xfs();
	fill();
	assert_int_equal(store_older_keep(store, ERA, true, NULL), 0);
	assert_int_equal(store_undo_open(&old, store), 0);
	snprintf(path, sizeof path, "%s/data/disk", store);
	for (uint32_t i = 0; i < count; i++)
		r[i].fd = open(path, O_RDONLY);
	store_undo_keep(old, &r[4], 1);
	r[4].fd = open(path, O_RDONLY);
	asked_in_time = 0;
	store_undo_keep(old, r, count);
	store_undo_close(old);
	for (uint32_t i = 0; i < count; i++)
		assert_int_equal(r[i].res, 0);
	assert_int_equal(asked_in_time, 1 << 3 | 1 << 8 | 1 << 9 | 1 << 12);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(leads_back),
	    cmocka_unit_test(what_is_mounted_is_not_deleted),
	    cmocka_unit_test(copied_store_is_not_used),
	    cmocka_unit_test(keeping_ends_anywhere),
	    cmocka_unit_test(exchange_ends_anywhere),
	    cmocka_unit_test(dropping_ends_anywhere),
	    cmocka_unit_test_teardown(image_without_cow_leads_back, leave_btrfs),
	    cmocka_unit_test_teardown(subvolume_leads_back, leave_btrfs),
	    cmocka_unit_test(links_lead_back),
	    cmocka_unit_test(hole_behind_the_end_leads_back),
	    cmocka_unit_test(torn_record_ends_a_file),
	    cmocka_unit_test(damage_is_no_torn_end),
	    cmocka_unit_test(damage_without_marks),
	    cmocka_unit_test(torn_batch_has_holes),
	    cmocka_unit_test(failed_read_is_no_torn_end),
	    cmocka_unit_test(lost_links_are_noticed),
	    cmocka_unit_test(scattered_grains_are_read_at_once),
	};
	return cmocka_run_group_tests(tests, begin, end);
}
