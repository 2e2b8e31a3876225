// SPDX-License-Identifier: GPL-2.0-or-later
/* A child with a deadline. */
#include "tests/unit/unit.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <unistd.h>

#include "base/process/child.h"

#define LONG_MS 20000

static _Noreturn void hang(void)
{
	poll(NULL, 0, 2 * LONG_MS);
	_exit(0);
}

/* No other process has the pipe any more. */
static bool is_deserted(const int ends[2])
{
	close(ends[1]);
	bool deserted = poll(&(struct pollfd){.fd = ends[0]}, 1, LONG_MS) == 1;
	close(ends[0]);
	return deserted;
}

static void it_answers_even_without_descriptors(void **)
{
	struct rlimit before;
	int *answer = vt_child_memory(sizeof *answer);
	pid_t pid = vt_child_fork();
	if (pid == 0) {
		poll(NULL, 0, 50);
		*answer = 42;
		_exit(3);
	}
	getrlimit(RLIMIT_NOFILE, &before);
	setrlimit(RLIMIT_NOFILE, &(struct rlimit){1, before.rlim_max});
	int code = vt_child_finish(pid, LONG_MS);
	setrlimit(RLIMIT_NOFILE, &before);
	assert_int_equal(code, 3);
	assert_int_equal(*answer, 42);
	munmap(answer, sizeof *answer);
}

static void a_late_one_is_killed(void **)
{
	int ends[2];
	assert_int_equal(pipe(ends), 0);
	pid_t pid = vt_child_fork();
	if (pid == 0)
		hang();
	assert_int_equal(vt_child_finish(pid, 50), -ETIMEDOUT);
	assert_true(is_deserted(ends));
}

static void it_ends_with_its_parent(void **)
{
	int ends[2];
	assert_int_equal(pipe(ends), 0);
	pid_t pid = vt_child_fork();
	if (pid == 0 && vt_child_fork() == 0) {
		kill(getppid(), SIGKILL);
		hang();
	}
	if (pid == 0)
		hang();
	assert_int_equal(vt_child_finish(pid, LONG_MS), -ECHILD);
	assert_true(is_deserted(ends));
}

static void a_silenced_one_prints_no_error(void **)
{
	int ends[2];
	char heard[64] = "";
	assert_int_equal(pipe(ends), 0);
	pid_t pid = vt_child_fork();
	if (pid == 0) {
		dup2(ends[1], STDERR_FILENO);
		vt_child_silence();
		perror("a library");
		fflush(NULL);
		_exit(write(STDERR_FILENO, "a crash", 7) != 7);
	}
	assert_int_equal(vt_child_finish(pid, LONG_MS), 0);
	assert_true(read(ends[0], heard, sizeof heard - 1) > 0);
	assert_string_equal(heard, "a crash");
	assert_true(is_deserted(ends));
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(it_answers_even_without_descriptors),
					   cmocka_unit_test(a_late_one_is_killed),
					   cmocka_unit_test(a_silenced_one_prints_no_error),
					   cmocka_unit_test(it_ends_with_its_parent)};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
