// SPDX-License-Identifier: GPL-2.0-or-later
/* A worker that starts knows each segment that was written since the last hashing, or knows none.
 */
#include "tests/unit/mirror/path/one_path.h"

#include "mirror/path/changes/activity_log.h"

#define PAIRED (SINCE + 1)
#define TABLE 11

static void settle(void)
{
	uint64_t end_ns = vt_boottime_in_ms(30000);
	while (changes_writing(&path) && vt_boottime_ns() < end_ns)
		ring_step(path.ring, end_ns);
	assert_false(changes_writing(&path));
}

static void pair(uint64_t base)
{
	bool done = false;
	changes_begin_with_activity_log(&path, base, is_done, &done);
	for (uint64_t end_ns = vt_boottime_in_ms(30000); !done && vt_boottime_ns() < end_ns;)
		ring_step(path.ring, end_ns);
	assert_true(done);
	path.policy = PATH_PAIR;
}

static void hash(uint64_t table)
{
	written_hashing_begins(&path, table);
	written_hashing_ends(&path, table, true);
	settle();
}

/* As the pipeline does it: in the log or the map first. */
static void write_to(uint64_t segment)
{
	uint64_t at = segment * STORE_SEGMENT;
	if (path.policy == PATH_SOLO) {
		store_map_add_exact(changes_map(&path), file->ino, at, at + 1);
		changes_write(&path);
	} else if (!activity_log_touch(&path, file->ino, at, at + 1)) {
		activity_log_write(changes_activity_log(&path));
	}
	settle();
	store_note_change(file, at, at + 1);
}

static void go_alone(void)
{
	static bool done;
	changes_persist_in_flight(&path, is_done, &done);
	settle();
	path.policy = PATH_SOLO;
}

static void start_with(uint64_t base)
{
	struct changes *changes;
	const struct core_durable durable = {.standing = CORE_PAIRED, .map_base = base};
	changes_open(&changes, meta, data, &durable, &(struct vt_fail){});
	changes_attach(&path, changes);
}

static void crash(uint64_t base)
{
	changes_free(&path);
	start_with(base);
}

/* One letter for each even segment: w if it counts as written. The log lists ahead of neighbours.
 */
static void knows(const char *expected)
{
	char found[16] = "";
	const struct store_written *set = path.changes->written.set;
	for (size_t i = 0; set && i < strlen(expected); i++)
		found[i] = store_written_has(set, file->ino, 2 * i) ? 'w' : '.';
	assert_string_equal(set ? found : "nothing", expected);
}

static void only_writes_before_the_moment_are_forgotten(void **)
{
	pair(PAIRED);
	write_to(0);
	knows("nothing");
	hash(TABLE);
	write_to(2);
	written_hashing_begins(&path, TABLE + 1);
	write_to(4);
	written_hashing_ends(&path, TABLE + 2, true);
	knows(".ww.");
	written_hashing_ends(&path, TABLE + 1, true);
	knows("..w.");
	written_hashing_begins(&path, TABLE + 3);
	written_hashing_ends(&path, TABLE + 3, false);
	knows("..w.");
	assert_int_equal(path.changes->written.table, TABLE + 1);
	settle();
}

static void a_truncation_is_a_write(void **)
{
	struct store_inode *made;
	struct metaop_op op = {.kind = METAOP_SETATTR,
			       .flags = METAOP_SET_SIZE,
			       .size = 5 * STORE_SEGMENT};
	assert_int_equal(store_exec(path.store, &op, NULL, NULL, file, &made), 0);
	hash(TABLE);
	op.size = 2 * STORE_SEGMENT + 1;
	assert_int_equal(store_exec(path.store, &op, NULL, NULL, file, &made), 0);
	knows(".ww.");
}

static void a_crash_adds_the_log_and_the_map(void **)
{
	pair(PAIRED);
	hash(TABLE);
	write_to(2);
	go_alone();
	write_to(6);
	crash(PAIRED);
	knows(".w.w");
}

static void a_new_log_loses_nothing(void **)
{
	pair(PAIRED);
	hash(TABLE);
	write_to(2);
	pair(PAIRED + 4);
	write_to(4);
	crash(PAIRED + 4);
	knows(".ww.");
}

/* The previous release makes a checkpoint, or a resync, without writing the file. */
static void the_file_needs_the_log_that_it_names(void **)
{
	pair(PAIRED);
	hash(TABLE);
	store_written_free(path.changes->written.set);
	path.changes->written.set = NULL;
	write_to(2);
	store_activity_mark(changes_activity_log(&path)->regions);
	checkpoint_answered(&path, 400, 0);
	settle();
	crash(PAIRED);
	assert_true(changes_kept(&path));
	knows("nothing");
}

static void the_file_needs_the_map_that_it_names(void **)
{
	bool done = false;
	go_alone();
	hash(TABLE);
	changes_rebase(&path, SINCE, PAIRED, true, is_done, &done);
	settle();
	hash(TABLE + 1); /* of a view that has begun just before the resync */
	crash(PAIRED);
	assert_true(changes_kept(&path));
	knows("nothing");
}

static void a_pair_without_a_log_leaves_no_file(void **)
{
	path.policy = PATH_PAIR;
	hash(TABLE);
	write_to(2);
	go_alone();
	crash(SINCE);
	assert_true(changes_kept(&path));
	knows("nothing");
}

static void a_clean_stop_adds_nothing(void **)
{
	pair(PAIRED);
	write_to(0);
	hash(TABLE);
	write_to(2);
	changes_close(&path, true);
	start_with(PAIRED);
	knows(".w..");
	changes_close(&path, false);
	start_with(PAIRED);
	knows("nothing");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test_setup_teardown(only_writes_before_the_moment_are_forgotten, setup,
					    teardown),
	    cmocka_unit_test_setup_teardown(a_truncation_is_a_write, setup, teardown),
	    cmocka_unit_test_setup_teardown(a_crash_adds_the_log_and_the_map, setup, teardown),
	    cmocka_unit_test_setup_teardown(a_new_log_loses_nothing, setup, teardown),
	    cmocka_unit_test_setup_teardown(the_file_needs_the_log_that_it_names, setup, teardown),
	    cmocka_unit_test_setup_teardown(the_file_needs_the_map_that_it_names, setup, teardown),
	    cmocka_unit_test_setup_teardown(a_pair_without_a_log_leaves_no_file, setup, teardown),
	    cmocka_unit_test_setup_teardown(a_clean_stop_adds_nothing, setup, teardown),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
