// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Copy-on-write for the files of a view. A grain is copied aside, then marked, and only then
 * overwritten. So a reader that reads the live file first, and checks the mark afterwards, gets the
 * old bytes without a lock.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "backup/view/internal.h"
#include "protocol/wire/viewmsg.h"

#define ALIGN 4096u /* for direct I/O */

static uint64_t grains_in(uint64_t bytes)
{
	return (bytes + VIEW_GRAIN - 1) / VIEW_GRAIN;
}

static bool is_marked(const struct view_file *f, uint64_t grain)
{
	return f->marks[grain / 8] & 1u << grain % 8;
}

static void mark(struct view_file *f, uint64_t grain, uint64_t end)
{
	for (uint64_t count; grain < end; grain += count) {
		count = MIN(8 - grain % 8, end - grain);
		f->marks[grain / 8] |= (uint8_t)(((1u << count) - 1) << grain % 8);
	}
}

struct view_file *view_file_of(struct view_server *s, uint64_t inode)
{
	for (struct view_file *f = s->file; f < s->file + s->files; f++)
		if (f->inode == inode)
			return f;
	return NULL;
}

/*
 * The file is read with direct I/O, as the worker writes it. A cached page could outlive a write,
 * and be written back.
 */
int view_file_open(struct view_file *f, int dir, const char *name, const struct stat *st)
{
	const int how = O_RDONLY | O_NOFOLLOW | O_NOATIME | O_CLOEXEC;
	f->inode = st->st_ino;
	f->size = (uint64_t)st->st_size;
	f->saved = -1;
	f->marks = calloc(grains_in(f->size) / 8 + 1, 1);
	if (!f->marks)
		return -ENOMEM;
	f->live = openat(dir, name, how | O_DIRECT);
	if (f->live < 0 && errno == EINVAL)
		f->live = openat(dir, name, how);
	return f->live < 0 ? -errno : 0;
}

/* Bytes beyond the end of the file read as zeros. */
static int read_or_zero(int fd, char *out, size_t length, uint64_t offset)
{
	size_t got = 0;
	for (ssize_t n = fd >= 0; n > 0 && got < length && got % ALIGN == 0; got += (size_t)n) {
		n = pread(fd, out + got, length - got, (off_t)(offset + got));
		if (n < 0)
			return -errno;
	}
	memset(out + got, 0, length - got);
	return 0;
}

static off_t seek(int fd, off_t offset, int whence, off_t end)
{
	off_t found = -1;
	if (fd >= 0)
		found = lseek(fd, offset, whence);
	if (found >= 0)
		return MIN(found, end);
	if (fd >= 0 && errno != ENXIO)
		return -errno;
	return whence == SEEK_DATA ? end : offset;
}

/* Nothing is flushed: a view does not outlive its host. */
static int copy_aside(struct view_file *f, int dir, uint64_t grain, uint64_t end)
{
	static _Alignas(ALIGN) char old[VIEW_PIECE];
	size_t length = (end - grain) * VIEW_GRAIN;
	if (f->saved < 0)
		f->saved = openat(dir, ".", O_TMPFILE | O_RDWR | O_CLOEXEC, 0600);
	if (f->saved < 0)
		return -errno;
	int rc = read_or_zero(f->live, old, length, grain * VIEW_GRAIN);
	if (rc < 0)
		return rc;
	ssize_t n = pwrite(f->saved, old, length, (off_t)(grain * VIEW_GRAIN));
	if (n < 0)
		return -errno;
	if ((size_t)n < length)
		return -ENOSPC;
	return 0;
}

int view_file_save(struct view_file *f, int dir, uint64_t offset, uint64_t length)
{
	uint64_t end = MIN(grains_in(offset + length), grains_in(f->size));
	for (uint64_t grain = offset / VIEW_GRAIN, next; grain < end; grain = next) {
		next = grain + 1;
		if (is_marked(f, grain))
			continue;
		off_t data = seek(f->live, (off_t)(grain * VIEW_GRAIN), SEEK_DATA,
				  (off_t)(end * VIEW_GRAIN));
		if (data < 0)
			return (int)data;
		if ((uint64_t)data / VIEW_GRAIN > grain) {
			/* A hole needs no copy, because `saved` has a hole there too. */
			next = (uint64_t)data / VIEW_GRAIN;
		} else {
			while (next < MIN(end, grain + VIEW_PIECE / VIEW_GRAIN) &&
			       !is_marked(f, next))
				next++;
			if (!view_has_room(dir, 0))
				return -ENOSPC;
			int rc = copy_aside(f, dir, grain, next);
			if (rc < 0)
				return rc;
		}
		mark(f, grain, next);
	}
	return 0;
}

/*
 * Only sync_file_range() reveals that the kernel could not write cached pages, and has dropped
 * them.
 */
static int check_saved(const struct view_file *f, uint64_t offset)
{
	int fd = f->saved;
	if (fd >= 0 && sync_file_range(fd, (off_t)offset, 1, SYNC_FILE_RANGE_WAIT_BEFORE) < 0)
		return -errno;
	return 0;
}

int view_file_read(const struct view_file *f, char *out, size_t length, uint64_t offset)
{
	static _Alignas(ALIGN) char bytes[VIEW_PIECE + 2 * ALIGN];
	if (offset >= f->size)
		return 0;
	if (length > VIEW_PIECE)
		return -EINVAL;
	length = MIN(length, f->size - offset);
	uint64_t from = offset / ALIGN * ALIGN;
	uint64_t to = howmany(offset + length, ALIGN) * ALIGN;
	int rc = read_or_zero(f->live, bytes, to - from, from);
	atomic_thread_fence(memory_order_seq_cst);
	for (uint64_t at = from, next; rc == 0 && at < to; at = next) {
		next = MIN(to, (at / VIEW_GRAIN + 1) * VIEW_GRAIN);
		if (is_marked(f, at / VIEW_GRAIN))
			rc = read_or_zero(f->saved, bytes + (at - from), next - at, at);
	}
	memcpy(out, bytes + (offset - from), length);
	if (rc >= 0)
		rc = check_saved(f, offset);
	return rc < 0 ? rc : (int)length;
}

/*
 * A range was a hole if it is one in the live file and, checked afterwards, in the saved file.
 * Newer data can only make a hole appear as data.
 */
off_t view_file_seek(const struct view_file *f, off_t offset, int whence)
{
	for (;;) {
		off_t live = seek(f->live, offset, whence, (off_t)f->size);
		off_t saved = seek(f->saved, offset, whence, (off_t)f->size);
		int rc = check_saved(f, (uint64_t)offset);
		if (rc < 0)
			return rc;
		if (live < 0 || saved < 0 || whence == SEEK_DATA)
			return MIN(live, saved);
		if (MAX(live, saved) <= offset || offset >= (off_t)f->size)
			return offset;
		offset = MAX(live, saved);
	}
}
