// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/os/replace.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static int write_all(int fd, const char *bytes, size_t len)
{
	while (len > 0) {
		ssize_t n = write(fd, bytes, len);
		if (n < 0 && errno != EINTR)
			return -errno;
		bytes += n > 0 ? n : 0;
		len -= n > 0 ? (size_t)n : 0;
	}
	if (fsync(fd) < 0)
		return -errno;
	return 0;
}

static int replace(int dir, const char *name, const void *bytes, size_t len, mode_t mode)
{
	static const char temp[] = ".vmtwin.new";
	unlinkat(dir, temp, 0); /* of an earlier attempt that was killed */
	int fd = openat(dir, temp, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	if (fd < 0)
		return -errno;
	int rc = write_all(fd, bytes, len);
	if (rc == 0 && mode != 0600 && fchmod(fd, mode) < 0)
		rc = -errno;
	if (close(fd) < 0 && rc == 0)
		rc = -errno;
	if (rc == 0 && renameat(dir, temp, dir, name) < 0)
		rc = -errno;
	if (rc == 0 && fsync(dir) < 0)
		rc = -errno;
	if (rc != 0)
		unlinkat(dir, temp, 0);
	return rc;
}

int vt_replace_file(int dir, const char *name, const void *bytes, size_t len)
{
	return replace(dir, name, bytes, len, 0600);
}

int vt_put_file(const char *dir, const char *name, const char *text, mode_t mode)
{
	int fd = open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (fd < 0)
		return -errno;
	int rc = replace(fd, name, text, strlen(text), mode);
	close(fd);
	return rc;
}

int vt_publish_file(const char *dir, const char *name, const char *text)
{
	return vt_put_file(dir, name, text, 0644);
}
