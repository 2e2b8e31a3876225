// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/files/lock.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#define POLL_MS 50

int vt_try_lock_file(const char *path)
{
	int fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
	if (fd < 0)
		return -errno;
	if (flock(fd, LOCK_EX | LOCK_NB) < 0) {
		close(fd);
		return -EWOULDBLOCK;
	}
	return fd;
}

int vt_lock_dir(const char *dir, int limit_ms, struct vt_fail *fail)
{
	int at = open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (at < 0)
		return vt_fail(fail, -errno, "cannot open %s: %s", dir, strerror(errno));
	for (int ms = 0; flock(at, LOCK_EX | LOCK_NB) < 0; ms += POLL_MS) {
		if (ms >= limit_ms) {
			close(at);
			return vt_fail(fail, -EBUSY,
				       "another command has been changing a file in %s for %d s; "
				       "try again when it is done",
				       dir, limit_ms / 1000);
		}
		usleep(POLL_MS * 1000);
	}
	return at;
}
