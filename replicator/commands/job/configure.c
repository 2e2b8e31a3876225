// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/job/configure.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/files/dir.h"
#include "base/text/place.h"
#include "base/unit_paths.h"
#include "cluster/pacemaker/change.h"
#include "crm-config/site/change/apply.h"
#include "crm-config/site/change/remove.h"
#include "vm/unit/dirs.h"
#include "commands/job/phase.h"

enum exit_code draft_begin(const struct job *job, struct draft *draft, const char *unit)
{
	char dir[] = VT_DRAFT_DIR "XXXXXX", **names = NULL;
	if (!mkdtemp(dir))
		return job_fail(job, "cannot make %s: %s", dir, strerror(errno));
	snprintf(draft->dir, sizeof draft->dir, "%s", dir);
	int count = vt_unit_files(VT_UNIT_DIR, &names),
	    rc = count < 0 && count != -ENOENT ? count : 0;
	for (int i = 0; i < count && rc == 0; i++)
		if (strcmp(names[i], unit) != 0 &&
		    symlink(VT_UNIT_FILE(VT_UNIT_DIR, names[i]), VT_UNIT_FILE(dir, names[i])) < 0)
			rc = -errno;
	if (count >= 0)
		vt_unit_files_free(names, count);
	if (rc < 0)
		return job_fail(job, "cannot link the files of " VT_UNIT_DIR " into %s: %s", dir,
				strerror(-rc));
	return EX_DONE;
}

void draft_end(const struct draft *draft)
{
	struct vt_fail ignored = {};
	free(draft->plan);
	if (draft->dir[0])
		dir_remove_tree(draft->dir, &ignored);
}

static FILE *open_output_stream(struct job *job)
{
	job->output[0] = '\0';
	return fmemopen(job->output, JOB_OUTPUT_MAX - 1, "w");
}

static enum exit_code refuse(struct job *job, const struct vt_fail *fail)
{
	vt_replace_control_chars(job->output);
	fputs(job->output, stderr);
	return job_fail(job, "%s", fail->text);
}

static enum exit_code apply_units(struct job *job, struct draft *draft, const char *const units[],
				  bool stays_off)
{
	struct vt_fail fail = {};
	struct config_apply apply = {.unit_dir = draft ? draft->dir : NULL,
				     .site_conf = VT_SITE_CONF,
				     .units = units,
				     .stays_off = stays_off,
				     .dry_run = draft != NULL};
	apply.out = apply.errors = open_output_stream(job);
	if (!apply.out)
		return job_fail(job, "out of memory");
	bool done = config_apply(&apply, &fail) == EX_DONE;
	fclose(apply.out);
	job->changed |= apply.changed;
	if (draft)
		draft->plan = apply.plan;
	else
		free(apply.plan);
	if (done)
		return EX_DONE;
	if (draft && draft->quiet)
		return EX_FAILED;
	return refuse(job, &fail);
}

enum exit_code job_apply(struct job *job, struct draft *draft, const char *const units[])
{
	return apply_units(job, draft, units, false);
}

enum exit_code job_add(struct job *job, const char *unit, bool stays_off)
{
	return apply_units(job, NULL, ARGV(unit), stays_off);
}

static enum exit_code remove_unit(struct job *job, struct config_remove *removal)
{
	struct vt_fail fail = {};
	removal->unit = job->subject;
	removal->out = removal->errors = open_output_stream(job);
	if (!removal->out)
		return job_fail(job, "out of memory");
	bool done = config_remove(removal, &fail) == EX_DONE;
	fclose(removal->out);
	if (!done)
		return refuse(job, &fail);
	return EX_DONE;
}

enum exit_code job_remove(struct job *job, bool dry_run)
{
	return remove_unit(job, &(struct config_remove){.dry_run = dry_run});
}

enum exit_code job_may_return(struct job *job)
{
	struct config_remove removal = {.dry_run = true};
	if (remove_unit(job, &removal) != EX_DONE)
		return EX_FAILED;
	if (removal.foreign[0])
		return job_fail(job,
				"the cluster's group, constraint or tag %s names it, and would "
				"lose "
				"it. Take it out of that with pcs, and put it back afterwards",
				removal.foreign);
	struct draft draft = {.dir = ""};
	enum exit_code code = draft_begin(job, &draft, "");
	if (code == EX_DONE)
		code = job_apply(job, &draft, ARGV(job->subject));
	draft_end(&draft);
	return code;
}

/* Ctrl-C during the guest's shutdown may mean that this is the wrong VM. */
enum exit_code job_leave_cluster(struct job *job, enum vt_job_phase phase)
{
	static char way_back[VT_JOB_TEXT];
	const struct pacemaker_resource *vm =
	    vm_find(job->crm, job->unit, job->conf.name[0] ? job->conf.domain : job->unit);
	job->vm = vm ? *vm : (struct pacemaker_resource){.disabled = true};
	job->record.starts = job_starts_vm(job);
	if (job_phase(job, phase) != EX_DONE)
		return EX_FAILED;
	vt_message(way_back, sizeof way_back,
		   "no file was touched yet. To go on, run the command again. To keep the VM "
		   "protected, run `%s`",
		   VT_SHELL("vmtwin", "protect", job->unit));
	job->changed = true;
	job_set_interrupt_message(way_back);
	if (job->vm.node[0] && job->vm.managed && job_start_or_stop_vm(job, JOB_OFF) != EX_DONE)
		return EX_FAILED;
	return job_remove(job, false);
}

enum exit_code job_return_to_cluster(struct job *job, bool starts)
{
	struct vt_fail fail = {};
	const char *clone = VT_WORD("%s-mirror-clone", job->unit);
	job_begin_change(job);
	if (job_add(job, job->unit, !starts) != EX_DONE)
		return EX_FAILED;
	int rc = 0;
	for (int i = 0; i < 2 && rc == 0; i++)
		rc = pacemaker_clear(clone, job->conf.hosts[i], &fail);
	if (rc == 0)
		rc = pacemaker_enable(clone, true, &fail);
	if (rc == 0)
		rc = pacemaker_enable(job->unit, starts, &fail);
	return job_finish_cluster_change(job, rc, &fail);
}
