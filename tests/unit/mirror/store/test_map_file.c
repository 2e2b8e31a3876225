// SPDX-License-Identifier: GPL-2.0-or-later
/* The file of changed ranges: what it says after a restart, and that damage is never taken for "no
 * change". When ranges may leave it is in test_map_lives.c. */
#include "tests/unit/unit.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "mirror/store/mapfile.h"
#include "mirror/store/placed.h"
#include "protocol/wire/mapblock.h"

#define MIB (1ull << 20)
#define PLACE 7u
#define ERA 100u
#define RECORDS 30u

static char dir[64], file[80];
static struct store_map *map;
static int fd;

static int begin(void **)
{
	struct vt_fail fail;
	strcpy(dir, "/tmp/vmtwin-map-XXXXXX");
	assert_non_null(mkdtemp(dir));
	snprintf(file, sizeof file, "%s/maps", dir);
	map = store_map_new(PLACE, ERA, RECORDS);
	assert_non_null(map);
	return store_map_create(map, &fd, dir, &fail);
}

static int end(void **)
{
	struct vt_fail fail;
	store_map_free(map);
	map = NULL;
	close(fd);
	store_map_remove(dir, &fail);
	return rmdir(dir);
}

/* ---- what is named, as a text: "file:start-end" in MiB ---- */

static char named[4096];

static void name_range(void *, uint64_t id, uint64_t start, uint64_t stop)
{
	size_t len = strlen(named);
	if (stop == STORE_MAP_TO_END)
		snprintf(named + len, sizeof named - len, "%d:%g-end ", (int)id,
			 (double)start / (double)MIB);
	else
		snprintf(named + len, sizeof named - len, "%d:%g-%g ", (int)id,
			 (double)start / (double)MIB, (double)stop / (double)MIB);
}

static const char *all_named(void)
{
	named[0] = 0;
	store_map_each(map, name_range, NULL);
	return named;
}

static int reopen(struct vt_fail *fail)
{
	store_map_free(map);
	map = NULL;
	close(fd);
	fd = -1;
	int rc = store_map_open(&map, &fd, dir, PLACE, fail);
	return rc;
}

static void restart(void)
{
	struct vt_fail fail = {};
	assert_int_equal(store_map_store(map, fd), 0);
	assert_int_equal(reopen(&fail), 0);
}

/* ---- what it says ---- */

static void new_map_names_nothing(void **)
{
	restart();
	assert_string_equal(all_named(), "");
	assert_true(store_map_covers(map, ERA));
	assert_false(store_map_covers(map, ERA + 1));
	assert_false(store_map_covers(map, 0));
}

/* After a clean stop only what was written is left, after a crash what surrounds it too. */
static void exact_when_trimmed(void **)
{
	struct vt_fail fail;
	store_map_add(map, 3, 5 * MIB, 5 * MIB + 4096);
	restart();
	assert_string_equal(all_named(), "3:4-8 ");
	store_map_free(map);
	close(fd);
	map = store_map_new(PLACE, ERA, RECORDS);
	assert_int_equal(store_map_create(map, &fd, dir, &fail), 0);
	store_map_add(map, 3, 5 * MIB, 5 * MIB + 4096);
	store_map_trim(map);
	restart();
	assert_string_equal(all_named(), "3:5-5.0625 ");
}

/* One round for all writes that begin together, none for those that come later to the same place.
 */
static void neighbours_need_no_disk(void **)
{
	uint64_t first = store_map_add(map, 3, 0, 4096);
	uint64_t second = store_map_add(map, 4, 0, 4096);
	assert_true(first > store_map_stored_to(map));
	assert_int_equal(first, second);
	assert_int_equal(store_map_store(map, fd), 0);
	assert_int_equal(store_map_stored_to(map), first);
	assert_true(store_map_add(map, 3, 2 * MIB, 3 * MIB) <= store_map_stored_to(map));
}

struct spot {
	uint64_t file, at;
	bool named;
};

static void find_spot(void *ctx, uint64_t id, uint64_t start, uint64_t stop)
{
	struct spot *spot = ctx;
	spot->named |= id == spot->file && spot->at >= start && spot->at < stop;
}

static bool names(uint64_t id, uint64_t at)
{
	struct spot spot = {.file = id, .at = at};
	store_map_each(map, find_spot, &spot);
	return spot.named;
}

/* What a shortened file had behind its new end would come back if it grew on one host. */
static void tail_of_a_shortened_file(void **)
{
	store_map_add(map, 3, 6 * MIB + 100, STORE_MAP_TO_END);
	store_map_trim(map);
	restart();
	assert_false(names(3, 6 * MIB - 1));
	for (uint64_t at = 6 * MIB; at < 1ull << 62; at = at * 3 / 2)
		assert_true(names(3, at));
	assert_false(names(4, 7 * MIB));
}

/* A power cut may come before the metadata has the new id. */
static void moment_before_counts_too(void **)
{
	uint64_t ticket = store_map_rebase(map, ERA, 55);
	assert_true(ticket > store_map_stored_to(map));
	restart();
	assert_true(store_map_covers(map, ERA) && store_map_covers(map, 55));
	store_map_rebase(map, 55, 56);
	restart();
	assert_false(store_map_covers(map, ERA));
	assert_true(store_map_covers(map, 55) && store_map_covers(map, 56));
}

/* ---- damage ---- */

static void expect_refused(int rc, const char *text)
{
	struct vt_fail fail = {};
	assert_int_equal(reopen(&fail), rc);
	assert_null(map);
	assert_non_null(strstr(fail.text, text));
	assert_non_null(strstr(fail.text, file));
}

static void no_map(void **)
{
	struct vt_fail fail;
	assert_int_equal(store_map_remove(dir, &fail), 0);
	assert_int_equal(store_map_remove(dir, &fail), 0);
	expect_refused(-ENOENT, "No such file");
}

static void any_length_but_its_own(void **)
{
	off_t size = (off_t)store_map_size(map);
	for (off_t len = 0; len <= size + MAPBLOCK_SIZE; len += MAPBLOCK_SIZE / 2) {
		if (len == size)
			continue;
		assert_int_equal(truncate(file, len), 0);
		expect_refused(-EBADMSG, "incomplete");
	}
}

static void flip(size_t at, unsigned bit)
{
	uint8_t byte;
	int f = open(file, O_RDWR | O_CLOEXEC);
	assert_true(f >= 0);
	assert_int_equal(pread(f, &byte, 1, (off_t)at), 1);
	byte ^= (uint8_t)(1u << bit);
	assert_int_equal(pwrite(f, &byte, 1, (off_t)at), 1);
	close(f);
}

static void any_bit(void **)
{
	store_map_add(map, 3, 0, 4096);
	assert_int_equal(store_map_store(map, fd), 0);
	size_t size = store_map_size(map);
	for (size_t at = 0; at < size; at++) {
		flip(at, at % 8);
		expect_refused(-EBADMSG, "damaged");
		flip(at, at % 8);
	}
	struct vt_fail fail;
	assert_int_equal(reopen(&fail), 0);
	assert_string_equal(all_named(), "3:0-4 ");
}

/* A power cut while a change moved to another block has left it in both. */
static void change_in_two_blocks(void **)
{
	uint8_t bytes[MAPBLOCK_SIZE];
	struct mapblock_head head;
	assert_int_equal(pread(fd, bytes, MAPBLOCK_SIZE, 0), MAPBLOCK_SIZE);
	assert_int_equal(mapblock_get_head(&head, bytes), 0);
	for (unsigned n = 1; n <= 2; n++) {
		struct mapblock_block block = {.map = head.map, .number = n};
		block.record[4] = (struct mapblock_record){.file = 3, .dirty = n};
		mapblock_put_block(&block, bytes);
		assert_int_equal(pwrite(fd, bytes, MAPBLOCK_SIZE, n * MAPBLOCK_SIZE),
				 MAPBLOCK_SIZE);
	}
	struct vt_fail fail;
	assert_int_equal(reopen(&fail), 0);
	assert_string_equal(all_named(), "3:0-0.0625 3:0.0625-0.125 ");
	restart();
	assert_string_equal(all_named(), "3:0-0.0625 3:0.0625-0.125 ");
}

/* A whole block that lies elsewhere, or that an older map left, is no part of this one. */
static void blocks_of_others(void **)
{
	uint8_t one[MAPBLOCK_SIZE], other[MAPBLOCK_SIZE];
	struct vt_fail fail;
	assert_int_equal(pread(fd, one, MAPBLOCK_SIZE, MAPBLOCK_SIZE), MAPBLOCK_SIZE);
	assert_int_equal(pwrite(fd, one, MAPBLOCK_SIZE, 2 * MAPBLOCK_SIZE), MAPBLOCK_SIZE);
	expect_refused(-EBADMSG, "damaged");
	map = store_map_new(PLACE, ERA, RECORDS);
	assert_int_equal(store_map_create(map, &fd, dir, &fail), 0);
	assert_int_equal(pread(fd, other, MAPBLOCK_SIZE, MAPBLOCK_SIZE), MAPBLOCK_SIZE);
	assert_memory_not_equal(one, other, MAPBLOCK_SIZE);
	assert_int_equal(pwrite(fd, one, MAPBLOCK_SIZE, MAPBLOCK_SIZE), MAPBLOCK_SIZE);
	expect_refused(-EBADMSG, "damaged");
}

static void no_regular_file(void **)
{
	assert_int_equal(unlink(file), 0);
	assert_int_equal(mkfifo(file, 0600), 0);
	struct vt_fail fail = {};
	assert_true(reopen(&fail) < 0);
	assert_int_equal(unlink(file), 0);
	assert_int_equal(symlink("slot0", file), 0);
	expect_refused(-ELOOP, "symbolic links");
}

/* Whoever puts a store back from a backup of its files gives them other inode numbers. */
static void copied_file(void **)
{
	static uint8_t bytes[MAPBLOCK_SIZE * 64];
	ssize_t size = pread(fd, bytes, sizeof bytes, 0);
	assert_true(size > 0 && (size_t)size == store_map_size(map));
	assert_int_equal(unlink(file), 0); /* still open: its inode is not used again */
	int copy = open(file, O_RDWR | O_CREAT, 0600);
	assert_int_equal(write(copy, bytes, (size_t)size), size);
	struct vt_fail fail;
	struct store_map *other;
	int other_fd;
	assert_int_equal(store_map_open(&other, &other_fd, dir, PLACE, &fail), -ESTALE);
	close(copy);
}

/* Inode numbers of a copied store are those of other files. */
static void copied_store(void **)
{
	char a[80], b[80];
	uint64_t one, again, other;
	snprintf(a, sizeof a, "%s/a", dir);
	snprintf(b, sizeof b, "%s/b", dir);
	assert_int_equal(mkdir(a, 0700), 0);
	int rc = store_place_of(a, &one);
	if (rc == 0) {
		assert_int_equal(rename(a, b), 0);
		assert_int_equal(store_place_of(b, &again), 0);
		assert_true(one == again);
		assert_int_equal(mkdir(a, 0700), 0);
		assert_int_equal(store_place_of(a, &other), 0);
		assert_true(one != other);
		assert_int_equal(rmdir(b), 0);
	} else {
		assert_int_equal(rc, -EOPNOTSUPP);
	}
	assert_int_equal(rmdir(a), 0);
	assert_int_equal(store_place_of(a, &one), -ENOENT);
	struct vt_fail fail = {};
	struct store_map *found = NULL;
	int f = -1;
	assert_int_equal(store_map_open(&found, &f, dir, PLACE + 1, &fail), -ESTALE);
	assert_non_null(strstr(fail.text, "copied"));
}

int main(void)
{
#define MAP(f) cmocka_unit_test_setup_teardown(f, begin, end)
	const struct CMUnitTest tests[] = {
	    MAP(new_map_names_nothing),
	    MAP(exact_when_trimmed),
	    MAP(neighbours_need_no_disk),
	    MAP(tail_of_a_shortened_file),
	    MAP(moment_before_counts_too),
	    MAP(no_map),
	    MAP(any_length_but_its_own),
	    MAP(any_bit),
	    MAP(change_in_two_blocks),
	    MAP(blocks_of_others),
	    MAP(no_regular_file),
	    MAP(copied_file),
	    MAP(copied_store),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
