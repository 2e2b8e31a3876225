// SPDX-License-Identifier: GPL-2.0-or-later
/* A directory's entries, one directory in another, and the files of units. */
#include "tests/unit/unit.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/files/dir.h"

static void test_within(void **)
{
	static const struct {
		const char *path, *dir;
		bool within;
	} cases[] = {
	    {"/a/b", "/a", true},  {"/a", "/a", true},	    {"/a/b", "/a/", true},
	    {"/a", "/a/", true},   {"/a", "/", true},	    {"/ab", "/a", false},
	    {"/a", "/a/b", false}, {"/ab/c", "/a/", false},
	};
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++)
		assert_int_equal(vt_path_within(cases[i].path, cases[i].dir), cases[i].within);
}

static void test_files(void **)
{
	static const char *const files[] = {"vm2.conf",	    "vm1.conf", "a b.conf", ".vm3.conf",
					    "vm4.conf.new", ".conf",	"vm5"};
	char dir[] = "/tmp/vmtwin-units.XXXXXX", path[64];
	char **names;
	assert_non_null(mkdtemp(dir));
	assert_int_equal(vt_unit_files(dir, &names), 0);
	vt_unit_files_free(names, 0);
	for (size_t i = 0; i < sizeof files / sizeof files[0]; i++) {
		snprintf(path, sizeof path, "%s/%s", dir, files[i]);
		int fd = open(path, O_CREAT | O_WRONLY | O_CLOEXEC, 0600);
		assert_true(fd >= 0);
		close(fd);
	}
	assert_int_equal(vt_unit_files(dir, &names), 3);
	assert_string_equal(names[0], "a b");
	assert_string_equal(names[1], "vm1");
	assert_string_equal(names[2], "vm2");
	vt_unit_files_free(names, 3);
	for (size_t i = 0; i < sizeof files / sizeof files[0]; i++) {
		snprintf(path, sizeof path, "%s/%s", dir, files[i]);
		unlink(path);
	}
	rmdir(dir);
	assert_int_equal(vt_unit_files(dir, &names), -ENOENT);
	assert_null(names);
}

static void test_each(void **)
{
	int error = 0, count = 0, fd = -1;
	VT_DIR_EACH_AT (e, AT_FDCWD, "/proc/self/task", &error) {
		assert_int_equal(atoi(e.name), getpid());
		count++;
	}
	VT_DIR_EACH (e, "/") {
		fd = e.dir;
		break;
	}
	assert_true(fd >= 0 && fcntl(fd, F_GETFD) < 0 && error == 0);
	VT_DIR_EACH_AT (e, AT_FDCWD, "/dev/null", &error)
		count++;
	assert_int_equal(error, -ENOTDIR);
	assert_int_equal(count, 1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(test_within),
					   cmocka_unit_test(test_each),
					   cmocka_unit_test(test_files)};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
