// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/job/beneath.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <linux/openat2.h>

static int open_beneath(int dir, const char *path, uint64_t flags)
{
	struct open_how how = {.flags = flags | O_CLOEXEC | O_NOFOLLOW,
			       .resolve =
				   RESOLVE_BENEATH | RESOLVE_NO_SYMLINKS | RESOLVE_NO_MAGICLINKS};
	long fd = syscall(SYS_openat2, dir, path, &how, sizeof how);
	return fd < 0 ? -errno : (int)fd;
}

int beneath_stat(int dir, const char *path, struct stat *st)
{
	int fd = open_beneath(dir, path, O_PATH);
	if (fd < 0)
		return fd;
	int rc = 0;
	if (fstat(fd, st) < 0)
		rc = -errno;
	close(fd);
	return rc;
}

int beneath_open(int dir, const char *path)
{
	/*
	 * The worker bypasses the page cache too. Its next write would first have to evict any
	 * pages that this read left there.
	 */
	const uint64_t flags = O_RDONLY | O_NONBLOCK | O_NOATIME;
	struct stat st;
	int fd = open_beneath(dir, path, flags | O_DIRECT);
	if (fd == -EINVAL)
		fd = open_beneath(dir, path, flags);
	if (fd < 0)
		return fd;
	int rc = 0;
	if (fstat(fd, &st) < 0)
		rc = -errno;
	else if (!S_ISREG(st.st_mode))
		rc = -EINVAL;
	if (rc == 0)
		return fd;
	close(fd);
	return rc;
}

int beneath_open_writable(int dir, const char *path)
{
	return open_beneath(dir, path, O_RDWR | O_NONBLOCK);
}

ssize_t beneath_read(int fd, uint8_t *mem, size_t length, uint64_t offset)
{
	size_t at = 0;
	while (at < length) {
		ssize_t n = pread(fd, mem + at, length - at, (off_t)(offset + at));
		if (n < 0 && errno == EINTR)
			continue;
		if (n < 0)
			return -errno;
		at += (size_t)n;
		if (n < BENEATH_ALIGN)
			break; /* the end of the file */
		/* This was the end of the file or a short read. Only another read shows which. */
		at -= at % BENEATH_ALIGN;
	}
	memset(mem + at, 0, length - at);
	return (ssize_t)at;
}
