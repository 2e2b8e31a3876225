// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/files/seal.h"

#include <endian.h>
#include <errno.h>
#include <stdint.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "base/paths.h"

#define MODE VT_SEAL_ATTRIBUTE
#define TIME "user.vmtwin.mtime"
#define WRITABLE (S_IWUSR | S_IWGRP | S_IWOTH)

/* The value of either attribute: the permissions and 0, or seconds and nanoseconds. */
struct value {
	uint64_t first, second; /* big-endian */
};

static int record(int fd, const char *name, uint64_t first, uint64_t second)
{
	const struct value value = {htobe64(first), htobe64(second)};
	if (fsetxattr(fd, name, &value, sizeof value, XATTR_CREATE) != 0 && errno != EEXIST)
		return -errno;
	if (fsync(fd) != 0)
		return -errno;
	return 0;
}

/* What was given back must be durable before its record goes. */
static int forget(int fd, const char *name)
{
	if (fsync(fd) != 0 || fremovexattr(fd, name) != 0 || fsync(fd) != 0)
		return -errno;
	return 0;
}

/* A copy without attributes is sealed anew, and has then recorded the permissions of a seal. */
static mode_t mode_in(struct value value)
{
	return (mode_t)(be64toh(value.first) & ACCESSPERMS) | S_IWUSR;
}

static struct timespec time_in(struct value value)
{
	return (struct timespec){.tv_sec = (time_t)be64toh(value.first),
				 .tv_nsec = (long)(be64toh(value.second) % 1000000000)};
}

bool vm_is_sealed(const char *path)
{
	struct value value;
	return getxattr(path, MODE, &value, sizeof value) == sizeof value;
}

int vm_seal(int fd)
{
	struct stat st;
	if (fstat(fd, &st) != 0)
		return -errno;
	int rc = record(fd, MODE, st.st_mode & ACCESSPERMS, 0);
	if (rc < 0)
		return rc;
	if (fchmod(fd, st.st_mode & ACCESSPERMS & ~WRITABLE) != 0 || fsync(fd) != 0)
		return -errno;
	return 0;
}

int vm_unseal(int fd)
{
	struct value value;
	if (fgetxattr(fd, MODE, &value, sizeof value) != sizeof value)
		return 0;
	int rc = vm_seal_release_time(fd);
	if (rc < 0)
		return rc;
	if (fchmod(fd, mode_in(value)) != 0)
		return -errno;
	return forget(fd, MODE);
}

int vm_seal_hold_time(int fd)
{
	struct stat st;
	if (fstat(fd, &st) != 0)
		return -errno;
	return record(fd, TIME, (uint64_t)st.st_mtim.tv_sec, (uint64_t)st.st_mtim.tv_nsec);
}

int vm_seal_release_time(int fd)
{
	struct value value;
	if (fgetxattr(fd, TIME, &value, sizeof value) != sizeof value)
		return 0;
	if (futimens(fd, (const struct timespec[]){{.tv_nsec = UTIME_OMIT}, time_in(value)}) != 0)
		return -errno;
	return forget(fd, TIME);
}

int vm_stat_unsealed(const char *path, struct stat *st)
{
	struct value value;
	if (stat(path, st) != 0)
		return -1;
	if (getxattr(path, MODE, &value, sizeof value) != sizeof value)
		return 0;
	st->st_mode = (st->st_mode & S_IFMT) | mode_in(value);
	if (getxattr(path, TIME, &value, sizeof value) == sizeof value)
		st->st_mtim = time_in(value);
	return 0;
}
