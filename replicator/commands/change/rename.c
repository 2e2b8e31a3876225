// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vmtwin rename. The unit leaves the cluster, and returns under its new name. Its directory, store
 * and port stay, so nothing is copied and no path changes. Each host's part is in rename_here.c.
 */
#include "base/conf/unit_names.h"
#include "base/conf/unitfile.h"
#include "base/ready/running.h"
#include "base/unit_paths.h"
#include "cluster/pacemaker/change.h"
#include "commands/job/configure.h"
#include "commands/job/gate.h"
#include "commands/job/needs.h"
#include "commands/job/phase.h"

struct renaming {
	struct job job;	  /* its unit has the old name, and its record the new one */
	const char *name; /* of the VM from now on */
};

static enum exit_code ask_host(struct renaming *r, const char *host, const char *step)
{
	struct job *job = &r->job;
	bool changed = job->changed;
	enum exit_code code =
	    job_relay(job, host,
		      ARGV("rename-here", "--", step, job->unit, job->record.new_unit, r->name));
	job->changed = changed;
	return code;
}

static enum exit_code ask_each_host(struct renaming *r, const char *step)
{
	struct job *job = &r->job;
	const char *peer = job_other_node(job);
	if (job_is_online(job, peer) && ask_host(r, peer, step) != EX_DONE)
		return EX_FAILED;
	return ask_host(r, job->self, step);
}

/* ---- before ---------------------------------------------------------------------------------- */

static enum exit_code choose_unit(struct renaming *r)
{
	struct job *job = &r->job;
	char taken[VT_UNIT_NAME_MAX + 1];
	g_strlcpy(taken, r->name, sizeof taken);
	vt_units_named(VT_UNIT_DIR, taken, sizeof taken);
	if (taken[0] && strcmp(taken, job->unit) != 0)
		return job_fail(job, "the unit %s, or its VM, has that name", taken);
	struct vt_unit_name unit = vt_unit_name_for(VT_UNIT_DIR, r->name, NULL, NULL);
	bool differs_in_case = g_ascii_strcasecmp(r->name, job->unit) == 0;
	g_strlcpy(job->record.new_unit, differs_in_case ? job->unit : unit.text,
		  sizeof job->record.new_unit);
	return EX_DONE;
}

static enum exit_code check(struct renaming *r)
{
	struct job *job = &r->job;
	if (job->conf.drbd)
		return job_fail(job, "it is on DRBD, where this is not possible");
	if (!job->primary[0])
		return job_fail(job, "no host can write its files now; see `%s`",
				VT_SHELL("vmtwin", "status", job->unit));
	if (choose_unit(r) != EX_DONE || job_may_return(job) != EX_DONE)
		return EX_FAILED;
	return ask_each_host(r, "check");
}

/* ---- the steps ------------------------------------------------------------------------------- */

static bool is_in_cluster(const struct job *job)
{
	return job_has_mirror(job, job->unit, &(bool){false});
}

static enum exit_code stop(struct job *job)
{
	if (job_phase(job, VT_RENAME_STOPPING) != EX_DONE)
		return EX_FAILED;
	return job_start_or_stop_vm(job, JOB_OFF);
}

static enum exit_code rename_vm(struct renaming *r)
{
	struct job *job = &r->job;
	if (job_resumed_phase(job) < VT_RENAME_VM &&
	    job_enter_with_vm_off(job, VT_RENAME_VM) != EX_DONE)
		return EX_FAILED;
	job_begin_change(job);
	job_find_primary(job);
	if (!job->primary[0])
		return job_fail(job, "no host can write its files now; see `%s`",
				VT_SHELL("vmtwin", "status", job->unit));
	return ask_host(r, job->primary, "vm");
}

static enum exit_code rename_unit(struct renaming *r)
{
	struct job *job = &r->job;
	if (job_phase(job, VT_RENAME_UNIT) != EX_DONE ||
	    (is_in_cluster(job) && job_remove(job, false) != EX_DONE))
		return EX_FAILED;
	return ask_each_host(r, "unit");
}

/* A host that has missed the renaming has failed to start the mirror. */
static enum exit_code return_to_cluster(struct job *job)
{
	const char *unit = job->record.new_unit;
	bool was_there = job_has_mirror(job, unit, &(bool){false}) && job_resumed_phase(job);
	g_auto(GStrv) followers = needs_followers(unit);
	job->record.starts &= !vt_job_has_seen_stop(job->unit);
	if (job_phase(job, VT_RENAME_RETURNING) != EX_DONE ||
	    job_add(job, unit, !job->record.starts) != EX_DONE)
		return EX_FAILED;
	if (was_there)
		pacemaker_cleanup(VT_WORD("%s-mirror", unit), NULL);
	if (followers[0])
		return job_apply(job, NULL, (const char *const *)followers);
	return EX_DONE;
}

static enum exit_code report(struct renaming *r)
{
	struct job *job = &r->job;
	const char *unit = job->record.new_unit, *peer = job_other_node(job);
	if (strcmp(unit, r->name) == 0)
		job_print(job, "is called %s now. Its files stay where they are", unit);
	else
		job_print(job, "is called %s now, and its unit %s. Its files stay where they are",
			  r->name, unit);
	if (!job_is_online(job, peer)) {
		job_print(job, "when %s returns, run this command there too", peer);
		return EX_DONE;
	}
	job->subject = job->unit = unit; /* so the job's end stands in the new log */
	job_set_interrupt_message("it is renamed, and the cluster goes on starting it");
	if (job_is_in_service(job->crm, peer) && job_is_in_service(job->crm, job->self))
		return job_wait(job, unit, JOB_GREEN);
	if (job->record.starts)
		return job_wait(job, unit, JOB_RUNS);
	return EX_DONE;
}

static enum exit_code rename_all(void *ctx)
{
	struct renaming *r = ctx;
	struct job *job = &r->job;
	enum vt_job_phase phase = job_resumed_phase(job);
	if (phase < VT_RENAME_VM) {
		enum exit_code code = job_find_own_vm(job);
		if (code != EX_DONE)
			return code;
		if (strcmp(job->conf.domain, r->name) == 0) {
			job_print(job, "its VM is called %s already", r->name);
			return EX_DONE;
		}
		job->record.starts = job_starts_vm(job);
		if (check(r) != EX_DONE || stop(job) != EX_DONE)
			return EX_FAILED;
	} else {
		job->record.starts = job->earlier.starts;
		memcpy(job->record.new_unit, job->earlier.new_unit, sizeof job->record.new_unit);
	}
	if ((phase < VT_RENAME_UNIT && is_in_cluster(job) && rename_vm(r) != EX_DONE) ||
	    (phase < VT_RENAME_RETURNING && rename_unit(r) != EX_DONE) ||
	    return_to_cluster(job) != EX_DONE)
		return EX_FAILED;
	job_end_record(job, EX_DONE);
	job->changed = false;
	return report(r);
}

/* The name must survive in the unit's file, and be one that libvirt and a terminal accept. */
static enum exit_code check_name(const char *name)
{
	char file[VT_CONF_FILE_MAX] = "directory = /vm\nhosts = a b\n";
	struct vt_unitconf conf;
	struct vt_fail fail = {};
	if (vt_running_is_copy(name))
		return vt_error(EX_BAD_USAGE,
				"the new name must not begin with " VT_TRIAL_PREFIX
				" or " VT_DRILL_PREFIX ", because vmtwin ends such VMs");
	if (g_regex_match_simple("^[\\pL\\pN]([\\pL\\pN ._+@()-]*[\\pL\\pN)])?\\z", name, 0, 0) &&
	    vt_unitfile_put(file, "domain", name, &fail) == 0 &&
	    vt_unitconf_parse(&conf, "vm", file, "", &fail) == 0 && strcmp(conf.domain, name) == 0)
		return EX_DONE;
	return vt_error(EX_BAD_USAGE,
			"the new name must have at most 127 bytes: letters and digits, and between "
			"them blanks or . _ + @ ( ) -");
}

enum exit_code rename_command(const struct vt_call *call)
{
	struct renaming r = {.name = call->argument[1]};
	if (!g_utf8_validate(r.name, -1, NULL))
		return vt_error(EX_BAD_USAGE, "the new name is not UTF-8");
	if (check_name(r.name) != EX_DONE)
		return EX_BAD_USAGE;
	return gate_run(&r.job, call,
			&(struct job_plan){VT_JOB_RENAME, .steps = rename_all, .ctx = &r});
}

const char rename_help[] =
    "Usage: vmtwin rename UNIT NAME\n\n"
    "Gives the VM and its unit another name. A VM that runs is shut down for that, and started\n"
    "again. It keeps its settings, snapshots and backups, and its files stay where they are.\n"
    "Other units and the settings of backups get the new name too.\n\n"
    "Exit codes: 0 done, 1 refused or failed, 3 vmtwind does not run, 4 no such unit, 64\n"
    "wrong usage.\n";
