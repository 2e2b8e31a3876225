// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin finish, by which vmtwin-ready has an interrupted job go on that needs no decision. */
#include "commands/job/gate.h"

enum exit_code finish_command(const struct vt_call *call)
{
	struct vt_unitconf conf;
	struct job_record record;
	if (vt_unitconf_load(&conf, VT_UNIT_DIR, call->unit, NULL) < 0 ||
	    !job_record_find(&record, conf.name, VT_WORD("%s/data", conf.store)))
		return EX_DONE;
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
