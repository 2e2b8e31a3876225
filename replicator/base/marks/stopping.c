// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/marks/stopping.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/os/clock.h"
#include "base/paths.h"
#include "base/conf/unitconf.h"

#define STOPPING "stopping"
#define STARTING "starting"

static bool path_of(const char *dir, const char *unit, const char *kind, char path[PATH_MAX])
{
	return unit && vt_unit_name_ok(unit) &&
	       snprintf(path, PATH_MAX, "%s/%s.%s", dir, unit, kind) < PATH_MAX;
}

static off_t now_ms(void)
{
	return (off_t)(vt_boottime_ns() / VT_NS_PER_MS);
}

/* Returns a descriptor of the file if an agent holds its lock, else -1. */
static int open_if_locked(const char *dir, const char *unit, const char *kind, int mode,
			  struct flock *lock)
{
	char path[PATH_MAX];
	*lock = (struct flock){.l_type = F_RDLCK, .l_whence = SEEK_SET};
	if (!path_of(dir, unit, kind, path))
		return -1;
	int fd = open(path, mode | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
	if (fd < 0 || (fcntl(fd, F_OFD_GETLK, lock) == 0 && lock->l_type != F_UNLCK))
		return fd;
	close(fd);
	return -1;
}

long vt_stop_left_s_in(const char *dir, const char *unit)
{
	struct flock lock;
	int fd = open_if_locked(dir, unit, STOPPING, O_RDONLY, &lock);
	if (fd < 0)
		return -1;
	close(fd);
	off_t left_ms = lock.l_start - now_ms();
	return left_ms > 0 ? (long)((left_ms - 1) / 1000 + 1) : 0;
}

long vt_stop_left_s(const char *unit)
{
	return vt_stop_left_s_in(VT_RUN_DIR, unit);
}

/* Takes the new lock before it releases the range in front of it, so a reader always finds one. */
static int lock_from(int fd, long left_ms)
{
	off_t end_ms = now_ms() + (left_ms > 0 ? left_ms : 0);
	struct flock after = {.l_type = F_WRLCK, .l_whence = SEEK_SET, .l_start = end_ms},
		     before = {.l_type = F_UNLCK, .l_whence = SEEK_SET, .l_len = end_ms};
	if (fcntl(fd, F_OFD_SETLK, &after) != 0 || fcntl(fd, F_OFD_SETLK, &before) != 0)
		return -errno;
	return 0;
}

static int begin(const char *dir, const char *unit, const char *kind, long left_ms)
{
	char path[PATH_MAX];
	if (!path_of(dir, unit, kind, path))
		return -EINVAL;
	mkdir(dir, 0700);
	int fd = open(path, O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK, 0600);
	if (fd < 0)
		return -errno;
	int rc = lock_from(fd, left_ms);
	if (rc == 0)
		return fd;
	close(fd);
	return rc;
}

int vt_stop_begin_in(const char *dir, const char *unit, long left_ms)
{
	return begin(dir, unit, STOPPING, left_ms);
}

int vt_start_announce_wait(const char *dir, const char *unit)
{
	return begin(dir, unit, STARTING, 0);
}

int vt_stop_begin(const char *unit, long left_ms)
{
	return vt_stop_begin_in(VT_RUN_DIR, unit, left_ms);
}

void vt_stop_set_left(int handle, long left_ms)
{
	if (handle >= 0)
		lock_from(handle, left_ms);
}

void vt_stop_end(const char *unit, int handle)
{
	char path[PATH_MAX];
	if (handle < 0)
		return;
	if (path_of(VT_RUN_DIR, unit, STOPPING, path))
		unlink(path);
	close(handle);
}

bool vt_agent_is_expedited(int handle, char why[VT_EXPEDITE_TEXT])
{
	if (handle < 0)
		return false;
	ssize_t n = pread(handle, why, VT_EXPEDITE_TEXT, 0);
	char *end = n > 0 ? memchr(why, '\n', (size_t)n) : NULL;
	if (!end)
		return false;
	*end = '\0';
	return end != why;
}

static int open_agent(const char *dir, const char *unit)
{
	struct flock lock;
	int fd = open_if_locked(dir, unit, STOPPING, O_RDWR, &lock);
	if (fd >= 0)
		return fd;
	return open_if_locked(dir, unit, STARTING, O_RDWR, &lock);
}

bool vt_agent_waits(const char *dir, const char *unit)
{
	int fd = open_agent(dir, unit);
	if (fd >= 0)
		close(fd);
	return fd >= 0;
}

void vt_agent_expedite(const char *dir, const char *unit, const char *why)
{
	int fd = open_agent(dir, unit);
	if (fd < 0)
		return;
	/* After a failed write, the next poll tries again. */
	dprintf(fd, "%.*s\n", VT_EXPEDITE_TEXT - 1, why);
	close(fd);
}
