// SPDX-License-Identifier: GPL-2.0-or-later
/* The mode in a unit's file: changed in place, and nothing else of it. */
#include "tests/unit/unit.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/conf/unitfile.h"

#define BEFORE "# ours\ndirectory = /vm/vm1 # its images\nhosts = b a\n"

static char dir[] = "/tmp/vmtwin-test-mode-XXXXXX", path[64];

static int setup(void **)
{
	if (!mkdtemp(dir))
		return -1;
	snprintf(path, sizeof path, "%s/vm1.conf", dir);
	return 0;
}

static int teardown(void **)
{
	unlink(path);
	return rmdir(dir); /* nothing else was left there */
}

static void put(const char *text)
{
	int fd = open(path, O_WRONLY | O_CREAT | O_TRUNC, 0644);
	assert_int_equal(write(fd, text, strlen(text)), strlen(text));
	assert_int_equal(fchmod(fd, 0640), 0);
	close(fd);
}

static void expect_text(const char *expected)
{
	char text[512] = "";
	struct stat st;
	int fd = open(path, O_RDONLY);
	assert_true(read(fd, text, sizeof text - 1) >= 0);
	assert_int_equal(fstat(fd, &st), 0);
	close(fd);
	assert_string_equal(text, expected);
	assert_int_equal(st.st_mode & 0777, 0640);
}

static void changes_its_line_only(void **)
{
	static const struct {
		const char *before, *after;
	} files[] = {
	    {BEFORE "mode = sync\nport = 7\n", BEFORE "mode = semi\nport = 7\n"},
	    {BEFORE " MODE", NULL}, /* no such key */
	    {BEFORE "mode=Sync   # as strict as it gets\nport = 7",
	     BEFORE "mode = semi # as strict as it gets\nport = 7"},
	    {BEFORE "mode = \"sync\"\r\nport = 7\r\n", BEFORE "mode = semi\r\nport = 7\r\n"},
	    {BEFORE, BEFORE "mode = semi\n"},
	    {BEFORE "port = 7", BEFORE "port = 7\nmode = semi\n"},
	    {BEFORE "mode = semi\n", BEFORE "mode = semi\n"},
	};
	for (size_t i = 0; i < sizeof files / sizeof files[0]; i++) {
		struct vt_fail fail = {};
		const char *after = files[i].after;
		bool same = after && strcmp(files[i].before, after) == 0;
		put(files[i].before);
		int rc = vt_unitfile_set_mode(dir, "vm1", VT_SEMI, &fail);
		int changed = same ? 0 : 1;
		assert_int_equal(rc, after ? changed : -EINVAL);
		expect_text(after ? after : files[i].before);
	}
	put(BEFORE "mode = semi\n");
	assert_int_equal(vt_unitfile_set_mode(dir, "vm1", VT_SYNC, NULL), 1);
	expect_text(BEFORE "mode = sync\n");
	put(BEFORE); /* the default, which the other host's file may name */
	assert_int_equal(vt_unitfile_set_mode(dir, "vm1", VT_SYNC, NULL), 1);
	expect_text(BEFORE "mode = sync\n");
}

/* On a slow disk the other one can hold the lock for longer than a command waits. */
static int set_at_last(const char *unit, enum vt_mode mode)
{
	int rc;
	do
		rc = vt_unitfile_set_mode(dir, unit, mode, NULL);
	while (rc == -EBUSY);
	return rc;
}

/* Each unit keeps its own file, whoever else changes one. */
static void two_at_once(void **)
{
	char other[80];
	snprintf(other, sizeof other, "%s/vm2.conf", dir);
	put(BEFORE "port = 1\n");
	assert_int_equal(rename(path, other), 0);
	put(BEFORE "port = 2\n");
	pid_t pid = fork();
	const char *mine = pid ? "vm1" : "vm2";
	int failed = 0;
	for (int i = 0; i < 100; i++)
		failed |= set_at_last(mine, i % 2 ? VT_SYNC : VT_SEMI) != 1;
	if (pid == 0)
		_exit(failed);
	assert_int_equal(waitpid(pid, &failed, 0), pid);
	assert_int_equal(failed, 0);
	expect_text(BEFORE "port = 2\nmode = sync\n");
	assert_int_equal(rename(other, path), 0);
	expect_text(BEFORE "port = 1\nmode = sync\n");
}

static void says_what_is_wrong(void **)
{
	struct vt_fail fail = {};
	assert_int_equal(vt_unitfile_set_mode(dir, "vm2", VT_SEMI, &fail), -ENOENT);
	assert_non_null(strstr(fail.text, "no unit 'vm2'"));
	assert_int_equal(vt_unitfile_set_mode(dir, "../vm1", VT_SEMI, &fail), -EINVAL);
}

static void several_keys_or_none(void **)
{
	char key[VT_UNITFILE_KEY_MAX];
	put(BEFORE "undo = off\r\nrestarts = 3");
	assert_int_equal(vt_unitfile_set(dir, "vm1", "restarts=5\nundo=\nprefer = a\n", NULL), 1);
	expect_text(BEFORE "restarts = 5\nprefer = a\n");
	assert_int_equal(vt_unitfile_set(dir, "vm1", "restarts=6\nlease_ms=1\n", NULL), -EINVAL);
	assert_int_equal(vt_unitfile_set(dir, "vm1", "restarts=6\rundo=off\n", NULL), -EINVAL);
	expect_text(BEFORE "restarts = 5\nprefer = a\n");
	put(BEFORE "lease_ms = 30000\nlink_timeout_ms = 1500\noutdate_timeout_ms = 5000\n");
	assert_int_equal(vt_unitfile_set(dir, "vm1", "timing=fast\n", NULL), 1);
	assert_int_equal(vt_unitfile_set(dir, "vm1", "lease_ms=30000\n", NULL), -EINVAL);
	assert_int_equal(vt_unitfile_set(dir, "vm1", "token_ms=3000\n", NULL), -EINVAL);
	expect_text(BEFORE "link_timeout_ms = 1500\ntiming = fast\n");
	assert_int_equal(vt_unitfile_check_changes("mode=semi\n store =/etc\n", NULL), -EINVAL);
	assert_int_equal(vt_unitfile_check_changes("mode\n", NULL), -EINVAL);
	assert_false(vt_unitfile_differ(BEFORE "store = /a\n", "# theirs\n" BEFORE, key));
	assert_true(vt_unitfile_differ(BEFORE, BEFORE "undo = off\n", key));
	assert_string_equal(key, "undo");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(changes_its_line_only),
	    cmocka_unit_test(two_at_once),
	    cmocka_unit_test(several_keys_or_none),
	    cmocka_unit_test(says_what_is_wrong),
	};
	return cmocka_run_group_tests(tests, setup, teardown);
}
