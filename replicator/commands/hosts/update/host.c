// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vmtwin update-host: one host's part of an update. vmtwin-update.service runs it, so it outlives
 * the terminal and vmtwind. Each step is a command that a person could type, and can be repeated.
 */
#include <limits.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "base/files/replace.h"
#include "base/text/text.h"
#include "commands/hosts/update/update.h"
#include "commands/job/mover.h"

/* While this file exists in VT_EVENTS_DIR, the service runs, also after a boot. */
#define MARK "updating"
/* This file means that the unit is to prefer this host again. */
#define LIFTED VT_EVENTS_DIR "/" MARK ".%s"
#define SETTLE_MS 60000 /* for readiness to follow a move or a trial */

struct part {
	struct job job;
	struct vt_update now;
	struct vt_fail fail;
	struct update_observer observer;
};

/* ---- the steps: 0, or negative errno with p->fail -------------------------------------------- */

static int run(struct part *p, const char *const argv[])
{
	int rc = job_read(&p->job, INT_MAX, argv);
	fputs(p->job.output, stdout);
	if (rc != 0)
		return vt_fail(&p->fail, -EIO, "%.*s", (int)strcspn(p->job.output, "\n"),
			       p->job.output);
	return 0;
}

static bool is_in_standby(const struct job *job)
{
	const struct pacemaker_node *node = job_node(job, job->self);
	return node && node->standby;
}

static int await_site(struct part *p)
{
	uint64_t end_ns = vt_boottime_in_ms(SETTLE_MS);
	while (job_survey(&p->job, "", &p->fail) != 0 ||
	       update_check_site(&p->job, p->now.restart, &p->fail) < 0) {
		if (vt_boottime_ns() > end_ns)
			return -EBUSY;
		poll(NULL, 0, UPDATE_POLL_MS);
	}
	return 0;
}

static int move(struct part *p, const struct status_unit *u, const char *to)
{
	return run(p, ARGV(VMTWIN, "move", u->name, to, p->now.restart ? NULL : "--live"));
}

/* Pacemaker would bring the VM back before the trial starts, and restart it if that move failed. */
static int lift_preference(struct part *p, const struct status_unit *u)
{
	int rc = vt_put_file(VT_EVENTS_DIR, VT_WORD(MARK ".%s", u->name), "", 0600);
	if (rc < 0)
		return vt_fail(&p->fail, rc, "cannot write in " VT_EVENTS_DIR ": %s",
			       strerror(-rc));
	return run(p, ARGV(VMTWIN, "set", u->name, "prefer=none"));
}

static bool is_lifted(const struct status_unit *u)
{
	return access(VT_WORD(LIFTED, u->name), F_OK) == 0;
}

static int restore_preference(struct part *p, const struct status_unit *u)
{
	const struct job *job = &p->job;
	if ((update_runs_on(u, job->other) && move(p, u, job->self) < 0) ||
	    run(p, ARGV(VMTWIN, "set", u->name, VT_WORD("prefer=%s", job->self))) < 0)
		return -EIO;
	unlink(VT_WORD(LIFTED, u->name));
	return 0;
}

static int enter_standby(struct part *p)
{
	struct job *job = &p->job;
	const struct status_list *list = &job->site->list;
	int rc = 0;
	if (!is_in_standby(job))
		rc = await_site(p);
	for (const struct status_unit *u = list->unit; u < list->unit + list->count && rc == 0;
	     u++) {
		if (status_vm_is_up(u) && (update_prefers(u, job->self) || is_lifted(u)))
			rc = lift_preference(p, u);
		if (rc == 0 && update_runs_on(u, job->self))
			rc = move(p, u, job->other);
	}
	if (rc < 0)
		return rc;
	return run(p, ARGV(VMTWIN, "standby"));
}

/* Returns a unit whose VM runs on the other host, or NULL. */
static const struct status_unit *unit_on_peer(const struct job *job)
{
	const struct status_list *list = &job->site->list;
	for (const struct status_unit *u = list->unit; u < list->unit + list->count; u++)
		if (update_runs_on(u, job->other))
			return u;
	return NULL;
}

/* Fails unless the other host has found that it can continue without this one, or runs no VM. */
static int check_independence(struct part *p)
{
	char line[VT_READY_LINE];
	const struct job *job = &p->job;
	const struct status_list *list = &job->site->list;
	bool judged = false;
	for (const struct status_unit *u = list->unit; u < list->unit + list->count; u++) {
		const struct vt_ready *ready = &u->host[1].ready;
		judged = judged || vt_ready_is_verdict(ready);
		if (!ready->dependent)
			continue;
		const char *why = "see `vmtwin check`";
		if (ready->cause == VT_READY_CLUSTER)
			why = vt_ready_line(ready, job->other, line);
		return vt_fail(&p->fail, -EBUSY, "%s could not go on without it: %s", job->other,
			       why);
	}
	if (judged || !unit_on_peer(job))
		return 0;
	return vt_fail(&p->fail, -EBUSY,
		       "%s does not say whether it could go on without it; see `vmtwin status`",
		       job->other);
}

/* A package may restart the cluster's services, and a reboot takes this host's vote away. The
 * quorum device may have gone since the standby began. */
static int await_independence(struct part *p)
{
	uint64_t end_ns = vt_boottime_in_ms(SETTLE_MS);
	for (;; poll(NULL, 0, UPDATE_POLL_MS)) {
		const struct status_unit *unit = unit_on_peer(&p->job);
		if (unit)
			job_refresh_status(unit->name, true);
		if (job_survey(&p->job, "", &p->fail) != 0)
			return -EBUSY;
		int rc = check_independence(p);
		if (rc == 0 || vt_boottime_ns() >= end_ns)
			return rc;
		p->fail = (struct vt_fail){.code = 0};
	}
}

/*
 * The standby is checked again, because other commands are not locked out: a person may need them.
 */
static int check_idle(struct part *p)
{
	const struct job *job = &p->job;
	if (await_independence(p) < 0)
		return -EBUSY;
	if (!is_in_standby(job) || job_active_resource_on(job->crm, job->self))
		return vt_fail(&p->fail, -EBUSY, "its standby was ended meanwhile");
	if (job->site->list.host[0].unprotected.count > 0 && !p->now.restart)
		return vt_fail(&p->fail, -EBUSY,
			       "a VM that is not protected runs there; shut it down");
	return 0;
}

static int install(struct part *p)
{
	int mark = vt_installing_begin();
	int rc = check_idle(p);
	if (rc == 0)
		rc = update_install(&p->observer, &p->fail);
	if (mark >= 0)
		close(mark);
	return rc;
}

static int make_trials(struct part *p)
{
	struct job *job = &p->job;
	const struct status_list *list = &job->site->list;
	const char *const judge = VT_READY_PATH;
	for (const struct status_unit *u = list->unit; u < list->unit + list->count; u++)
		if (job_try(job, ERRAND_LIMIT_MS, ARGV(judge, "--try", u->name)) != 0)
			return vt_fail(&p->fail, -EIO, "the trial start of %s has not passed: %.*s",
				       u->name, (int)strcspn(job->output, "\n"), job->output);
	for (const struct status_unit *u = list->unit; u < list->unit + list->count; u++)
		if (is_lifted(u) && (await_site(p) < 0 || restore_preference(p, u) < 0))
			return -EIO;
	if (update_clean_up(&p->observer, &p->fail) < 0)
		return -EIO;
	update_print_remarks(job->self);
	if ((p->now.late || time(NULL) > p->now.due) && !p->now.second)
		return vt_fail(&p->fail, -ETIME,
			       "it is updated and in service, but took longer than planned");
	return 0;
}

/*
 * Does the current step. Returns 0, 1 if the host is going down for a reboot, or a negative errno.
 */
static int take_step(struct part *p)
{
	bool booted = p->now.boot && p->now.boot != update_boot_id();
	if (booted) {
		if (p->now.step != VT_UPDATE_REBOOT)
			return vt_fail(&p->fail, -EINTR, "the host was restarted");
		return 0;
	}
	switch (p->now.step) {
	case VT_UPDATE_DOWNLOAD:
		return update_download(is_in_standby(&p->job), &p->observer, &p->fail);
	case VT_UPDATE_STANDBY:
		return enter_standby(p);
	case VT_UPDATE_INSTALL:
		return install(p);
	case VT_UPDATE_REBOOT:
		if (check_idle(p) < 0)
			return -EBUSY;
		if (run(p, ARGV(VT_SYSTEMCTL, "reboot", "--no-block")) < 0)
			return -EBUSY;
		return 1;
	case VT_UPDATE_RETURN:
		return run(p, ARGV(VMTWIN, "unstandby"));
	case VT_UPDATE_TRIAL:
		return make_trials(p);
	default:
		return 0;
	}
}

/* ---- the record ------------------------------------------------------------------------------ */

/* Polls the cluster. Returns false if the update's record cannot be read now. */
static bool refresh_site(struct job *job)
{
	struct vt_fail ignored = {};
	if (job_survey(job, "", &ignored) != 0 || !job->crm->coordinator || !job->site->list.joined)
		return false;
	snprintf(job->self, sizeof job->self, "%s", job->site->list.host[0].name);
	return job_other_node(job) && update_is_online(job, job->self) &&
	       update_is_online(job, job->other);
}

/* Some sites do not have the cluster started at boot, and a package may leave it stopped. There is
 * no limit: the other host raises the alarm when the step is overdue. */
static void await_cluster(struct job *job)
{
	if (refresh_site(job))
		return;
	puts("waiting until both hosts are in the cluster");
	job_try(job, JOB_CALL_MS,
		ARGV(VT_SYSTEMCTL, "start", "--no-block", "--job-mode=fail", "pacemaker"));
	while (!refresh_site(job))
		poll(NULL, 0, UPDATE_POLL_MS);
}

static bool has_turn(const struct job *job)
{
	const struct vt_update *u = &job->crm->update;
	return u->step != VT_UPDATE_NONE && !u->why[0] && strcmp(u->host, job->self) == 0;
}

/*
 * Records whether the step waits for apt. The record must not be written again after a
 * cancellation. If it cannot be read or written, the only effect is that the wait is not shown.
 */
static int show_wait(struct part *p, bool waiting, struct vt_fail *fail)
{
	struct vt_fail ignored;
	if (!refresh_site(&p->job))
		return 0;
	if (!has_turn(&p->job) || p->job.crm->update.due != p->now.due)
		return vt_fail(fail, -ECANCELED, "it was cancelled");
	p->now.waits_for_apt = waiting;
	if (p->job.crm->update.waits_for_apt != waiting)
		update_store(&p->job, &p->now, &ignored);
	return 0;
}

/* A wait may be long, so what made the installation safe before it is checked again. */
static int follow_wait(void *ctx, bool waiting, struct vt_fail *fail)
{
	struct part *p = ctx;
	int rc = show_wait(p, waiting, fail);
	if (rc < 0 || waiting || p->now.step != VT_UPDATE_INSTALL)
		return rc;
	return check_idle(p);
}

static int stop(struct part *p, const char *why)
{
	char text[VT_UPDATE_TEXT];
	vt_text_line(p->now.why, sizeof p->now.why, why[0] ? why : "a command has failed");
	puts(vt_update_text(&p->now, time(NULL), text));
	update_log("has failed, and is half done");
	return update_store(&p->job, &p->now, &p->fail);
}

static int pass_turn(struct part *p)
{
	struct job *job = &p->job;
	p->now.second = true;
	p->now.boot = 0;
	memcpy(p->now.host, job->other, sizeof job->other);
	vt_update_enter(&p->now, VT_UPDATE_BEGIN, time(NULL), 0);
	if (update_store(job, &p->now, &p->fail) < 0 || update_forget(job->other, &p->fail) < 0)
		return -EIO;
	if (job_relay(job, job->other, ARGV("update-host", "start")) != EX_DONE)
		return stop(p, "its service vmtwin-update could not be started");
	return 0;
}

static int advance(struct part *p)
{
	const struct job *job = &p->job;
	enum vt_update_step next = p->now.step + 1;
	if (next == VT_UPDATE_STEPS && !p->now.second)
		return pass_turn(p);
	if (next == VT_UPDATE_STEPS) { /* a killed pass_turn() leaves a record on this node too */
		if (update_forget(job->self, &p->fail) < 0)
			return -EIO;
		update_log("is done");
		return update_forget(job->other, &p->fail);
	}
	if (next == VT_UPDATE_REBOOT && !p->now.reboot && !update_needs_reboot())
		next = VT_UPDATE_RETURN;
	p->now.boot = update_boot_id();
	vt_update_enter(&p->now, next, time(NULL),
			next == VT_UPDATE_STANDBY ? 2 * update_moves_s(job, job->self) : 0);
	return update_store(job, &p->now, &p->fail);
}

/* ---- the service ----------------------------------------------------------------------------- */

static enum exit_code serve(struct part *p)
{
	char text[VT_UPDATE_TEXT];
	struct job *job = &p->job;
	p->observer = (struct update_observer){follow_wait, p};
	for (await_cluster(job); has_turn(job); await_cluster(job)) {
		p->now = job->crm->update;
		puts(vt_update_text(&p->now, time(NULL), text));
		int rc = take_step(p);
		if (rc > 0)
			return EX_DONE;
		await_cluster(job);
		if (!has_turn(job) || job->crm->update.due != p->now.due)
			continue; /* it was cancelled or resumed meanwhile */
		if (rc < 0)
			rc = stop(p, p->fail.text);
		else
			rc = advance(p);
		if (rc < 0) {
			printf("the step is repeated, because %s\n", p->fail.text);
			poll(NULL, 0, SETTLE_MS);
		}
	}
	unlink(VT_EVENTS_DIR "/" MARK);
	return EX_DONE;
}

/* systemd passes how the service has ended in EXIT_CODE. The reboot itself may have killed it. */
static enum exit_code report_kill(struct part *p)
{
	const char *how = getenv("EXIT_CODE");
	if (!how || strcmp(how, "exited") == 0 || !refresh_site(&p->job) || !has_turn(&p->job))
		return EX_DONE;
	p->now = p->job.crm->update;
	if (p->now.step != VT_UPDATE_REBOOT && stop(p, "its service was killed") != 0)
		return EX_FAILED;
	return EX_DONE;
}

static enum exit_code start(struct job *job)
{
	int rc = vt_put_file(VT_EVENTS_DIR, MARK, "", 0600);
	job->changed = true;
	if (rc < 0)
		return job_fail(job, "cannot write " VT_EVENTS_DIR "/" MARK ": %s", strerror(-rc));
	return job_run(job, JOB_CALL_MS, ARGV(VT_SYSTEMCTL, "start", "vmtwin-update.service"));
}

static enum exit_code print_plan(struct part *p)
{
	int own = update_has_program(&p->fail);
	if (own < 0)
		return job_fail(&p->job, "%s", p->fail.text);
	if (access(VT_SYSTEMD_RUNS, F_OK) != 0)
		return job_fail(&p->job, "it does not run systemd; " VT_MANUAL
					 "reference/BY-HAND.md has the single steps");
	job_print(&p->job, "goes into standby, and runs %s",
		  own ? UPDATE_PROGRAM : "apt-get upgrade");
	/* A reboot may have closed the last update's terminal before it could print these. */
	update_print_remarks(p->job.self);
	return EX_DONE;
}

/* After a cancellation the host may be broken, so a person decides when the VMs return. */
static enum exit_code report_lifted_preferences(struct job *job)
{
	if (!refresh_site(job))
		return EX_DONE;
	for (unsigned i = 0; i < job->site->list.count; i++) {
		const char *unit = job->site->list.unit[i].name;
		if (unlink(VT_WORD(LIFTED, unit)) == 0)
			printf("%s prefers no host now. To restore that, run `%s`.\n", unit,
			       VT_SHELL("vmtwin", "set", unit, VT_WORD("prefer=%s", job->self)));
	}
	return EX_DONE;
}

static enum exit_code act(struct part *p, const char *what)
{
	if (strcmp(what, "plan") == 0)
		return print_plan(p);
	if (strcmp(what, "start") == 0)
		return start(&p->job);
	if (strcmp(what, "serve") == 0 && !job_is_relayed())
		return serve(p);
	if (strcmp(what, "remarks") == 0) {
		update_print_remarks(p->job.self);
		return EX_DONE;
	}
	if (strcmp(what, "other-remarks") == 0 && !job_is_relayed()) {
		if (!refresh_site(&p->job))
			return EX_FAILED;
		return job_relay(&p->job, p->job.other, ARGV("update-host", "remarks"));
	}
	if (strcmp(what, "cancelled") == 0)
		return report_lifted_preferences(&p->job);
	if (strcmp(what, "ended") == 0)
		return report_kill(p);
	return vt_error(EX_BAD_USAGE, "this is a part of `vmtwin update`");
}

enum exit_code update_host_command(const struct vt_call *call)
{
	struct part p = {.job = {.cmd = call->cmd, .subject = p.job.self}};
	job_begin_without_cluster(&p.job);
	return job_end(&p.job, act(&p, call->argument[0]));
}

const char update_host_help[] =
    "Usage: vmtwin update-host plan|start|serve|remarks|other-remarks|cancelled|ended\n\n"
    "A part of vmtwin update.\n";
