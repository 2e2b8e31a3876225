// SPDX-License-Identifier: GPL-2.0-or-later
/* The activity log: what it names on the disk, what the next one keeps, and that damage is never
 * taken for "nothing was changed". */
#include "tests/unit/unit.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "mirror/store/activity_file.h"
#include "mirror/store/placed.h"
#include "protocol/wire/activity_block.h"

#define MIB (1ull << 20)
#define HERE 7u
#define ERA 100u
#define ID 8u

static char dir[64], file[80];
static struct store_activity *log_;
static int fd, meta;

/* One round, as the data path makes it. */
static void store(void)
{
	uint64_t offset;
	size_t len;
	assert_true(store_activity_is_behind(log_));
	const uint8_t *bytes = store_activity_gather(log_, &len, &offset);
	assert_int_equal(pwrite(fd, bytes, len, (off_t)offset), len);
	store_activity_stored(log_);
}

static void renew(uint64_t id)
{
	uint64_t place = HERE;
	int next = store_activity_make(meta, &place);
	assert_true(next >= 0);
	store_activity_renew(log_, place, ERA, id);
	if (fd >= 0)
		close(fd);
	fd = next;
	store();
	assert_int_equal(store_activity_name(meta), 0);
}

static int begin(void **)
{
	strcpy(dir, "/tmp/vmtwin-log-XXXXXX");
	assert_non_null(mkdtemp(dir));
	snprintf(file, sizeof file, "%s/log", dir);
	meta = open(dir, O_RDONLY | O_DIRECTORY);
	fd = -1;
	log_ = store_activity_new();
	assert_non_null(log_);
	renew(ID);
	return 0;
}

static int end(void **)
{
	char command[128];
	store_activity_free(log_);
	close(fd);
	close(meta);
	snprintf(command, sizeof command, "rm -r %s", dir);
	return system(command);
}

/* ---- what is named, as a text: "file:start-end" in MiB ---- */

static char text[4096];

static void tell(void *, uint64_t ino, uint64_t start, uint64_t stop)
{
	size_t len = strlen(text);
	if (stop == STORE_MAP_TO_END)
		snprintf(text + len, sizeof text - len, "%d:all ", (int)ino);
	else
		snprintf(text + len, sizeof text - len, "%d:%d ", (int)ino, (int)(start / MIB));
}

static int read_it(struct vt_fail *fail)
{
	struct store_activity *again = store_activity_new();
	int rc = store_activity_open(again, dir, HERE, fail);
	text[0] = 0;
	if (rc >= 0) {
		assert_true(store_activity_base(again) == ERA &&
			    store_activity_id(again) == store_activity_id(log_));
		store_activity_each(again, tell, NULL);
		close(rc);
	}
	store_activity_free(again);
	return rc < 0 ? rc : 0;
}

static const char *on_disk(void)
{
	struct vt_fail fail = {};
	assert_int_equal(read_it(&fail), 0);
	return text;
}

static void a_region_counts_when_it_is_on_the_disk(void **)
{
	assert_string_equal(on_disk(), "");
	assert_false(store_activity_touch(log_, 5, 9 * MIB, 9 * MIB + 1));
	assert_false(store_activity_touch(log_, 5, 9 * MIB, 9 * MIB + 1));
	store();
	assert_true(store_activity_touch(log_, 5, 8 * MIB, 12 * MIB));
	assert_false(store_activity_is_behind(log_));
	assert_false(store_activity_touch(log_, 5, 8 * MIB, 12 * MIB + 1));
	assert_false(store_activity_touch(log_, 6, 8 * MIB, 8 * MIB));
	store();
	assert_string_equal(on_disk(), "5:8 5:12 5:16 5:20 5:24 5:28 5:32 5:36 5:40 5:44 6:8 ");
}

/* What came too late for a round is not on the disk after it. */
static void a_round_brings_what_it_gathered(void **)
{
	uint64_t offset;
	size_t len;
	store_activity_touch(log_, 5, 0, 1);
	store_activity_gather(log_, &len, &offset);
	assert_false(store_activity_touch(log_, 7, 0, 1));
	store_activity_stored(log_);
	assert_true(store_activity_touch(log_, 5, 0, 1));
	assert_false(store_activity_touch(log_, 7, 0, 1));
}

static void a_file_or_all_of_them(void **)
{
	store_activity_touch(log_, 5, 4 * MIB, STORE_MAP_TO_END);
	store();
	assert_true(store_activity_touch(log_, 5, 0, MIB));
	assert_false(store_activity_is_long(log_));
	store_activity_touch(log_, 0, 0, STORE_MAP_TO_END);
	assert_false(store_activity_touch(log_, 6, 0, MIB));
	store();
	assert_true(store_activity_touch(log_, 6, 0, MIB) &&
		    store_activity_touch(log_, 9, 0, STORE_MAP_TO_END));
	assert_string_equal(on_disk(), "5:all 0:all ");
	assert_true(store_activity_is_long(log_));
}

/* A checkpoint: only what was touched since its flush began stays, and counts when it is stored. */
static void the_next_log_has_what_was_touched_since(void **)
{
	store_activity_touch(log_, 5, 0, 1);
	store_activity_touch(log_, 6, 0, 1);
	store_activity_touch(log_, 7, 0, STORE_MAP_TO_END);
	store();
	store_activity_mark(log_);
	assert_true(store_activity_touch(log_, 6, 0, 1));
	assert_true(
	    store_activity_touch(log_, 7, 8 * MIB, 9 * MIB)); /* the whole file is on the disk */
	assert_string_equal(on_disk(), "5:0 6:0 7:all ");
	uint64_t place = HERE;
	int next = store_activity_make(meta, &place);
	store_activity_renew(log_, place, ERA, ID + 4);
	/* The old file names these, but it is about to go. */
	assert_false(store_activity_touch(log_, 5, 0, 1));
	assert_false(store_activity_touch(log_, 6, 0, 1));
	close(fd);
	fd = next;
	store();
	assert_int_equal(store_activity_name(meta), 0);
	assert_true(store_activity_touch(log_, 6, 0, 1));
	assert_string_equal(on_disk(), "6:0 7:8 5:0 ");
	renew(ID + 8); /* in the file that was the first one */
	assert_string_equal(on_disk(), "6:0 7:8 5:0 ");
	store_activity_mark(log_);
	renew(ID + 12);
	assert_string_equal(on_disk(), "");
}

static void without_room_every_file_is_named(void **)
{
	uint64_t i = 0;
	for (; !store_activity_is_long(log_);
	     i++) /* neighbours are named with it, but few of the first */
		assert_false(store_activity_touch(log_, 5, i * 64 * MIB, i * 64 * MIB + 1));
	assert_in_range(i, 1024, STORE_ACTIVITY_LONG / 2);
	for (; i < STORE_ACTIVITY_RECORDS; i++)
		assert_false(store_activity_touch(log_, 5, i * 64 * MIB, i * 64 * MIB + 1));
	store();
	for (i = 0; i < 10; i++)
		assert_true(store_activity_touch(log_, 100 + i, 0, 1));
	store_activity_mark(log_);
	assert_true(store_activity_touch(log_, 200, 0, 1));
	renew(ID + 4);
	assert_string_equal(on_disk(), "0:all ");
}

static int with_byte(off_t at, uint8_t value)
{
	struct vt_fail fail = {};
	uint8_t was;
	int f = open(file, O_RDWR);
	assert_int_equal(pread(f, &was, 1, at), 1);
	assert_int_equal(pwrite(f, &value, 1, at), 1);
	int rc = read_it(&fail);
	assert_int_equal(pwrite(f, &was, 1, at), 1);
	close(f);
	return rc;
}

static void what_is_damaged_counts_for_nothing(void **)
{
	struct vt_fail fail = {};
	struct stat st;
	store_activity_touch(log_, 5, 0, 1);
	store();
	assert_int_equal(stat(file, &st), 0);
	for (off_t at = 0; at < 3 * (off_t)SECTOR_SIZE; at += 61)
		assert_int_equal(with_byte(at, 0xa5), -EBADMSG);
	assert_int_equal(with_byte(st.st_size - 1, 0xa5), -EBADMSG);
	assert_string_equal(on_disk(), "5:0 ");
	assert_int_equal(truncate(file, st.st_size - SECTOR_SIZE), 0);
	assert_int_equal(read_it(&fail), -EBADMSG);
	assert_int_equal(truncate(file, st.st_size + SECTOR_SIZE), 0);
	assert_int_equal(read_it(&fail), -EBADMSG);
	assert_int_equal(truncate(file, 0), 0);
	assert_int_equal(read_it(&fail), -EBADMSG);
}

/* A block of another log, whole as it is. */
static void a_block_of_an_older_log_is_damage(void **)
{
	struct vt_fail fail = {};
	struct activity_block block = {.id = ID + 4, .number = 1};
	uint8_t bytes[SECTOR_SIZE];
	activity_put_block(&block, bytes);
	assert_int_equal(pwrite(fd, bytes, SECTOR_SIZE, SECTOR_SIZE), SECTOR_SIZE);
	assert_int_equal(read_it(&fail), -EBADMSG);
	block.id = ID;
	activity_put_block(&block, bytes);
	assert_int_equal(pwrite(fd, bytes, SECTOR_SIZE, SECTOR_SIZE), SECTOR_SIZE);
	assert_int_equal(read_it(&fail), 0);
	assert_int_equal(pwrite(fd, bytes, SECTOR_SIZE, 2 * (off_t)SECTOR_SIZE), SECTOR_SIZE);
	assert_int_equal(read_it(&fail), -EBADMSG);
}

static void a_copy_of_it_counts_for_nothing(void **)
{
	char command[400];
	struct vt_fail fail = {};
	struct store_activity *other = store_activity_new();
	int at = store_activity_open(other, dir, HERE + 1, &fail);
	assert_int_equal(at, -ESTALE);
	store_activity_free(other);
	snprintf(command, sizeof command, "cp %s %s.2 && mv %s.2 %s", file, file, file, file);
	assert_int_equal(system(command), 0);
	assert_int_equal(read_it(&fail), -ESTALE);
	assert_int_equal(store_activity_remove(dir, &fail), 0);
	assert_int_equal(read_it(&fail), -ENOENT);
	assert_int_equal(store_activity_remove(dir, &fail), 0);
}

/* A guest that writes all over 64 GiB waits for few of the regions. */
static void wide_image(void **)
{
	const uint64_t regions = 16384, region = 4u << 20;
	unsigned waits = 0;
	for (uint64_t i = 0; i < regions; i++) {
		uint64_t at = i * 6151 % regions * region;
		if (store_activity_touch(log_, 7, at, at + 1))
			continue;
		store();
		waits++;
	}
	assert_in_range(waits, 1024, regions / 4);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test_setup_teardown(a_region_counts_when_it_is_on_the_disk, begin, end),
	    cmocka_unit_test_setup_teardown(a_round_brings_what_it_gathered, begin, end),
	    cmocka_unit_test_setup_teardown(a_file_or_all_of_them, begin, end),
	    cmocka_unit_test_setup_teardown(the_next_log_has_what_was_touched_since, begin, end),
	    cmocka_unit_test_setup_teardown(without_room_every_file_is_named, begin, end),
	    cmocka_unit_test_setup_teardown(what_is_damaged_counts_for_nothing, begin, end),
	    cmocka_unit_test_setup_teardown(a_block_of_an_older_log_is_damage, begin, end),
	    cmocka_unit_test_setup_teardown(a_copy_of_it_counts_for_nothing, begin, end),
	    cmocka_unit_test_setup_teardown(wide_image, begin, end),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
