// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The steps of `vmtwin move` that run on the VM's host, whichever host the command is typed on. The
 * VM's agent does the move without Pacemaker, which would restart the VM after a move that fails or
 * is cancelled.
 */
#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/marks/moving.h"
#include "base/paths.h"
#include "base/marks/stopping.h"
#include "commands/job/job.h"

#define POLL_MS 150
#define AGENT_CANNOT 3	 /* OCF_ERR_UNIMPLEMENTED */
#define AGENT_MUST_NOT 4 /* OCF_ERR_PERM */
#define REASON "ocf-exit-reason:"

enum status_live job_can_move_live(const char *unit, char why[STATUS_LIVE_TEXT])
{
	struct status_overview overview;
	const struct status_unit *now = job_overview(&overview, unit);
	why[0] = '\0';
	if (!now)
		return STATUS_LIVE_UNKNOWN;
	return status_live(now, why);
}

enum exit_code job_live_refuse(const struct job *job)
{
	return job_fail(job,
			"another move of it is under way; wait for that. If a vmtwin command has "
			"begun it, you can run `vmtwin move %s --cancel`",
			job->subject);
}

/* ---- on the VM's host ------------------------------------------------------------------------ */

/* Returns the rest of the last line that has `key`, or NULL if there is none. */
static const char *last_with(char *output, const char *key)
{
	char *found = NULL;
	for (char *at = output; (at = strstr(at, key)); at++)
		found = at + strlen(key);
	if (found)
		found[strcspn(found, "\n")] = '\0';
	return found;
}

static enum exit_code report_cancelled(const struct job *job)
{
	return vt_command_error(job->cmd, EX_FAILED, "%s was not moved: it was cancelled",
				job->subject);
}

/* Waits for this host's lock on moves, so that only one VM moves at a time. */
static enum exit_code wait_for_turn(struct job *job, int booking)
{
	enum job_lock_result lock = job_try_lock(job, ".move");
	if (lock == JOB_LOCK_BUSY)
		job_print(job, "waiting for another VM to leave %s", job->self);
	while (lock == JOB_LOCK_BUSY && !vt_moving_is_cancelled(booking)) {
		poll(NULL, 0, POLL_MS);
		lock = job_try_lock(job, ".move");
	}
	if (vt_moving_is_cancelled(booking))
		return report_cancelled(job);
	return lock == JOB_LOCK_TAKEN ? EX_DONE : EX_FAILED;
}

static enum exit_code move(struct job *job, const char *rsc, int booking)
{
	const char *unit = job->subject;
	job_become_step(job);
	if (wait_for_turn(job, booking) != EX_DONE)
		return EX_FAILED;
	setenv("OCF_RESKEY_unit", unit, 1);
	setenv("OCF_RESOURCE_INSTANCE", rsc, 1);
	int code = job_try(job, JOB_MOVE_MS, ARGV(VT_VM_AGENT_PATH, "move"));
	const char *message = last_with(job->output, code == 0 ? VT_MOVE_RESULT : REASON);
	if (code == 0 && message)
		job_print(job, "%s", message);
	if (code == 0)
		return EX_DONE;
	if (vt_moving_is_cancelled(booking))
		return report_cancelled(job);
	if (code == AGENT_CANNOT && message) {
		job_print(job, "it cannot move live: %s", message);
		return EX_NOT_LIVE;
	}
	if (code == AGENT_MUST_NOT && message)
		return vt_command_error(job->cmd, EX_FAILED,
					"%s was not moved: %s; see `vmtwin status %s`", unit,
					message, unit);
	return vt_command_error(job->cmd, EX_FAILED,
				"%s was not moved: %s; see `vmtwin status %s`. If the cause has "
				"passed, run the same command again. To move it by a shutdown and "
				"a start, run `vmtwin move %s --restart`",
				unit, message ? message : job->output, unit, unit);
}

static enum exit_code cancel(struct job *job, bool quietly)
{
	if (quietly)
		vt_moving_take_restart_request(job->subject);
	bool pacemakers = vt_agent_waits(VT_RUN_DIR, job->subject);
	bool cancelled = !pacemakers && vt_moving_cancel_booking(job->subject);
	cancelled |= !pacemakers && vt_moving_cancel(job->subject);
	if (cancelled && !quietly)
		job_print(job,
			  "the move is being cancelled; `vmtwin status %s` shows where it runs",
			  job->subject);
	if (cancelled || quietly)
		return EX_DONE;
	return job_fail(job, "%s",
			pacemakers
			    ? "the cluster is moving or stopping it, and cannot take that back"
			    : "no live move is under way");
}

static enum exit_code do_here(struct job *job, const char *step, const char *rsc)
{
	bool moves = strcmp(step, "move") == 0;
	if (!moves && strcmp(step, "restart") != 0)
		return cancel(job, strcmp(step, "interrupt") == 0);
	int rc = vt_moving_book(job->subject); /* until this process ends */
	if (rc == -EBUSY)
		return job_live_refuse(job);
	if (rc >= 0 && moves)
		return move(job, rsc, rc);
	if (rc >= 0)
		rc = vt_moving_request_restart(job->subject);
	if (rc != 0)
		return job_fail(job, "cannot write in " VT_RUN_DIR ": %s", strerror(-rc));
	return EX_DONE;
}

/* ---- where it is typed ----------------------------------------------------------------------- */

static volatile sig_atomic_t interrupted;

static void on_interrupt(int signal_number)
{
	interrupted = 1;
	signal(signal_number, SIG_DFL);
}

bool job_live_is_interrupted(void)
{
	return interrupted;
}

enum exit_code job_live_step(struct job *job, const char *step, const char *unit, const char *host)
{
	return job_relay(job, host, ARGV("live", step, unit, job->cmd->name, "-"));
}

static void show_memory(const struct job *job, const char *host, struct job_bar *bar)
{
	struct status_overview overview;
	const struct status_unit *now = job_overview(&overview, job->subject);
	if (now)
		job_bar_show(bar, job->subject, &now->host[strcmp(host, job->self) != 0].memory);
}

/* Ctrl-C is unblocked only between polls, because it would make a call to corosync fail. */
static enum exit_code watch_move(struct job *job, const char *host, const char *const words[],
				 const sigset_t *in_pauses)
{
	struct job_relay relay;
	struct job_bar bar = {.shown = false};
	enum exit_code code = job_relay_begin(job, &relay, host, words);
	if (code != EX_DONE)
		return code;
	job->changed = true;
	for (bool reported = false; job_relay_follow(job, &relay, &bar);
	     ppoll(NULL, 0, &relay.pause, in_pauses)) {
		if (!interrupted) {
			show_memory(job, host, &bar);
			continue;
		}
		job_bar_end(&bar);
		if (!reported)
			job_print(job, "cancelling");
		reported = true;
		/* A process can be in the group only once. The next poll joins it again. */
		errand_group_leave(&relay.group);
		/* This is repeated at each poll, because the move may not have begun yet. */
		job_live_step(job, "interrupt", job->subject, host);
	}
	job_bar_end(&bar);
	return relay.code;
}

enum exit_code job_live_move(struct job *job, const char *rsc, const char *host)
{
	bool changed = job->changed;
	sigset_t ctrl_c, mask;
	sigemptyset(&ctrl_c);
	sigaddset(&ctrl_c, SIGINT);
	sigprocmask(SIG_BLOCK, &ctrl_c, &mask);
	sighandler_t before = signal(SIGINT, on_interrupt);
	enum exit_code code =
	    watch_move(job, host, ARGV("live", "move", job->subject, job->cmd->name, rsc), &mask);
	sigprocmask(SIG_SETMASK, &mask, NULL);
	signal(SIGINT, before);
	if (code == EX_NOT_LIVE)
		job->changed = changed;
	if (interrupted && code == EX_NOT_LIVE)
		return report_cancelled(job);
	return code;
}

enum exit_code live_command(const struct vt_call *call)
{
	const char *const *words = call->argument;
	/* Errors name the command that was typed. */
	const struct vt_command typed = {.name =
					     strcmp(words[2], "standby") == 0 ? "standby" : "move"};
	struct job job = {.cmd = &typed, .subject = call->unit};
	job_begin_without_cluster(&job);
	return job_end(&job, do_here(&job, words[0], words[3]));
}

const char live_help[] =
    "vmtwin move runs this: live move|cancel|interrupt|restart UNIT COMMAND RESOURCE\n";
