// SPDX-License-Identifier: GPL-2.0-or-later
/* Deletes a directory tree (store/clone.h). */
#include <errno.h>
#include <fcntl.h>
#include <linux/fs.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "base/files/dir.h"
#include "mirror/store/clone.h"

/*
 * Large files are freed in pieces of this size, with a pause after each, because freeing many
 * extents delays other writers.
 */
#define PIECE (1ll << 30)
#define PAUSE_NS 5000000

static int failed(struct vt_fail *fail, const char *name)
{
	int err = errno;
	return vt_fail(fail, -err, "cannot delete %s: %s", name, strerror(err));
}

static void shorten(int dir, const char *name, const struct stat *st)
{
	const struct timespec pause = {.tv_nsec = PAUSE_NS};
	if (!S_ISREG(st->st_mode) || st->st_nlink > 1 || st->st_blocks * 512 <= PIECE)
		return;
	int fd = openat(dir, name, O_WRONLY | O_NOFOLLOW | O_CLOEXEC);
	for (off_t size = st->st_size; fd >= 0 && size > PIECE; nanosleep(&pause, NULL)) {
		size -= PIECE;
		if (ftruncate(fd, size) < 0)
			break; /* then it is freed at once */
	}
	if (fd >= 0)
		close(fd);
}

/*
 * Clears chattr +i and +a. Returns a descriptor of the file, or -1. *had gets the old flags if they
 * included one of the two, else 0.
 */
static int unprotect(int dir, const char *name, int *had)
{
	int flags = 0;
	int fd = openat(dir, name, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
	*had = 0;
	if (fd < 0)
		return fd;
	if (ioctl(fd, FS_IOC_GETFLAGS, &flags) == 0 && flags & (FS_IMMUTABLE_FL | FS_APPEND_FL)) {
		*had = flags;
		flags &= ~(FS_IMMUTABLE_FL | FS_APPEND_FL);
		(void)ioctl(fd, FS_IOC_SETFLAGS, &flags);
	}
	return fd;
}

static int unlink_at(int dir, const char *name, int flags)
{
	if (unlinkat(dir, name, flags) == 0)
		return 0;
	if (errno != EPERM && errno != EACCES)
		return -1;
	int had;
	int parent = unprotect(dir, ".", &had);
	int fd = unprotect(dir, name, &had);
	int rc = unlinkat(dir, name, flags);
	int err = errno;
	if (had) /* the file may have another name, where it stays protected */
		(void)ioctl(fd, FS_IOC_SETFLAGS, &had);
	if (fd >= 0)
		close(fd);
	if (parent >= 0)
		close(parent);
	errno = err;
	return rc;
}

static int empty(int dir, bool linked, struct vt_fail *fail);

/*
 * If linked is set, files are not truncated first: the VM may have these very files open, even one
 * that has no other name any more.
 */
static int delete_entry(int dir, const char *name, bool linked, struct vt_fail *fail)
{
	struct stat st;
	int rc = 0;
	if (fstatat(dir, name, &st, AT_SYMLINK_NOFOLLOW) < 0) {
		if (errno == ENOENT)
			return 0;
		return failed(fail, name);
	}
	if (vt_is_mount(dir, name))
		return vt_fail(fail, -EBUSY,
			       "cannot delete %s: something is mounted on it; unmount it", name);
	if (S_ISDIR(st.st_mode)) {
		int fd = openat(dir, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
		linked |= strcmp(name, STORE_FILES) == 0;
		if (fd < 0)
			return failed(fail, name);
		rc = empty(fd, linked, fail);
		close(fd);
	} else if (!linked) {
		shorten(dir, name, &st);
	}
	if (rc == 0 && unlink_at(dir, name, S_ISDIR(st.st_mode) ? AT_REMOVEDIR : 0) < 0)
		rc = failed(fail, name);
	return rc;
}

/* Deletes the content of the directory. The descriptor dir stays open. */
static int empty(int dir, bool linked, struct vt_fail *fail)
{
	int error = 0;
	VT_DIR_EACH_AT (e, dir, ".", &error) {
		int rc = delete_entry(dir, e.name, linked, fail);
		if (rc != 0)
			return rc;
	}
	errno = -error;
	if (error)
		return failed(fail, "a directory");
	return 0;
}

int store_delete_tree(int dir, const char *name, struct vt_fail *fail)
{
	return delete_entry(dir, name, false, fail);
}
