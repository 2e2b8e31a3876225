// SPDX-License-Identifier: GPL-2.0-or-later
#include "mirror/store/undo.h"

#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "mirror/store/undo_record.h"
#include "mirror/store/room.h"

#define BLOCK 4096u		     /* the bytes that a disk loses at once */
#define SPARE 64		     /* grains between two checks of the free space */
#define SHORT (4 * STORE_UNDO_GRAIN) /* the longest range that is read ahead */

struct store_undo {
	pthread_mutex_t lock; /* held from the first byte until all are durable */
	int fd;
	uint64_t end;
	unsigned room_check_counter;
	/*
	 * After a failed sync the saved bytes may not be durable, so nothing may be overwritten any
	 * more. This is that negative errno, or 0.
	 */
	int failed;
	struct undo_table kept;
	uint8_t buf[UNDO_HEAD + STORE_UNDO_GRAIN];
};

/*
 * Appends a mark, which states that all earlier bytes are durable. Returns 0 or a negative errno.
 */
static int mark(struct store_undo *old)
{
	undo_encode_mark(old->buf, old->end);
	ssize_t n = pwrite(old->fd, old->buf, UNDO_HEAD, (off_t)old->end);
	if (n != UNDO_HEAD)
		return n < 0 ? -errno : -ENOSPC;
	old->end += UNDO_HEAD;
	return 0;
}

int store_undo_open(struct store_undo **out, const char *store)
{
	char path[4096];
	struct store_undo *old = calloc(1, sizeof *old);
	if (!old)
		return -ENOMEM;
	pthread_mutex_init(&old->lock, NULL);
	old->fd = -1;
	for (unsigned i = 0; old->fd < 0 && i < UNDO_FILES_MAX; i++) {
		snprintf(path, sizeof path, "%s/" UNDO_NAME, store, i);
		old->fd = open(path, O_RDWR | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC, 0600);
		if (old->fd < 0 && errno != EEXIST)
			break;
	}
	int rc = old->fd < 0 ? -errno : 0;
	/*
	 * The first mark shows the reader that this file has marks. On a full disk it is left out.
	 */
	if (rc == 0 && mark(old) == 0 && fdatasync(old->fd) < 0)
		rc = -errno;
	if (rc == 0) { /* make the name durable too */
		snprintf(path, sizeof path, "%s/before", store);
		int dir = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
		if (dir < 0 || fsync(dir) < 0)
			rc = -errno;
		if (dir >= 0)
			close(dir);
	}
	if (rc < 0) {
		store_undo_close(old);
		return rc;
	}
	*out = old;
	return 0;
}

void store_undo_close(struct store_undo *old)
{
	if (!old)
		return;
	if (old->fd >= 0)
		close(old->fd);
	undo_table_free(&old->kept);
	pthread_mutex_destroy(&old->lock);
	free(old);
}

bool store_undo_has(struct store_undo *old, uint64_t inode, uint64_t offset, uint64_t length)
{
	uint64_t grain = offset / STORE_UNDO_GRAIN, end = (offset + length - 1) / STORE_UNDO_GRAIN;
	if (pthread_mutex_trylock(&old->lock) != 0)
		return false;
	bool all = old->failed == 0;
	while (all && grain <= end)
		all = undo_table_has(&old->kept, inode, grain++);
	pthread_mutex_unlock(&old->lock);
	return all;
}

static int append(struct store_undo *old, uint64_t inode, uint64_t offset, uint32_t length)
{
	struct statvfs fs;
	if (old->room_check_counter++ % SPARE == 0 && fstatvfs(old->fd, &fs) == 0 &&
	    store_room_lacks(&fs)) {
		old->room_check_counter = 0;
		return -ENOSPC;
	}
	size_t size = undo_encode(old->buf, inode, offset, length);
	ssize_t n = pwrite(old->fd, old->buf, size, (off_t)old->end);
	if (n != (ssize_t)size)
		return n < 0 ? -errno : -ENOSPC;
	old->end += size;
	return 0;
}

/*
 * Reads a grain block by block, with zeroes in place of bad sectors. It uses direct I/O, because
 * the page cache would fail the neighbours of a bad sector too.
 */
static ssize_t salvage(struct store_undo_range *r, uint8_t *out, uint64_t offset)
{
	_Alignas(BLOCK) uint8_t block[BLOCK];
	char link[32];
	struct stat st;
	size_t got = 0;
	snprintf(link, sizeof link, "/proc/self/fd/%d", r->fd);
	if (fstat(r->fd, &st) < 0)
		return -1;
	int fd = open(link, O_RDONLY | O_DIRECT | O_CLOEXEC);
	if (fd < 0)
		return -1;
	while (got < STORE_UNDO_GRAIN && offset + got < (uint64_t)st.st_size) {
		size_t length = MIN(BLOCK, (uint64_t)st.st_size - offset - got);
		if (pread(fd, block, BLOCK, (off_t)(offset + got)) < (ssize_t)length) {
			memset(block, 0, BLOCK);
			r->lost_from = r->lost_to ? r->lost_from : offset + got;
			r->lost_to = offset + got + length;
		}
		memcpy(out + got, block, length);
		got += length;
	}
	close(fd);
	return (ssize_t)got;
}

/*
 * Saves one grain. A grain beyond the end of the file gets an empty record, because the file may
 * have been longer, with a hole there.
 */
static int keep_grain(struct store_undo *old, struct store_undo_range *r, uint64_t offset)
{
	ssize_t n = pread(r->fd, old->buf + UNDO_HEAD, STORE_UNDO_GRAIN, (off_t)offset);
	if (n < 0 && errno == EIO)
		n = salvage(r, old->buf + UNDO_HEAD, offset);
	if (n < 0)
		return -errno;
	int rc = append(old, r->inode, offset, (uint32_t)n);
	if (rc < 0)
		return rc;
	return undo_table_add(&old->kept, r->inode, offset / STORE_UNDO_GRAIN);
}

static int keep_range(struct store_undo *old, struct store_undo_range *r)
{
	uint64_t end = r->offset + r->length;
	int rc = 0;
	for (uint64_t at = r->offset - r->offset % STORE_UNDO_GRAIN; rc == 0 && at < end;
	     at += STORE_UNDO_GRAIN) {
		off_t data = (off_t)at;
		if (r->zeroes)
			data = lseek(r->fd, (off_t)at, SEEK_DATA);
		if (data < 0)
			return errno == ENXIO ? 0 : -errno; /* holes to the end */
		at = (uint64_t)data - (uint64_t)data % STORE_UNDO_GRAIN;
		if (at < end && !undo_table_has(&old->kept, r->inode, at / STORE_UNDO_GRAIN))
			rc = keep_grain(old, r, at);
	}
	return rc;
}

/*
 * In a long range the kernel reads ahead by itself, and more cheaply. A range to be zeroed is not
 * read ahead, because preallocated space counts as data once it is in the cache.
 */
uint32_t store_undo_ahead(const struct store_undo_range *r, uint64_t *offset)
{
	uint64_t end =
	    (r->offset + r->length + STORE_UNDO_GRAIN - 1) / STORE_UNDO_GRAIN * STORE_UNDO_GRAIN;
	*offset = r->offset - r->offset % STORE_UNDO_GRAIN;
	return r->length > SHORT || r->zeroes ? 0 : (uint32_t)(end - *offset);
}

/* Submits all scattered reads at once, so that none waits for the one before. */
static void read_ahead(const struct store_undo *old, const struct store_undo_range *r)
{
	uint64_t first;
	uint32_t length = store_undo_ahead(r, &first);
	for (uint64_t at = first; at < first + length; at += STORE_UNDO_GRAIN)
		if (!undo_table_has(&old->kept, r->inode, at / STORE_UNDO_GRAIN))
			(void)posix_fadvise(r->fd, (off_t)at, STORE_UNDO_GRAIN,
					    POSIX_FADV_WILLNEED);
}

void store_undo_keep(struct store_undo *old, struct store_undo_range *ranges, uint32_t count)
{
	pthread_mutex_lock(&old->lock);
	uint64_t end = old->end;
	for (uint32_t i = 0; i < count; i++)
		read_ahead(old, &ranges[i]);
	for (uint32_t i = 0; i < count; i++) {
		if (old->failed)
			ranges[i].res = old->failed;
		else
			ranges[i].res = keep_range(old, &ranges[i]);
		close(ranges[i].fd);
	}
	if (old->end > end && fdatasync(old->fd) < 0)
		old->failed = -errno;
	else if (old->end > end)
		(void)mark(old); /* durable with the next batch, whose mark also stands in for it */
	for (uint32_t i = 0; old->failed && i < count; i++)
		ranges[i].res = old->failed;
	pthread_mutex_unlock(&old->lock);
}
