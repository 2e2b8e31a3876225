// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin follow: shows the output of a job again, and waits for its end. */
#include "commands/job/detach.h"

enum exit_code follow_command(const struct vt_call *call)
{
	const char *unit = call->unit ? call->unit : "";
	struct job job = {.cmd = call->cmd, .subject = unit[0] ? unit : "this site", .unit = unit};
	job_begin_without_cluster(&job);
	job_refresh(&job);
	return job_end(&job, job_follow(&job, unit));
}

const char follow_help[] =
    "Usage: vmtwin follow [UNIT]\n\n"
    "Shows the output of the unit's job from its beginning, on whichever host it runs, and waits\n"
    "for its end. If no job runs, it shows the last one. Without UNIT it shows a standby, or a\n"
    "backup or check of all units. Ctrl-C ends only this command.\n\n"
    "Exit codes: that of the job, or 0 if there is none; 1 it was killed, 64 wrong usage.\n";
