// SPDX-License-Identifier: GPL-2.0-or-later
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/files/read_file.h"
#include "base/files/replace.h"
#include "base/files/temp_file.h"
#include "base/text/shell.h"

static void complete_or_as_it_was(void **)
{
	char home[] = "/tmp/vmtwin-replace.XXXXXX", text[8] = "";
	struct stat st;
	assert_non_null(mkdtemp(home));
	int dir = open(home, O_RDONLY | O_DIRECTORY);
	int left =
	    openat(dir, ".vmtwin.new7", O_WRONLY | O_CREAT, 0644); /* by one that was killed */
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
	unlinkat(dir, "file", 0);
	unlinkat(dir, "taken", AT_REMOVEDIR);
	close(dir);
	assert_int_equal(rmdir(home), 0); /* nothing is left */
}

static bool has_text(const char *home, const char *name, const char *wanted)
{
	char text[16];
	return vt_read_file(VT_WORD("%s/%s", home, name), text, sizeof text, NULL) == 0 &&
	       strcmp(text, wanted) == 0;
}

static void an_unfinished_writer_is_left_alone(void **)
{
	char home[] = "/tmp/vmtwin-replace.XXXXXX";
	struct vt_temp_file slow, next;
	assert_non_null(mkdtemp(home));
	int dir = open(home, O_RDONLY | O_DIRECTORY);
	assert_int_equal(vt_temp_open(&slow, dir), 0);
	assert_int_equal(write(slow.fd, "slow", 4), 4);
	assert_int_equal(vt_put_file(home, "quick", "quick", 0600), 0);
	assert_int_equal(renameat(dir, slow.name, dir, "slow"), 0);
	assert_true(has_text(home, "slow", "slow") && has_text(home, "quick", "quick"));

	assert_int_equal(vt_temp_open(&next, dir), 0);
	assert_string_equal(next.name, slow.name);
	vt_temp_close(&slow);
	assert_int_equal(faccessat(dir, next.name, F_OK, 0), 0);
	vt_temp_close(&next);
	unlinkat(dir, "slow", 0);
	unlinkat(dir, "quick", 0);
	close(dir);
	assert_int_equal(rmdir(home), 0);
}

static bool writes_often(const char *home, const char *name)
{
	for (int round = 0; round < 200; round++)
		if (vt_put_file(home, name, name, 0600) < 0 || !has_text(home, name, name) ||
		    vt_put_file(home, "shared", "shared", 0600) < 0 ||
		    !has_text(home, "shared", "shared"))
			return false;
	return unlink(VT_WORD("%s/%s", home, name)) == 0;
}

static void writers_at_once_all_succeed(void **)
{
	char home[] = "/tmp/vmtwin-replace.XXXXXX";
	int status;
	assert_non_null(mkdtemp(home));
	for (int writer = 0; writer < 3; writer++)
		if (fork() == 0)
			_exit(!writes_often(home, VT_WORD("file%d", writer)));
	for (int writer = 0; writer < 3; writer++) {
		assert_true(wait(&status) > 0);
		assert_int_equal(status, 0);
	}
	assert_int_equal(unlink(VT_WORD("%s/shared", home)), 0);
	assert_int_equal(rmdir(home), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(complete_or_as_it_was),
					   cmocka_unit_test(an_unfinished_writer_is_left_alone),
					   cmocka_unit_test(writers_at_once_all_succeed)};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
