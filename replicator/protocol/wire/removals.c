// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/wire/removals.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <xxhash.h>

#include "base/data/buf.h"

uint64_t removals_entry(enum removal_kind kind, const char *path, size_t length)
{
	return XXH3_64bits_withSeed(path, length, kind);
}

static int by_value(const void *a, const void *b)
{
	uint64_t x = *(const uint64_t *)a, y = *(const uint64_t *)b;
	return (x > y) - (x < y);
}

int removals_decode(struct removals *list, const uint8_t *payload, size_t length)
{
	struct vt_rbuf r;
	*list = (struct removals){.count = 0};
	vt_rbuf_init(&r, payload, length);
	if (vt_get_u8(&r) != REMOVALS_LETTER || vt_rbuf_left(&r) > REMOVALS_MAX)
		return -EBADMSG;
	size_t count = vt_rbuf_left(&r) / sizeof *list->entry;
	list->entry = calloc(count + 1, sizeof *list->entry);
	if (!list->entry)
		return -ENOMEM;
	while (list->count < count)
		list->entry[list->count++] = vt_get_u64(&r);
	qsort(list->entry, count, sizeof *list->entry, by_value);
	return 0;
}

void removals_free(struct removals *list)
{
	free(list->entry);
	*list = (struct removals){.count = 0};
}

bool removals_cover(const struct removals *list, enum removal_kind kind, const char *path)
{
	for (size_t length = 0; list->count > 0 && path[length];) {
		length += 1 + strcspn(path + length + 1, "/");
		uint64_t entry = removals_entry(kind, path, length);
		if (bsearch(&entry, list->entry, list->count, sizeof entry, by_value))
			return true;
	}
	return false;
}
