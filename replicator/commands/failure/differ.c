// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/failure/differ.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "commands/job/beneath.h"

/* This much is read of one file, and then of the other, so a hard disk seeks rarely. */
#define PIECE (4u << 20)

struct side {
	int fd;
	uint8_t *mem;
	uint64_t size;
	/* The extent of data at or after the position that was last requested. */
	uint64_t data, end;
};

struct found {
	differ_range_fn range;
	void *ctx;
	uint64_t offset, length; /* not reported yet, because the range may grow */
};

static void find_data_extent(struct side *s, uint64_t pos)
{
	if (pos < s->end)
		return;
	off_t data = lseek(s->fd, (off_t)pos, SEEK_DATA);
	if (data < 0 && errno == ENXIO) { /* nothing but a hole, or the end */
		s->data = s->end = UINT64_MAX;
		return;
	}
	off_t end = -1;
	if (data >= 0)
		end = lseek(s->fd, data, SEEK_HOLE);
	s->data = data < 0 ? pos : (uint64_t)data; /* if holes are unknown, all is read */
	s->end = end <= data ? UINT64_MAX : (uint64_t)end;
}

static int fill(struct side *s, uint64_t pos, size_t length, struct work *work)
{
	if (s->data >= pos + length || pos >= s->size) {
		memset(s->mem, 0, length);
		return 0;
	}
	ssize_t n = beneath_read(s->fd, s->mem, length, pos);
	if (n > 0)
		work_add(work, (uint64_t)n);
	return n < 0 ? (int)n : 0;
}

static void report(struct found *f)
{
	if (f->length > 0)
		f->range(f->ctx, f->offset, f->length);
	f->length = 0;
}

static void compare_piece(struct found *f, const struct side side[2], uint64_t pos, size_t length)
{
	for (size_t at = 0; at < length; at += DIFFER_GRAIN) {
		size_t grain = length - at < DIFFER_GRAIN ? length - at : DIFFER_GRAIN;
		if (memcmp(side[0].mem + at, side[1].mem + at, grain) == 0)
			continue;
		if (f->length > 0 && f->offset + f->length != pos + at)
			report(f);
		if (f->length == 0)
			f->offset = pos + at;
		f->length += grain;
	}
}

static int compare(struct side side[2], struct work *work, struct found *f, int *at)
{
	uint64_t size = side[0].size > side[1].size ? side[0].size : side[1].size;
	for (uint64_t pos = 0; pos < size;) {
		if (work_stopped())
			return -ECANCELED;
		find_data_extent(&side[0], pos);
		find_data_extent(&side[1], pos);
		uint64_t data = side[0].data < side[1].data ? side[0].data : side[1].data;
		if (data >= size)
			return 0;
		if (data > pos)
			pos = data & ~(uint64_t)(DIFFER_GRAIN - 1);
		size_t length = size - pos < PIECE ? (size_t)(size - pos) : PIECE;
		for (*at = 0; *at < 2; ++*at) {
			/* Direct I/O needs whole blocks. */
			size_t blocks = (length + BENEATH_ALIGN - 1) & ~(size_t)(BENEATH_ALIGN - 1);
			int rc = fill(&side[*at], pos, blocks, work);
			if (rc < 0)
				return rc;
		}
		compare_piece(f, side, pos, length);
		pos += length;
	}
	return 0;
}

int differ_files(const int fd[2], struct work *work, differ_range_fn range, void *ctx, int *at)
{
	struct side side[2] = {{.fd = fd[0]}, {.fd = fd[1]}};
	struct found f = {.range = range, .ctx = ctx};
	struct stat st;
	int rc = 0;
	*at = 0;
	for (int i = 0; i < 2 && rc == 0; i++) {
		*at = i;
		side[i].mem = aligned_alloc(BENEATH_ALIGN, PIECE);
		if (!side[i].mem)
			rc = -ENOMEM;
		else if (fstat(fd[i], &st) < 0)
			rc = -errno;
		else
			side[i].size = (uint64_t)st.st_size;
	}
	if (rc == 0)
		rc = compare(side, work, &f, at);
	report(&f);
	free(side[0].mem);
	free(side[1].mem);
	return rc;
}
