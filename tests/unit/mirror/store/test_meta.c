// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/unit/unit.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "protocol/core/eralog.h"
#include "mirror/store/metafile.h"

static struct core_durable sample(unsigned eras)
{
	struct core_durable d = {.unit_id = {9, 8, 7}, .standing = CORE_PAIRED, .lease_ms = 30000};
	for (unsigned i = 0; i < eras; i++)
		core_eralog_append(&d.log, 100 + i, i % 2, 1 + i % 3, 0);
	return d;
}

static void round_trip(void **)
{
	for (unsigned eras = 0; eras <= CORE_ERAS; eras += 16) {
		struct meta_record in = {.generation = 5, .durable = sample(eras)}, out;
		uint8_t bytes[META_SLOT_SIZE];
		meta_encode(&in, bytes);
		assert_int_equal(meta_decode(&out, bytes), 0);
		assert_memory_equal(&out, &in, sizeof in);
	}
}

/* No single damaged bit passes, whatever it hits. */
static void corrupt_any_bit(void **)
{
	struct meta_record in = {.generation = 5, .durable = sample(20)}, out;
	uint8_t bytes[META_SLOT_SIZE];
	meta_encode(&in, bytes);
	for (unsigned bit = 0; bit < META_SLOT_SIZE * 8; bit++) {
		bytes[bit / 8] ^= (uint8_t)(1u << bit % 8);
		assert_int_equal(meta_decode(&out, bytes), -EBADMSG);
		bytes[bit / 8] ^= (uint8_t)(1u << bit % 8);
	}
}

static void corrupt_torn(void **)
{
	struct meta_record old = {.generation = 4, .durable = sample(3)};
	struct meta_record new = {.generation = 6, .durable = sample(40)}, out;
	uint8_t a[META_SLOT_SIZE], b[META_SLOT_SIZE];
	meta_encode(&old, a);
	meta_encode(&new, b);
	for (unsigned sectors = 1; sectors < 8; sectors++) {
		uint8_t torn[META_SLOT_SIZE];
		memcpy(torn, a, sizeof torn);
		memcpy(torn, b, sectors * 512);
		assert_int_equal(meta_decode(&out, torn), -EBADMSG);
	}
}

static char dir[64];

static void overwrite(const char *name, size_t at, int byte)
{
	char path[128];
	snprintf(path, sizeof path, "%s/%s", dir, name);
	int fd = open(path, O_RDWR);
	assert_true(fd >= 0);
	uint8_t b = (uint8_t)byte;
	assert_int_equal(pwrite(fd, &b, 1, (off_t)at), 1);
	close(fd);
}

static int setup(void **)
{
	strcpy(dir, "/tmp/vmtwin-meta-XXXXXX");
	return mkdtemp(dir) ? 0 : -1;
}

static int teardown(void **)
{
	char path[128];
	for (int i = 0; i < 2; i++) {
		snprintf(path, sizeof path, "%s/slot%d", dir, i);
		unlink(path);
	}
	return rmdir(dir);
}

static void slots_take_turns(void **)
{
	struct core_durable d = sample(1), out;
	struct metafile file;
	int damaged;
	assert_int_equal(metafile_create(dir, &d, NULL), 0);
	assert_int_equal(metafile_create(dir, &d, NULL), -EEXIST);
	for (unsigned i = 2; i < 6; i++) {
		assert_int_equal(metafile_open(&file, dir, &out, &damaged, NULL), 0);
		assert_int_equal(damaged, 0);
		d = sample(i);
		assert_int_equal(metafile_store(&file, &d), 0);
		metafile_close(&file);
		assert_int_equal(metafile_open(&file, dir, &out, &damaged, NULL), 0);
		assert_int_equal(out.log.count, i);
		metafile_close(&file);
	}
}

static void second_daemon_is_refused(void **)
{
	struct core_durable d = sample(1), out;
	struct metafile first, second;
	struct vt_fail fail = {};
	int damaged;
	assert_int_equal(metafile_create(dir, &d, NULL), 0);
	assert_int_equal(metafile_open(&first, dir, &out, &damaged, NULL), 0);
	assert_int_equal(metafile_open(&second, dir, &out, &damaged, &fail), -EBUSY);
	assert_non_null(strstr(fail.text, "still running"));
	metafile_close(&first);
}

static void damaged_slot_falls_back(void **)
{
	struct core_durable one = sample(1), two = sample(2), out;
	struct metafile file;
	int damaged;
	assert_int_equal(metafile_create(dir, &one, NULL), 0);
	assert_int_equal(metafile_open(&file, dir, &out, &damaged, NULL), 0);
	assert_int_equal(metafile_store(&file, &two), 0);
	int newest = file.current;
	metafile_close(&file);
	overwrite(newest ? "slot1" : "slot0", 100, 0x5a);
	assert_int_equal(metafile_open(&file, dir, &out, &damaged, NULL), 0);
	assert_int_equal(damaged, 1);
	assert_int_equal(out.log.count, 1);
	/* the next store heals the damaged one, not the only good one */
	assert_int_equal(metafile_store(&file, &two), 0);
	assert_int_equal(file.current, newest);
	metafile_close(&file);
}

/* A disk that confirms a write and loses it: the slots do not follow each other any more. */
static void lost_write_is_noticed(void **)
{
	struct core_durable solo = sample(2), out;
	struct metafile file;
	uint8_t before[META_SLOT_SIZE];
	int damaged;
	solo.standing = CORE_SOLO;
	assert_int_equal(metafile_create(dir, &solo, NULL), 0);
	assert_int_equal(metafile_open(&file, dir, &out, &damaged, NULL), 0);
	int lost = 1 - file.current;
	assert_int_equal(pread(file.fd[lost], before, sizeof before, 0), sizeof before);
	assert_int_equal(metafile_store(&file, &solo), 0);
	assert_int_equal(pwrite(file.fd[lost], before, sizeof before, 0), sizeof before);
	assert_int_equal(metafile_store(&file, &solo), 0);
	metafile_close(&file);
	assert_int_equal(metafile_open(&file, dir, &out, &damaged, NULL), 0);
	assert_int_equal(damaged, 1);
	meta_distrust(&out);
	assert_int_equal(out.standing, CORE_OUTDATED);
	metafile_close(&file);
}

static void both_damaged_is_refused(void **)
{
	struct core_durable d = sample(1), out;
	struct metafile file;
	struct vt_fail fail = {};
	int damaged;
	assert_int_equal(metafile_create(dir, &d, NULL), 0);
	overwrite("slot0", 100, 0x5a);
	overwrite("slot1", 100, 0x5a);
	assert_int_equal(metafile_open(&file, dir, &out, &damaged, &fail), -EBADMSG);
	assert_non_null(strstr(fail.text, "nothing was touched"));
}

static int unreadable_slots; /* the next so many reads fail */

/* Takes the place of the C library's. */
ssize_t pread(int fd, void *buf, size_t length, off_t at)
{
	if (unreadable_slots == 0)
		return syscall(SYS_pread64, fd, buf, length, at);
	unreadable_slots--;
	errno = EIO;
	return -1;
}

/* It may be whole, and the newer one: the other must not count instead, nor replace it. */
static void failed_read_is_no_damage(void **)
{
	struct core_durable one = sample(1), two = sample(2), out;
	struct metafile file;
	struct vt_fail fail = {};
	int damaged;
	assert_int_equal(metafile_create(dir, &one, NULL), 0);
	assert_int_equal(metafile_open(&file, dir, &out, &damaged, NULL), 0);
	assert_int_equal(metafile_store(&file, &two), 0);
	metafile_close(&file);
	unreadable_slots = 1;
	assert_int_equal(metafile_open(&file, dir, &out, &damaged, &fail), -EIO);
	assert_non_null(strstr(fail.text, "slot0 cannot be read"));
	assert_int_equal(metafile_open(&file, dir, &out, &damaged, NULL), 0);
	assert_int_equal(out.log.count, 2);
	metafile_close(&file);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(round_trip),
	    cmocka_unit_test(corrupt_any_bit),
	    cmocka_unit_test(corrupt_torn),
	    cmocka_unit_test_setup_teardown(slots_take_turns, setup, teardown),
	    cmocka_unit_test_setup_teardown(second_daemon_is_refused, setup, teardown),
	    cmocka_unit_test_setup_teardown(damaged_slot_falls_back, setup, teardown),
	    cmocka_unit_test_setup_teardown(lost_write_is_noticed, setup, teardown),
	    cmocka_unit_test_setup_teardown(both_damaged_is_refused, setup, teardown),
	    cmocka_unit_test_setup_teardown(failed_read_is_no_damage, setup, teardown),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
