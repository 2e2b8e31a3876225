/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The subcommands of vmtwin. */
#ifndef VMTWIN_CTL_CMD_H
#define VMTWIN_CTL_CMD_H

#include "unit/command.h"

extern const struct vt_command ctl_setup, ctl_create, ctl_destroy, ctl_status, ctl_explain, ctl_log,
    ctl_force, ctl_discard, ctl_support, ctl_move, ctl_mode, ctl_adopt, ctl_release, ctl_seed,
    ctl_verify, ctl_force_start, ctl_protect, ctl_unprotect, ctl_start, ctl_stop, ctl_restart,
    ctl_set, ctl_standby, ctl_unstandby, ctl_check, ctl_shutdown, ctl_add_disk, ctl_import_disk,
    ctl_metrics, ctl_lost, ctl_alert, ctl_on;

#endif
