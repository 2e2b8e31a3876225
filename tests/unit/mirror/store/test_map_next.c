// SPDX-License-Identifier: GPL-2.0-or-later
/* The next range that a map names: the same ranges as store_map_each tells, in order, and found
 * quickly in large files. */
#include "tests/unit/unit.h"

#include <stdlib.h>
#include <time.h>

#include "mirror/store/map.h"
#include "protocol/wire/mapblock.h"

#define FILES 3u
#define RANGES_MAX 20000u
#define TIB (1ull << 40)

struct range {
	uint64_t start, end;
};

struct list {
	uint64_t file;
	struct range range[RANGES_MAX];
	unsigned len;
};

static uint64_t rng;

static uint64_t dice(uint64_t below)
{
	rng ^= rng << 13;
	rng ^= rng >> 7;
	rng ^= rng << 17;
	return (rng >> 11) % below;
}

static void add(void *ctx, uint64_t file, uint64_t start, uint64_t end)
{
	struct list *l = ctx;
	if (file != 0 && file != l->file)
		return;
	assert_true(l->len < RANGES_MAX);
	l->range[l->len++] = (struct range){start, end};
}

static int by_start(const void *a, const void *b)
{
	const struct range *x = a, *y = b;
	return (x->start > y->start) - (x->start < y->start);
}

/* Those that touch become one; what lies before pos is left out. */
static void join(struct list *l, uint64_t pos)
{
	unsigned n = 0;
	qsort(l->range, l->len, sizeof *l->range, by_start);
	for (unsigned i = 0; i < l->len; i++) {
		struct range r = l->range[i];
		if (r.end <= pos)
			continue;
		r.start = r.start > pos ? r.start : pos;
		if (n > 0 && r.start <= l->range[n - 1].end)
			l->range[n - 1].end =
			    r.end > l->range[n - 1].end ? r.end : l->range[n - 1].end;
		else
			l->range[n++] = r;
	}
	l->len = n;
}

static unsigned walk(const struct store_map *map, struct list *l, uint64_t pos)
{
	uint64_t start, end, at = pos;
	l->len = 0;
	while (at != STORE_MAP_TO_END && store_map_next(map, l->file, at, &start, &end)) {
		assert_true(start >= at && end > start);
		add(l, l->file, start, end);
		at = end;
	}
	return l->len;
}

static void compare(struct store_map *map, uint64_t file, uint64_t pos)
{
	static struct list found, named;
	found.file = named.file = file;
	walk(map, &found, pos);
	join(&found, pos);
	named.len = 0;
	store_map_each(map, add, &named);
	join(&named, pos);
	assert_int_equal(found.len, named.len);
	assert_memory_equal(found.range, named.range, named.len * sizeof *named.range);
}

static uint64_t some_place(void)
{
	return dice(1ull << (16 + dice(30)));
}

static void step(struct store_map *map)
{
	uint64_t file = 1 + dice(FILES), start = some_place();
	uint64_t end = dice(9) ? start + 1 + some_place() : STORE_MAP_TO_END;
	if (dice(20) == 0)
		store_map_trim(map);
	else if (dice(400) == 0)
		store_map_all(map);
	store_map_add(map, file, start, end);
}

static void same_as_each(void **)
{
	for (uint64_t seed = 1; seed <= 40; seed++) {
		struct store_map *map = store_map_new(7, 1, 300);
		rng = seed * 0x9e3779b97f4a7c15ull;
		for (unsigned i = 0; i < 400; i++) {
			step(map);
			compare(map, 1 + dice(FILES + 1), dice(2) ? some_place() : 0);
		}
		store_map_free(map);
	}
}

static void every_file(void **)
{
	uint64_t start, end;
	struct store_map *map = store_map_new(7, 1, 30);
	assert_false(store_map_next(map, 5, 0, &start, &end));
	uint64_t ticket = store_map_all(map);
	assert_true(ticket > store_map_stored_to(map));
	assert_true(store_map_next(map, 5, 4096, &start, &end));
	assert_true(start == 4096 && end == STORE_MAP_TO_END);
	assert_true(store_map_next(map, 6, 0, &start, &end));
	store_map_free(map);
}

static double cpu_s(void)
{
	struct timespec t;
	clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &t);
	return (double)t.tv_sec + (double)t.tv_nsec / 1e9;
}

/* Among as many records of other files as there is room for. */
static void large_file(void **)
{
	static struct list l = {.file = 1};
	struct store_map *map = store_map_new(7, 1, STORE_MAP_RECORDS);
	for (uint64_t i = 0; i < STORE_MAP_RECORDS - 30000; i++)
		store_map_add(map, 2 + i % 1000, i << 22, (i << 22) + 1);
	store_map_add(map, 1, 4 * TIB - 1, 4 * TIB);
	double began = cpu_s();
	for (unsigned i = 0; i < 10000; i++)
		assert_int_equal(walk(map, &l, 0), 1);
	assert_true(l.range[0].start == 4 * TIB - MAPBLOCK_GRAIN);
	double few = cpu_s() - began;
	for (uint64_t i = 0; i < 10000; i++)
		store_map_add(map, 1, i * 400 * MAPBLOCK_GRAIN, i * 400 * MAPBLOCK_GRAIN + 1);
	began = cpu_s();
	assert_int_equal(walk(map, &l, 0), 10001);
	double many = cpu_s() - began;
	print_message("10000 times one range: %.3f s; once 10001 ranges: %.3f s\n", few, many);
	assert_true(few < 2 && many < 1); /* of looking at each record it would be a minute */
	store_map_free(map);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(same_as_each),
	    cmocka_unit_test(every_file),
	    cmocka_unit_test(large_file),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
