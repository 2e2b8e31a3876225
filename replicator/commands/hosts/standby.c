// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vmtwin standby and unstandby. They set and clear Pacemaker's standby, but refuse if a VM would
 * stay off because of it.
 */
#include <stdlib.h>
#include <string.h>

#include "base/conf/unitfile.h"
#include "base/files/dir.h"
#include "base/paths.h"
#include "base/ready/versions.h"
#include "commands/job/may_stop.h"
#include "commands/job/mover.h"
#include "cluster/pacemaker/change.h"
#include "vm/trial/record.h"
#include "commands/job/gate.h"
#include "monitoring/status/jobs.h"

#define BOOT_MS (10 * 60 * 1000)
#define QUIET_TRIALS_MS 3000 /* Trial starts that take longer are announced. */

struct standby {
	struct job job; /* its subject is the host */
	bool dry_run, live, restart;
	const char *const *hosts; /* a NULL-terminated list */
	int count;
	char **units;
	/* These VMs move before the standby begins, so that a failure leaves them running. There is
	 * a mover for each host that gets some. */
	struct mover *ahead;
	unsigned movers;
	/*
	 * For each unit: whether its VM must run in the end, and whether Pacemaker must know of
	 * --restart.
	 */
	bool awaited[VT_UNITS_MAX], needs_restart_request[VT_UNITS_MAX];
	const char *shown_on[VT_UNITS_MAX]; /* where its mover has reported it */
	/* How long the live moves take together, and how long they may take during a reboot. */
	long live_s, shutdown_s;
};

static enum exit_code set_standby(struct job *job, const char *lifetime, bool on)
{
	struct vt_fail fail = {};
	return job_finish_cluster_change(job, pacemaker_standby(job->subject, lifetime, on, &fail),
					 &fail);
}

/* ---- standby --------------------------------------------------------------------------------- */

/* Returns the mover for the cluster node `to`, and creates it if there is none yet. */
static struct mover *mover_to(struct standby *s, const char *to)
{
	struct mover *m = s->ahead;
	for (; m < s->ahead + s->movers; m++)
		if (strcmp(m->to, to) == 0)
			return m;
	s->movers++;
	*m = (struct mover){.job = &s->job, .live = s->live, .restart = s->restart};
	snprintf(m->from, sizeof m->from, "%s", s->job.subject);
	snprintf(m->to, sizeof m->to, "%s", to);
	return m;
}

static void print_live_move(struct standby *s, const struct status_unit *unit, const char *to,
			    bool by_cluster)
{
	char text[VT_DURATION_TEXT];
	const struct vt_move_time *t = status_move_time(unit);
	long takes_s = vt_move_time_s(t);
	job_print(&s->job, "%s moves to %s, live%s%s", unit->name, to, takes_s ? ", in about " : "",
		  takes_s ? vt_duration_text(takes_s, text) : "");
	if (by_cluster && takes_s > t->cluster_s)
		job_print(&s->job,
			  "that is too long for Pacemaker, which moves "
			  "it: " STATUS_TOO_LONG_FOR_CLUSTER,
			  vt_duration_text(t->cluster_s, text));
	s->live_s += takes_s;
	s->shutdown_s = takes_s ? t->shutdown_s : s->shutdown_s;
}

/* What such a job has left in QEMU would turn the live move into a restart. */
static enum exit_code check_no_half_done_job(const struct job *job, const struct status_unit *unit)
{
	char text[VT_JOB_TEXT];
	const struct vt_job *earlier = status_job_of(unit);
	if (!vt_job_is_interrupted(earlier) || !status_vm_is_up(unit) ||
	    vt_gate_decide(VT_JOB_MOVE, earlier->phase, false) != VT_GATE_BARRED)
		return EX_DONE;
	return job_fail(job, "%s cannot move live: %s", unit->name,
			vt_job_text(earlier, unit->name, text));
}

static enum exit_code choose_way(struct standby *s, struct mover *m, int i,
				 const struct vt_unitconf *conf)
{
	struct job *job = &s->job;
	char why[VT_ADVICE_MAX], obstacle[STATUS_LIVE_TEXT] = "it is on DRBD";
	const struct status_unit *unit =
	    conf->drbd ? NULL : status_find(&job->site->list, conf->name);
	if (!unit && !conf->drbd)
		return job_fail(job, "the state of %s is not known; see `vmtwin status`",
				conf->name);
	bool can = unit && status_live(unit, obstacle) != STATUS_LIVE_NO;
	bool by_cluster = !can || mover_would_return(m, conf->name);
	const struct job_route route = {.to = m->to,
					.alone = true,
					.restart = m->restart,
					.any_state = by_cluster};
	if (unit && !job_may_move(unit, job->crm, &route, why))
		return job_fail(job, "%s cannot leave: %s", conf->name, why);
	if (unit && !m->restart && check_no_half_done_job(job, unit) != EX_DONE)
		return EX_FAILED;
	if (m->live && !can)
		return job_fail(job, "%s cannot move live: %s", conf->name, obstacle);
	if (m->live && by_cluster)
		return job_fail(job,
				"%s prefers this host, so only Pacemaker can move it, and that "
				"shuts it down if the live move fails; leave out --live, or run "
				"`vmtwin set %s prefer=none`",
				conf->name, conf->name);
	if (by_cluster && job_may_stop(job, &(struct job_stop){conf->name, !conf->drbd, .to = m->to,
							       .judged = true}) != EX_DONE)
		return EX_FAILED;
	if (!by_cluster)
		mover_add(m, unit);
	s->shown_on[i] = by_cluster ? NULL : m->to;
	s->awaited[i] = unit != NULL;
	s->needs_restart_request[i] = can && by_cluster && m->restart;
	if (can && !m->restart)
		print_live_move(s, unit, m->to, by_cluster);
	else
		job_print(job, "%s moves to %s, by a shutdown and a start%s%s", conf->name, m->to,
			  can ? "" : ": ", obstacle);
	return EX_DONE;
}

/* `begun` means that an interrupted run has set the standby, so any VM may be on its way. */
static enum exit_code plan_unit(struct standby *s, int i, bool begun)
{
	struct job *job = &s->job;
	struct vt_unitconf conf;
	struct vt_fail fail = {};
	if (vt_unitconf_load(&conf, VT_UNIT_DIR, s->units[i], &fail) < 0)
		return job_fail(job, "%s", fail.text);
	const struct pacemaker_resource *vm = vm_find(job->crm, conf.name, conf.domain);
	const struct status_unit *unit = status_find(&job->site->list, conf.name);
	if (unit && unit->host[strcmp(unit->host[0].name, job->subject) != 0].disk_wait_s > 0)
		return job_fail(job,
				"its disk does not answer, so %s could not stop there, and the "
				"host would be fenced; wait for the disk, or switch the host off",
				conf.name);
	if (unit && unit->vm.stray && strcmp(unit->vm.host, job->subject) == 0)
		return job_fail(job,
				"%s was started past the cluster, so it would be shut down and "
				"stay off. To have it moved, first run `%s`; to shut it down, run "
				"`vmtwin stop %s`",
				conf.name, unit->vm.command[0] ? unit->vm.command : "vmtwin status",
				conf.name);
	if (!vm || vm->disabled)
		return EX_DONE;
	s->awaited[i] = begun && !conf.drbd;
	if (begun || strcmp(vm->node, job->subject) != 0)
		return EX_DONE;
	const char *to = vt_unitconf_peer(&conf, job->subject);
	if (!job_is_in_service(job->crm, to))
		return job_fail(job,
				"%s has no other place: %s is offline, or in standby or "
				"maintenance itself",
				conf.name, to);
	if (!vm->managed)
		return job_fail(job, "the cluster does not manage %s at present; see `pcs status`",
				conf.name);
	if (conf.manual_failover)
		return job_fail(job, "%s has failover = manual; first run `vmtwin move %s`",
				conf.name, conf.name);
	return choose_way(s, mover_to(s, to), i, &conf);
}

/* Pacemaker still lists a VM that has just moved here live as running on the other host. */
static void await_arrival(struct job *job, const char *unit, const struct pacemaker_resource *vm)
{
	struct job_waiting w = {.unit = unit,
				.aim = {.goal = JOB_VM_ON_HOST, .host = job->subject},
				.quiet = true};
	if (vm && vm->node[0] && strcmp(vm->node, job->subject) != 0)
		job_await(job, &w);
}

/* The cluster's state is read once, for all VMs. */
static enum exit_code plan(struct standby *s)
{
	struct job *job = &s->job;
	struct vt_fail fail = {};
	struct status_overview overview;
	const char *last = NULL;
	enum exit_code passed;
	if (!gate_pass(job, &passed))
		return passed;
	bool begun = job_node(job, job->subject)->standby;
	for (int i = 0; i < s->count && !begun; i++) {
		const struct status_unit *unit = job_overview(&overview, s->units[i]);
		if (unit && status_moves(unit))
			return job_fail(job,
					"%s is moving; wait for that. If a vmtwin command has "
					"begun the move, you can run `vmtwin move %s --cancel`",
					unit->name, unit->name);
		if (!unit || !job_role_is_on(unit, job->subject))
			continue;
		last = s->units[i];
		await_arrival(job, last, vm_find(job->crm, last, unit->domain));
	}
	if (last)
		job_refresh_status(last, true);
	if (job_survey(job, "", &fail) != 0)
		return job_fail(job, "%s", fail.text);
	s->ahead = g_new0(struct mover, PACEMAKER_NODES_MAX);
	for (int i = 0; i < s->count; i++)
		if (plan_unit(s, i, begun) != EX_DONE)
			return EX_FAILED;
	for (unsigned i = 0; i < s->movers; i++)
		if (mover_plan(&s->ahead[i]) != EX_DONE)
			return EX_FAILED;
	return EX_DONE;
}

static enum exit_code move_ahead(struct standby *s)
{
	struct job *job = &s->job;
	for (struct mover *m = s->ahead; m < s->ahead + s->movers; m++) {
		if (mover_run(m) != EX_DONE)
			return vt_error(EX_FAILED,
					"%s is not in standby, because a VM has not moved",
					job->subject);
		/* pcs knows nothing of the claim. */
		if (m->count > 0 && job_refresh(job) && !job_is_in_service(job->crm, m->to))
			return job_fail(job,
					"it is not in standby, because %s is out of service now",
					m->to);
	}
	if (job_live_is_interrupted())
		return vt_error(EX_FAILED, "%s is not in standby: it was cancelled", job->subject);
	for (int i = 0; i < s->count; i++)
		if (s->needs_restart_request[i] &&
		    job_live_step(job, "restart", s->units[i], job->subject) != EX_DONE)
			return EX_FAILED;
	return EX_DONE;
}

static enum exit_code wait_until_empty(struct standby *s)
{
	struct job *job = &s->job;
	struct job_waiting w = {.unit = "", .aim = {.goal = JOB_HOST_EMPTY, .host = job->subject}};
	if (!job_await(job, &w)) {
		const char *left = job_active_resource_on(job->crm, job->subject);
		return job_fail(job, "%s was not seen to stop there: %s",
				left ? left : "a resource", w.fail.text);
	}
	for (int i = 0; i < s->count; i++) {
		w = (struct job_waiting){.unit = s->units[i],
					 .aim.goal = JOB_RUNS,
					 .shared = true,
					 .shown_on = s->shown_on[i]};
		if (s->awaited[i] && job_wait_as(job, &w) != EX_DONE)
			return EX_FAILED;
	}
	return EX_DONE;
}

/*
 * Returns the names of the unprotected VMs on the host at the last poll, or NULL if there are none.
 */
static const char *unprotected(const struct job *job, char names[VT_UNPROTECTED_TEXT])
{
	const struct vt_unprotected *vms =
	    &job->site->list.host[strcmp(job->subject, job->self) != 0].unprotected;
	return vms->count > 0 ? vt_unprotected_text(vms, names) : NULL;
}

static enum exit_code enter(struct standby *s)
{
	struct job *job = &s->job;
	char names[VT_UNPROTECTED_TEXT];
	if (job_need_online(job, job->subject) != EX_DONE || plan(s) != EX_DONE)
		return EX_FAILED;
	if (unprotected(job, names))
		job_print(job, "these VMs are not protected, and stay on %s: %s", job->subject,
			  names);
	if (s->dry_run && s->live_s > s->shutdown_s)
		job_print(job,
			  "its VMs need about %s, too long for a "
			  "reboot: " STATUS_TOO_LONG_FOR_SHUTDOWN,
			  vt_duration_text(s->live_s, (char[VT_DURATION_TEXT]){""}),
			  vt_duration_text(s->shutdown_s, (char[VT_DURATION_TEXT]){""}));
	if (s->dry_run) {
		puts("nothing was changed (--dry-run)");
		return EX_DONE;
	}
	if (move_ahead(s) != EX_DONE || set_standby(job, "forever", true) != EX_DONE)
		return EX_FAILED;
	enum exit_code code = wait_until_empty(s);
	if (code == EX_DONE && unprotected(job, names))
		job_print(job,
			  "is in standby, but VMs that are not protected still run there: %s. Shut "
			  "them down before you reboot it or switch it off. The other VMs have one "
			  "copy until you run `vmtwin unstandby %s`",
			  names, job->subject);
	else if (code == EX_DONE && vt_host_is_too_old(strcmp(job->subject, job->self) == 0))
		job_print(job,
			  "is in standby. Upgrade it as " VT_UPGRADE_GUIDE
			  " says before you reboot it, because its Pacemaker is too old to rejoin. "
			  "The VMs have one copy until you run `vmtwin unstandby %s`",
			  job->subject);
	else if (code == EX_DONE)
		job_print(job,
			  "is in standby, and may be rebooted or switched off. The VMs have one "
			  "copy until you run `vmtwin unstandby %s`",
			  job->subject);
	else
		job_print(job, "is in standby; to take that back, run `vmtwin unstandby %s`",
			  job->subject);
	return code;
}

/* ---- unstandby ------------------------------------------------------------------------------- */

/* Returns true if the cluster is to mirror the unit to the host job->subject. */
static bool comes_back(const struct job *job, const char *unit)
{
	struct vt_unitconf conf;
	bool disabled = false;
	return vt_unitconf_load(&conf, VT_UNIT_DIR, unit, NULL) == 0 &&
	       vt_unitconf_slot(&conf, job->subject) >= 0 && job_has_mirror(job, unit, &disabled) &&
	       !disabled;
}

/* `vmtwin shutdown` sets a standby that ends with the host's next start. */
static enum exit_code end_standby(struct standby *s)
{
	struct job *job = &s->job;
	enum exit_code code;
	if (!gate_pass(job, &code))
		return code;
	for (const char *const *host = s->hosts; *host && code == EX_DONE; host++) {
		job->subject = *host;
		code = set_standby(job, "forever", false);
		const struct pacemaker_node *node = job_node(job, *host);
		if (code == EX_DONE && node && node->online)
			code = set_standby(job, "reboot", false);
	}
	gate_leave(job, code); /* catching up may take hours */
	return code;
}

/*
 * Returns true, and prints a hint, if the other host stays out of service. No unit can turn green
 * then.
 */
static bool stays_alone(struct standby *s)
{
	struct vt_unitconf conf;
	if (!job_load_any_unit(&conf))
		return false;
	const struct pacemaker_node *other =
	    job_node(&s->job, vt_unitconf_peer(&conf, s->job.subject));
	if (!other || (other->online && (!other->standby || s->hosts[1])))
		return false;
	job_print(&s->job, "is in service, but %s is %s `vmtwin unstandby %s`", other->name,
		  other->online ? "in standby; run" : "off; switch it on, and run", other->name);
	return true;
}

/* Pacemaker brings back the VMs that prefer the host, and stops one that cannot move live. */
static enum exit_code may_return(struct standby *s)
{
	char prefer[VT_HOST_NAME_MAX + 1];
	for (int i = 0; i < s->count; i++) {
		struct vt_unitconf conf;
		/* The returning host's copy is old, so the start is judged where the VM falls back
		 * to. */
		const struct job_stop stop = {.unit = s->units[i],
					      .starts = vt_unitconf_load(&conf, VT_UNIT_DIR,
									 s->units[i], NULL) == 0 &&
							!conf.drbd,
					      .judged = true};
		vt_unitfile_value(VT_UNIT_DIR, s->units[i], "prefer", prefer, sizeof prefer);
		for (const char *const *host = s->hosts; *host; host++)
			if (strcmp(prefer, *host) == 0 && !job_is_in_service(s->job.crm, *host) &&
			    job_may_stop(&s->job, &stop) != EX_DONE)
				return EX_FAILED;
	}
	return EX_DONE;
}

/*
 * The fault that kept a mirror from starting on the host may have been repaired during the standby.
 * Only that host is cleaned up, because a cleanup on the VM's host could restart the VM.
 */
static void forget_failed_starts(struct standby *s, const char *host)
{
	const struct pacemaker_state *crm = s->job.crm;
	for (int i = 0; i < s->count; i++) {
		const char *mirror = VT_WORD("%s-mirror", s->units[i]);
		bool failed = false, runs = false;
		for (const struct pacemaker_failure *f = crm->failure;
		     f < crm->failure + crm->failures; f++)
			failed |= strcmp(f->rsc, mirror) == 0 && strcmp(f->node, host) == 0;
		for (const struct pacemaker_resource *r = crm->resource;
		     r < crm->resource + crm->resources; r++)
			runs |= strcmp(r->id, mirror) == 0 && strcmp(r->node, host) == 0;
		if (failed && !runs)
			pacemaker_cleanup_on(mirror, host, NULL);
	}
}

/* An update makes the trial starts in a step of its own. */
static bool returns_from_update(const struct job *job, const char *host)
{
	const struct vt_update *update = &job->crm->update;
	return update->step == VT_UPDATE_RETURN && !update->why[0] &&
	       strcmp(update->host, host) == 0;
}

static enum exit_code try_unit(struct job *job, const char *unit, struct errand_group *group)
{
	const char *host = job->subject;
	const struct errand trial = {.host = host,
				     .what = "trial",
				     .unit = unit,
				     .text = TRIAL_IF_CHANGED,
				     .group = group};
	int code = job_try_errand(job, &trial);
	if (code == TRIAL_EXIT_UNSURE) /* The cluster may just have moved the VM. */
		code = job_try_errand(job, &trial);
	if (code < 0)
		return EX_FAILED;
	if (code == EX_DONE)
		return EX_DONE;
	job->output[strcspn(job->output, "\n")] = '\0';
	return vt_error(EX_FAILED,
			"%s is in service, but its trial start of %s %s: %s. Do not take the other "
			"host out of service. Correct that, and run `%s` on %s",
			host, unit, code == TRIAL_EXIT_FAILED ? "has failed" : "has no result",
			job->output, VT_SHELL("vmtwin", "check"), host);
}

/*
 * Waits for the trial starts, because a host is green while they are pending, and the other host's
 * standby often follows at once. They take time only if the host has changed since the VMs last
 * started there.
 */
static enum exit_code await_trials(struct standby *s, const char *host)
{
	struct job *job = &s->job;
	struct errand_group group = {.cpg = NULL};
	uint64_t announce_ns = vt_boottime_in_ms(QUIET_TRIALS_MS);
	enum exit_code code = EX_DONE;
	job->subject = host;
	if (!job->site || returns_from_update(job, host))
		return EX_DONE;
	for (int i = 0; i < s->count && code == EX_DONE; i++) {
		if (!comes_back(job, s->units[i]) || !status_find(&job->site->list, s->units[i]))
			continue;
		if (vt_boottime_ns() >= announce_ns) {
			job_print(job, "is making a trial start of each VM");
			announce_ns = UINT64_MAX;
		}
		code = try_unit(job, s->units[i], &group);
	}
	errand_group_leave(&group);
	return code;
}

/* A cancelled update finishes its step, and a package may restart the cluster's services. */
static bool still_installs(const struct job *job, const char *host)
{
	struct vt_fail ignored = {};
	g_autofree char *output = NULL;
	const struct pacemaker_node *node = job_node(job, host);
	if (strcmp(host, job->self) == 0)
		return vt_is_installing();
	if (!node || !node->online)
		return false;
	return errand_ask(ERRAND(host, "installing", ""), &output, &ignored) == VT_INSTALLING_EXIT;
}

static enum exit_code leave(struct standby *s)
{
	struct job *job = &s->job;
	for (const char *const *host = s->hosts; *host; host++) {
		if (vt_update_works_on(&job->crm->update, *host))
			return job_fail(job,
					"%s is being updated, and returns by itself; to give that "
					"up, run `vmtwin update --cancel`",
					*host);
		if (still_installs(job, *host))
			return job_fail(job,
					"%s is still installing the packages of a cancelled "
					"update; wait until `systemctl status vmtwin-update` there "
					"shows its end",
					*host);
	}
	if (may_return(s) != EX_DONE)
		return EX_FAILED;
	enum exit_code code = end_standby(s);
	for (const char *const *host = s->hosts; *host && code == EX_DONE; host++)
		forget_failed_starts(s, *host);
	if (code != EX_DONE || stays_alone(s))
		return code;
	struct job_waiting w = {.aim = {.goal = JOB_GREEN, .host = job->subject},
				.shared = true,
				.booting_ns = vt_boottime_in_ms(BOOT_MS)};
	for (int i = 0; i < s->count; i++) {
		w.unit = s->units[i];
		if (comes_back(job, w.unit) && job_wait_as(job, &w) != EX_DONE)
			code = EX_FAILED;
	}
	for (const char *const *host = s->hosts; *host && code == EX_DONE; host++)
		code = await_trials(s, *host);
	if (code == EX_DONE)
		job_print(job, "is in service, and all units are green");
	return code;
}

/* ---- both ------------------------------------------------------------------------------------ */

static enum exit_code need_host(struct job *job, const char *host)
{
	const struct pacemaker_node *node = job_node(job, host);
	job->subject = host;
	if (node && node->maintenance)
		return job_fail(job, "it is in maintenance mode; run `pcs node unmaintenance %s`",
				host);
	if (node)
		return EX_DONE;
	return job_need_online(job, host);
}

static enum exit_code run(const struct vt_call *call, enum vt_job_kind kind, struct standby s,
			  enum exit_code (*change)(struct standby *s))
{
	struct job *job = &s.job;
	const char *const self[] = {job->self, NULL};
	if (gate_open(job, call, kind) != EX_DONE)
		return EX_BAD_USAGE;
	job->subject = "this host";
	job->dry_run = s.dry_run;
	s.hosts = call->arguments > 0 ? call->argument : self;
	enum exit_code code = job_begin(job);
	for (const char *const *host = s.hosts; *host && code == EX_DONE; host++)
		code = need_host(job, *host);
	if (code != EX_DONE || job_detach(job, &code))
		return job_end(job, code);
	s.count = vt_unit_files(VT_UNIT_DIR, &s.units);
	if (s.count < 0)
		return job_end(job, job_fail(job, "cannot read " VT_UNIT_DIR ": %s",
					     strerror(-s.count)));
	if (s.count > VT_UNITS_MAX)
		code = job_fail(job, VT_UNIT_DIR " has more than %d units", VT_UNITS_MAX);
	else
		code = change(&s);
	g_free(s.ahead);
	vt_unit_files_free(s.units, s.count);
	return gate_close(job, code);
}

enum exit_code standby_command(const struct vt_call *call)
{
	const struct standby s = {.dry_run = vt_given(call, "dry-run"),
				  .live = vt_given(call, "live"),
				  .restart = vt_given(call, "restart")};
	if (s.live && s.restart)
		return vt_error(EX_BAD_USAGE, "give --live or --restart, not both");
	return run(call, VT_JOB_STANDBY, s, enter);
}

enum exit_code unstandby_command(const struct vt_call *call)
{
	return run(call, VT_JOB_UNSTANDBY, (struct standby){.dry_run = false}, leave);
}

const char standby_help[] =
    "Usage: vmtwin standby [HOST] [--live | --restart] [--dry-run]\n\n"
    "Moves all VMs off HOST (default: this host), one after the other, and waits until HOST\n"
    "may be rebooted. A VM moves live if it can, else by a shutdown and a start. The command\n"
    "is refused if a VM could not run on its other host alone, and while another vmtwin\n"
    "standby, move or restart is under way on either host.\n"
    "Running VMs that are not protected are named, and stay on HOST.\n"
    "HOST stays in standby, also after a reboot, until you run vmtwin unstandby.\n\n"
    "  --live      refuse if a VM cannot move live\n"
    "  --restart   move each VM by a shutdown and a start, also one that is paused\n"
    "  --dry-run   show which VMs would move, change nothing\n\n"
    "Exit codes: 0 done, 1 refused or failed, 3 vmtwind does not run, 64 wrong usage.\n";
const char unstandby_help[] =
    "Usage: vmtwin unstandby [HOST...]\n\n"
    "Takes HOST (default: this host) into service again, and waits until it has caught up\n"
    "and all units are green. A host that is rebooting gets 10 minutes to return.\n"
    "If HOST was rebooted, or its packages or libvirt have changed, a trial start of each VM\n"
    "must pass there too.\n\n"
    "Exit codes: 0 done, 1 refused or failed, 3 vmtwind does not run, 64 wrong usage.\n";
