// SPDX-License-Identifier: GPL-2.0-or-later
/* One walk through all processes finds the users of several units. */
#include "tests/unit/unit.h"

#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "vm/unit/tree.h"

enum { UNMOUNTED, USED, IDLE, ALSO_USED, UNITS };

static void each_unit_gets_its_own_answer(void **)
{
	static struct vt_unitconf units[UNITS];
	static struct vt_fail found[UNITS];
	if (unshare(CLONE_NEWNS) != 0)
		skip(); /* it needs root */
	assert_int_equal(mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL), 0);
	assert_int_equal(mount("none", "/tmp", "tmpfs", 0, NULL), 0);
	for (int i = 0; i < UNITS; i++) {
		snprintf(units[i].directory, sizeof units[i].directory, "/tmp/%d", i);
		assert_int_equal(mkdir(units[i].directory, 0700), 0);
		assert_true(i == UNMOUNTED ||
			    mount("none", units[i].directory, "tmpfs", 0, NULL) == 0);
	}
	assert_true(creat("/tmp/0/a", 0600) > 0 && creat("/tmp/1/b", 0600) > 0 &&
		    creat("/tmp/3/c", 0600) > 0);
	pid_t user = fork();
	if (user == 0)
		_exit(pause());
	tree_find_other_users(units, UNITS, found);
	kill(user, SIGKILL);
	waitpid(user, NULL, 0);
	assert_true(found[UNMOUNTED].code == 0 && found[IDLE].code == 0);
	assert_true(found[USED].code == -EBUSY && strstr(found[USED].text, "/tmp/1/b"));
	assert_true(found[ALSO_USED].code == -EBUSY && strstr(found[ALSO_USED].text, "/tmp/3/c"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(each_unit_gets_its_own_answer)};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
