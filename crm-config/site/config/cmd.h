/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The subcommands of vmtwin-config. */
#ifndef VMTWIN_CRM_CONFIG_SITE_CONFIG_CMD_H
#define VMTWIN_CRM_CONFIG_SITE_CONFIG_CMD_H

#include "base/command.h"
#include "crm-config/site/change/exit.h"

extern const struct vt_command cf_cmd_check, cf_cmd_generate, cf_cmd_apply, cf_cmd_remove,
    cf_cmd_import;

#endif
