/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Short-lived child programs with a time limit, for all that may block the event loop. */
#ifndef VMTWIN_CLUSTER_MASTER_JOBS_H
#define VMTWIN_CLUSTER_MASTER_JOBS_H

struct master;

#define MASTER_JOBS_MAX 64 /* further jobs fail with -EBUSY; callers try again */

struct master_job;
/*
 * Called when a job has ended. result is its exit code, -ETIMEDOUT, or -ECHILD if a signal killed
 * it.
 */
typedef void (*master_job_done)(struct master *m, void *arg, int result);

/*
 * Starts argv as a child that is killed after timeout_ms. Returns 0, and done(m, arg, result) is
 * called when it has ended. Otherwise returns a negative errno (-EBUSY at MASTER_JOBS_MAX), and
 * done is not called.
 */
int master_job_start(struct master *m, const char *const argv[], unsigned timeout_ms,
		     master_job_done done, void *arg);
/*
 * Starts a job like master_job_start(), with the same results, but keeps its messages out of the
 * log. It is for questions that the exit code answers, where "no" is not an error.
 */
int master_job_ask(struct master *m, const char *const argv[], unsigned timeout_ms,
		   master_job_done done, void *arg);
/* Reaps all children that have exited, and calls the handler of each. Called after SIGCHLD. */
void master_reap(struct master *m);

#endif
