// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/ocf/guard.h"

#include <errno.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/process/child.h"

#define EXIT_MS 600	/* Time to print the exit reason and exit, on a busy machine. */
#define EXIT_SHARE 90	/* With a short time limit, the child still gets this percentage of it. */
#define CLEANUP_MS 1000 /* for what the child does once its result is decided */
#define POLL_MS 5000	/* interval of checks for a new deadline from guard_alive() */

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
	guard_alive(note, CLEANUP_MS);
}

static void run_child(struct ocf_run *run, guard_fn fn, struct guard_note *note, void *arg)
{
	enum ocf_code code = fn(run, note, arg);
	fflush(NULL);
	_exit((int)code);
}

static enum ocf_code collect(pid_t pid, const struct guard_note *note)
{
	int status = 0;
	pid_t got = waitpid(pid, &status, 0);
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

/* Returns true once the child has ended, or false at the time limit or when it hangs. */
static bool wait_child(const struct ocf_run *run, unsigned share, const struct guard_note *note,
		       pid_t pid)
{
	for (;;) {
		int left = ms_to_wait(run, share, note);
		if (vt_child_wait_for_exit(pid, left < POLL_MS ? left : POLL_MS))
			return true;
		if (left == 0)
			return false;
	}
}

enum ocf_code guard_run(struct ocf_run *run, unsigned share, guard_fn fn, void *arg)
{
	struct guard_note *note = vt_child_memory(sizeof *note);
	if (!note)
		return ocf_fail(OCF_ERR_GENERIC, "no memory: %s", strerror(errno));
	guard_doing(note, "starting");
	note->if_stuck = OCF_ERR_GENERIC;
	pid_t pid = vt_child_fork();
	if (pid < 0)
		return ocf_fail(OCF_ERR_GENERIC, "can't start a process: %s", strerror(-pid));
	if (pid == 0)
		run_child(run, fn, note, arg);
	enum ocf_code code;
	if (wait_child(run, share, note, pid)) {
		code = collect(pid, note);
	} else if (note->decided) {
		vt_child_kill(pid, 0);
		code = note->code;
	} else {
		char doing[sizeof note->text];
		vt_child_kill(pid, 0);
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
	munmap(note, sizeof *note);
	return code;
}
