// SPDX-License-Identifier: GPL-2.0-or-later
/* The written segments, the table of hashes, and a backup's list and names: any bytes. */
#include "tests/fuzz/fuzz.h"

#include <xxhash.h>

#include "backup/segments/hashes.h"

/* Random bytes would never pass the start and the checksum. */
static uint8_t *with_frame(const char *magic, const uint8_t *data, size_t size, size_t *len)
{
	GByteArray *bytes = g_byte_array_new();
	g_byte_array_append(bytes, (const uint8_t *)magic, 8);
	g_byte_array_append(bytes, (const uint8_t[]){1, 0, 0, 0}, 4);
	g_byte_array_append(bytes, data, (unsigned)size);
	uint64_t sum = GUINT64_TO_LE(XXH3_64bits(bytes->data, bytes->len));
	g_byte_array_append(bytes, (const uint8_t *)&sum, sizeof sum);
	*len = bytes->len;
	return g_byte_array_free(bytes, false);
}

static void check_written(const uint8_t *data, size_t size)
{
	struct store_written_head head;
	size_t len;
	g_autofree uint8_t *bytes = with_frame("vmtwwrit", data, size, &len);
	struct store_written *set = store_written_decode(&head, bytes, len);
	if (!set)
		return;
	store_written_add(set, 1, head.table / 2, head.table / 2 + 1);
	require(store_written_has(set, 1, head.table / 2 / STORE_SEGMENT));
	free(store_written_encode(set, &head, &len));
	require(len <= STORE_WRITTEN_MAX);
	store_written_free(set);
}

static void check_hashes(const uint8_t *data, size_t size)
{
	size_t len, again;
	g_autofree uint8_t *bytes = with_frame("vmtwhash", data, size, &len);
	struct hashes *table = hashes_decode(bytes, len);
	if (!table)
		return;
	for (unsigned i = 0; i < table->files->len; i++) {
		const struct hashed_file *file = table->files->pdata[i];
		for (unsigned k = 0; k < file->segments->len; k++) {
			const struct hashed_segment *s = hashed_file_at(file, k);
			require(hashed_file_find(file, s->segment.offset / STORE_SEGMENT) == s);
		}
	}
	g_free(hashes_encode(table, &again));
	require(again == len);
	hashes_free(table);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct segment segment;
	uint64_t folder;
	g_autofree char *text = g_strndup(size ? (const char *)data : "", size);
	check_written(data, size);
	check_hashes(data, size);
	g_autoptr(GArray) list = segments_list_parse(text);
	for (unsigned i = 0; list && i < list->len; i++)
		require(g_array_index(list, struct segmented_file, i).length <= INT64_MAX);
	const char *name = segments_parse_folder(text, &folder);
	if (name && name[0] && segment_parse(&segment, name + 1, size))
		require(segment.offset % STORE_SEGMENT + segment.length <= STORE_SEGMENT);
	return 0;
}
