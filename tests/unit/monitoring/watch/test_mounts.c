// SPDX-License-Identifier: GPL-2.0-or-later
/* The room that one more kernel needs. */
#include "tests/unit/unit.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "monitoring/watch/mounts.h"

static void a_kernel_is_the_largest_image_and_initrd(void **)
{
	static const char *const names[] = {"vmlinuz-1", "vmlinuz-2", "initrd.img-1", "memtest"};
	static const off_t bytes[] = {8, 9, 60, 1000};
	char dir[] = "/tmp/vmtwin-boot-XXXXXX";
	assert_non_null(mkdtemp(dir));
	assert_int_equal(watch_kernel_bytes(dir), 0);
	int at = open(dir, O_RDONLY | O_CLOEXEC);
	for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
		int fd = openat(at, names[i], O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
		assert_int_equal(ftruncate(fd, bytes[i]), 0);
		close(fd);
	}
	uint64_t needed = watch_kernel_bytes(dir);
	for (size_t i = 0; i < sizeof names / sizeof *names; i++)
		unlinkat(at, names[i], 0);
	close(at);
	rmdir(dir);
	assert_int_equal(needed, 69);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_kernel_is_the_largest_image_and_initrd),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
