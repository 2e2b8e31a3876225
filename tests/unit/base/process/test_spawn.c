// SPDX-License-Identifier: GPL-2.0-or-later
#include <errno.h>
#include <fcntl.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "base/log.h"
#include "base/process/spawn.h"

static int run(char *out, size_t cap, int timeout_ms, const char *script)
{
	const char *argv[] = {"/bin/sh", "-c", script, NULL};
	return vt_run(argv, timeout_ms, out, cap);
}

static void output_and_exit_code(void **)
{
	char out[64];
	assert_int_equal(run(out, sizeof out, 10000, "echo hello; exit 3"), 3);
	assert_string_equal(out, "hello\n");
	assert_int_equal(run(NULL, 0, 10000, "exit 0"), 0);
}

static void errors_are_kept_as_wished(void **)
{
	const char *const *argv = ARGV("/bin/sh", "-c", "printf out; printf err >&2; exit $(cat)");
	static const struct {
		int output, errors;
		const char *code, *said;
	} cases[] = {
	    {VT_CAPTURE, VT_CAPTURE, "0", "outerr"},
	    {VT_CAPTURE, VT_DROP, "1", "out"},
	    {VT_DROP, VT_CAPTURE, "0", "err"},
	    {VT_CAPTURE, VT_CAPTURE_SEPARATELY, "0", "out"},
	    {VT_CAPTURE, VT_CAPTURE_SEPARATELY, "1", "err"},
	};
	char said[16];
	struct vt_captured_output whole;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		const struct vt_run how = {cases[i].output, cases[i].errors, .captured = said,
					   .cap = sizeof said, .input = cases[i].code};
		assert_int_equal(vt_run_with(argv, 10000, &how), atoi(cases[i].code));
		assert_string_equal(said, cases[i].said);
	}
	const struct vt_run how = {VT_CAPTURE, VT_CAPTURE_SEPARATELY, .whole = &whole, .cap = 4};
	assert_int_equal(vt_run_with(ARGV("/bin/sh", "-c", "printf out; printf long >&2"), 10000,
				     &how),
			 0);
	assert_string_equal(whole.output, "out");
	assert_null(whole.errors);
	free(whole.output);
}

static void long_output_is_cut(void **)
{
	char out[16];
	assert_int_equal(run(out, sizeof out, 20000, "head -c 300000 /dev/zero | tr '\\0' x"), 0);
	assert_int_equal(strlen(out), sizeof out - 1);
}

static void timeout_kills_it_and_its_children(void **)
{
	char out[64];
	uint64_t start_ns = vt_boottime_ns();
	assert_int_equal(run(out, sizeof out, 300, "sleep 60 & echo $!; wait"), -ETIMEDOUT);
	assert_true(vt_boottime_ns() - start_ns < 10000000000ULL);
	int pid = atoi(out);
	assert_true(pid > 1);
	for (int i = 0; i < 200 && kill(pid, 0) == 0; i++) {
		char path[64], line[256] = "";
		snprintf(path, sizeof path, "/proc/%d/stat", pid);
		FILE *f = fopen(path, "r");
		if (!f)
			return;
		char *got = fgets(line, sizeof line, f);
		fclose(f);
		if (!got || strstr(line, ") Z "))
			return; /* dead, and waits for somebody else to collect it */
		usleep(10000);
	}
	assert_int_not_equal(kill(pid, 0), 0);
}

static void a_child_that_keeps_the_output_does_not_delay(void **)
{
	char out[64];
	uint64_t start_ns = vt_boottime_ns();
	assert_int_equal(run(out, sizeof out, 20000, "sleep 3 & echo done"), 0);
	assert_string_equal(out, "done\n");
	assert_true(vt_boottime_ns() - start_ns < 2500000000ULL);
}

static void death_by_signal(void **)
{
	assert_int_equal(run(NULL, 0, 10000, "kill -9 $$"), -ECHILD);
}

static void errors_of_exec(void **)
{
	const char *missing[] = {"/nonexistent/program", NULL};
	const char *relative[] = {"true", NULL};
	const char *directory[] = {"/", NULL};
	assert_int_equal(vt_run(missing, 1000, NULL, 0), -ENOENT);
	assert_int_equal(vt_spawn(missing, -1, 0), -ENOENT);
	assert_int_equal(vt_run(relative, 1000, NULL, 0), -EINVAL);
	assert_int_equal(vt_run(directory, 1000, NULL, 0), -EACCES);
}

static void no_shell_between(void **)
{
	char out[64];
	const char *argv[] = {"/bin/echo", "$HOME; `id`", NULL};
	assert_int_equal(vt_run(argv, 5000, out, sizeof out), 0);
	assert_string_equal(out, "$HOME; `id`\n");
}

static void only_keep_fd_is_inherited(void **)
{
	char script[200];
	int kept = open("/dev/null", O_RDONLY | O_CLOEXEC);
	int other = open("/dev/null", O_RDONLY);
	assert_true(kept >= 3 && other >= 3);
	snprintf(script, sizeof script,
		 "test -e /proc/self/fd/%d && ! test -e /proc/self/fd/%d && "
		 "test \"$(readlink /proc/self/fd/0)\" = /dev/null",
		 kept, other);
	const char *argv[] = {"/bin/sh", "-c", script, NULL};
	int status = 0;
	pid_t pid = vt_spawn(argv, kept, 0);
	assert_true(pid > 0);
	assert_int_equal(waitpid(pid, &status, 0), pid);
	assert_true(WIFEXITED(status));
	assert_int_equal(WEXITSTATUS(status), 0);
	close(kept);
	close(other);
}

static void a_silent_child_writes_nowhere(void **)
{
	const char *argv[] = {"/bin/sh", "-c",
			      "test /proc/$$/fd/1 -ef /dev/null -a /proc/$$/fd/2 -ef /dev/null",
			      NULL};
	int status = 1;
	pid_t pid = vt_spawn(argv, -1, VT_SPAWN_SILENT);
	assert_true(pid > 0);
	assert_int_equal(waitpid(pid, &status, 0), pid);
	assert_int_equal(status, 0);
}

static void new_session_and_signals_reset(void **)
{
	int status = 0;
	const char *argv[] = {"/bin/sleep", "30", NULL};
	sigset_t block;
	sigemptyset(&block);
	sigaddset(&block, SIGTERM);
	sigprocmask(SIG_BLOCK, &block, NULL);
	signal(SIGTERM, SIG_IGN);
	pid_t pid = vt_spawn(argv, -1, VT_SPAWN_DETACHED);
	signal(SIGTERM, SIG_DFL);
	sigprocmask(SIG_UNBLOCK, &block, NULL);
	assert_true(pid > 0);
	assert_int_equal(getsid(pid), pid);
	kill(pid, SIGTERM);
	assert_int_equal(waitpid(pid, &status, 0), pid);
	assert_true(WIFSIGNALED(status));
}

/* Whoever started us may have ignored SIGCHLD: `trap '' CHLD` in a shell is inherited by all that
 * it starts. */
static void results_where_sigchld_was_ignored(void **)
{
	char out[64];
	signal(SIGCHLD, SIG_IGN);
	assert_int_equal(run(out, sizeof out, 10000, "echo hello; exit 3"), 3);
	assert_string_equal(out, "hello\n");
	struct sigaction quiet = {.sa_handler = SIG_DFL, .sa_flags = SA_NOCLDWAIT};
	assert_int_equal(sigaction(SIGCHLD, &quiet, NULL), 0);
	assert_int_equal(run(NULL, 0, 10000, "exit 4"), 4);
	signal(SIGCHLD, SIG_DFL);
}

static void note_signal([[maybe_unused]] int number)
{
}

/* The master's own handler stays, and hears of its children. */
static void a_handler_of_sigchld_stays(void **)
{
	struct sigaction act;
	sigset_t mask;
	signal(SIGCHLD, note_signal);
	sigemptyset(&mask);
	sigaddset(&mask, SIGCHLD);
	sigprocmask(SIG_BLOCK, &mask, NULL);
	vt_reset_sigchld();
	sigprocmask(SIG_BLOCK, NULL, &mask);
	assert_false(sigismember(&mask, SIGCHLD));
	sigaction(SIGCHLD, NULL, &act);
	assert_ptr_equal(act.sa_handler, note_signal);
	signal(SIGCHLD, SIG_DFL);
}

/* A lease on the program's file holds exec up, as a disk that hangs does. */
static void an_impatient_start_does_not_wait_for_the_disk(void **)
{
	char path[] = "/tmp/vmtwin-program-XXXXXX";
	int fd = mkstemp(path);
	assert_true(dprintf(fd, "#!/bin/sh\nexit 3\n") > 0 && fchmod(fd, 0700) == 0);
	close(fd);
	fd = open(path, O_RDONLY | O_CLOEXEC);
	signal(SIGIO, SIG_IGN);
	assert_int_equal(fcntl(fd, F_SETLEASE, F_WRLCK), 0);
	pid_t pid = vt_spawn(ARGV(path), -1, VT_SPAWN_IMPATIENT);
	assert_true(pid > 0);
	assert_false(vt_child_wait_for_exit(pid, 500));
	assert_int_equal(fcntl(fd, F_SETLEASE, F_UNLCK), 0);
	assert_true(vt_child_wait_for_exit(pid, 10000));
	assert_int_equal(vt_child_finish(pid, 0), 3);
	close(fd);
	unlink(path);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(output_and_exit_code),
	    cmocka_unit_test(errors_are_kept_as_wished),
	    cmocka_unit_test(long_output_is_cut),
	    cmocka_unit_test(timeout_kills_it_and_its_children),
	    cmocka_unit_test(a_child_that_keeps_the_output_does_not_delay),
	    cmocka_unit_test(death_by_signal),
	    cmocka_unit_test(errors_of_exec),
	    cmocka_unit_test(an_impatient_start_does_not_wait_for_the_disk),
	    cmocka_unit_test(no_shell_between),
	    cmocka_unit_test(only_keep_fd_is_inherited),
	    cmocka_unit_test(a_silent_child_writes_nowhere),
	    cmocka_unit_test(new_session_and_signals_reset),
	    cmocka_unit_test(results_where_sigchld_was_ignored),
	    cmocka_unit_test(a_handler_of_sigchld_stays),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
