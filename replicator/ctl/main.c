// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin, the operator's command. */
#include "ctl/cmd.h"

static const struct vt_command *const commands[] =
    {&ctl_setup,     &ctl_protect,  &ctl_status,    &ctl_explain,     &ctl_log,	   &ctl_check,
     &ctl_start,     &ctl_stop,	    &ctl_restart,   &ctl_move,	      &ctl_set,	   &ctl_standby,
     &ctl_unstandby, &ctl_shutdown, &ctl_add_disk,  &ctl_import_disk, &ctl_verify, &ctl_alert,
     &ctl_metrics,   &ctl_on,	    &ctl_unprotect, &ctl_lost,	      &ctl_force,  &ctl_force_start,
     &ctl_discard,   &ctl_support,  &ctl_seed,	    &ctl_mode,	      &ctl_adopt,  &ctl_create,
     &ctl_release,   &ctl_destroy};

int main(int argc, char **argv)
{
	static const struct vt_program vmtwin = {
	    .name = "vmtwin",
	    .purpose =
		"Manages units: virtual machines whose directory is mirrored between two hosts.\n",
	    .hint = "",
	    .bad_usage = EX_BAD_USAGE,
	    .commands = commands,
	    .count = sizeof commands / sizeof commands[0],
	};
	return vt_program_run(&vmtwin, argc, argv);
}
