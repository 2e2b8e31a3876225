// SPDX-License-Identifier: GPL-2.0-or-later
/* The set of written segments never loses one. */
#include "tests/unit/unit.h"

#include <stdlib.h>

#include "mirror/store/map.h"
#include "mirror/store/written.h"

static struct store_written *set;

static int setup(void **)
{
	set = store_written_new();
	return set ? 0 : -1;
}

static int teardown(void **)
{
	store_written_free(set);
	return 0;
}

/* One letter for each of the file's first segments: w if it is in the set. */
static void has(const struct store_written *s, uint64_t file, const char *expected)
{
	char found[16] = "";
	for (size_t i = 0; i < strlen(expected); i++)
		found[i] = store_written_has(s, file, i) ? 'w' : '.';
	assert_string_equal(found, expected);
}

static void a_write_marks_each_segment_that_it_touches(void **)
{
	store_written_add(set, 7, 2 * STORE_SEGMENT - 1, 2 * STORE_SEGMENT + 1);
	store_written_add(set, 7, 4 * STORE_SEGMENT, 5 * STORE_SEGMENT);
	store_written_add(set, 7, 0, 0);
	store_written_add(set, 8, 3 * STORE_SEGMENT + 5, STORE_MAP_TO_END);
	has(set, 7, ".ww.w.");
	has(set, 8, "...www");
	has(set, 9, "......");
	store_written_add(set, 0, 0, STORE_MAP_TO_END);
	has(set, 9, "wwwwww");
}

static void what_has_no_room_counts_as_written(void **)
{
	store_written_add(set, 7, INT64_MAX - 1, INT64_MAX);
	assert_true(store_written_has(set, 7, INT64_MAX / STORE_SEGMENT));
	has(set, 7, "..");
	for (uint64_t file = 10; file < 10000; file++)
		store_written_add(set, file, 0, 1);
	has(set, 9999, "w");
}

static void it_is_decoded_whole_or_not_at_all(void **)
{
	const struct store_written_head head = {1, 2, 3, 4, {5, 6}};
	struct store_written_head found;
	size_t len;
	store_written_add(set, 7, STORE_SEGMENT, STORE_SEGMENT + 1);
	store_written_add(set, 8, 2 * STORE_SEGMENT, STORE_MAP_TO_END);
	uint8_t *bytes = store_written_encode(set, &head, &len);
	struct store_written *copy = store_written_decode(&found, bytes, len);
	assert_memory_equal(&found, &head, sizeof head);
	has(copy, 7, ".w..");
	has(copy, 8, "..ww");
	store_written_free(copy);
	for (size_t at = 0; at < len; at++) {
		assert_null(store_written_decode(&found, bytes, at));
		bytes[at] ^= 2;
		assert_null(store_written_decode(&found, bytes, len));
		bytes[at] ^= 2;
	}
	free(bytes);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test_setup_teardown(a_write_marks_each_segment_that_it_touches, setup,
					    teardown),
	    cmocka_unit_test_setup_teardown(what_has_no_room_counts_as_written, setup, teardown),
	    cmocka_unit_test_setup_teardown(it_is_decoded_whole_or_not_at_all, setup, teardown),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
