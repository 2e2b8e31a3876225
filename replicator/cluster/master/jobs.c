// SPDX-License-Identifier: GPL-2.0-or-later
/* Short-lived children, each with a time limit after which it is killed. */
#include "cluster/master/errands.h"

#include <errno.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/wait.h>

#include "base/process/spawn.h"
#include "cluster/master/fencing/fencer.h"
#include "cluster/master/jobs.h"
#include "cluster/master/master.h"
#include "cluster/master/membership/nodes.h"
#include "cluster/master/units/ready.h"
#include "cluster/master/units/unit.h"
#include "cluster/master/fencing/witness.h"

struct master_job {
	struct master_job *next;
	struct master *m;
	pid_t pid;
	bool timed_out;
	qb_loop_timer_handle timer;
	master_job_done done;
	void *arg;
};

static void on_overdue(void *data)
{
	struct master_job *job = data;
	job->timer = 0;
	job->timed_out = true;
	/* its whole session; not reaped yet, so the pid is still its own */
	kill(-job->pid, SIGKILL);
}

static int start(struct master *m, const char *const argv[], unsigned flags, unsigned timeout_ms,
		 master_job_done done, void *arg)
{
	if (m->job_count == MASTER_JOBS_MAX)
		return -EBUSY;
	struct master_job *job = calloc(1, sizeof *job);
	if (!job)
		return -ENOMEM;
	pid_t pid = vt_spawn(argv, -1, VT_SPAWN_DETACHED | VT_SPAWN_IMPATIENT | flags);
	if (pid < 0) {
		free(job);
		return pid;
	}
	job->m = m;
	job->pid = pid;
	job->done = done;
	job->arg = arg;
	job->next = m->jobs;
	m->jobs = job;
	m->job_count++;
	master_timer(m, &job->timer, timeout_ms, job, on_overdue);
	return 0;
}

int master_job_start(struct master *m, const char *const argv[], unsigned timeout_ms,
		     master_job_done done, void *arg)
{
	return start(m, argv, 0, timeout_ms, done, arg);
}

int master_job_ask(struct master *m, const char *const argv[], unsigned timeout_ms,
		   master_job_done done, void *arg)
{
	return start(m, argv, VT_SPAWN_SILENT, timeout_ms, done, arg);
}

static int result_of(const struct master_job *job, int status)
{
	if (job->timed_out)
		return -ETIMEDOUT;
	return WIFEXITED(status) ? WEXITSTATUS(status) : -ECHILD;
}

static bool end_job(struct master *m, pid_t pid, int status)
{
	for (struct master_job **at = &m->jobs; *at; at = &(*at)->next) {
		struct master_job *job = *at;
		if (job->pid != pid)
			continue;
		*at = job->next;
		m->job_count--;
		master_timer_stop(m, &job->timer);
		job->done(m, job->arg, result_of(job, status));
		free(job);
		return true;
	}
	return false;
}

void master_reap(struct master *m)
{
	int status;
	for (pid_t pid; (pid = waitpid(-1, &status, WNOHANG)) > 0;) {
		if (end_job(m, pid, status) || master_ready_child_ended(m, pid) ||
		    master_errands_child_ended(m, pid))
			continue;
		if (pid == m->watcher.helper.pid) {
			master_fence_child_ended(m, status);
			continue;
		}
		if (pid == m->nodes_helper.helper.pid) {
			master_nodes_child_ended(m);
			continue;
		}
		if (pid == m->witness.prober.pid) {
			master_witness_child_ended(m, status);
			continue;
		}
		for (struct master_unit *unit = m->units; unit; unit = unit->next)
			if (unit->child == pid)
				master_unit_child_ended(unit, status);
	}
}
