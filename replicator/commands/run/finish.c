// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin finish, by which vmtwin-ready has an interrupted job go on that needs no decision. */
#include "commands/job/gate.h"
#include "commands/job/phase.h"

/* Reading it removes this host's record if the other host has ended its job. */
static enum exit_code compare_with_other_host(const struct vt_call *call)
{
	struct job job = {.cmd = call->cmd, .subject = call->unit, .unit = call->unit};
	job_begin_without_cluster(&job);
	if (job_refresh(&job))
		job_read_earlier(&job);
	return job_end(&job, EX_DONE);
}

enum exit_code finish_command(const struct vt_call *call)
{
	struct vt_unitconf conf;
	struct job_record record;
	if (vt_unitconf_load(&conf, VT_UNIT_DIR, call->unit, NULL) < 0 ||
	    !job_record_find(&record, conf.name, VT_WORD("%s/data", conf.store)))
		return EX_DONE;
	if (vt_job_has(record.job.kind, VT_JOB_OF_HOSTS) &&
	    !vt_phase_has(record.job.phase, VT_PHASE_TIES_VM))
		return compare_with_other_host(call);
	const struct vt_job_row *row = &vt_jobs[record.job.kind];
	g_autofree char *lines = g_strconcat("vmtwin\n", record.words, NULL);
	g_auto(GStrv) words = g_strsplit(lines, "\n", -1);
	/* The record may be a copy of another unit's. The gate checks all the rest. */
	if (g_strcmp0(words[1], row->command) != 0 || g_strcmp0(words[2], conf.name) != 0)
		return vt_error(EX_FAILED, "%s: its record is of another job", conf.name);
	gate_set_automatic();
	g_autofree char **argv = g_memdup2(words, (g_strv_length(words) + 1) * sizeof *words);
	return vt_command_run((int)g_strv_length(argv), argv);
}

const char finish_help[] = "vmtwin-ready runs this: finish UNIT\n";
