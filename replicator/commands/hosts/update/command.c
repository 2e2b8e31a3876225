// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin update: shows the plan, begins or resumes the update, and follows it. */
#include <poll.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "base/conf/quantity.h"
#include "base/text/question.h"
#include "commands/hosts/update/update.h"
#include "monitoring/status/versions.h"
#include "commands/job/gate.h"

#define BOOT_TIME "15min"
#define BOOT_MIN_MS 60000
#define BOOT_MAX_MS (24 * 3600 * 1000)
#define HOST_S 600 /* a guess for a server's packages, reboot and resync */

static unsigned count_vms(const struct job *job, const char *host)
{
	unsigned count = 0;
	for (unsigned i = 0; i < job->site->list.count; i++)
		count += update_runs_on(&job->site->list.unit[i], host);
	return count;
}

static void print_vm_plan(const struct status_unit *unit, const char *first, const char *second)
{
	char why[STATUS_LIVE_TEXT];
	if (!status_vm_is_up(unit))
		printf("%s: is off, and stays off\n", unit->name);
	else if (status_live(unit, why) == STATUS_LIVE_NO)
		printf("%s: is shut down and started for each move: %s\n", unit->name, why);
	else
		printf("%s: moves live, and runs on %s in the end\n", unit->name,
		       update_prefers(unit, second) ? second : first);
}

static enum exit_code print_host_plan(struct job *job, const char *host, const struct vt_update *u)
{
	char names[VT_UNPROTECTED_TEXT];
	const struct vt_unprotected *vms =
	    &job->site->list.host[strcmp(host, job->self) != 0].unprotected;
	enum exit_code code = job_relay(job, host, ARGV("update-host", "plan"));
	job->changed = false;
	if (code != EX_DONE)
		return EX_FAILED;
	printf("%s: reboots%s, catches up, and makes trial starts\n", host,
	       u->reboot ? "" : " if that is needed");
	if (vms->count > 0)
		printf("%s: a reboot ends the VMs that are not protected: %s\n", host,
		       vt_unprotected_text(vms, names));
	return EX_DONE;
}

/* Only a new update is refused. If an update itself makes the hosts differ, its second half is the
 * remedy. */
static enum exit_code check_versions(const struct job *job)
{
	const struct status_list *list = &job->site->list;
	for (int i = 0; i < 2; i++)
		if (status_is_too_old(list, i))
			return job_fail(job,
					"%s has an older Pacemaker than the other host, and could "
					"not rejoin after a reboot; upgrade it as " VT_UPGRADE_GUIDE
					" says",
					list->host[i].name);
	return EX_DONE;
}

/*
 * Prints the plan. The host with fewer VMs is updated first, because its VMs move twice. If both
 * have as many, the other host is first, so that this terminal lasts longer.
 */
static enum exit_code plan(struct job *job, struct vt_update *u)
{
	char text[VT_DURATION_TEXT];
	struct vt_fail fail = {};
	const char *first =
	    count_vms(job, job->self) < count_vms(job, job->other) ? job->self : job->other;
	const char *second = update_peer_of(job, first);
	if (update_check_site(job, u->restart, &fail) < 0)
		return job_fail(job, "%s", fail.text);
	if (check_versions(job) != EX_DONE)
		return EX_FAILED;
	printf("%s is updated first, and %s only if that goes well.\n", first, second);
	if (print_host_plan(job, first, u) != EX_DONE || print_host_plan(job, second, u) != EX_DONE)
		return EX_FAILED;
	for (unsigned i = 0; i < job->site->list.count; i++)
		print_vm_plan(&job->site->list.unit[i], first, second);
	long all_s = 2 * (HOST_S + update_moves_s(job, first)) + update_moves_s(job, second);
	printf("With reboots this takes about %s. The VMs have one copy while a host is in "
	       "standby.\n",
	       vt_duration_text((all_s + 30) / 60 * 60, text));
	snprintf(u->host, sizeof u->host, "%s", first);
	return EX_DONE;
}

static enum exit_code confirm(const struct job *job)
{
	if (!isatty(STDIN_FILENO))
		return job_fail(job, "to confirm, run this on a terminal, or add --yes");
	job_set_interrupt_message(JOB_NOT_BEGUN);
	if (vt_ask_yes_no(stderr, VT_DEFAULT_NO, "Go on?"))
		return EX_DONE;
	return job_fail(job, "it was not confirmed");
}

/* The same command may have been typed on the other host while this one asked. */
static enum exit_code begin(struct job *job, struct vt_update *u)
{
	struct vt_fail fail = {};
	long seen_due = job->crm->update.due;
	enum exit_code code;
	if (!gate_pass(job, &code))
		return code;
	if (!job_refresh(job) || job->crm->update.due != seen_due)
		return job_fail(job, "the state has changed meanwhile; run the command again");
	const struct pacemaker_node *node = job_node(job, u->host);
	vt_update_resume(u, node && node->standby, time(NULL));
	code = job_finish_cluster_change(job, update_store(job, u, &fail), &fail);
	gate_step_back(job); /* the update has its own record */
	return code;
}

static void print_remarks(struct job *job)
{
	update_print_remarks(job->self);
	if (job_read(job, JOB_CALL_MS, ARGV(VMTWIN, "update-host", "other-remarks")) == 0)
		fputs(job->output, stdout);
}

/* While the cluster restarts on this host, the last record that was seen counts. */
static enum exit_code follow(struct job *job, struct vt_update last)
{
	char text[VT_UPDATE_TEXT], shown[VT_UPDATE_TEXT] = "";
	puts("The update goes on without this terminal. `vmtwin status` shows it too.");
	job_set_interrupt_message("the update goes on; to end it, run `vmtwin update --cancel`");
	for (;;) {
		poll(NULL, 0, UPDATE_POLL_MS);
		bool seen = job_refresh(job);
		if (seen && job->crm->update.step != VT_UPDATE_NONE)
			last = job->crm->update;
		else if (seen && update_is_online(job, job->self) &&
			 update_is_online(job, job->other))
			break;
		vt_update_text(&last, time(NULL), text);
		if (vt_update_is_stuck(&last, time(NULL)))
			return vt_error(EX_FAILED,
					"%s. When that is corrected, the same command goes on",
					text);
		if (strcmp(text, shown) != 0) {
			memcpy(shown, text, sizeof text);
			puts(shown);
		}
	}
	if (!last.second || last.step < VT_UPDATE_INSTALL ||
	    !job_is_in_service(job->crm, last.host))
		return vt_error(EX_FAILED, "the update was cancelled; see `vmtwin status`");
	return EX_DONE;
}

static enum exit_code cancel(struct job *job)
{
	struct vt_fail fail = {};
	const struct vt_update *u = &job->crm->update;
	if (job_finish_cluster_change(job, update_forget(job->self, &fail), &fail) != EX_DONE ||
	    job_finish_cluster_change(job, update_forget(job->other, &fail), &fail) != EX_DONE)
		return EX_FAILED;
	if (u->step == VT_UPDATE_NONE) {
		puts("No update is under way.");
		return EX_DONE;
	}
	update_log("is cancelled");
	puts("The update is cancelled.");
	if (!u->why[0])
		printf("%s finishes its present step. Wait until `systemctl status vmtwin-update` "
		       "there shows its end.\n",
		       u->host);
	printf("If %s stays in standby, run `%s`. If its packages need a reboot, do that first, "
	       "but only while `vmtwin status` shows the other host green.\n",
	       u->host, VT_SHELL("vmtwin", "unstandby", u->host));
	if (update_is_online(job, u->host))
		return job_relay(job, u->host, ARGV("update-host", "cancelled"));
	return EX_DONE;
}

static enum exit_code update(struct job *job, const struct vt_call *call, long boot_s)
{
	char text[VT_UPDATE_TEXT];
	struct vt_fail fail = {};
	if (job_survey(job, "", &fail) != 0)
		return job_fail(job, "%s", fail.text);
	if (!job_load_any_unit(&(struct vt_unitconf){.drbd = false}) || !job_other_node(job))
		return job_fail(job, "no VM is protected; update each host as usual");
	if (vt_given(call, "cancel"))
		return cancel(job);
	struct vt_update u = job->crm->update;
	bool fresh = u.step == VT_UPDATE_NONE, runs = !fresh && !vt_update_is_stuck(&u, time(NULL));
	u.restart |= vt_given(call, "restart");
	u.reboot |= vt_given(call, "reboot");
	u.boot_s = fresh || vt_given(call, "boot-time") ? boot_s : u.boot_s;
	if (!fresh)
		printf("%s: %s\n",
		       runs ? "An update is under way, and keeps its options"
			    : "The last update is taken up again",
		       vt_update_text(&u, time(NULL), text));
	else if (plan(job, &u) != EX_DONE)
		return EX_FAILED;
	if (vt_given(call, "dry-run")) {
		puts("nothing was changed (--dry-run)");
		return EX_DONE;
	}
	if (!runs &&
	    (job_need_online(job, u.host) != EX_DONE ||
	     (!vt_given(call, "yes") && confirm(job) != EX_DONE) || begin(job, &u) != EX_DONE))
		return EX_FAILED;
	/*
	 * Start the service even if the update seems to run, because it may have ended unnoticed.
	 */
	if (update_is_online(job, u.host) &&
	    job_relay(job, u.host, ARGV("update-host", "start")) != EX_DONE && !runs)
		return EX_FAILED;
	enum exit_code code = follow(job, u);
	if (code != EX_DONE)
		return code;
	print_remarks(job);
	puts("Both hosts are updated and in service.");
	return EX_DONE;
}

enum exit_code update_command(const struct vt_call *call)
{
	struct job job;
	const char *boot_time = vt_value(call, "boot-time", BOOT_TIME);
	uint64_t ms = 0;
	if (!vt_duration_parse(boot_time, 1000, &ms) || ms < BOOT_MIN_MS || ms > BOOT_MAX_MS)
		return vt_error(EX_BAD_USAGE,
				"--boot-time %s: must be a time from 1min to 24h, such as 30min",
				boot_time);
	if (vt_given(call, "cancel") && vt_given(call, "dry-run"))
		return vt_error(EX_BAD_USAGE, "give --cancel or --dry-run, not both");
	if (gate_open(&job, call, VT_JOB_UPDATE) != EX_DONE)
		return EX_BAD_USAGE;
	job.subject = "the site";
	enum exit_code code = job_begin(&job);
	if (code == EX_DONE)
		code = update(&job, call, (long)(ms / 1000));
	return gate_close(&job, code);
}

const char update_help[] =
    "Usage: vmtwin update [--dry-run] [--yes] [--restart] [--reboot] [--boot-time TIME]\n"
    "       vmtwin update --cancel\n\n"
    "Updates one host after the other, while the VMs keep running. A host goes into standby,\n"
    "runs apt-get upgrade or its own " UPDATE_PROGRAM ", reboots if that is needed, and\n"
    "catches up. The update goes on without the terminal. Any trouble stops it and raises\n"
    "an alarm; the same command then goes on.\n\n"
    "  --dry-run         show the plan, change nothing\n"
    "  --yes             do not ask\n"
    "  --restart         accept VMs that cannot move live, or are not protected\n"
    "  --reboot          reboot both hosts in any case\n"
    "  --boot-time TIME  how long a reboot may take (default: " BOOT_TIME ")\n"
    "  --cancel          end the update after its present step\n\n"
    "Exit codes: 0 done, 1 refused or stopped, 3 vmtwind does not run, 64 wrong usage.\n";
