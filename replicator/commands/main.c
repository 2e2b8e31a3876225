// SPDX-License-Identifier: GPL-2.0-or-later
/* The main function of vmtwin, the operator's command. It dispatches by commands/table.h. */
#include "commands/command.h"
#include "commands/synonyms.h"

#define COMMAND(id, ...)                                     \
	&(const struct vt_command){.function = id##_command, \
				   .help = id##_help,        \
				   COMMAND_ROW(__VA_ARGS__)},
#define ELSEWHERE(word, heading, other, text) \
	&(const struct vt_command){.program = (other), COMMAND_ROW(word, heading, "", "", text)},
static const struct vt_command *const commands[] = {
#include "commands/table.h"
};

int main(int argc, char **argv)
{
	static const struct vt_program vmtwin = {
	    .name = "vmtwin",
	    .purpose =
		"Manages units: virtual machines whose directory is mirrored between two hosts.\n",
	    .bad_usage = EX_BAD_USAGE,
	    .commands = commands,
	    .count = sizeof commands / sizeof commands[0],
	    .synonyms = command_synonyms,
	};
	return vt_program_run(&vmtwin, argc, argv);
}
