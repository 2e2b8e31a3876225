// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/files/temp_file.h"

#include <errno.h>
#include <fcntl.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/files/dir.h"

/* Names are numbered, not random, because a mirror remembers each name that was removed. */
#define WRITERS_MAX 1000

/* Names are used again, so an open file's former name may belong to another writer by now. */
static bool has_name(int fd, int dir, const char *name)
{
	struct stat opened, named;
	return fstat(fd, &opened) == 0 && fstatat(dir, name, &named, AT_SYMLINK_NOFOLLOW) == 0 &&
	       opened.st_dev == named.st_dev && opened.st_ino == named.st_ino;
}

/* ---- what a crash has left ------------------------------------------------------------------- */

static bool is_temporary(int dir, const char *name)
{
	struct stat st;
	if (strncmp(name, VT_TEMP_PREFIX, strlen(VT_TEMP_PREFIX)) != 0)
		return false;
	const char *number = name + strlen(VT_TEMP_PREFIX);
	return number[strspn(number, "0123456789")] == '\0' &&
	       fstatat(dir, name, &st, AT_SYMLINK_NOFOLLOW) == 0 && S_ISREG(st.st_mode);
}

/* NFS grants the lock only to a writer, and a crash may have left the file read-only. */
static void remove_if_abandoned(int dir, const char *name)
{
	const int flags = O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC;
	int fd = openat(dir, name, O_RDWR | flags);
	if (fd < 0)
		fd = openat(dir, name, O_RDONLY | flags);
	if (fd < 0)
		return;
	if (flock(fd, LOCK_EX | LOCK_NB) == 0 && has_name(fd, dir, name))
		unlinkat(dir, name, 0);
	close(fd);
}

static void sweep(int dir)
{
	VT_DIR_EACH_AT (entry, dir, ".", NULL)
		if (is_temporary(dir, entry.name))
			remove_if_abandoned(dir, entry.name);
}

/* ---- a new file ------------------------------------------------------------------------------ */

/*
 * Returns the new, locked file, or a negative errno. That is -EEXIST if the name is in use, and if
 * another writer took the file for abandoned before it was locked. On a file system without locks
 * nobody removes another's file, so it needs none.
 */
static int create(int dir, const char *name)
{
	int fd = openat(dir, name, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	if (fd < 0)
		return -errno;
	bool taken = flock(fd, LOCK_EX | LOCK_NB) < 0 && errno == EWOULDBLOCK;
	if (!taken && has_name(fd, dir, name))
		return fd;
	close(fd);
	return -EEXIST;
}

int vt_temp_open(struct vt_temp_file *temp, int dir)
{
	sweep(dir);
	temp->dir = dir;
	for (unsigned number = 0; number < WRITERS_MAX; number++) {
		snprintf(temp->name, sizeof temp->name, VT_TEMP_PREFIX "%u", number);
		temp->fd = create(dir, temp->name);
		if (temp->fd >= 0)
			return 0;
		if (temp->fd != -EEXIST)
			return temp->fd;
	}
	return -EBUSY;
}

void vt_temp_close(struct vt_temp_file *temp)
{
	if (has_name(temp->fd, temp->dir, temp->name))
		unlinkat(temp->dir, temp->name, 0);
	close(temp->fd);
	temp->fd = -1;
}
