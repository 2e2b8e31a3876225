// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/job/mover.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/conf/unitfile.h"
#include "base/paths.h"
#include "commands/job/gate.h"
#include "commands/job/may_stop.h"
#include "commands/job/phase.h"
#include "cluster/pacemaker/change.h"
#include "cluster/pacemaker/forecast.h"

#define OFF_MS 5000	 /* for so long a VM is off before Pacemaker is asked what it intends */
#define LIFETIME "PT30M" /* of a constraint that has no record: longer than JOB_GUEST_MS */
/*
 * At most this many VMs may have moved before Pacemaker has followed. It follows them in the same
 * transitions, and must have done so within a minute (ra/vm/move/receive.c).
 */
#define AHEAD_MAX 4

/* ---- before ---------------------------------------------------------------------------------- */

bool mover_would_return(const struct mover *m, const char *unit)
{
	char prefer[VT_HOST_NAME_MAX + 1];
	vt_unitfile_value(VT_UNIT_DIR, unit, "prefer", prefer, sizeof prefer);
	return strcmp(prefer, m->from) == 0;
}

/* Doubtful readiness only causes a warning, because the VM's present host may be worse off. */
static void warn_of_doubt(const struct status_unit *unit, const struct status_host *to)
{
	char line[VT_READY_LINE];
	if (to->ready.state == VT_READY_DOUBT && !to->ready.checking)
		printf("%s: warning: %s %s\n", unit->name, to->name,
		       vt_ready_line(&to->ready, to->name, line));
}

void mover_add(struct mover *m, const struct status_unit *unit)
{
	struct mover_vm *vm = &m->vm[m->count++];
	warn_of_doubt(unit, &unit->host[strcmp(m->to, unit->host[1].name) == 0]);
	snprintf(vm->unit, sizeof vm->unit, "%s", unit->name);
	snprintf(vm->mirror, sizeof vm->mirror, "%s-mirror", unit->name);
	snprintf(vm->clone, sizeof vm->clone, "%s-mirror-clone", unit->name);
	memcpy(vm->rsc, vm_find(m->job->crm, unit->name, unit->domain)->id, sizeof vm->rsc);
	enum status_live live = status_live(unit, vm->obstacle);
	vm->is_off = job_vm_stays_off(unit, m->job->crm);
	vm->pull = live == STATUS_LIVE_NO || m->restart || vm->is_off ? PULL_MIRROR : PULL_SCORE;
}

static struct forecast *foresee(const struct mover *m, const char *cib, struct vt_fail *fail)
{
	const char *arrived[VT_UNITS_MAX + 1] = {}, *promote[VT_UNITS_MAX + 1] = {},
					   *start[VT_UNITS_MAX + 1] = {};
	unsigned arrivals = 0, promotions = 0, starts = 0;
	for (const struct mover_vm *vm = m->vm; vm < m->vm + m->count; vm++) {
		if (vm->pull == PULL_SCORE)
			arrived[arrivals++] = vm->mirror;
		else
			promote[promotions++] = vm->clone;
		if (vm->pull == PULL_VM)
			start[starts++] = vm->rsc;
	}
	const struct forecast_event event = {.host = m->to,
					     .arrived = arrived,
					     .promote = promote,
					     .start = start};
	if (!cib)
		return NULL;
	return forecast_make(cib, m->job->crm, &event, fail);
}

static bool would_arrive(const struct mover *m, const struct mover_vm *vm,
			 const struct pacemaker_state *then)
{
	if (vm->is_off)
		return job_is_promoted(then, vm->unit, m->to);
	return forecast_runs_on(then, vm->rsc, m->to);
}

/*
 * Chooses the next stronger mover_pull for each VM that would not move according to the forecast
 * `then`. Sets *again if that needs another forecast.
 */
static enum exit_code strengthen(struct mover *m, const struct pacemaker_state *then, bool *again)
{
	const struct pacemaker_state *crm = m->job->crm;
	const struct mover_vm *stuck = NULL;
	struct vm_cause cause;
	for (struct mover_vm *vm = m->vm; vm < m->vm + m->count; vm++) {
		if (would_arrive(m, vm, then))
			continue;
		stuck = vm;
		if (vm->pull < PULL_VM) {
			vm->pull++;
			*again = true;
		}
	}
	if (*again || !stuck)
		return EX_DONE;
	vm_host_cause(crm, stuck->unit, vm_find(crm, stuck->unit, stuck->rsc), m->to, &cause);
	return job_fail(m->job, "the cluster would not start %s on %s: %s", stuck->unit, m->to,
			VT_ADVICE(.text = cause.text, .command = cause.command));
}

enum exit_code mover_plan(struct mover *m)
{
	struct vt_fail fail = {};
	enum exit_code code = EX_DONE;
	if (m->count == 0)
		return EX_DONE;
	g_autofree char *cib = pacemaker_ask_cib(PACEMAKER_JOB_TIMEOUT_MS, &fail);
	if (cib)
		pacemaker_parse_dependencies(m->job->crm, cib);
	/* The forecast has all VMs arrive at once, but these must not wait for each other. */
	for (struct mover_vm *vm = m->vm; vm < m->vm + m->count; vm++)
		if (job_is_colocated(m->job->crm, vm->rsc, vm->clone))
			vm->pull = PULL_VM;
	for (bool again = true; again;) {
		again = false;
		g_autofree struct forecast *plan = foresee(m, cib, &fail);
		if (plan)
			code = strengthen(m, &plan->then, &again);
		else
			code = job_fail(m->job, "%s", fail.text);
	}
	return code;
}

/* ---- waiting for Pacemaker ------------------------------------------------------------------- */

static struct job_waiting tick_of(const struct mover *m, const struct mover_vm *vm)
{
	return (struct job_waiting){.unit = vm->unit,
				    .aim = {.goal = JOB_VM_ON_HOST,
					    .host = m->to,
					    .stays_off = vm->is_off},
				    .shared = m->count > 1,
				    .quiet = vm->arrived};
}

static enum exit_code report_failure(const struct mover *m, const struct job_waiting *w)
{
	const struct status_unit *unit = w->seen;
	if (!unit)
		return vt_error(EX_FAILED, "it is not known where %s runs: %s", w->unit,
				w->fail.text);
	if (w->aim.left && status_vm_is_up(unit) && job_role_is_on(unit, m->from))
		return vt_error(EX_FAILED,
				"%s could not be started on %s, and runs on %s again; to see why, "
				"run `vmtwin log %s`",
				w->unit, m->to, m->from, w->unit);
	return vt_error(EX_FAILED,
			"the cluster has not completed the move of %s to %s%s%s%s; to see why, run "
			"`vmtwin explain %s`",
			w->unit, m->to,
			job_is_in_service(m->job->crm, m->to) ? ""
							      : ", which is out of service now",
			unit->vm.text[0] ? ": " : "", unit->vm.text, w->unit);
}

/* ---- with constraints ------------------------------------------------------------------------ */

struct constraint_move {
	const struct mover *m;
	const struct mover_vm *vm;
	bool lends_score;
	bool hopeless; /* Pacemaker will not start the VM there */
	uint64_t ask_ns;
};

static enum exit_code constrain(const struct constraint_move *h, const char *rsc)
{
	struct vt_fail fail = {};
	int rc = pacemaker_move(rsc, rsc == h->vm->clone, h->m->to, LIFETIME, &fail);
	/* Pacemaker refuses if it has followed already. A late order may still take effect. */
	if (rc == 0 || rc == PACEMAKER_LATE || h->vm->arrived)
		return EX_DONE;
	return vt_error(EX_FAILED, "%s: the cluster did not accept the move: %s", h->vm->unit,
			fail.text);
}

static enum exit_code unconstrain(const struct constraint_move *h, const char *rsc)
{
	struct vt_fail fail = {};
	if (pacemaker_clear(rsc, h->m->to, &fail) == 0)
		return EX_DONE;
	return vt_error(EX_FAILED, "%s may still be tied to %s: %s; run `pcs resource clear %s`",
			h->vm->unit, h->m->to, fail.text, rsc);
}

/*
 * With failover = manual the other host has no promotion score, and without one Pacemaker promotes
 * nothing. So the host gets a score for the move. Its vmtwind removes that within a minute, so it
 * is set again until the mirror is promoted there. If unit is NULL, nothing is changed, because the
 * VM may run there and need the score.
 */
static void lend_score(const struct constraint_move *h, const struct status_unit *unit, bool yes)
{
	if (h->lends_score && unit && strcmp(unit->vm.host, h->m->to) != 0 &&
	    !(h->vm->is_off && job_role_is_on(unit, h->m->to)))
		pacemaker_allow_promotion(h->vm->mirror, h->m->to, yes, NULL);
}

/* The constraint must not keep a VM off that could run where it was. */
static bool goes_on(void *ctx, const struct status_unit *unit)
{
	struct constraint_move *h = ctx;
	lend_score(h, unit, true);
	bool off = unit->vm.state == VT_VM_OFF && !h->vm->is_off;
	if (off && vt_boottime_ns() < h->ask_ns)
		return true;
	if (off) {
		g_autofree char *cib = pacemaker_ask_cib(PACEMAKER_JOB_TIMEOUT_MS, NULL);
		g_autofree struct forecast *plan = foresee(h->m, cib, NULL);
		h->hopeless = plan && !forecast_runs_on(&plan->then, h->vm->rsc, h->m->to);
	}
	h->ask_ns = vt_boottime_in_ms(OFF_MS);
	return !h->hopeless;
}

static void record_tie(const struct mover *m, const struct mover_vm *vm)
{
	struct job_tie *tie = &m->job->record.tie;
	gate_enter_move(m->job, vm->unit, m->to);
	g_strlcpy(tie->host, m->to, sizeof tie->host);
	g_strlcpy(tie->resource, vm->pull == PULL_VM ? vm->rsc : "", sizeof tie->resource);
	job_phase(m->job, VT_MOVE_PULLING);
}

static enum exit_code move_by_constraints(const struct mover *m, const struct mover_vm *vm)
{
	char failover[16];
	vt_unitfile_value(VT_UNIT_DIR, vm->unit, "failover", failover, sizeof failover);
	struct constraint_move h = {.m = m,
				    .vm = vm,
				    .lends_score =
					!vm->arrived && strcasecmp(failover, "manual") == 0};
	struct job_waiting w = tick_of(m, vm);
	w.goes_on = goes_on;
	w.ctx = &h;
	bool requests_restart = m->restart && !vm->arrived && !vm->is_off,
	     both = vm->pull == PULL_VM;
	if (requests_restart && job_live_step(m->job, "restart", vm->unit, m->from) != EX_DONE)
		return EX_FAILED;
	record_tie(m, vm);
	bool accepted =
	    constrain(&h, vm->clone) == EX_DONE && (!both || constrain(&h, vm->rsc) == EX_DONE);
	bool there = accepted && job_await(m->job, &w);
	lend_score(&h, w.seen, false);
	enum exit_code code = unconstrain(&h, vm->clone);
	if (both && unconstrain(&h, vm->rsc) != EX_DONE)
		code = EX_FAILED;
	if (code == EX_DONE)
		job_end_record(m->job, code);
	if (requests_restart && !accepted)
		job_live_step(m->job, "interrupt", vm->unit, m->from);
	if (!accepted)
		return EX_FAILED;
	if (there)
		return code;
	if (h.hopeless) { /* without the constraints the VM may return */
		w = (struct job_waiting){.unit = vm->unit, .aim = {.goal = JOB_RUNS, .left = true}};
		if (job_await(m->job, &w) && job_role_is_on(w.seen, m->to))
			return code;
	}
	return report_failure(m, &w);
}

static void fall_silent([[maybe_unused]] int signal_number)
{
	int fd = open("/dev/null", O_WRONLY);
	for (int standard = 0; standard <= STDERR_FILENO; standard++)
		dup2(fd, standard);
}

/*
 * Moves the VM in a child process that outlives a killed command. So the constraints are neither
 * left behind nor removed in the middle of the move.
 */
static enum exit_code move_by_constraints_detached(const struct mover *m, const struct mover_vm *vm)
{
	int status = 0;
	vt_reset_sigchld();
	fflush(NULL);
	pid_t pid = fork();
	if (pid == 0) {
		setsid();
		signal(SIGTERM, SIG_IGN);
		signal(SIGPIPE, SIG_IGN);
		signal(SIGHUP, fall_silent);
		prctl(PR_SET_PDEATHSIG, SIGHUP);
		job_become_step(m->job);
		_exit(move_by_constraints(m, vm));
	}
	if (pid < 0)
		return job_fail(m->job, "cannot start a process: %s", strerror(errno));
	m->job->changed = true;
	if (waitpid(pid, &status, 0) == pid && WIFEXITED(status))
		return (enum exit_code)WEXITSTATUS(status);
	return vt_error(EX_FAILED, "the move of %s was killed; run `pcs resource clear %s`",
			vm->unit, vm->clone);
}

/* ---- one after the other --------------------------------------------------------------------- */

static enum exit_code try_live(struct mover *m, struct mover_vm *vm)
{
	enum exit_code code = EX_NOT_LIVE;
	if (vm->obstacle[0])
		job_print(m->job, "it cannot move live: %s", vm->obstacle);
	else {
		job_print(m->job, "moving live from %s to %s; Ctrl-C cancels", m->from, m->to);
		code = job_live_move(m->job, vm->rsc, m->from);
	}
	vm->arrived = code == EX_DONE;
	if (code != EX_NOT_LIVE)
		return vm->arrived ? EX_DONE : EX_FAILED;
	if (m->live)
		return job_fail(m->job, "--live is given, so it is not shut down");
	job_print(m->job, "moving by a shutdown and a start");
	if (vm->pull == PULL_SCORE)
		vm->pull = PULL_MIRROR;
	return EX_DONE;
}

/* Waits until Pacemaker has followed all VMs that come before `end`. */
static enum exit_code await_before(struct mover *m, const struct mover_vm *end)
{
	for (; m->vm + m->followed < end; m->followed++) {
		struct job_waiting w = tick_of(m, &m->vm[m->followed]);
		if (m->vm[m->followed].pull == PULL_SCORE && !job_await(m->job, &w))
			return report_failure(m, &w);
	}
	return EX_DONE;
}

static enum exit_code send_off(struct mover *m, struct mover_vm *vm)
{
	char why[VT_ADVICE_MAX];
	const struct job_route route = {.to = m->to, .any_state = true};
	struct status_overview overview;
	const struct status_unit *now = job_overview(&overview, vm->unit);
	if (job_live_is_interrupted())
		return vt_error(EX_FAILED, "%s was not moved: it was cancelled", vm->unit);
	/* Since the plan, Pacemaker may have taken it along, or its copy may have fallen behind. */
	vm->arrived = now && (job_role_is_on(now, m->to) || status_moves(now));
	if (now && !vm->arrived && !job_may_move(now, m->job->crm, &route, why))
		return job_fail(m->job, "%s", why);
	if (!vm->arrived && !m->restart && !vm->is_off && try_live(m, vm) != EX_DONE)
		return EX_FAILED;
	if (vm->pull == PULL_SCORE)
		return EX_DONE;
	if (!vm->arrived && job_may_stop(m->job, &(struct job_stop){vm->unit, true, .to = m->to,
								    .judged = true}) != EX_DONE)
		return EX_FAILED;
	/* A shutdown may keep Pacemaker from following the others for minutes. */
	if (await_before(m, vm) != EX_DONE)
		return EX_FAILED;
	return move_by_constraints_detached(m, vm);
}

enum exit_code mover_run(struct mover *m)
{
	const char *subject = m->job->subject;
	enum exit_code code = EX_DONE;
	for (unsigned i = 0; i < m->count && code == EX_DONE; i++) {
		m->job->subject = m->vm[i].unit;
		if (i >= AHEAD_MAX)
			code = await_before(m, &m->vm[i - AHEAD_MAX + 1]);
		if (code == EX_DONE)
			code = send_off(m, &m->vm[i]);
	}
	m->job->subject = subject;
	if (code != EX_DONE)
		return code;
	return await_before(m, m->vm + m->count);
}
