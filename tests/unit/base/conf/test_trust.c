// SPDX-License-Identifier: GPL-2.0-or-later
/* Whose files tell root what to start (base/conf/trust.h). */
#include <errno.h>
#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "base/conf/trust.h"

#define STRANGER 1234

static char dir[64], file[80];
static struct vt_fail doubt, fail;

static int begin(void **)
{
	snprintf(dir, sizeof dir, "/tmp/vmtwin-trust-XXXXXX");
	if (!mkdtemp(dir))
		return -1;
	snprintf(file, sizeof file, "%s/vm1.xml", dir);
	fail = (struct vt_fail){.code = 0};
	int fd = open(file, O_WRONLY | O_CREAT | O_CLOEXEC, 0644);
	if (fd < 0)
		return -1;
	return close(fd);
}

static int end(void **)
{
	unlink(file);
	return rmdir(dir);
}

/* What opening it says of who could have written it. */
static int opened(void)
{
	int fd = vt_trust_open(file, &doubt, &fail);
	if (fd < 0)
		return fd;
	close(fd);
	return doubt.code;
}

static void refused(const char *advice)
{
	assert_int_equal(opened(), -EPERM);
	if (!strstr(doubt.text, advice))
		fail_msg("'%s' does not advise '%s'", doubt.text, advice);
}

static void of_root(void **)
{
	assert_int_equal(opened(), 0);
	assert_int_equal(chmod(file, 0660), 0); /* of the group root */
	assert_int_equal(opened(), 0);
}

static void of_others(void **)
{
	if (getuid() != 0)
		skip();
	assert_int_equal(chown(file, STRANGER, 0), 0);
	refused("chown root:root");
	assert_int_equal(chown(file, 0, STRANGER), 0);
	assert_int_equal(opened(), 0);
	assert_int_equal(chmod(file, 0664), 0);
	refused("chmod go-w");
	assert_int_equal(chown(file, 0, 0), 0);
	assert_int_equal(chmod(file, 0646), 0);
	refused("chmod go-w");
	assert_int_equal(chmod(file, 0600), 0);
	assert_int_equal(chown(dir, STRANGER, 0), 0); /* who may put another file there */
	refused("chown root:root");
	assert_int_equal(chown(dir, 0, 0), 0);
	assert_int_equal(chmod(dir, 0777), 0);
	refused("chmod go-w");
}

static void taken(void **)
{
	struct stat st;
	if (getuid() != 0)
		skip();
	assert_int_equal(chown(dir, STRANGER, STRANGER), 0);
	assert_int_equal(chmod(dir, 02770), 0);
	int fd = open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	assert_int_equal(vt_trust_take(fd), 0);
	assert_int_equal(fstat(fd, &st), 0);
	close(fd);
	assert_int_equal(st.st_uid, 0);
	assert_int_equal(st.st_mode & 07777, 02751); /* others pass it to their images */
	assert_int_equal(opened(), 0);
}

static void no_regular_file(void **)
{
	char other[80];
	snprintf(other, sizeof other, "%s/other", dir);
	assert_int_equal(rename(file, other), 0);
	assert_int_equal(symlink("other", file), 0);
	assert_int_equal(opened(), -ELOOP);
	assert_non_null(strstr(fail.text, "symbolic link"));
	assert_int_equal(unlink(file), 0);
	assert_int_equal(unlink(other), 0);
	assert_int_equal(opened(), -ENOENT);
	/* nobody writes to it: it must not be waited for */
	assert_int_equal(mkfifo(file, 0600), 0);
	assert_int_equal(opened(), -EINVAL);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test_setup_teardown(of_root, begin, end),
	    cmocka_unit_test_setup_teardown(of_others, begin, end),
	    cmocka_unit_test_setup_teardown(taken, begin, end),
	    cmocka_unit_test_setup_teardown(no_regular_file, begin, end),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
