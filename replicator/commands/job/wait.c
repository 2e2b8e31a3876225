// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Polls the site's state, as `vmtwin status` would show it, until a job's goal is reached. A wait
 * has no fixed timeout. It fails if the goal is missed, if nothing changes while Pacemaker is idle
 * or for JOB_GUEST_MS, after too many setbacks, or if the state stays unknown for too long.
 */
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/text/shell.h"
#include "base/text/progress_line.h"
#include "cluster/pacemaker/change.h"
#include "commands/job/detached.h"

#define OVERVIEW_TIMEOUT_MS 5000
/*
 * A wait fails after so long without any change, if Pacemaker has nothing to do. This is longer
 * than start_after may wait.
 */
#define IDLE_TIMEOUT_MS 30000
/* The interval between two queries whether Pacemaker is idle. Each one runs its scheduler. */
#define IDLE_ASK_MS 15000
#define LONG_MS 5000
#define BLIND_MS 60000 /* for vmtwind or Pacemaker to come back */
#define SLOW_MS (JOB_SLOW_POLLS * JOB_POLL_MS)
/* A pause is a multiple of the time of the last survey, so a busy Pacemaker is asked less. */
#define PAUSE_FACTOR 3
#define PAUSE_MIN_MS 200
#define PAUSE_MAX_MS 5000
#define SETBACKS_MAX 10
#define BAR 20
#define FRESH_MS 20000 /* the wait for both hosts' readiness; then the last result applies */
#define FRESH_POLL_MS 100

int job_survey(struct job *job, const char *unit, struct vt_fail *fail)
{
	if (!job->site)
		job->site = g_new0(struct status_sample, 1);
	job->site->list.count = 0;
	struct pacemaker_state *crm = pacemaker_ask(PACEMAKER_JOB_TIMEOUT_MS, fail);
	if (!crm)
		return fail->code;
	free(job->crm);
	job->crm = crm;
	int rc = status_inspect_mirrors(job->site, unit, fail);
	if (rc == 0)
		status_inspect_vms(job->site, crm);
	return rc;
}

const struct status_unit *job_overview(struct status_overview *overview, const char *unit)
{
	struct vt_fail ignored = {};
	return status_overview(overview, unit, OVERVIEW_TIMEOUT_MS, &ignored);
}

void job_print_bmc_only_note(const char *unit)
{
	struct status_overview overview;
	const struct status_unit *now = job_overview(&overview, unit);
	if (now && (now->host[0].ready.bmc_only || now->host[1].ready.bmc_only))
		puts(VT_BMC_NOTE);
}

/* ---- what is shown meanwhile ----------------------------------------------------------------- */

void job_bar_end(struct job_bar *bar)
{
	detached_show_progress("");
	progress_line_clear(stdout, &bar->shown);
}

void job_bar_show(struct job_bar *bar, const char *subject, const struct vt_progress *now)
{
	char words[VT_PROGRESS_TEXT];
	long tenth = vt_progress_runs(now) ? now->percent / 10 + 1 : 0;
	int done = (int)now->percent * BAR / 100;
	const char *line = VT_WORD("%s: [%.*s%*s] %s", subject, done, "####################",
				   BAR - done, "", vt_progress_text(now, words));
	if (tenth == 0)
		job_bar_end(bar);
	else if (!detached_show_progress(line) && isatty(STDOUT_FILENO) == 1)
		progress_line_draw(stdout, &bar->shown, "%s", line);
	else if (tenth != bar->tenth)
		printf("%s: %s, %s\n", subject, bar->doing ? bar->doing : "copying", words);
	bar->tenth = tenth;
	fflush(stdout);
}

struct course {
	struct job_bar bar;
	bool away, slow; /* it was reported that the host is away, or that the guest is slow */
	bool is_long;	 /* nothing has happened for LONG_MS */
	char state[VT_HOST_NAME_MAX + 32];
	struct vt_progress resync;
	unsigned setbacks;  /* how often a resync has restarted, or the VM has stopped */
	uint64_t survey_ms; /* how long the last one took */
	uint64_t change_ns, answer_ns, idle_ask_ns, no_stop_ns; /* when each last happened */
};

static uint64_t ms_since(uint64_t ns)
{
	return (vt_boottime_ns() - ns) / VT_NS_PER_MS;
}

static void name_state(char *out, size_t cap, enum vt_vm_state state, const char *host)
{
	vt_message(out, cap, "%s%s%s", vt_vm_names[state], host[0] ? " on " : "", host);
}

/* In a move, Pacemaker shows the VM on the destination before it has tried to start it there. */
static bool only_seems_to_run(const struct status_unit *unit)
{
	return unit->vm.state == VT_VM_RUNNING && unit->host[status_row_of_vm(unit)].vm_runs == 0;
}

static void show_vm(struct course *c, const struct status_unit *unit)
{
	char state[sizeof c->state];
	const struct status_vm *vm = &unit->vm;
	name_state(state, sizeof state, vm->state, vm->state == VT_VM_OFF ? "" : vm->host);
	if (vm->state == VT_VM_UNKNOWN || vm->stray || strcmp(state, c->state) == 0)
		return;
	job_bar_end(&c->bar);
	c->setbacks += vm->state == VT_VM_OFF;
	memcpy(c->state, state, sizeof state);
	printf("%s: %s\n", unit->name, state);
	c->change_ns = vt_boottime_ns();
}

/* Pacemaker begins nothing new while it waits for a guest. */
static void show_slow_guest(const struct job_waiting *w, const struct status_unit *unit)
{
	if (w->unit[0] && !w->shared && strcmp(w->unit, unit->name) != 0)
		printf("%s: the cluster first waits for the shutdown of %s\n", w->unit, unit->name);
	printf("%s: its guest has not shut down yet, and has %ld s left for that. To end it at "
	       "once, run `%s` if the VM is to run again, or else `%s`\n",
	       unit->name, unit->vm.stop_s, VT_SHELL("vmtwin", "restart", unit->name, "--now"),
	       VT_SHELL("vmtwin", "stop", unit->name, "--now"));
}

/* A guest that still has time to shut down, or whose memory is being sent, counts as progress. */
static void show_stops(struct course *c, const struct job_waiting *w,
		       const struct status_list *list)
{
	bool any = false, slow = ms_since(c->no_stop_ns) > SLOW_MS;
	for (const struct status_unit *unit = list->unit; unit < list->unit + list->count; unit++) {
		any |= unit->vm.stop_s > 0;
		if (status_moves(unit))
			c->change_ns = vt_boottime_ns();
		if (unit->vm.stop_s > 0 && slow && !c->slow)
			show_slow_guest(w, unit);
	}
	c->slow = any && slow;
	if (any)
		c->change_ns = vt_boottime_ns();
	else
		c->no_stop_ns = vt_boottime_ns();
}

static void show_resync(struct course *c, const struct status_unit *unit)
{
	const struct vt_progress now = unit->host[!vt_progress_runs(&unit->host[0].resync)].resync;
	if (now.percent == c->resync.percent && now.done_bytes == c->resync.done_bytes)
		return;
	c->setbacks += now.percent < c->resync.percent;
	c->resync = now;
	c->change_ns = vt_boottime_ns();
	job_bar_show(&c->bar, unit->name, &now);
}

static void show_boot(struct course *c, const struct pacemaker_node *node)
{
	bool away = node && !node->online;
	if (away && !c->away)
		printf("%s: is not in the cluster; waiting for it to boot. If it is up, run `pcs "
		       "cluster start` there\n",
		       node->name);
	if (away)
		c->change_ns = vt_boottime_ns();
	c->away = away;
}

/* ---- waiting --------------------------------------------------------------------------------- */

static enum job_outcome judge(struct job *job, struct job_waiting *w, struct course *c)
{
	w->seen = status_find(&job->site->list, w->unit);
	enum job_outcome outcome = job_evaluate_goal(&w->aim, w->seen, job->crm);
	show_stops(c, w, &job->site->list);
	if (vt_boottime_ns() < w->booting_ns)
		show_boot(c, job_node(job, w->aim.host));
	if (!w->seen) {
		vt_fail(&w->fail, -ENOENT, "see `vmtwin status`");
		return outcome;
	}
	if ((!w->quiet && !only_seems_to_run(w->seen)) || outcome == JOB_REACHED)
		show_vm(c, w->seen);
	if (w->aim.goal == JOB_GREEN)
		show_resync(c, w->seen);
	if (outcome != JOB_PENDING)
		return outcome;
	bool over = c->setbacks > SETBACKS_MAX || (w->goes_on && !w->goes_on(w->ctx, w->seen));
	return over ? JOB_MISSED : JOB_PENDING;
}

static bool is_stuck(struct course *c)
{
	if (ms_since(c->change_ns) < IDLE_TIMEOUT_MS || ms_since(c->idle_ask_ns) < IDLE_ASK_MS)
		return false;
	bool stuck = ms_since(c->change_ns) > JOB_GUEST_MS || pacemaker_wait_idle(3, NULL) == 0;
	c->idle_ask_ns = vt_boottime_ns();
	return stuck;
}

static enum job_outcome poll_goal(struct job *job, struct job_waiting *w, struct course *c)
{
	/*
	 * This comes before the survey, so that the survey has the result of Pacemaker's last work.
	 */
	bool stuck = is_stuck(c);
	uint64_t change_ns = c->change_ns;
	w->seen = NULL;
	/* Another unit may be the reason for a long wait. */
	c->is_long |= ms_since(change_ns) > LONG_MS;
	uint64_t begun_ns = vt_boottime_ns();
	int rc = job_survey(job, w->shared || c->is_long ? "" : w->unit, &w->fail);
	c->survey_ms = ms_since(begun_ns);
	if (rc != 0) {
		uint64_t limit_ms = rc == PACEMAKER_LATE ? JOB_GUEST_MS : BLIND_MS;
		return ms_since(c->answer_ns) < limit_ms ? JOB_PENDING : JOB_MISSED;
	}
	c->answer_ns = vt_boottime_ns();
	enum job_outcome outcome = judge(job, w, c);
	return outcome == JOB_PENDING && stuck && c->change_ns == change_ns ? JOB_MISSED : outcome;
}

bool job_await(struct job *job, struct job_waiting *w)
{
	struct course c = {.resync = VT_PROGRESS_NONE};
	c.change_ns = c.answer_ns = c.no_stop_ns = vt_boottime_ns();
	if (w->shown_on)
		name_state(c.state, sizeof c.state, VT_VM_RUNNING, w->shown_on);
	else if (w->aim.goal == JOB_RUNS) /* that it is still off is no news */
		name_state(c.state, sizeof c.state, VT_VM_OFF, "");
	enum job_outcome outcome = JOB_PENDING;
	if (w->shared && job->site)
		outcome = judge(job, w, &c);
	for (uint64_t pause_ms = 0; outcome == JOB_PENDING;) {
		poll(NULL, 0, pause_ms < PAUSE_MAX_MS ? (int)pause_ms : PAUSE_MAX_MS);
		outcome = poll_goal(job, w, &c);
		pause_ms = MAX(PAUSE_MIN_MS, PAUSE_FACTOR * c.survey_ms);
	}
	job_bar_end(&c.bar);
	return outcome == JOB_REACHED;
}

enum exit_code job_wait_as(struct job *job, struct job_waiting *w)
{
	static const char *const missed[] = {[JOB_RUNS] = "does not run",
					     [JOB_OFF] = "does not stop",
					     [JOB_GREEN] = "is not green"};
	if (job_await(job, w))
		return EX_DONE;
	if (!w->seen)
		return vt_error(EX_FAILED, "the state of %s is not known: %s", w->unit,
				w->fail.text);
	struct status_unit seen = *w->seen;
	const struct status_vm *vm = &seen.vm;
	seen.vm.stays_off = w->aim.goal == JOB_GREEN && job_vm_stays_off(&seen, job->crm);
	struct status_health why = {.host = vm->host, .text = vm->text, .command = vm->command};
	if (w->aim.goal == JOB_GREEN || vm->wait != STATUS_WAIT_NONE)
		why = status_health_of(&seen);
	return vt_error(EX_FAILED, "%s %s: %s", w->unit, missed[w->aim.goal],
			VT_ADVICE(.text = why.text[0] ? why.text : "see `vmtwin status`",
				  .command = why.command, .host = why.host));
}

enum exit_code job_wait(struct job *job, const char *unit, enum job_goal goal)
{
	return job_wait_as(job, &(struct job_waiting){.unit = unit, .aim.goal = goal});
}

void job_find_primary(struct job *job)
{
	struct status_overview overview;
	const struct status_unit *unit = job_overview(&overview, job->unit);
	job->primary[0] = '\0';
	for (int i = 2; unit && i-- > 0;)
		if (status_is_primary(&unit->host[i]) && !unit->host[i].gone)
			g_strlcpy(job->primary, unit->host[i].name, sizeof job->primary);
}

bool job_is_at_primary(const struct job *job)
{
	return job->primary[0] && strcmp(job->primary, job->self) == 0;
}

void job_refresh_status(const char *unit, bool waits)
{
	struct status_overview overview;
	if (status_ask_fresh(unit, NULL) != 0 || !waits)
		return;
	uint64_t end_ns = vt_boottime_in_ms(FRESH_MS);
	while (vt_boottime_ns() < end_ns) {
		const struct status_unit *now = job_overview(&overview, unit);
		if (!now || status_is_fresh(now))
			return;
		poll(NULL, 0, FRESH_POLL_MS);
	}
}
