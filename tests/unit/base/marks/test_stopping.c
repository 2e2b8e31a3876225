// SPDX-License-Identifier: GPL-2.0-or-later
/* What other programs learn of a stop that is under way. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/marks/stopping.h"

#define SLACK_S 100 /* more than a test program may take */

static char dir[] = "/tmp/test_stopping.XXXXXX";

static void time_left_follows_the_agent(void **)
{
	assert_int_equal(vt_stop_left_s_in(dir, "vm1"), -1);
	int handle = vt_stop_begin_in(dir, "vm1", 864000);
	assert_true(handle >= 0);
	assert_in_range(vt_stop_left_s_in(dir, "vm1"), 864 - SLACK_S, 864);
	assert_int_equal(vt_stop_left_s_in(dir, "vm2"), -1);
	vt_stop_set_left(handle, 2000000);
	assert_in_range(vt_stop_left_s_in(dir, "vm1"), 2000 - SLACK_S, 2000);
	vt_stop_set_left(handle, 0);
	assert_int_equal(vt_stop_left_s_in(dir, "vm1"), 0);
	close(handle);
	assert_int_equal(vt_stop_left_s_in(dir, "vm1"), -1);
}

static void killed_agent_stops_nothing(void **)
{
	int ready[2];
	char byte;
	assert_int_equal(pipe(ready), 0);
	pid_t pid = fork();
	assert_true(pid >= 0);
	if (pid == 0) {
		vt_stop_begin_in(dir, "vm1", 864000);
		if (write(ready[1], "", 1) == 1)
			pause();
		_exit(1);
	}
	close(ready[1]);
	ssize_t got = read(ready[0], &byte, 1);
	long left_s = vt_stop_left_s_in(dir, "vm1");
	kill(pid, SIGKILL);
	waitpid(pid, NULL, 0);
	close(ready[0]);
	assert_int_equal(got, 1);
	assert_true(left_s > 0);
	assert_int_equal(vt_stop_left_s_in(dir, "vm1"), -1);
}

static void only_an_agent_that_waits_is_hurried(void **)
{
	char why[VT_EXPEDITE_TEXT];
	for (int stops = 0; stops < 2; stops++)
		for (int round = 0; round < 2;
		     round++) { /* the second finds the first one's file */
			assert_false(vt_agent_waits(dir, "vm1"));
			vt_agent_expedite(dir, "vm1", "too early");
			int handle;
			if (stops)
				handle = vt_stop_begin_in(dir, "vm1", 1000);
			else
				handle = vt_start_announce_wait(dir, "vm1");
			assert_true(vt_agent_waits(dir, "vm1"));
			assert_int_equal(vt_stop_left_s_in(dir, "vm1") >= 0, stops);
			assert_false(vt_agent_is_expedited(handle, why));
			vt_agent_expedite(dir, "vm1", "a long reason");
			vt_agent_expedite(dir, "vm1", "");
			assert_false(vt_agent_is_expedited(handle, why));
			vt_agent_expedite(dir, "vm1", "short");
			assert_true(vt_agent_is_expedited(handle, why));
			assert_string_equal(why, "short");
			close(handle);
		}
}

static void only_names_of_units(void **)
{
	assert_int_equal(vt_stop_begin_in(dir, "../vm1", 1000), -EINVAL);
	assert_int_equal(vt_stop_begin_in(dir, NULL, 1000), -EINVAL);
	assert_int_equal(vt_stop_left_s_in(dir, ""), -1);
}

int main(void)
{
	char path[sizeof dir + 16];
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(time_left_follows_the_agent),
	    cmocka_unit_test(killed_agent_stops_nothing),
	    cmocka_unit_test(only_an_agent_that_waits_is_hurried),
	    cmocka_unit_test(only_names_of_units),
	};
	if (!mkdtemp(dir))
		return 1;
	int failed = cmocka_run_group_tests(tests, NULL, NULL);
	snprintf(path, sizeof path, "%s/vm1.stopping", dir);
	unlink(path);
	snprintf(path, sizeof path, "%s/vm1.starting", dir);
	unlink(path);
	rmdir(dir);
	return failed;
}
