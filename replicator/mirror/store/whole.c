// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Makes the whole store durable with one syncfs. With many thousands of files, separate fsync calls
 * would each wait for the disk.
 */
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "mirror/store/internal.h"

#define SHORT_US 100000 /* between tries while files or memory are short */

static int sync_below(int at, const char *name, bool one);

unsigned char store_entry_type(int dir, const struct dirent *e)
{
	struct stat st;
	if (e->d_type != DT_UNKNOWN || fstatat(dir, e->d_name, &st, AT_SYMLINK_NOFOLLOW) < 0)
		return e->d_type;
	return IFTODT(st.st_mode);
}

/* A file that has disappeared meanwhile need not become durable. */
static int open_error(void)
{
	return errno == ENOENT || errno == ELOOP || errno == ENOTDIR ? 0 : -errno;
}

/*
 * ENOMEM from fsync means that a write was lost. The kernel reports that only once, so it must not
 * be mistaken for a shortage, after which the flush is retried.
 */
static int sync_fd(int fd)
{
	if (fsync(fd) < 0)
		return errno == ENOMEM ? -EIO : -errno;
	return 0;
}

static int sync_entry(int dir, const struct dirent *e, bool one)
{
	if (strcmp(e->d_name, ".") == 0 || strcmp(e->d_name, "..") == 0)
		return 0;
	unsigned char type = store_entry_type(dir, e);
	if (type == DT_DIR)
		return sync_below(dir, e->d_name, one);
	if (type != DT_REG)
		return 0;
	int fd = openat(dir, e->d_name, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
	if (fd < 0)
		return open_error();
	int rc = sync_fd(fd);
	if (rc == 0)
		rc = one;
	close(fd);
	return rc;
}

/*
 * Syncs each file and directory below name. If `one` is set, it syncs only the first file found,
 * and then returns 1.
 */
static int sync_below(int at, const char *name, bool one)
{
	int fd = openat(at, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC), rc = 0;
	if (fd < 0)
		return open_error();
	DIR *d = fdopendir(fd);
	if (!d) {
		close(fd);
		return -ENOMEM;
	}
	if (!one)
		rc = sync_fd(fd);
	errno = 0;
	for (struct dirent *e = readdir(d); e && rc == 0; e = readdir(d)) {
		rc = sync_entry(fd, e, one);
		errno = 0;
	}
	if (rc == 0)
		rc = -errno;
	closedir(d);
	return rc;
}

/*
 * An error of syncfs may concern somebody else's file on the same file system, even from before our
 * start. In that case each of our files is synced. After a success one file is synced, because XFS
 * does not flush the disk's cache if it has nothing to write itself, but does so for an fsync.
 */
int store_flush_whole(int fd)
{
	bool whole = syncfs(fd) == 0;
	int rc = sync_below(fd, ".", whole);
	/*
	 * syncfs reports an error only once, so the files must be synced now, despite any shortage.
	 * The worker limits how long a flush may take (path_disk_overdue).
	 */
	while (!whole && (rc == -EMFILE || rc == -ENFILE || rc == -ENOMEM)) {
		usleep(SHORT_US);
		rc = sync_below(fd, ".", false);
	}
	return rc < 0 ? rc : 0;
}
