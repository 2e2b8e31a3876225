// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/job/gate.h"

#include <poll.h>

#include "base/job/ended.h"
#include "commands/job/needs.h"
#include "commands/job/phase.h"

#define JOIN_POLL_MS 200
#define JOIN_SILENT_MS (10 * JOIN_POLL_MS)

static bool automatic;

void gate_set_automatic(void)
{
	automatic = true;
}

bool gate_is_automatic(void)
{
	return automatic;
}

/* ---- the job's words ------------------------------------------------------------------------- */

static void add_arguments(GStrvBuilder *words, const struct vt_call *call)
{
	for (int i = 0; i < call->arguments; i++)
		g_strv_builder_add(words, call->argument[i]);
}

/* --yes is left out: whoever finishes the job may have to be asked again. */
static GStrv words_of(const struct vt_call *call)
{
	g_autoptr(GStrvBuilder) words = g_strv_builder_new();
	bool needs_dashes = false;
	for (int i = 0; i < call->arguments; i++)
		needs_dashes |= call->argument[i][0] == '-';
	g_strv_builder_add(words, call->cmd->name);
	if (!needs_dashes)
		add_arguments(words, call);
	for (const struct vt_given *o = call->option; o < call->option + call->options; o++) {
		if (strcmp(o->name, "yes") != 0)
			g_strv_builder_add(words, VT_WORD("--%s", o->name));
		if (strstr(call->cmd->options, VT_WORD("%s=", o->name)))
			g_strv_builder_add(words, o->value);
	}
	if (needs_dashes) {
		g_strv_builder_add(words, "--");
		add_arguments(words, call);
	}
	return g_strv_builder_end(words);
}

enum exit_code gate_open(struct job *job, const struct vt_call *call, enum vt_job_kind kind)
{
	const char *unit = call->unit ? call->unit : "";
	g_auto(GStrv) words = words_of(call);
	*job = (struct job){.cmd = call->cmd, .subject = unit, .unit = unit, .kind = kind};
	if (!job_record_set_words(&job->record, (const char *const *)words))
		return vt_error(EX_BAD_USAGE, "an argument is too long, or has several lines");
	return EX_DONE;
}

/* ---- where it runs --------------------------------------------------------------------------- */

/* Returns the host on which the job must run, or NULL after printing that there is none. */
static const char *find_host(struct job *job)
{
	const struct vt_job_row *row = &vt_jobs[job->kind];
	job_find_primary(job);
	if (row->place == VT_AT_TERMINAL)
		return job->self;
	if (row->place == VT_AT_PRIMARY_IF_ANY) {
		bool relays = job->primary[0] && !job_is_at_primary(job) && !job_is_relayed() &&
			      job_ask_peer(job, "record", job->unit);
		return relays ? job->primary : job->self;
	}
	if (job->primary[0])
		return job->primary;
	job_fail(job, "no host can write its files now; see `%s`%s%s",
		 VT_SHELL("vmtwin", "status", job->unit), row->instead ? ", or " : "",
		 row->instead ? row->instead : "");
	return NULL;
}

static enum exit_code relay(struct job *job, const char *host)
{
	g_auto(GStrv) typed = g_strsplit(job->record.words, "\n", -1);
	g_autoptr(GStrvBuilder) builder = g_strv_builder_new();
	g_strv_builder_add(builder, typed[0]);
	if (job->confirmed)
		g_strv_builder_add(builder, "--yes");
	g_strv_builder_addv(builder, (const char **)typed + 1);
	g_auto(GStrv) words = g_strv_builder_end(builder);
	return job_relay_job(job, host, (const char *const *)words);
}

/* ---- the claim ------------------------------------------------------------------------------- */

static const char *claimed_unit(const struct job *job)
{
	enum vt_job_scope scope = vt_jobs[job->kind].scope;
	if (scope == VT_CLAIMS_HOSTS)
		return CLAIM_NO_UNIT;
	return scope == VT_CLAIMS_SITE ? "" : job->unit;
}

/* A claim's holder is the job's command without the program's name, and then its host. */
static const char *own_holder(const struct job *job)
{
	return job->record.job.command + strlen("vmtwin ");
}

static bool is_claimed_by(const struct job *job, const char *beginning)
{
	char holder[CLAIM_NAME_MAX];
	return claim_find(CLAIM_OF_COMMAND, job->unit, holder) == 1 &&
	       g_str_has_prefix(holder, beginning);
}

static bool runs_already(const struct job *job)
{
	return vt_job_has(job->kind, VT_JOB_JOINS) && !job->dry_run && !automatic &&
	       is_claimed_by(job, VT_WORD("%s, on ", own_holder(job)));
}

/* A job that is still in the gate cannot be followed. If it is refused there, this one tries. */
static bool join(struct job *job, enum exit_code *code)
{
	for (int waited_ms = 0; waited_ms < JOB_GUEST_MS && runs_already(job);
	     waited_ms += JOIN_POLL_MS) {
		if (job_join(job, code))
			return true;
		if (waited_ms == JOIN_SILENT_MS)
			job_print(job, "waiting for the same job to begin, for at most %d minutes",
				  JOB_GUEST_MS / 60000);
		poll(NULL, 0, JOIN_POLL_MS);
	}
	return false;
}

/* The lock of a job that queues is enough unless the same command runs on the other host. */
static void wait_for_same_command(struct job *job)
{
	const char *command = VT_WORD("%s ", job->cmd->name);
	if (job->dry_run || !is_claimed_by(job, command))
		return;
	job_print(job, "waiting for another `vmtwin %s` to end, for at most %d minutes",
		  job->cmd->name, JOB_GUEST_MS / 60000);
	for (uint64_t end_ns = vt_boottime_in_ms(JOB_GUEST_MS);
	     vt_boottime_ns() < end_ns && is_claimed_by(job, command);)
		poll(NULL, 0, JOB_POLL_MS);
	job_refresh(job);
}

static enum exit_code claim(struct job *job)
{
	struct vt_fail fail = {};
	const char *holder = VT_WORD("%s, on %s", own_holder(job), job->self);
	if (vt_jobs[job->kind].scope == VT_CLAIMS_NOTHING || job->dry_run)
		return EX_DONE;
	if (claim_take(&job->claim, claimed_unit(job), holder, &fail) != 0)
		return job_fail(job, "%s", fail.text);
	job->claimed = true;
	return job_wait_for_steps(job, claimed_unit(job));
}

/* The programs of a killed job keep its lock, so they are waited for too. */
static enum exit_code lock(struct job *job)
{
	if (vt_job_has(job->kind, VT_JOB_SETTINGS))
		return job_lock(job, NULL);
	if (vt_jobs[job->kind].scope == VT_CLAIMS_UNIT)
		return job_lock(job, job->unit);
	return EX_DONE;
}

static enum exit_code take_turn(struct job *job)
{
	if (!vt_job_has(job->kind, VT_JOB_QUEUES) || automatic) {
		if (claim(job) != EX_DONE)
			return EX_FAILED;
		return lock(job);
	}
	if (vt_jobs[job->kind].scope == VT_CLAIMS_UNIT)
		wait_for_same_command(job);
	if (lock(job) != EX_DONE)
		return EX_FAILED;
	return claim(job);
}

/* ---- the unit's record ----------------------------------------------------------------------- */

/* `stop` reads no record, because a disk that hangs must not hold it up. */
static void read_record(struct job *job)
{
	if (!job->unit[0] || job->kind == VT_JOB_STOP)
		return;
	job_read_earlier(job);
	/* No job builds on an interrupted move, whose constraints would falsify each forecast. */
	if (!job->claimed || !vt_phase_has(job->earlier.job.phase, VT_PHASE_TIES_VM))
		return;
	job->verdict = VT_GATE_REPLACES;
	job_end_earlier(job);
	job_read_earlier(job);
}

static enum exit_code compare_with_record(struct job *job)
{
	char text[VT_JOB_TEXT];
	struct vt_job *earlier = &job->earlier.job;
	read_record(job);
	earlier->runs = earlier->phase && !job->claimed && !job_is_unit_unclaimed(job->unit);
	job->verdict = vt_gate_decide(job->kind, earlier->phase, earlier->runs);
	if (job->verdict == VT_GATE_RESUMES && vt_job_has(job->kind, VT_JOB_EXACT) &&
	    strcmp(job->earlier.words, job->record.words) != 0)
		job->verdict = VT_GATE_BARRED;
	if (automatic && (job->verdict != VT_GATE_RESUMES || !vt_job_finishes_itself(earlier)))
		return job_fail(job, "it has no job that vmtwin may finish by itself");
	/* The claim decides between jobs that run. */
	if (job->verdict == VT_GATE_BARRED)
		return job_fail(job, "%s", vt_job_text(earlier, job->unit, text));
	return EX_DONE;
}

/* ---- in and out ------------------------------------------------------------------------------ */

static enum exit_code check(struct job *job)
{
	enum exit_code code = needs_find_unit(job);
	if (code != EX_DONE)
		return code;
	if (job->unit[0])
		job_find_primary(job);
	if (vt_jobs[job->kind].place == VT_AT_PRIMARY && !job_is_at_primary(job))
		return job_fail(job, "the unit has moved meanwhile; try again");
	if (compare_with_record(job) != EX_DONE || needs_check(job) != EX_DONE)
		return EX_FAILED;
	if (automatic && vt_phase_has(job->earlier.job.phase, VT_PHASE_BLOCKS_START) &&
	    job_vm_may_have_run(job))
		return job_fail(job,
				"its guest may have run since, so only a person finishes its job");
	return EX_DONE;
}

bool gate_pass(struct job *job, enum exit_code *code)
{
	if (join(job, code))
		return false;
	*code = take_turn(job);
	if (*code == EX_DONE && job->confirmed)
		job_refresh(job); /* a person may have taken long to answer */
	if (*code == EX_DONE)
		*code = check(job);
	if (*code != EX_DONE || job->dry_run)
		return *code == EX_DONE;
	if (job->claimed && !automatic)
		vt_job_forget_stop(job->unit);
	job_prepare_record(job);
	job->passed = true;
	detached_publish(job);
	vt_job_log(&job->record.job, job->unit,
		   automatic ? "was interrupted, and goes on" : "begins");
	return true;
}

static const char *ending_of(const struct job *job, enum exit_code code)
{
	if (code == EX_DONE)
		return "is done";
	return job->record.job.phase ? "has failed, and is half done" : "has failed";
}

void gate_enter_move(struct job *job, const char *unit, const char *host)
{
	job->unit = unit;
	job->kind = VT_JOB_MOVE;
	job_record_set_words(&job->record, ARGV("move", unit, host));
	needs_find_unit(job);
	job_find_primary(job);
	job_read_earlier(job);
	job->verdict = vt_gate_decide(job->kind, job->earlier.job.phase, false);
	if (job->verdict == VT_GATE_BARRED)
		job->verdict = VT_GATE_BESIDE;
	job_prepare_record(job);
}

void gate_step_back(struct job *job)
{
	job->passed = job->claimed = false;
	errand_group_leave(&job->claim);
	job_unlock(job);
}

void gate_leave(struct job *job, enum exit_code code)
{
	if (job->passed) {
		job_end_record(job, code);
		vt_job_log_end(&job->record.job, job->unit, ending_of(job, code));
	}
	gate_step_back(job);
}

enum exit_code gate_close(struct job *job, enum exit_code code)
{
	gate_leave(job, code);
	detached_end(code);
	if (job_is_detached() && job->unit[0])
		job_refresh_status(job->unit, job->awaits_status);
	if (job_is_cancelled() && code != EX_DONE)
		job_end_by_interrupt("no VM was changed");
	return job_end(job, code);
}

/* ---- a whole job ----------------------------------------------------------------------------- */

static enum exit_code run(struct job *job, const struct job_plan *plan)
{
	job_set_interrupt_message(JOB_NOT_BEGUN);
	enum exit_code code = needs_find_unit(job);
	if (code != EX_DONE)
		return code;
	const char *host = find_host(job);
	if (!host)
		return EX_FAILED;
	if (plan->ask && !automatic) {
		code = compare_with_record(job);
		if (code == EX_DONE)
			code = plan->ask(plan->ctx);
		if (code != EX_DONE)
			return code;
	}
	if (strcmp(host, job->self) != 0 && !job_is_relayed() && !automatic)
		return relay(job, host);
	if (job_detach(job, &code) || !gate_pass(job, &code))
		return code;
	return plan->steps(plan->ctx);
}

enum exit_code gate_run(struct job *job, const struct vt_call *call, const struct job_plan *plan)
{
	enum exit_code code = gate_open(job, call, plan->kind);
	if (code != EX_DONE)
		return code;
	job->dry_run = plan->dry_run;
	job->force = plan->force;
	code = job_begin(job);
	if (code == EX_DONE)
		code = run(job, plan);
	return gate_close(job, code);
}
