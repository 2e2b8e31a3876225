// SPDX-License-Identifier: GPL-2.0-or-later
/* The main program of vmtwin-config, which creates and checks a cluster's configuration. */
#include <string.h>

#include "crm-config/site/config/cmd.h"

static const struct vt_command *const commands[] = {&config_cmd_import, &config_cmd_generate,
						    &config_cmd_apply, &config_cmd_remove,
						    &config_cmd_check};

int main(int argc, char **argv)
{
	/* vmtwin passes check on under its own name. */
	bool passed_on = argc > 0 && strcmp(argv[0], "vmtwin") == 0;
	const struct vt_program vmtwin_config = {
	    .name = passed_on ? "vmtwin" : "vmtwin-config",
	    .purpose = "Creates and checks the configuration of a cluster that mirrors virtual "
		       "machines.\n",
	    .bad_usage = EX_BAD_INPUT,
	    .commands = commands,
	    .count = sizeof commands / sizeof commands[0],
	};
	return vt_program_run(&vmtwin_config, argc, argv);
}
