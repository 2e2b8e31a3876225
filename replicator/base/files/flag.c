// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/files/flag.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

int vt_flag_raise(const char *path)
{
	int fd = open(path, O_RDONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
	if (fd >= 0)
		flock(fd, LOCK_SH);
	return fd;
}

bool vt_flag_is_raised(const char *path)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
	if (fd < 0)
		return false;
	bool is_locked = flock(fd, LOCK_EX | LOCK_NB) < 0;
	close(fd);
	return is_locked;
}
