// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vmtwin delete: takes the VM out of the cluster, and has each host delete its copy
 * (delete_here.c).
 */
#include "commands/job/ask.h"
#include "commands/job/configure.h"
#include "commands/job/gate.h"
#include "commands/job/phase.h"

struct deletion {
	struct job job; /* its subject is the unit */
	/*
	 * The hosts that still have the unit. This host is last, so that an interrupted command can
	 * be typed here again.
	 */
	char host[2][VT_HOST_NAME_MAX + 1];
	int hosts;
	bool yes;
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

static bool gives_up_birth(const struct job *job)
{
	return vt_phases[job->earlier.job.phase].undo == VT_JOB_DELETE;
}

/* Until then its files are those of an ordinary VM, which this command does not touch. */
static enum exit_code check_adopted(const struct deletion *d)
{
	char text[VT_JOB_TEXT];
	const struct vt_job *earlier = &d->job.earlier.job;
	bool adopts = vt_phase_has(earlier->phase, VT_PHASE_ADOPTS);
	if (!adopts || d->hosts != 1 || strcmp(d->host[0], earlier->host) == 0)
		return EX_DONE;
	return job_fail(&d->job, "it is no unit yet on %s, which has its files: %s", earlier->host,
			vt_job_text(earlier, d->job.unit, text));
}

static enum exit_code find_hosts(struct deletion *d)
{
	struct job *job = &d->job;
	const char *other = job_other_node(job);
	if ((other && inspect_host(d, other) != EX_DONE) || inspect_host(d, job->self) != EX_DONE)
		return EX_FAILED;
	if (d->hosts == 0 && job->verdict != VT_GATE_RESUMES && !gives_up_birth(job))
		return vt_error(EX_NO_ANSWER,
				"no unit '%s' on either host; `vmtwin status` lists the units",
				job->subject);
	return check_adopted(d);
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

static enum exit_code ask(void *ctx)
{
	struct deletion *d = ctx;
	struct job *job = &d->job;
	enum exit_code code = find_hosts(d);
	if (code != EX_DONE || d->hosts == 0)
		return code;
	if ((job_has_mirror(job, job->unit, &(bool){false}) && job_remove(job, true) != EX_DONE) ||
	    on_each_host(d, "--dry-run") != EX_DONE)
		return EX_FAILED;
	job_print(job, "will be shut down, and all of that will be deleted for good. Its backups "
		       "and its log are kept");
	job->confirmed = !job->dry_run;
	return ask_confirmation(job->unit, d->yes || job->dry_run);
}

static enum exit_code delete_unit(void *ctx)
{
	struct deletion *d = ctx;
	struct job *job = &d->job;
	if (job->dry_run) {
		puts("nothing was changed (--dry-run)");
		return EX_DONE;
	}
	if (d->hosts == 0 && gives_up_birth(job)) {
		job_end_earlier(job);
		job_print(job, "the files of its interrupted %s are deleted",
			  vt_jobs[job->earlier.job.kind].noun);
		return EX_DONE;
	}
	if (job_has_mirror(job, job->unit, &(bool){false}) &&
	    job_leave_cluster(job, VT_DELETE_LEAVING) != EX_DONE)
		return EX_FAILED;
	if (job_phase(job, VT_DELETE_DELETING) != EX_DONE || on_each_host(d, "--yes") != EX_DONE)
		return EX_FAILED;
	job_print(job, "is deleted. If it has backups, `%s` brings it back",
		  VT_SHELL("vmtwin", "restore", job->unit));
	return EX_DONE;
}

enum exit_code delete_command(const struct vt_call *call)
{
	struct deletion d = {.yes = vt_given(call, "yes")};
	return gate_run(&d.job, call,
			&(struct job_plan){VT_JOB_DELETE, vt_given(call, "dry-run"), .ask = ask,
					   .steps = delete_unit, .ctx = &d});
}

const char delete_help[] =
    "Usage: vmtwin delete UNIT [--dry-run] [--yes]\n\n"
    "Shuts the VM down, and deletes it with all of its files on both hosts. It first shows what\n"
    "will go, and has you type the unit's name. Backups are kept, and so are images outside of\n"
    "the unit. It is refused if another VM needs one of the files. To keep\n"
    "the VM without its mirror, see `vmtwin unprotect`.\n\n"
    "  --dry-run   show what would go, and change nothing\n"
    "  --yes       do not ask; for scripts\n\n"
    "Exit codes: 0 done, 1 refused, not confirmed or failed, 3 vmtwind does not run, 4 no such\n"
    "unit, 64 wrong usage.\n";
