// SPDX-License-Identifier: GPL-2.0-or-later
/* The file of the activity log: as it is, and with checksums and ids made right, to reach what lies
 * behind them. What it names must be named again by the next file. */
#include "tests/fuzz/fuzz.h"

#include "mirror/store/activity.h"
#include "protocol/wire/activity_block.h"

#define SIZE ((1 + STORE_ACTIVITY_BLOCKS) * SECTOR_SIZE)
#define ID 4u

static void name(void *next, uint64_t file, uint64_t start, uint64_t end)
{
	require(start < end && start % ACTIVITY_REGION == 0);
	require(file != 0 || (start == 0 && end == STORE_MAP_TO_END));
	store_activity_touch(next, file, start, end);
}

static void is_there(void *log, uint64_t file, uint64_t start, uint64_t end)
{
	require(store_activity_touch(log, file, start, end));
}

/* Of a file that was read. */
static void write_again(struct store_activity *log)
{
	struct store_activity *next = store_activity_new(), *again = store_activity_new();
	uint64_t offset;
	size_t len;
	if (next && again) {
		store_activity_each(log, name, next);
		store_activity_renew(next, 0, store_activity_base(log), store_activity_id(log));
		const uint8_t *file = store_activity_gather(next, &len, &offset);
		require(offset == 0 && len == SIZE);
		require(store_activity_load(again, file, len, 0, NULL) == 0);
		store_activity_each(log, is_there, again);
	}
	store_activity_free(next);
	store_activity_free(again);
}

static void check(const uint8_t *bytes, size_t size)
{
	static struct store_activity *log; /* it is large, and empty after an error */
	if (!log)
		log = store_activity_new();
	if (!log || store_activity_load(log, bytes, size, 0, NULL) < 0)
		return;
	write_again(log);
	store_activity_free(log);
	log = NULL;
}

/* What can be read is written as the same bytes. */
static void check_blocks(const uint8_t *data, size_t size)
{
	uint8_t in[SECTOR_SIZE] = {}, out[SECTOR_SIZE];
	struct activity_block block;
	struct activity_head head;
	memcpy(in, data, size < SECTOR_ROOM ? size : SECTOR_ROOM);
	sector_seal(in);
	if (activity_get_block(&block, in) == 0) {
		activity_put_block(&block, out);
		require(memcmp(in, out, SECTOR_SIZE) == 0);
	}
	if (activity_get_head(&head, in) == 0) {
		require(activity_id_ok(head.id) && head.blocks > 0);
		activity_put_head(&head, out);
		require(memcmp(in, out, SECTOR_SIZE) == 0);
	}
}

/* One block of the file has what the input says; the others are empty, and are made once. */
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static uint8_t file[SIZE];
	const struct activity_head head = {.id = ID, .blocks = STORE_ACTIVITY_BLOCKS};
	struct activity_block block = {.id = ID, .number = 1};
	struct vt_rbuf r;
	check_blocks(data, size);
	check(data, size);
	if (size % 8 != 0) /* the rest takes long */
		return 0;
	if (file[0] == 0) {
		activity_put_head(&head, file);
		for (block.number = 2; block.number <= STORE_ACTIVITY_BLOCKS; block.number++)
			activity_put_block(&block, file + (size_t)block.number * SECTOR_SIZE);
		block.number = 1;
	}
	vt_rbuf_init(&r, data, size);
	for (unsigned i = 0; i < ACTIVITY_RECORDS && vt_rbuf_left(&r) >= 4; i++) {
		block.record[i].file = vt_get_u16(&r);
		block.record[i].number = vt_get_u16(&r);
		if (block.record[i].number == UINT16_MAX)
			block.record[i].number = ACTIVITY_WHOLE;
	}
	activity_put_block(&block, file + SECTOR_SIZE);
	check(file, sizeof file);
	return 0;
}
