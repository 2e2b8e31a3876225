// SPDX-License-Identifier: GPL-2.0-or-later
/* The file of changed ranges: as it is, and with checksums and ids made right, to reach what lies
 * behind them. What it names must be named again after it was written anew. */
#include "tests/fuzz/fuzz.h"

#include <xxhash.h>

#include "base/data/buf.h"
#include "mirror/store/map.h"
#include "protocol/wire/mapblock.h"

#define BLOCKS 3u

/* One place that is named, and whether it is. */
struct found {
	uint64_t ranges, file, at;
	int named;
};

static void visit(void *ctx, uint64_t file, uint64_t start, uint64_t end)
{
	struct found *f = ctx;
	require(start < end && start % MAPBLOCK_GRAIN == 0);
	f->ranges++;
	if (f->file == 0 && f->ranges % 7 == 1) {
		f->file = file;
		f->at = start;
	}
	f->named |= file == f->file && f->at >= start && f->at < end;
}

static void check(const uint8_t *bytes, size_t size)
{
	static uint8_t again[(BLOCKS + 1) * MAPBLOCK_SIZE];
	struct store_map *map, *copy;
	struct found found = {};
	uint8_t block[MAPBLOCK_SIZE];
	uint64_t offset;
	if (size > sizeof again || store_map_load(&map, bytes, size, 0, NULL) < 0)
		return;
	require(size == store_map_size(map));
	store_map_each(map, visit, &found);
	uint64_t file = found.file ? found.file : 5, start, end;
	if (found.ranges > 0)
		require(store_map_next(map, file, found.at, &start, &end) && start == found.at &&
			end > start);
	uint64_t ticket = store_map_add(map, 5, found.at, found.at + 1);
	store_map_trim(map);
	memcpy(again, bytes, size);
	for (size_t n; (n = store_map_gather(map, block, sizeof block, &offset)) > 0;)
		memcpy(again + offset, block, n);
	store_map_stored(map);
	require(store_map_stored_to(map) >= ticket);
	store_map_free(map);
	require(store_map_load(&copy, again, size, 0, NULL) == 0);
	struct found later = {.file = found.file, .at = found.at};
	store_map_each(copy, visit, &later);
	require(later.named || !found.named);
	store_map_free(copy);
}

static void put_u64(uint8_t *at, uint64_t value)
{
	struct vt_wbuf w;
	vt_wbuf_init(&w, at, 8);
	vt_put_u64(&w, value);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static uint8_t file[(BLOCKS + 1) * MAPBLOCK_SIZE];
	const struct mapblock_head head = {.blocks = BLOCKS};
	check(data, size);
	memset(file, 0, sizeof file);
	if (size > 0)
		memcpy(file + MAPBLOCK_SIZE, data,
		       size < sizeof file - MAPBLOCK_SIZE ? size : sizeof file - MAPBLOCK_SIZE);
	mapblock_put_head(&head, file);
	for (unsigned n = 1; n <= BLOCKS; n++) {
		uint8_t *block = file + (size_t)n * MAPBLOCK_SIZE;
		put_u64(block, 0);
		put_u64(block + 8, n);
		put_u64(block + MAPBLOCK_SIZE - 16, 0);
		put_u64(block + MAPBLOCK_SIZE - 8, XXH3_64bits(block, MAPBLOCK_SIZE - 8));
	}
	check(file, sizeof file);
	return 0;
}
