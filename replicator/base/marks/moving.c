// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/marks/moving.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <poll.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "base/os/clock.h"
#include "base/paths.h"
#include "base/conf/unitconf.h"

#define MOVING "moving"
#define BOOKING "claim"
#define RESTART "restart"
#define RESTART_REQUEST_MAX_AGE_S 600
#define CLEANUP_MS 20000 /* for an agent that tidies up after the last move */
#define POLL_MS 50

struct content {
	struct vt_progress memory;
	char cancelled;
};

static int open_file(const char *unit, const char *kind, int flags, char path[PATH_MAX])
{
	if (!unit || !vt_unit_name_ok(unit))
		return -EINVAL;
	snprintf(path, PATH_MAX, VT_RUN_DIR "/%s.%s", unit, kind);
	int fd = open(path, flags | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK, 0600);
	return fd < 0 ? -errno : fd;
}

/* Locks the file without waiting. Returns false also if it was removed since it was opened. */
static bool lock(int fd)
{
	struct flock all = {.l_type = F_WRLCK, .l_whence = SEEK_SET};
	struct stat st;
	return fcntl(fd, F_OFD_SETLK, &all) == 0 && fstat(fd, &st) == 0 && st.st_nlink > 0;
}

static int open_if_locked(const char *unit, const char *kind)
{
	char path[PATH_MAX];
	struct flock any = {.l_type = F_RDLCK, .l_whence = SEEK_SET};
	int fd = open_file(unit, kind, O_RDWR, path);
	if (fd < 0 || (fcntl(fd, F_OFD_GETLK, &any) == 0 && any.l_type != F_UNLCK))
		return fd;
	close(fd);
	return -ESRCH;
}

static long age_s(const char *unit, const char *kind, char path[PATH_MAX])
{
	struct stat st;
	int fd = open_file(unit, kind, O_RDONLY, path);
	if (fd < 0)
		return -1;
	long age = -1;
	if (fstat(fd, &st) == 0)
		age = labs((long)(time(NULL) - st.st_mtime));
	close(fd);
	return age;
}

static int lock_file(const char *unit, const char *kind)
{
	char path[PATH_MAX];
	const struct content none = {.memory = VT_PROGRESS_NONE};
	int fd = open_file(unit, kind, O_RDWR | O_CREAT, path);
	if (fd < 0)
		return fd;
	int rc = fd;
	if (!lock(fd))
		rc = -EBUSY;
	else if (pwrite(fd, &none, sizeof none, 0) < 0)
		rc = -errno;
	if (rc < 0)
		close(fd);
	return rc;
}

int vt_moving_begin(const char *unit)
{
	return lock_file(unit, MOVING);
}

int vt_moving_book(const char *unit)
{
	struct vt_progress memory;
	uint64_t end_ns = vt_boottime_in_ms(CLEANUP_MS);
	int booking = lock_file(unit, BOOKING);
	while (booking >= 0 && vt_moving_is_locked(unit, &memory)) {
		if (memory.percent >= 0 || vt_boottime_ns() >= end_ns) {
			close(booking);
			return -EBUSY;
		}
		poll(NULL, 0, POLL_MS);
	}
	return booking;
}

void vt_moving_show(int handle, const struct vt_progress *memory)
{
	if (pwrite(handle, memory, sizeof *memory, offsetof(struct content, memory)) < 0)
		return; /* nothing depends on it */
}

bool vt_moving_is_cancelled(int handle)
{
	struct content c;
	return pread(handle, &c, sizeof c, 0) == sizeof c && c.cancelled;
}

bool vt_moving_is_locked(const char *unit, struct vt_progress *memory)
{
	int fd = open_if_locked(unit, MOVING);
	if (memory && (fd < 0 || pread(fd, memory, sizeof *memory, 0) != sizeof *memory))
		*memory = VT_PROGRESS_NONE;
	if (fd >= 0)
		close(fd);
	return fd >= 0;
}

static bool cancel(const char *unit, const char *kind)
{
	int fd = open_if_locked(unit, kind);
	if (fd < 0)
		return false;
	bool asked = pwrite(fd, "1", 1, offsetof(struct content, cancelled)) == 1;
	close(fd);
	return asked;
}

bool vt_moving_cancel(const char *unit)
{
	return cancel(unit, MOVING);
}

bool vt_moving_cancel_booking(const char *unit)
{
	return cancel(unit, BOOKING);
}

long vt_moving_age_s(const char *unit)
{
	char path[PATH_MAX];
	return age_s(unit, MOVING, path);
}

void vt_moving_forget(const char *unit)
{
	char path[PATH_MAX];
	int fd = open_file(unit, MOVING, O_RDWR, path);
	if (fd < 0)
		return;
	if (lock(fd))
		unlink(path);
	close(fd);
}

void vt_moving_put(const struct vt_progress *memory, struct vt_kv *kv)
{
	vt_kv_add(kv, "move_percent", "%ld", memory->percent);
	vt_kv_add(kv, "move_eta_s", "%ld", memory->eta_s);
	vt_kv_add(kv, "move_total", "%" PRIu64, memory->total_bytes);
	vt_kv_add(kv, "move_done", "%" PRIu64, memory->done_bytes);
	vt_kv_add(kv, "move_rate", "%" PRIu64, memory->bytes_per_s);
}

static long number(const struct vt_kv *kv, const char *prefix, const char *name, long absent)
{
	char key[64];
	snprintf(key, sizeof key, "%smove_%s", prefix, name);
	long n = vt_kv_long(kv, key, absent);
	return n < 0 ? absent : n;
}

struct vt_progress vt_moving_take(const struct vt_kv *kv, const char *prefix)
{
	long percent = number(kv, prefix, "percent", -1);
	return (struct vt_progress){
	    .percent = percent <= 100 ? percent : -1,
	    .eta_s = number(kv, prefix, "eta_s", -1),
	    .total_bytes = (uint64_t)number(kv, prefix, "total", 0),
	    .done_bytes = (uint64_t)number(kv, prefix, "done", 0),
	    .bytes_per_s = (uint64_t)number(kv, prefix, "rate", 0),
	};
}

int vt_moving_request_restart(const char *unit)
{
	char path[PATH_MAX];
	int fd = open_file(unit, RESTART, O_WRONLY | O_CREAT | O_TRUNC, path);
	if (fd < 0)
		return fd;
	return close(fd);
}

bool vt_moving_take_restart_request(const char *unit)
{
	char path[PATH_MAX];
	long age = age_s(unit, RESTART, path);
	return age >= 0 && unlink(path) == 0 && age < RESTART_REQUEST_MAX_AGE_S;
}
