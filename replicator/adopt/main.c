// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin-adopt: the commands of vmtwin that need libvirt, which would make all the others
 * slower. */
#include "adopt/adopt.h"
#include "unit/command.h"

static const struct vt_command *const commands[] = {&adopt_command, &release_command};

int main(int argc, char **argv)
{
	static const struct vt_program program = {
	    .name = "vmtwin",
	    .purpose = "Run by vmtwin adopt and vmtwin release.\n",
	    .hint = "",
	    .bad_usage = EX_BAD_USAGE,
	    .commands = commands,
	    .count = sizeof commands / sizeof commands[0],
	};
	return vt_program_run(&program, argc, argv);
}
