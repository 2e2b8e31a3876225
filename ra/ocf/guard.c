// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/ocf/guard.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/os/pidfd.h"
#include "base/os/spawn.h"

#define EXIT_MS 600   /* to tell the reason and end, on a busy machine; */
#define EXIT_SHARE 90 /* ... of a short limit no more than the rest of this, in percent */
#define TIDY_MS 1000  /* for what the child does once its result is decided */
#define LOOK_MS 5000  /* whether the child has made a promise since */

void guard_doing(struct guard_note *note, const char *fmt, ...)
{
	va_list ap;
	va_start(ap, fmt);
	vsnprintf(note->text, sizeof note->text, fmt, ap);
	va_end(ap);
}

void guard_alive(struct guard_note *note, int limit_ms)
{
	note->answer_by_ns = limit_ms > 0 ? vt_boottime_in_ms(limit_ms) : 0;
}

void guard_decided(struct guard_note *note, enum ocf_code code)
{
	fflush(NULL);
	note->code = code;
	note->decided = true;
	guard_alive(note, TIDY_MS);
}

static void run_child(struct ocf_run *run, guard_fn fn, struct guard_note *note, void *arg)
{
	prctl(PR_SET_PDEATHSIG, SIGKILL); /* Pacemaker may kill the agent at its own limit */
	enum ocf_code code = fn(run, note, arg);
	fflush(NULL);
	_exit((int)code);
}

static enum ocf_code collect(pid_t pid, const struct guard_note *note)
{
	int status = 0;
	pid_t got;
	do
		got = waitpid(pid, &status, 0);
	while (got < 0 && errno == EINTR);
	if (note->decided)
		return note->code;
	if (got < 0) /* never success by default */
		return ocf_fail(OCF_ERR_GENERIC, "the result is lost, while %s: %s", note->text,
				strerror(errno));
	if (WIFEXITED(status))
		return (enum ocf_code)WEXITSTATUS(status);
	return ocf_fail(OCF_ERR_GENERIC,
			"the agent crashed with signal %d while %s; please report it",
			WTERMSIG(status), note->text);
}

static int ms_to_wait(const struct ocf_run *run, unsigned share, const struct guard_note *note)
{
	int left_ms = ocf_ms_late(run, share), early_ms = ocf_ms_late(run, EXIT_SHARE),
	    end_ms = ocf_ms_late(run, 100) - EXIT_MS;
	if (end_ms < early_ms)
		end_ms = early_ms;
	if (left_ms > end_ms)
		left_ms = end_ms;
	uint64_t by_ns = note->answer_by_ns;
	int answer_ms = vt_ms_until(by_ns);
	return by_ns == 0 || answer_ms > left_ms ? left_ms : answer_ms;
}

/* True once the child has ended, false at the time limit, or when it hangs. */
static bool wait_child(const struct ocf_run *run, unsigned share, const struct guard_note *note,
		       int pidfd)
{
	for (;;) {
		struct pollfd p = {.fd = pidfd, .events = POLLIN};
		int left = ms_to_wait(run, share, note);
		if (poll(&p, 1, left < LOOK_MS ? left : LOOK_MS) > 0)
			return true;
		if (left == 0)
			return false;
	}
}

enum ocf_code guard_run(struct ocf_run *run, unsigned share, guard_fn fn, void *arg)
{
	struct guard_note *note =
	    mmap(NULL, sizeof *note, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	if (note == MAP_FAILED)
		return ocf_fail(OCF_ERR_GENERIC, "no memory: %s", strerror(errno));
	guard_doing(note, "starting");
	note->if_stuck = OCF_ERR_GENERIC;
	fflush(NULL);
	vt_keep_children();
	pid_t pid = fork();
	if (pid < 0)
		return ocf_fail(OCF_ERR_GENERIC, "can't start a process: %s", strerror(errno));
	if (pid == 0)
		run_child(run, fn, note, arg);
	enum ocf_code code;
	int pidfd = vt_pidfd_open(pid);
	if (pidfd >= 0 && wait_child(run, share, note, pidfd)) {
		code = collect(pid, note);
	} else if (note->decided) {
		kill(pid, SIGKILL);
		code = note->code;
	} else {
		char doing[sizeof note->text];
		kill(pid, SIGKILL); /* not waited for: it may be stuck in the kernel */
		memcpy(doing, note->text, sizeof doing);
		doing[sizeof doing - 1] = '\0';
		code =
		    ocf_fail(note->if_stuck,
			     "not finished within %llu ms while %s: libvirt or the mirror does not "
			     "answer; see systemctl status libvirtd virtqemud, and vmtwin status",
			     (unsigned long long)((vt_boottime_ns() - run->started_ns) /
						  VT_NS_PER_MS),
			     doing);
	}
	if (pidfd >= 0)
		close(pidfd);
	munmap(note, sizeof *note);
	return code;
}
