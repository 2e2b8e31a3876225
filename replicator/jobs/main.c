// SPDX-License-Identifier: GPL-2.0-or-later
#include <stdio.h>

#include "jobs/jobs.h"

static const struct vt_command *const commands[] = {&protect_command,	   &unprotect_command,
						    &start_command,	   &stop_command,
						    &restart_command,	   &set_command,
						    &standby_command,	   &unstandby_command,
						    &log_command,	   &add_disk_command,
						    &import_disk_command,  &shutdown_command,
						    &peer_archive_command, &on_command,
						    &live_command};

int main(int argc, char **argv)
{
	static const struct vt_program program = {
	    .name = "vmtwin",
	    .purpose = "Run by the commands of vmtwin that have these names.\n",
	    .hint = "",
	    .bad_usage = EX_BAD_USAGE,
	    .commands = commands,
	    .count = sizeof commands / sizeof commands[0],
	};
	setvbuf(stdout, NULL, _IOLBF, 0);
	return vt_program_run(&program, argc, argv);
}
