/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The subcommands of vmtwin-config. */
#ifndef VMTWIN_CRM_CONFIG_SITE_CONFIG_CMD_H
#define VMTWIN_CRM_CONFIG_SITE_CONFIG_CMD_H

#include "base/command.h"

extern const struct vt_command config_cmd_check, config_cmd_generate, config_cmd_apply,
    config_cmd_remove, config_cmd_import;

#endif
