// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Whoever writes alone names each change on the disk before it begins: after a power cut, the map's
 * file names all that the store may have got since. Random lives with changes under way, shortened
 * files, clean stops, and power cuts while a round of the file is being written. The file is in
 * memory.
 */
#include "tests/unit/unit.h"

#include <stdio.h>
#include <stdlib.h>

#include "mirror/store/map.h"
#include "protocol/wire/mapblock.h"

/* Grains that are looked at: some neighbours, some far away. */
static const uint64_t grain_at[] = {0, 1, 63, 64, 200, 4095, 4096, 1 << 20};
#define SPOTS 8u
#define FILES 6u
#define CELLS (FILES * SPOTS)
#define OPS 8u
#define FILE_SIZE (MAPBLOCK_SIZE * 8)

struct op { /* a change that waits for the map */
	unsigned first, count;
	uint64_t ticket;
};

struct life {
	bool changed[CELLS]; /* since the map began; the other host has what was there before */
	struct store_map *map;
	uint8_t file[FILE_SIZE], written[FILE_SIZE]; /* durable; as read */
	bool storing;
	struct op op[OPS];
	unsigned ops;
	uint64_t rng;
	unsigned named, unnamed, waits; /* cells at restarts; changes that had to wait */
};

static uint64_t dice(struct life *l, uint64_t below)
{
	l->rng ^= l->rng << 13;
	l->rng ^= l->rng >> 7;
	l->rng ^= l->rng << 17;
	return (l->rng >> 11) % below;
}

/* ---- the map's file ---- */

/* Writes a piece of the round, or ends it. */
static void store_some(struct life *l)
{
	uint8_t piece[MAPBLOCK_SIZE];
	uint64_t offset;
	size_t n = store_map_gather(l->map, piece, sizeof piece, &offset);
	l->storing = n > 0;
	if (n > 0) {
		assert_true(offset + n <= sizeof l->written);
		memcpy(l->written + offset, piece, n);
		return;
	}
	memcpy(l->file, l->written, sizeof l->file);
	store_map_stored(l->map);
}

static void store_all(struct life *l)
{
	uint64_t ticket = store_map_next_round(l->map);
	while (store_map_stored_to(l->map) < ticket || l->storing)
		store_some(l);
}

static struct store_map *load(const struct life *l)
{
	struct vt_fail fail = {};
	struct store_map *map = NULL;
	assert_int_equal(store_map_load(&map, l->file, store_map_size(l->map), 7, &fail), 0);
	return map;
}

static void restart(struct life *l)
{
	struct store_map *map = load(l);
	store_map_free(l->map);
	l->map = map;
	l->storing = false;
	l->ops = 0;
	memcpy(l->written, l->file, sizeof l->written);
}

/* ---- what is named ---- */

static void name_cells(void *ctx, uint64_t file, uint64_t start, uint64_t end)
{
	bool *named = ctx;
	for (unsigned c = 0; c < CELLS; c++) {
		uint64_t at = grain_at[c % SPOTS] * MAPBLOCK_GRAIN;
		named[c] |= (file == 0 || file == 1 + c / SPOTS) && at >= start && at < end;
	}
}

static void check(struct life *l)
{
	bool here[CELLS] = {}, on_disk[CELLS] = {};
	struct store_map *map = load(l);
	store_map_each(map, name_cells, on_disk);
	store_map_each(l->map, name_cells, here);
	store_map_free(map);
	for (unsigned c = 0; c < CELLS; c++) {
		if (l->changed[c] && !(here[c] && on_disk[c]))
			fail_msg("cell %u has changed, and the map does not name it", c);
		l->named += on_disk[c];
		l->unnamed += !on_disk[c];
	}
}

/* ---- a life ---- */

static void begin_change(struct life *l)
{
	unsigned file = (unsigned)dice(l, FILES), spot = (unsigned)dice(l, SPOTS);
	bool cut = dice(l, 20) == 0; /* all behind it is gone */
	uint64_t start = grain_at[spot] * MAPBLOCK_GRAIN;
	uint64_t end = STORE_MAP_TO_END;
	if (!cut)
		end = start + 1 + dice(l, MAPBLOCK_GRAIN);
	if (l->ops == OPS)
		return;
	struct op *op = &l->op[l->ops++];
	op->first = file * SPOTS + spot;
	op->count = cut ? SPOTS - spot : 1;
	op->ticket = store_map_add(l->map, 1 + file, start, end);
	l->waits += op->ticket > store_map_stored_to(l->map);
}

static void go_on(struct life *l)
{
	if (l->ops == 0)
		return;
	unsigned i = (unsigned)dice(l, l->ops);
	const struct op *op = &l->op[i];
	if (op->ticket > store_map_stored_to(l->map))
		return;
	for (unsigned c = op->first; c < op->first + op->count; c++)
		l->changed[c] = true;
	l->op[i] = l->op[--l->ops];
}

/* Each block of the round under way has reached the disk, or has not. */
static void power_cut(struct life *l)
{
	for (size_t at = 0; at < sizeof l->file; at += MAPBLOCK_SIZE)
		if (dice(l, 2))
			memcpy(l->file + at, l->written + at, MAPBLOCK_SIZE);
	restart(l);
}

static void clean_stop(struct life *l)
{
	while (l->ops > 0) {
		store_all(l);
		go_on(l);
	}
	store_map_trim(l->map);
	store_all(l);
	restart(l);
}

static void step(struct life *l)
{
	uint64_t what = dice(l, 100);
	if (what < 30)
		begin_change(l);
	else if (what < 60)
		go_on(l);
	else if (what < 98)
		store_some(l);
	else if (what < 99)
		power_cut(l);
	else
		clean_stop(l);
}

static void live(uint64_t seeds, uint32_t records, unsigned least_unnamed)
{
	struct life *l = calloc(1, sizeof *l);
	uint64_t named = 0, unnamed = 0, waits = 0;
	assert_non_null(l);
	for (uint64_t seed = 1; seed <= seeds; seed++) {
		memset(l, 0, sizeof *l);
		l->rng = seed * 0x9e3779b97f4a7c15ull;
		l->map = store_map_new(7, 1, records);
		store_all(l);
		for (unsigned i = 0; i < 150; i++) {
			step(l);
			check(l);
		}
		named += l->named;
		unnamed += l->unnamed;
		waits += l->waits;
		store_map_free(l->map);
	}
	free(l);
	print_message("%u cells were named, %u not; %u changes waited\n", (unsigned)named,
		      (unsigned)unnamed, (unsigned)waits);
	assert_true(waits > seeds);
	assert_true(100 * unnamed / (named + unnamed) >= least_unnamed);
}

static void random_lives(void **)
{
	live(300, 90, 30);
}

/* Soon there is no room, and every file is named. */
static void random_lives_without_room(void **)
{
	live(300, 1, 2);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(random_lives),
	    cmocka_unit_test(random_lives_without_room),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
