// SPDX-License-Identifier: GPL-2.0-or-later
/* What qemu-img's map says of real images. */
#include "tests/unit/scratch.h"

#include <fcntl.h>
#include <sys/mman.h>

#include "commands/job/image.h"

#define MIB (UINT64_C(1) << 20)

static bool is_full;

/* Instead of the C library's. While the disk is full, every write fails. */
FILE *tmpfile(void)
{
	if (is_full)
		return fdopen(open("/dev/null", O_RDONLY), "r");
	return fdopen(memfd_create("map", 0), "w+");
}

static int make_images(void **)
{
	scratch_make("$c -o preallocation=metadata empty 64M; $c unfinished 0; $c growing 64M;"
		     "cp empty written; qemu-io -c 'write -q 9M 1M' written;"
		     "qemu-io -c 'write -q 9M 1M' growing; $c -F qcow2 -b written overlay");
	return 0;
}

static void only_own_data_counts(void **)
{
	assert_true(image_has_no_data(expand("@/empty")));
	assert_true(image_has_no_data(expand("@/unfinished")));
	assert_true(image_has_no_data(expand("@/overlay")));
	assert_false(image_has_no_data(expand("@/written")));
	assert_false(image_has_no_data(expand("@/missing")));
}

/* qemu-img succeeds although it could not write the map. */
static void a_map_that_is_cut_off_proves_nothing(void **)
{
	is_full = true;
	assert_false(image_has_no_data(expand("@/written")));
	is_full = false;
}

static void unused_clusters_are_stored_too(void **)
{
	assert_int_equal(image_stored_bytes(expand("@/growing")), MIB);
	assert_int_equal(image_stored_bytes(expand("@/overlay")), 64 * MIB);
}

static void what_is_preallocated(void **)
{
	assert_string_equal(image_preallocation("qcow2", 0, MIB << 20), "metadata");
	assert_string_equal(image_preallocation("qcow2", 0, MIB << 24), "off");
	assert_string_equal(image_preallocation("qcow2", 4096, MIB), "off");
	assert_string_equal(image_preallocation("raw", 0, MIB), "off");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(only_own_data_counts),
	    cmocka_unit_test(a_map_that_is_cut_off_proves_nothing),
	    cmocka_unit_test(unused_clusters_are_stored_too),
	    cmocka_unit_test(what_is_preallocated),
	};
	return cmocka_run_group_tests(tests, make_images, scratch_remove);
}
