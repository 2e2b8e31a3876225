// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/process/child.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>

#include "base/log.h"
#include "base/process/pidfd.h"

#define POLL_MS 10 /* without a pidfd, as when descriptors have run out */

void vt_reset_sigchld(void)
{
	struct sigaction act;
	sigset_t child;
	if (sigaction(SIGCHLD, NULL, &act) == 0 &&
	    (act.sa_handler == SIG_IGN || (act.sa_flags & SA_NOCLDWAIT)))
		signal(SIGCHLD, SIG_DFL);
	sigemptyset(&child);
	sigaddset(&child, SIGCHLD);
	sigprocmask(SIG_UNBLOCK, &child, NULL);
}

void *vt_child_memory(size_t size)
{
	void *memory = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	return memory == MAP_FAILED ? NULL : memory;
}

pid_t vt_child_fork(void)
{
	pid_t parent = getpid();
	vt_reset_sigchld();
	fflush(NULL); /* else both might print what is buffered */
	pid_t pid = fork();
	if (pid == 0 && (prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || getppid() != parent))
		_exit(127);
	return pid < 0 ? -errno : pid;
}

void vt_child_silence(void)
{
	FILE *null = fopen("/dev/null", "we");
	if (null)
		stderr = null;
}

static bool has_ended(pid_t pid)
{
	siginfo_t info = {};
	return waitid(P_PID, (id_t)pid, &info, WEXITED | WNOHANG | WNOWAIT) != 0 ||
	       info.si_pid != 0;
}

bool vt_child_wait_for_exit(pid_t pid, int limit_ms)
{
	uint64_t end_ns = vt_boottime_in_ms(limit_ms);
	struct pollfd p = {.fd = vt_pidfd_open(pid), .events = POLLIN};
	for (int left; !has_ended(pid) && (left = vt_ms_until(end_ns)) > 0;)
		poll(&p, 1, p.fd < 0 ? POLL_MS : left);
	if (p.fd >= 0)
		close(p.fd);
	return has_ended(pid);
}

void vt_child_kill(pid_t pid, int wait_ms)
{
	if (pid <= 0)
		return;
	if (kill(-pid, SIGKILL) < 0)
		kill(pid, SIGKILL);
	if (vt_child_wait_for_exit(pid, wait_ms))
		waitpid(pid, NULL, WNOHANG);
}

int vt_child_finish(pid_t pid, int limit_ms)
{
	int status;
	if (pid < 0)
		return pid;
	if (!vt_child_wait_for_exit(pid, limit_ms)) {
		vt_child_kill(pid, VT_CHILD_DEATH_MS);
		return -ETIMEDOUT;
	}
	if (waitpid(pid, &status, WNOHANG) != pid || !WIFEXITED(status))
		return -ECHILD;
	return WEXITSTATUS(status);
}
