// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vmtwin delete: takes the VM out of the cluster, and has each host delete its copy
 * (delete_here.c).
 */
#include "commands/job/ask.h"
#include "commands/job/configure.h"

struct deletion {
	struct job job; /* its subject is the unit */
	/*
	 * The hosts that still have the unit. This host is last, so that an interrupted command can
	 * be typed here again.
	 */
	char host[2][VT_HOST_NAME_MAX + 1];
	int hosts;
	struct vt_unitconf conf;
};

static enum exit_code inspect_host(struct deletion *d, const char *host)
{
	struct job *job = &d->job;
	if (job_need_online(job, host) != EX_DONE)
		return EX_FAILED;
	int code = job_try_errand(job, ERRAND(host, "file", job->subject));
	if (code == EX_NO_ANSWER)
		return EX_DONE;
	if (code < 0)
		return EX_FAILED;
	if (code != EX_DONE)
		return job_fail(job, "on %s: %s", host, job->output);
	snprintf(d->host[d->hosts++], sizeof d->host[0], "%s", host);
	return EX_DONE;
}

static enum exit_code find_hosts(struct deletion *d)
{
	struct job *job = &d->job;
	bool is_here = vt_unitconf_load(&d->conf, VT_UNIT_DIR, job->subject, NULL) == 0;
	const char *other;
	if (is_here)
		other = vt_unitconf_peer(&d->conf, job->self);
	else
		other = job_other_node(job);
	if ((other && inspect_host(d, other) != EX_DONE) || inspect_host(d, job->self) != EX_DONE)
		return EX_FAILED;
	if (d->hosts == 0)
		return vt_error(EX_NO_ANSWER,
				"no unit '%s' on either host; `vmtwin status` lists the units",
				job->subject);
	return EX_DONE;
}

/* Runs `vmtwin delete-here` with this option on each host that has the unit. */
static enum exit_code on_each_host(struct deletion *d, const char *option)
{
	struct job *job = &d->job;
	bool changed = job->changed;
	enum exit_code code = EX_DONE;
	for (int i = 0; i < d->hosts && code == EX_DONE; i++)
		code = job_relay(job, d->host[i], ARGV("delete-here", option, "--", job->subject));
	job->changed = changed;
	return code;
}

/* Ctrl-C during the guest's shutdown may mean that this is the wrong VM. */
static enum exit_code leave_cluster(struct job *job)
{
	static char way_back[1024];
	const char *clone = VT_WORD("%s-mirror-clone", job->subject);
	vt_message(way_back, sizeof way_back,
		   "no file is deleted yet. To delete the VM, run the command again. To keep it, "
		   "run `%s`",
		   VT_SHELL("vmtwin-config", "apply", job->subject, VT_AND, "pcs", "resource",
			    "clear", clone, VT_AND, "pcs", "resource", "enable", clone,
			    job->subject));
	job_set_interrupt_message(way_back);
	enum exit_code code = job_remove(job, false);
	job_set_interrupt_message(JOB_HALF_DONE);
	return code;
}

static enum exit_code delete_unit(struct deletion *d, bool dry_run, bool yes)
{
	struct job *job = &d->job;
	bool disabled;
	job_set_interrupt_message(JOB_NOT_BEGUN);
	enum exit_code code = find_hosts(d);
	if (code != EX_DONE)
		return code;
	bool in_cluster = job_has_mirror(job, job->subject, &disabled);
	if ((in_cluster && job_remove(job, true) != EX_DONE) ||
	    on_each_host(d, "--dry-run") != EX_DONE)
		return EX_FAILED;
	job_print(job, "will be shut down, and all of that will be deleted for good. Its backups "
		       "and its log are kept");
	if (dry_run) {
		puts("nothing was changed (--dry-run)");
		return EX_DONE;
	}
	if (ask_confirmation(job->subject, yes) != EX_DONE || job_lock(job, NULL) != EX_DONE ||
	    job_claim(job, job->subject) != EX_DONE)
		return EX_FAILED;
	job_begin_change(job);
	if (in_cluster && leave_cluster(job) != EX_DONE)
		return EX_FAILED;
	if (on_each_host(d, "--yes") != EX_DONE)
		return EX_FAILED;
	job_print(job, "is deleted. If it has backups, `%s` brings it back",
		  VT_SHELL("vmtwin", "restore", job->subject));
	return EX_DONE;
}

enum exit_code delete_command(const struct vt_call *call)
{
	struct deletion d = {.job = {.cmd = call->cmd, .subject = call->unit}};
	enum exit_code code = job_begin(&d.job);
	if (code == EX_DONE)
		code = delete_unit(&d, vt_given(call, "dry-run"), vt_given(call, "yes"));
	return job_end(&d.job, code);
}

const char delete_help[] =
    "Usage: vmtwin delete UNIT [--dry-run] [--yes]\n\n"
    "Shuts the VM down, and deletes it with all of its files on both hosts. It first shows what\n"
    "will go, and has you type the unit's name. Backups are kept, and so are images outside of\n"
    "the unit. It is refused if another VM needs one of the files. If it was interrupted, run\n"
    "it again. To keep the VM without its mirror, see `vmtwin unprotect`.\n\n"
    "  --dry-run   show what would go, and change nothing\n"
    "  --yes       do not ask; for scripts\n\n"
    "Exit codes: 0 done, 1 refused, not confirmed or failed, 3 vmtwind does not run, 4 no such\n"
    "unit, 64 wrong usage.\n";
