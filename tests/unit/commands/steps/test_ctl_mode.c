// SPDX-License-Identifier: GPL-2.0-or-later
/* What `vmtwin mode` says is left to do on the other host. The file and the worker are played. */
#include <errno.h>
#include <getopt.h>
#include <stdio.h>
#include <time.h>
#include <unistd.h>

#include "base/conf/unitfile.h"
#include "commands/command.h"
#include "protocol/ipc/ask_worker.h"
#include "tests/unit/unit.h"

static const char *used, *connected; /* the worker's answer; NULL: there is no worker */
static uint64_t now_us = 1;	     /* time passes only while the command waits */

int clock_gettime([[maybe_unused]] clockid_t clock, struct timespec *now)
{
	*now = (struct timespec){.tv_sec = (time_t)(now_us / 1000000),
				 .tv_nsec = (long)(now_us % 1000000) * 1000};
	return 0;
}

int usleep(useconds_t us)
{
	now_us += us;
	return 0;
}

uid_t geteuid(void)
{
	return 0;
}

int vt_unitfile_set_mode(const char *dir, const char *unit, enum vt_mode mode, struct vt_fail *fail)
{
	(void)dir, (void)unit, (void)mode, (void)fail;
	return 1;
}

int worker_ask(const char *unit, const char *cmd, int limit_ms, struct vt_kv *reply,
	       struct vt_fail *fail)
{
	(void)unit, (void)cmd, (void)limit_ms;
	if (!used)
		return vt_fail(fail, -ECONNREFUSED, "no worker");
	vt_kv_init(reply);
	vt_kv_add(reply, "mode", "%s", used);
	vt_kv_add(reply, "connected", "%s", connected);
	vt_kv_add(reply, "peer", "host2");
	return 0;
}

static void expect_said(const char *mode, const char *words, const char *not_these)
{
	char text[1024] = "";
	const struct vt_call call = {.unit = "vm1", .argument = (const char *const[]){"vm1", mode}};
	FILE *file = tmpfile();
	assert_non_null(file);
	fflush(stdout);
	int terminal = dup(STDOUT_FILENO);
	assert_true(terminal >= 0 && dup2(fileno(file), STDOUT_FILENO) >= 0);
	enum exit_code code = mode_command(&call);
	fflush(stdout);
	dup2(terminal, STDOUT_FILENO);
	close(terminal);
	assert_true(pread(fileno(file), text, sizeof text - 1, 0) > 0);
	fclose(file);
	assert_int_equal(code, EX_DONE);
	if (!strstr(text, words) || (not_these && strstr(text, not_these)))
		fail_msg("it says: %s", text);
}

static void other_host(void **)
{
	used = "semi", connected = "1"; /* both files name it */
	expect_said("semi", "works in mode semi from now on", "host2");
	used = "sync";
	expect_said("sync", "run `vmtwin mode vm1 sync` on host2 too", NULL);
	used = "semi", connected = "0";
	expect_said("semi", "run `vmtwin mode vm1 semi` on host2 too", NULL);
}

/* The other host has to receive everything before it ends. */
static void async_ends_late(void **)
{
	uint64_t began_us = now_us;
	used = "async", connected = "1";
	expect_said("async", "works in mode async from now on", "host2");
	assert_int_equal(now_us, began_us);
	expect_said("sync", "works in mode async until host2 has received everything", NULL);
	assert_true(now_us - began_us > 20000000 && now_us - began_us < 30000000);
	used = "semi";
	expect_said("async", "run `vmtwin mode vm1 async` on host2 too", "received everything");
}

static void no_worker_to_ask(void **)
{
	used = NULL;
	expect_said("semi", "does not run here. Run the same command on the", "works in mode");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(other_host),
	    cmocka_unit_test(async_ends_late),
	    cmocka_unit_test(no_worker_to_ask),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
