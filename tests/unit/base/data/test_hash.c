// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/data/hash.h"

#include <stdio.h>

#include "tests/unit/unit.h"

#define MANY 65536u

static struct item {
	uint64_t key;
	struct vt_hash_link link; /* not the first member */
	unsigned drained;
} items[MANY];
static struct vt_hash table;

static uint64_t key_of(const struct vt_hash_link *link)
{
	return VT_HASH_ENTRY(link, struct item, link)->key;
}

static void add(unsigned i, uint64_t key)
{
	items[i] = (struct item){.key = key};
	vt_hash_add(&table, &items[i].link, key);
}

static struct item *find(uint64_t key)
{
	VT_HASH_EACH (struct item, item, link, &table, key)
		if (item->key == key)
			return item;
	return NULL;
}

static int end(void **)
{
	vt_hash_free(&table);
	return 0;
}

static void a_zeroed_table_is_empty(void **)
{
	assert_null(find(1));
	vt_hash_clear(&table);
	vt_hash_drain(&table, NULL);
}

static void grows_and_loses_nothing(void **)
{
	assert_int_equal(vt_hash_init(&table, 1, key_of), 0);
	for (unsigned i = 0; i < MANY; i++) {
		add(i, i * 3);
		assert_true(table.count <= (size_t)4 << table.bits);
	}
	assert_int_equal(table.count, MANY);
	for (unsigned key = 0; key < MANY * 3; key++)
		assert_ptr_equal(find(key), key % 3 ? NULL : &items[key / 3]);
}

static void a_fixed_table_keeps_its_memory(void **)
{
	assert_int_equal(vt_hash_init(&table, 2, NULL), 0);
	const void *before = table.chain;
	for (unsigned i = 0; i < 1000; i++)
		add(i, i % 500);
	for (unsigned key = 0; key < 500; key++)
		assert_ptr_equal(find(key), &items[500 + key]); /* the newer one */
	vt_hash_clear(&table);
	assert_int_equal(table.count, 0);
	for (unsigned key = 0; key < 500; key++)
		assert_null(find(key));
	add(0, 7);
	assert_ptr_equal(find(7), &items[0]);
	assert_ptr_equal(table.chain, before);
}

static void removes_from_any_place_of_a_chain(void **)
{
	enum { COUNT = 101 }; /* a prime: the steps below reach each item once */
	assert_int_equal(vt_hash_init(&table, 1, NULL), 0);
	for (unsigned i = 0; i < COUNT; i++)
		add(i, i);
	for (unsigned gone = 0; gone < COUNT; gone++) {
		vt_hash_remove(&table, &items[gone * 37 % COUNT].link, gone * 37 % COUNT);
		assert_int_equal(table.count, COUNT - 1 - gone);
		for (unsigned i = 0; i < COUNT; i++)
			assert_int_equal(find(i * 37 % COUNT) != NULL, i > gone);
	}
}

static void take_out(struct vt_hash_link *link)
{
	VT_HASH_ENTRY(link, struct item, link)->drained++;
	vt_hash_remove(&table, link, key_of(link));
}

static void drains_each_entry_once(void **)
{
	assert_int_equal(vt_hash_init(&table, 4, key_of), 0);
	for (unsigned i = 0; i < 1000; i++)
		add(i, i);
	vt_hash_drain(&table, take_out);
	for (unsigned i = 0; i < 1000; i++)
		assert_int_equal(items[i].drained, 1);
	assert_int_equal(table.count, 0);
}

static uint64_t spread_key(unsigned kind, uint64_t i)
{
	char name[32];
	snprintf(name, sizeof name, "disk%u.img", (unsigned)(i % 4096));
	const uint64_t keys[] = {i,
				 i << 32,
				 vt_hash_with(12, i),
				 vt_hash_with(i, 0),
				 vt_hash_with(i / 256, i % 256),
				 vt_hash_with(vt_hash_with(i / 256, i % 256 / 4), i % 4),
				 vt_hash_with_text(i / 4096, name)};
	return keys[kind];
}

/* Inode numbers, regions of files and numbered names are far from random. */
static void regular_keys_give_short_chains(void **)
{
	assert_int_equal(vt_hash_init(&table, 16, NULL), 0);
	for (unsigned kind = 0; kind < 7; kind++) {
		unsigned passed = 0;
		vt_hash_clear(&table);
		for (unsigned i = 0; i < MANY; i++) {
			VT_HASH_EACH (struct item, item, link, &table, spread_key(kind, i))
				passed++;
			add(i, spread_key(kind, i));
		}
		assert_in_range(passed, 0, MANY); /* random keys: half of that */
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test_teardown(a_zeroed_table_is_empty, end),
	    cmocka_unit_test_teardown(grows_and_loses_nothing, end),
	    cmocka_unit_test_teardown(a_fixed_table_keeps_its_memory, end),
	    cmocka_unit_test_teardown(removes_from_any_place_of_a_chain, end),
	    cmocka_unit_test_teardown(drains_each_entry_once, end),
	    cmocka_unit_test_teardown(regular_keys_give_short_chains, end),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
