// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin move: moves a VM to the other host, or cancels a live move. */
#include <string.h>

#include "commands/job/ask.h"
#include "commands/job/mover.h"
#include "commands/job/gate.h"

#define STATUS_MS 5000

static enum exit_code move(struct mover *m, const struct status_unit *unit,
			   const char *requested_host)
{
	struct job *job = m->job;
	char why[VT_ADVICE_MAX];
	const char *hosts[] = {unit->host[0].name, unit->host[1].name};
	if (requested_host && strcmp(requested_host, hosts[0]) != 0 &&
	    strcmp(requested_host, hosts[1]) != 0)
		return job_fail(job, "%.255s is not one of the unit's hosts, which are %s and %s",
				requested_host, hosts[0], hosts[1]);
	bool is_off = job_vm_stays_off(unit, job->crm) && job->primary[0];
	snprintf(m->from, sizeof m->from, "%s", is_off ? job->primary : unit->vm.host);
	snprintf(m->to, sizeof m->to, "%s",
		 requested_host ? requested_host : hosts[strcmp(hosts[0], m->from) == 0]);
	if (unit->vm.state == VT_VM_RUNNING && strcmp(m->to, m->from) == 0) {
		printf("%s already runs on %s\n", unit->name, m->to);
		return EX_DONE;
	}
	if (is_off && strcmp(m->to, m->from) == 0) {
		printf("%s is on %s already, and off\n", unit->name, m->to);
		return EX_DONE;
	}
	const struct job_route route = {.to = m->to,
					.any_state = is_off,
					.restart = m->restart && strcmp(m->to, m->from) != 0};
	if (!job_may_move(unit, job->crm, &route, why))
		return job_fail(job, "%s", why);
	if (mover_would_return(m, unit->name))
		return job_fail(job,
				"its unit file has prefer = %s, so the VM would move back at once; "
				"run `vmtwin set %s prefer=%s --restart`",
				m->from, unit->name, m->to);
	mover_add(m, unit);
	job_set_interrupt_message("a move that has begun goes on");
	if (mover_plan(m) != EX_DONE || mover_run(m) != EX_DONE)
		return EX_FAILED;
	job->awaits_status = is_off;
	if (is_off)
		job_print(job, "is on %s now, and stays off", m->to);
	return EX_DONE;
}

static enum exit_code run(struct mover *m, const char *requested_host, bool cancel)
{
	struct job *job = m->job;
	struct status_overview overview;
	struct vt_fail fail = {};
	const struct status_unit *unit = status_overview(&overview, job->subject, STATUS_MS, &fail);
	if (!unit)
		return vt_error(ask_exit_code(fail.code), "%s: %s", job->subject, fail.text);
	if (!cancel) {
		if (status_moves(unit))
			return job_live_refuse(job);
		enum exit_code code;
		job_set_interrupt_message(JOB_NOT_BEGUN);
		if (job_detach(job, &code))
			return code;
		job_refresh(job);
		if (!gate_pass(job, &code))
			return code;
		job_refresh_status(job->subject, true);
	}
	unit = NULL;
	if (job_survey(job, job->subject, &fail) == 0)
		unit = status_find(&job->site->list, job->subject);
	if (!unit)
		return job_fail(job, "%s",
				fail.code ? fail.text : "the unit has just been removed");
	if (!cancel)
		return move(m, unit, requested_host);
	const char *host = unit->vm.host[0] ? unit->vm.host : job->self;
	if (job_live_step(job, "cancel", job->subject, host) != EX_DONE)
		return EX_FAILED;
	return EX_DONE;
}

enum exit_code move_command(const struct vt_call *call)
{
	struct job job;
	struct mover m = {.job = &job,
			  .live = vt_given(call, "live"),
			  .restart = vt_given(call, "restart")};
	bool cancel = vt_given(call, "cancel");
	if (m.live + m.restart + cancel > 1)
		return vt_error(EX_BAD_USAGE, "give only one of --live, --restart and --cancel");
	enum exit_code code =
	    gate_open(&job, call, m.restart ? VT_JOB_MOVE_BY_RESTART : VT_JOB_MOVE);
	if (code != EX_DONE)
		return gate_close(&job, code);
	job_begin_without_cluster(&job);
	return gate_close(&job, run(&m, call->argument[1], cancel));
}

const char move_help[] =
    "Usage: vmtwin move UNIT [HOST] [--live | --restart | --cancel]\n\n"
    "Moves the VM to HOST (default: the other host), and returns when it runs there. Its\n"
    "guest keeps running if that is possible (see vmtwin status); else it is shut down and\n"
    "started again. A live move that fails, or that Ctrl-C cancels, leaves the guest running\n"
    "where it was. What is in a group with the VM, or tied to it, goes along.\n"
    "A VM that is off stays off, and has its next start on HOST.\n"
    "The move is refused, and nothing is changed, if that host's copy is not up to date, if\n"
    "that host lacks something that the VM needs, if the cluster would not start the VM there,\n"
    "or if another VM or process has the unit's files open. It is also refused during a\n"
    "vmtwin standby. A move does not need fencing.\n\n"
    "  --live      refuse if the VM cannot move live\n"
    "  --restart   move it by a shutdown and a start, also if it is paused\n"
    "  --cancel    cancel the live move that another vmtwin command has begun\n\n"
    "Exit codes: 0 it runs there, 1 refused or failed, 3 vmtwind does not run, 4 no such\n"
    "unit or no answer, 64 wrong usage.\n";
