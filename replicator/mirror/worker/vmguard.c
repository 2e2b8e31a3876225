// SPDX-License-Identifier: GPL-2.0-or-later
#include "mirror/worker/vmguard.h"

#include <errno.h>
#include <signal.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/process/spawn.h"
#include "base/text/shell.h"
#include "mirror/worker/worker.h"

#define PROGRAM "vmtwin-vmguard"
#define RETRY_MS 1000

static int spawn_guard(struct worker *w)
{
	struct worker_vmguard *guard = &w->vmguard;
	guard->retry_ns = vt_boottime_in_ms(RETRY_MS);
	pid_t pid = vt_spawn_with_socket(guard->program,
					 ARGV(guard->run_dir, w->conf.name, w->conf.domain,
					      w->conf.directory),
					 &guard->fd);
	if (pid < 0)
		return pid;
	guard->pid = pid;
	guard->sent = (struct core_permit){.kind = CORE_PERMIT_NO_GUEST};
	return 0;
}

/* The guard's program lies beside the worker's, wherever that is installed. */
static int find_program(char path[PATH_MAX])
{
	ssize_t length = readlink("/proc/self/exe", path, PATH_MAX - sizeof PROGRAM);
	if (length < 0)
		return -errno;
	char *slash = memrchr(path, '/', (size_t)length);
	if (!slash)
		return -ENOENT;
	memcpy(slash + 1, PROGRAM, sizeof PROGRAM);
	return 0;
}

void worker_vmguard_start(struct worker *w, const char *run_dir)
{
	w->vmguard.run_dir = run_dir;
	int rc = find_program(w->vmguard.program);
	if (rc == 0)
		rc = spawn_guard(w);
	if (rc < 0)
		worker_die(w, "unit %s: " PROGRAM " cannot be started: %s. Install vmtwin again",
			   w->conf.name, strerror(-rc));
}

void worker_vmguard_update(struct worker *w)
{
	struct worker_vmguard *guard = &w->vmguard;
	struct core_permit permit = core_permit_of(&w->core);
	if (!guard->pid || memcmp(&permit, &guard->sent, sizeof permit) == 0)
		return;
	/* If its queue is full, this is tried again after the next event. */
	if (send(guard->fd, &permit, sizeof permit, MSG_DONTWAIT | MSG_NOSIGNAL) == sizeof permit)
		guard->sent = permit;
}

static void collect_guard(struct worker *w)
{
	struct worker_vmguard *guard = &w->vmguard;
	int status = 0;
	pid_t changed = waitpid(guard->pid, &status, WNOHANG | WUNTRACED);
	if (changed == 0)
		return;
	if (changed > 0 && WIFSTOPPED(status)) {
		kill(guard->pid, SIGCONT);
		return;
	}
	close(guard->fd);
	guard->pid = 0;
}

void worker_vmguard_supervise(struct worker *w)
{
	struct worker_vmguard *guard = &w->vmguard;
	if (guard->pid)
		collect_guard(w);
	if (guard->pid || vt_boottime_ns() < guard->retry_ns)
		return;
	int rc = spawn_guard(w);
	worker_vmguard_update(w);
	if (rc == 0)
		vt_log(VT_WARN, w->conf.name, "the VM's guard had ended, and is started again");
	else if (!guard->missing)
		worker_log(w,
			   VT_WORD(PROGRAM " cannot be started: %s. It is tried again every "
					   "second; if its file is missing, install vmtwin again",
				   strerror(-rc)));
	guard->missing = rc < 0;
}
