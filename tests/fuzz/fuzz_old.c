// SPDX-License-Identifier: GPL-2.0-or-later
/* A file of old bytes: anything; and what is no record between two marks, which is damage. */
#include "tests/fuzz/fuzz.h"

#include "mirror/store/undo_read.c"   // NOLINT(bugprone-suspicious-include): not pure
#include "mirror/store/undo_record.c" // NOLINT(bugprone-suspicious-include)

struct file {
	const uint8_t *bytes;
	size_t size;
};

static ssize_t read_file(void *ctx, uint8_t *out, size_t length, uint64_t at)
{
	const struct file *f = ctx;
	if (at >= f->size)
		return 0;
	size_t n = length < f->size - at ? length : f->size - at;
	memcpy(out, f->bytes + at, n);
	return (ssize_t)n;
}

/* *whole: every byte belonged to a record. */
static int read_to_end(const uint8_t *bytes, size_t size, bool *whole)
{
	static struct undo_reader r;
	static struct file f;
	int rc;
	f = (struct file){bytes, size};
	r.read = read_file;
	r.ctx = &f;
	r.at = 0;
	r.marked = false;
	while ((rc = undo_next(&r)) == UNDO_GRAIN)
		require(r.at <= size && r.head.stored <= STORE_UNDO_GRAIN);
	require(rc == UNDO_END || rc == UNDO_DAMAGED);
	*whole = r.at == size;
	return rc;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	bool whole;
	uint8_t *marked = malloc(size + 2 * UNDO_HEAD);
	require(marked != NULL);
	read_to_end(data, size, &whole);
	undo_encode_mark(marked, 0);
	memcpy(marked + UNDO_HEAD, data, size);
	undo_encode_mark(marked + UNDO_HEAD + size, UNDO_HEAD + size);
	require(read_to_end(marked, size + 2 * UNDO_HEAD, &whole) == UNDO_DAMAGED || whole);
	free(marked);
	return 0;
}
