// SPDX-License-Identifier: GPL-2.0-or-later
#include "mirror/store/placed.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h> /* renameat2 */
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define XXH_INLINE_ALL
#include <xxhash.h>

#include "base/data/buf.h"

/* Sets *place to a hash of the file's inode number, its birth time, and `within`. */
static int place_of(int dir, const char *name, uint64_t within, uint64_t *place)
{
	struct statx st;
	uint8_t bytes[32];
	struct vt_wbuf w;
	const unsigned want = STATX_INO | STATX_BTIME;
	if (statx(dir, name, name[0] ? 0 : AT_EMPTY_PATH, want, &st) < 0)
		return -errno;
	if ((st.stx_mask & want) != want)
		return -EOPNOTSUPP;
	vt_wbuf_init(&w, bytes, sizeof bytes);
	vt_put_u64(&w, within);
	vt_put_u64(&w, st.stx_ino);
	vt_put_u64(&w, (uint64_t)st.stx_btime.tv_sec);
	vt_put_u64(&w, st.stx_btime.tv_nsec);
	*place = XXH3_64bits(bytes, sizeof bytes);
	return 0;
}

int store_place_of(const char *data_dir, uint64_t *place)
{
	return place_of(AT_FDCWD, data_dir, 0, place);
}

static int read_all(int fd, uint8_t *bytes, size_t size)
{
	size_t at = 0;
	while (at < size) {
		ssize_t n = pread(fd, bytes + at, size - at, (off_t)at);
		if (n <= 0)
			return n < 0 ? -errno : -EBADMSG;
		at += (size_t)n;
	}
	return 0;
}

static int read_file(const struct store_placed *file, int fd, uint64_t *place, uint8_t **bytes,
		     size_t *size, struct vt_fail *fail)
{
	struct stat st;
	/* A worker that was killed may have written it without having made it durable. What is read
	 * here is acted upon. */
	if (fstat(fd, &st) < 0 || fdatasync(fd) < 0)
		return vt_fail(fail, -errno, "it cannot be read: %s", strerror(errno));
	int rc = place_of(fd, "", *place, place);
	if (rc < 0)
		return vt_fail(fail, rc, "it cannot be read: %s", strerror(-rc));
	if (!S_ISREG(st.st_mode) || st.st_size <= 0 || (uint64_t)st.st_size > file->max_bytes)
		return vt_fail(fail, -EBADMSG, "it is damaged or incomplete");
	*size = (size_t)st.st_size;
	*bytes = malloc(*size);
	if (!*bytes)
		return vt_fail(fail, -ENOMEM, "there is no memory for it");
	rc = read_all(fd, *bytes, *size);
	if (rc == 0)
		return 0;
	free(*bytes);
	return vt_fail(fail, rc, "it cannot be read: %s", strerror(-rc));
}

static int open_dir(const char *meta_dir, struct vt_fail *fail)
{
	int dir = open(meta_dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (dir < 0)
		return vt_fail(fail, -errno, "cannot open %s: %s", meta_dir, strerror(errno));
	return dir;
}

int store_placed_open(const struct store_placed *file, const char *meta_dir, uint64_t *place,
		      uint8_t **bytes, size_t *size, struct vt_fail *fail)
{
	struct vt_fail why = {};
	int dir = open_dir(meta_dir, fail);
	if (dir < 0)
		return dir;
	int fd = openat(dir, file->name, O_RDWR | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
	int rc;
	if (fd < 0)
		rc = vt_fail(&why, -errno, "%s", strerror(errno));
	else
		rc = read_file(file, fd, place, bytes, size, &why);
	close(dir);
	if (rc == 0)
		return fd;
	if (fd >= 0)
		close(fd);
	return vt_fail(fail, rc, "the %s %s/%s cannot be used: %s", file->what, meta_dir,
		       file->name, why.text);
}

int store_placed_make(const struct store_placed *file, int dir, uint64_t *place)
{
	int how = O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC | (file->again ? 0 : O_TRUNC);
	int fd = openat(dir, file->new_name, how, 0600);
	if (fd < 0)
		return -errno;
	int rc = place_of(fd, "", *place, place);
	if (rc < 0) {
		close(fd);
		return rc;
	}
	return fd;
}

int store_placed_name(const struct store_placed *file, int dir)
{
	if (file->again && renameat2(dir, file->new_name, dir, file->name, RENAME_EXCHANGE) == 0)
		return 0;
	if (renameat(dir, file->new_name, dir, file->name) < 0)
		return -errno;
	return 0;
}

int store_placed_remove(const struct store_placed *file, const char *meta_dir, struct vt_fail *fail)
{
	int dir = open_dir(meta_dir, fail);
	if (dir < 0)
		return dir;
	int rc = 0;
	if (unlinkat(dir, file->name, 0) < 0 && errno != ENOENT)
		rc = -errno;
	if (rc == 0 && fsync(dir) < 0)
		rc = -errno;
	close(dir);
	if (rc < 0)
		vt_fail(fail, rc, "cannot remove the %s %s/%s: %s", file->what, meta_dir,
			file->name, strerror(-rc));
	return rc;
}
