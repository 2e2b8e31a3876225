// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Exports one file of a kept branch. The copy gets its name only when it is complete and durable,
 * and never replaces another file.
 */
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <linux/fs.h>

#include "base/files/space.h"
#include "commands/job/beneath.h"
#include "commands/failure/fork.h"
#include "commands/job/work.h"

#define PIECE (4u << 20)

struct export
{
	const char *output, *name; /* name: the last part of output */
	char parent[DIR_PATH_MAX];
	char partial[DIR_PATH_MAX]; /* "": the new file has no name yet */
	int from, to, dir;
	struct stat st;
	struct vt_fail *fail;
};

/* ---- where it goes ---- */

/* A file that is written directly into a store is not mirrored, and makes the two copies differ. */
static int refuse_stores(const struct export *x)
{
	char at[PATH_MAX], probe[PATH_MAX + 16];
	struct stat st;
	if (!realpath(x->parent, at))
		return vt_fail(x->fail, -errno, "cannot write to %s: %s", x->parent,
			       strerror(errno));
	for (char *slash; at[0]; *slash = '\0') {
		snprintf(probe, sizeof probe, "%s/meta/slot0", at);
		if (lstat(probe, &st) == 0)
			return vt_fail(x->fail, -EPERM,
				       "%s is in the store %s, where only vmtwin may write; choose "
				       "another directory",
				       x->output, at);
		slash = strrchr(at, '/');
	}
	return 0;
}

static int check_output(struct export *x)
{
	struct stat st;
	const char *slash = strrchr(x->output, '/');
	x->name = slash ? slash + 1 : x->output;
	if (strlen(x->output) >= sizeof x->parent - 32)
		return vt_fail(x->fail, -ENAMETOOLONG, "the path given to --output is too long");
	snprintf(x->parent, sizeof x->parent, "%s", slash ? x->output : ".");
	if (slash)
		x->parent[slash == x->output ? 1 : slash - x->output] = '\0';
	if (lstat(x->output, &st) == 0)
		return vt_fail(x->fail, -EEXIST, "%s exists already%s", x->output,
			       S_ISDIR(st.st_mode) ? "; add the new file's name to it"
						   : "; choose another name");
	if (x->name[0] == '\0')
		return vt_fail(x->fail, -ENOENT, "%s is not the name of a file", x->output);
	return refuse_stores(x);
}

static int check_room(const struct export *x)
{
	char needed[32], there[32];
	struct vt_space space;
	uint64_t bytes = (uint64_t)x->st.st_blocks * 512;
	if (!vt_space_at(x->parent, &space) || vt_space_fits(&space, bytes))
		return 0; /* If the free space is not known, a full disk shows during the copy. */
	fork_size_text(needed, sizeof needed, bytes + space.spare_bytes);
	fork_size_text(there, sizeof there, space.free_bytes);
	return vt_fail(x->fail, -ENOSPC, "%s has %s free, but the file needs %s", x->parent, there,
		       needed);
}

/* ---- copying ---- */

static int write_all(int fd, const uint8_t *mem, size_t length, uint64_t offset)
{
	for (size_t at = 0; at < length;) {
		ssize_t n = pwrite(fd, mem + at, length - at, (off_t)(offset + at));
		if (n < 0 && errno != EINTR)
			return -errno;
		if (n > 0)
			at += (size_t)n;
	}
	return 0;
}

/*
 * Each piece is written to the disk at once. Otherwise the page cache would fill up, and the
 * guests' flushes would wait for all of it.
 */
static void write_out(int fd, uint64_t offset, size_t length)
{
	(void)sync_file_range(fd, (off_t)offset, (off_t)length,
			      SYNC_FILE_RANGE_WRITE | SYNC_FILE_RANGE_WAIT_AFTER);
	(void)posix_fadvise(fd, (off_t)offset, (off_t)length, POSIX_FADV_DONTNEED);
}

static int copy_data(const struct export *x, struct work *work, uint8_t *mem)
{
	uint64_t size = (uint64_t)x->st.st_size;
	for (uint64_t pos = 0; pos < size;) {
		off_t data = lseek(x->from, (off_t)pos, SEEK_DATA);
		if (data < 0 && errno == ENXIO)
			break;
		off_t end = -1;
		if (data >= 0)
			end = lseek(x->from, data, SEEK_HOLE);
		/* [pos, stop) is copied; what is read begins and ends with whole blocks */
		uint64_t stop = end > data ? (uint64_t)end : size;
		pos = data > (off_t)pos ? (uint64_t)data : pos;
		uint64_t begin = pos & ~(uint64_t)(BENEATH_ALIGN - 1);
		stop = stop > begin + PIECE ? begin + PIECE : stop;
		size_t blocks = (stop - begin + BENEATH_ALIGN - 1) & ~(size_t)(BENEATH_ALIGN - 1);
		ssize_t n = beneath_read(x->from, mem, blocks, begin);
		if (n >= 0 && begin + (uint64_t)n < stop)
			n = -EIO; /* nobody writes to this file, so it cannot shrink */
		if (n < 0)
			return vt_fail(x->fail, (int)n, "cannot read the file at byte %llu: %s",
				       (unsigned long long)pos, strerror((int)-n));
		int rc = write_all(x->to, mem + (pos - begin), stop - pos, pos);
		if (rc < 0)
			return vt_fail(x->fail, rc, "cannot write to %s: %s", x->parent,
				       strerror(-rc));
		write_out(x->to, pos, stop - pos);
		work_add(work, stop - pos);
		pos = stop;
		if (work_stopped())
			return vt_fail(x->fail, -ECANCELED, "interrupted");
	}
	return 0;
}

static int copy(struct export *x)
{
	struct work work;
	const struct timespec times[2] = {x->st.st_atim, x->st.st_mtim};
	int rc = 0;
	work_begin(&work, "exporting", (uint64_t)x->st.st_blocks * 512);
	if (ioctl(x->to, FICLONE, x->from) < 0) { /* on one xfs or btrfs nothing is copied */
		uint8_t *mem = aligned_alloc(BENEATH_ALIGN, PIECE);
		if (mem)
			rc = copy_data(x, &work, mem);
		else
			rc = vt_fail(x->fail, -ENOMEM, "out of memory");
		free(mem);
		work_clear(&work);
	}
	if (rc == 0 &&
	    (ftruncate(x->to, x->st.st_size) < 0 || futimens(x->to, times) < 0 || fsync(x->to) < 0))
		rc = vt_fail(x->fail, -errno, "cannot write to %s: %s", x->parent, strerror(errno));
	return rc;
}

/* ---- the new file ---- */

static int make_file(struct export *x)
{
	x->to = openat(x->dir, ".", O_TMPFILE | O_RDWR | O_CLOEXEC, 0600);
	if (x->to >= 0)
		return 0; /* the file vanishes if this command is killed */
	snprintf(x->partial, sizeof x->partial, "%s.partial-XXXXXX", x->output);
	x->to = mkostemp(x->partial, O_CLOEXEC);
	if (x->to >= 0)
		return 0;
	x->partial[0] = '\0';
	return vt_fail(x->fail, -errno, "cannot create a file in %s: %s", x->parent,
		       strerror(errno));
}

static int name_file(struct export *x)
{
	char fd[64];
	int rc;
	snprintf(fd, sizeof fd, "/proc/self/fd/%d", x->to);
	if (!x->partial[0]) {
		rc = linkat(AT_FDCWD, fd, x->dir, x->name, AT_SYMLINK_FOLLOW);
	} else {
		rc = renameat2(AT_FDCWD, x->partial, x->dir, x->name, RENAME_NOREPLACE);
		if (rc < 0 && errno == EINVAL) /* NFS */
			rc = linkat(AT_FDCWD, x->partial, x->dir, x->name, 0);
		else if (rc == 0)
			x->partial[0] = '\0';
	}
	if (rc == 0 && fsync(x->dir) < 0 && errno != EINVAL) {
		int error = errno;
		unlinkat(x->dir, x->name, 0); /* it might be gone after a power failure */
		return vt_fail(x->fail, -error,
			       "the directory of %s could not be written to the disk: %s",
			       x->output, strerror(error));
	}
	if (rc != 0)
		return vt_fail(x->fail, -errno, "cannot create %s: %s", x->output, strerror(errno));
	return 0;
}

static int export_open(struct export *x)
{
	if (fstat(x->from, &x->st) < 0)
		return vt_fail(x->fail, -errno, "cannot read the file: %s", strerror(errno));
	int rc = check_output(x);
	if (rc < 0)
		return rc;
	x->dir = open(x->parent, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (x->dir < 0)
		return vt_fail(x->fail, -errno, "cannot open %s: %s", x->parent, strerror(errno));
	rc = check_room(x);
	if (rc == 0)
		rc = make_file(x);
	if (rc == 0)
		rc = copy(x);
	if (rc == 0)
		rc = name_file(x);
	if (x->partial[0])
		(void)unlink(x->partial);
	if (x->to >= 0)
		close(x->to);
	close(x->dir);
	return rc;
}

static int open_file(const char *branch, const char *file, struct vt_fail *fail)
{
	char data[DIR_PATH_MAX];
	int rc = dir_join(data, branch, "data");
	int dir = -1;
	if (rc >= 0)
		dir = open(data, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
	if (dir < 0)
		return vt_fail(fail, rc < 0 ? rc : -errno, "cannot open %s", data);
	int fd = beneath_open(dir, file);
	close(dir);
	if (fd >= 0)
		return fd;
	if (fd == -ENOENT || fd == -EXDEV)
		return vt_fail(fail, fd, "%s has no file '%s'; give its path below that directory",
			       data, file);
	bool other = fd == -EINVAL || fd == -ELOOP || fd == -ENXIO;
	return vt_fail(fail, fd, "cannot export '%s' of %s: %s", file, branch,
		       other ? "only regular files can be exported, one at a time" : strerror(-fd));
}

int fork_export(const struct fork_job *j, const char *what, const char *output,
		struct vt_fail *fail)
{
	char name[DIR_PATH_MAX], branch[DIR_PATH_MAX];
	const char *slash = strchr(what, '/');
	if (!slash || slash == what || !slash[1] || (size_t)(slash - what) >= sizeof name)
		return vt_fail(fail, -EINVAL,
			       "--export needs a branch and a file in it, as "
			       "%s.fork-DATE-TIME/disk.qcow2; to list them, run `vmtwin "
			       "discard-fork %s --list`",
			       j->conf.name, j->conf.name);
	snprintf(name, sizeof name, "%.*s", (int)(slash - what), what);
	int rc = fork_find_kept(j, name, branch, fail);
	if (rc < 0)
		return rc;
	int lock = fork_lock_kept(branch, LOCK_SH, fail); /* it is not deleted meanwhile */
	if (lock == -EBUSY)
		return lock;
	struct vt_fail why = {};
	struct export x = {.output = output, .to = -1, .dir = -1, .fail = &why};
	x.from = open_file(branch, slash + 1, &why);
	if (x.from < 0) {
		rc = x.from;
	} else {
		rc = export_open(&x);
		close(x.from);
	}
	if (lock >= 0)
		close(lock);
	if (rc < 0)
		return vt_fail(fail, rc, "%s; nothing was exported", why.text);
	printf("unit %s: %s was exported to %s\n", j->conf.name, what, output);
	fork_print_incomplete_note(j, branch);
	return 0;
}
