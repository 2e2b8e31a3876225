// SPDX-License-Identifier: GPL-2.0-or-later
/* The entry point of vmtwin-alert: one delivery with --fd, otherwise the command `vmtwin alert`. */
#include "monitoring/alert/alert.h"

#include <stdlib.h>
#include <string.h>

#include "base/command.h"

int main(int argc, char **argv)
{
	static const struct vt_command *const commands[] = {&alert_command};
	static const struct vt_program program = {
	    .name = "vmtwin",
	    .purpose = "Run by vmtwin-watch, and by the command of vmtwin that has this name.\n",
	    .bad_usage = EX_BAD_USAGE,
	    .commands = commands,
	    .count = 1,
	};
	if (argc == 3 && strcmp(argv[1], "--fd") == 0)
		return alert_deliver(atoi(argv[2]));
	setvbuf(stdout, NULL, _IOLBF, 0);
	return vt_program_run(&program, argc, argv);
}
