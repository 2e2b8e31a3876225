// SPDX-License-Identifier: GPL-2.0-or-later
/* The set of grains that an undo file has already. A wrong "yes" would lose old bytes. */
#include "mirror/store/undo_record.h"

#include "tests/unit/unit.h"

/* Enough for several blocks of memory, and for the table to grow. */
static void has_what_was_added_and_nothing_else(void **)
{
	enum { FILES = 20, GRAINS = 64000, STEP = 37 };
	struct undo_table set = {};
	assert_false(undo_table_has(&set, 1, 0));
	for (uint64_t inode = 0; inode < FILES; inode++)
		for (uint64_t grain = inode; grain < GRAINS; grain += STEP)
			assert_int_equal(undo_table_add(&set, inode, grain), 0);
	for (uint64_t inode = 0; inode < FILES; inode++)
		for (uint64_t grain = 0; grain < GRAINS; grain++)
			assert_int_equal(undo_table_has(&set, inode, grain), grain % STEP == inode);
	undo_table_free(&set);
	assert_false(undo_table_has(&set, 0, 0));
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(has_what_was_added_and_nothing_else)};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
