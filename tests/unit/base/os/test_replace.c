// SPDX-License-Identifier: GPL-2.0-or-later
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/os/replace.h"

static void complete_or_as_it_was(void **state)
{
	char home[] = "/tmp/vmtwin-replace.XXXXXX", text[8] = "";
	struct stat st;
	(void)state;
	assert_non_null(mkdtemp(home));
	int dir = open(home, O_RDONLY | O_DIRECTORY);
	int left =
	    openat(dir, ".vmtwin.new", O_WRONLY | O_CREAT, 0644); /* by one that was killed */
	assert_int_equal(write(left, "rubbish", 7), 7);
	close(left);
	assert_int_equal(vt_replace_file(dir, "file", "older", 5), 0);
	assert_int_equal(vt_replace_file(dir, "file", "new", 3), 0);
	int fd = openat(dir, "file", O_RDONLY);
	assert_int_equal(read(fd, text, sizeof text), 3);
	assert_memory_equal(text, "new", 3);
	assert_int_equal(fstat(fd, &st), 0);
	assert_int_equal(st.st_mode & 07777, 0600);
	close(fd);

	assert_int_equal(mkdirat(dir, "taken", 0700), 0);
	assert_int_equal(vt_replace_file(dir, "taken", "new", 3), -EISDIR);
	assert_int_equal(faccessat(dir, ".vmtwin.new", F_OK, 0), -1); /* nothing is left */
	unlinkat(dir, "file", 0);
	unlinkat(dir, "taken", AT_REMOVEDIR);
	close(dir);
	assert_int_equal(rmdir(home), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(complete_or_as_it_was)};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
