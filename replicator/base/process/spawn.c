// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/process/spawn.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/close_range.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/log.h"

#define KILLED_MS 1000 /* for the death of a program that was killed */
#define MOMENT_MS 200  /* VT_SPAWN_IMPATIENT */
#define HELPER_ARGUMENTS_MAX 8

/* What the child does between fork and exec. */
struct child_plan {
	const char *const *argv;
	int keep_fd;   /* -1: none */
	int stdin_fd;  /* 0 or less: /dev/null */
	int stdout_fd; /* or VT_INHERIT, VT_DROP */
	int stderr_fd; /* or VT_INHERIT, VT_DROP */
	bool impatient;
	int report_fd; /* takes errno if exec fails; closed by exec */
	bool new_session;
	bool new_group; /* so that a timeout reaches its children too */
};

static void reset_signals(void)
{
	sigset_t none;
	struct sigaction dfl = {.sa_handler = SIG_DFL};
	for (int sig = 1; sig < NSIG; sig++)
		sigaction(sig, &dfl, NULL); /* SIGKILL, SIGSTOP: refused, harmless */
	sigemptyset(&none);
	sigprocmask(SIG_SETMASK, &none, NULL);
}

static bool redirect(int standard, int to, int null_fd)
{
	return to == VT_INHERIT || dup2(to == VT_DROP ? null_fd : to, standard) >= 0;
}

/* Runs after fork: only async-signal-safe calls. Returns only on failure, with errno set. */
static void child_exec(const struct child_plan *plan)
{
	int null_fd = open("/dev/null", O_RDWR | O_CLOEXEC);
	if (null_fd < 0 || dup2(plan->stdin_fd > 0 ? plan->stdin_fd : null_fd, STDIN_FILENO) < 0)
		return;
	if (!redirect(STDOUT_FILENO, plan->stdout_fd, null_fd) ||
	    !redirect(STDERR_FILENO, plan->stderr_fd, null_fd))
		return;
	if (plan->new_session && setsid() < 0)
		return;
	if (plan->new_group && setpgid(0, 0) != 0)
		return;
	/* report_fd must live until exec, so the others are marked instead of closed. */
	if (close_range(3, ~0U, CLOSE_RANGE_CLOEXEC) != 0)
		return;
	if (plan->keep_fd >= 3 && fcntl(plan->keep_fd, F_SETFD, 0) != 0)
		return;
	reset_signals();
	execv(plan->argv[0], (char *const *)plan->argv);
}

/* Returns 0 if exec has succeeded, or the errno that the child has reported. */
static int read_report(int fd)
{
	int code = 0;
	ssize_t n;
	do {
		n = read(fd, &code, sizeof code);
	} while (n < 0 && errno == EINTR);
	return n == (ssize_t)sizeof code ? code : 0;
}

static bool takes_too_long(const struct child_plan *plan, int fd)
{
	struct pollfd report = {.fd = fd, .events = POLLIN};
	return plan->impatient && TEMP_FAILURE_RETRY(poll(&report, 1, MOMENT_MS)) == 0;
}

static pid_t spawn(struct child_plan *plan)
{
	int report[2];
	if (!plan->argv[0] || plan->argv[0][0] != '/')
		return -EINVAL;
	if (pipe2(report, O_CLOEXEC) != 0)
		return -errno;
	vt_reset_sigchld();
	plan->report_fd = report[1];
	pid_t pid = fork();
	if (pid == 0) {
		child_exec(plan);
		int code = errno;
		ssize_t ignored = write(plan->report_fd, &code, sizeof code);
		(void)ignored;
		_exit(127);
	}
	int code = pid < 0 ? errno : 0;
	close(report[1]);
	if (pid > 0 && !takes_too_long(plan, report[0]))
		code = read_report(report[0]);
	close(report[0]);
	if (code != 0 && pid > 0)
		while (waitpid(pid, NULL, 0) < 0 && errno == EINTR)
			;
	return code != 0 ? -code : pid;
}

pid_t vt_spawn(const char *const argv[], int keep_fd, unsigned flags)
{
	int to = flags & VT_SPAWN_SILENT ? VT_DROP : VT_INHERIT;
	struct child_plan plan = {
	    .argv = argv,
	    .keep_fd = keep_fd,
	    .stdout_fd = to,
	    .stderr_fd = to,
	    .new_session = flags & VT_SPAWN_DETACHED,
	    .impatient = flags & VT_SPAWN_IMPATIENT,
	};
	return spawn(&plan);
}

pid_t vt_spawn_with_socket(const char *program, const char *const arguments[], int *fd)
{
	char number[16];
	const char *argv[2 + HELPER_ARGUMENTS_MAX + 1] = {program, number};
	for (size_t i = 0; arguments[i]; i++) {
		assert(i < HELPER_ARGUMENTS_MAX);
		argv[2 + i] = arguments[i];
	}
	int end[2];
	if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, end) < 0)
		return -errno;
	snprintf(number, sizeof number, "%d", end[1]);
	pid_t pid = vt_spawn(argv, end[1], VT_SPAWN_DETACHED);
	close(end[1]);
	if (pid < 0)
		close(end[0]);
	else
		*fd = end[0];
	return pid;
}

static int run_to_end(struct child_plan *plan, int timeout_ms)
{
	uint64_t end_ns = vt_boottime_in_ms(timeout_ms);
	pid_t pid = spawn(plan);
	if (pid < 0 || vt_child_wait_for_exit(pid, vt_ms_until(end_ns)))
		return vt_child_finish(pid, 0);
	vt_child_kill(pid, KILLED_MS);
	return -ETIMEDOUT;
}

char *vt_file_text(int fd, size_t max)
{
	struct stat st;
	if (fstat(fd, &st) != 0 || (size_t)st.st_size >= max)
		return NULL;
	char *text = calloc(1, (size_t)st.st_size + 1);
	if (text && pread(fd, text, (size_t)st.st_size, 0) == st.st_size)
		return text;
	free(text);
	return NULL;
}

/*
 * Input and output use files in memory, not pipes, so that the program can continue if this process
 * is killed.
 */
enum { INPUT, KEPT, APART, FILES };

static int open_files(const struct vt_run *how, int file[FILES])
{
	const bool needed[FILES] = {how->input != NULL,
				    how->output == VT_CAPTURE || how->errors == VT_CAPTURE,
				    how->errors == VT_CAPTURE_SEPARATELY};
	for (int i = 0; i < FILES; i++) {
		if (!needed[i])
			continue;
		file[i] = memfd_create("words", MFD_CLOEXEC);
		if (file[i] < 0)
			return -errno;
	}
	if (how->input && pwrite(file[INPUT], how->input, strlen(how->input), 0) < 0)
		return -errno;
	return 0;
}

static int target(int destination, const int file[FILES])
{
	if (destination == VT_CAPTURE)
		return file[KEPT];
	if (destination == VT_CAPTURE_SEPARATELY)
		return file[APART];
	return destination;
}

static void read_captured_output(const struct vt_run *how, const int file[FILES], bool failed)
{
	if (how->whole) {
		how->whole->output = vt_file_text(file[KEPT], how->cap);
		how->whole->errors = vt_file_text(file[APART], how->cap);
	} else if (how->captured && how->cap > 0) {
		ssize_t len = pread(file[failed && file[APART] >= 0 ? APART : KEPT], how->captured,
				    how->cap - 1, 0);
		how->captured[len > 0 ? len : 0] = '\0';
	}
}

int vt_run_with(const char *const argv[], int timeout_ms, const struct vt_run *how)
{
	int file[FILES] = {-1, -1, -1}, rc = open_files(how, file);
	struct child_plan plan = {.argv = argv,
				  .keep_fd = how->keep_fd,
				  .stdin_fd = file[INPUT],
				  .stdout_fd = target(how->output, file),
				  .stderr_fd = target(how->errors, file),
				  .new_group = !how->terminal};
	if (rc == 0)
		rc = run_to_end(&plan, timeout_ms);
	read_captured_output(how, file, rc != 0);
	for (int i = 0; i < FILES; i++)
		if (file[i] >= 0)
			close(file[i]);
	return rc;
}

int vt_run(const char *const argv[], int timeout_ms, char *out, size_t cap)
{
	const struct vt_run how = {out ? VT_CAPTURE : VT_INHERIT, VT_INHERIT, .captured = out,
				   .cap = cap};
	return vt_run_with(argv, timeout_ms, &how);
}

int vt_run_to(const char *const argv[], int timeout_ms, int output, int errors)
{
	return vt_run_with(argv, timeout_ms, &(struct vt_run){.output = output, .errors = errors});
}

pid_t vt_spawn_to(const char *const argv[], int out_fd, int error_fd)
{
	return spawn(&(struct child_plan){.argv = argv,
					  .keep_fd = -1,
					  .stdout_fd = out_fd,
					  .stderr_fd = error_fd,
					  .new_session = true});
}
