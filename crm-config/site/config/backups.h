/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The part of `vmtwin-config check` that tests whether each host can make backups. */
#ifndef VMTWIN_CRM_CONFIG_SITE_CONFIG_BACKUPS_H
#define VMTWIN_CRM_CONFIG_SITE_CONFIG_BACKUPS_H

#include "crm-config/site/host/host.h"

/*
 * Has both hosts probe the backup repository, and adds the findings to out. If compares is set, it
 * also compares their backup settings. Does nothing unless run as root.
 */
void config_check_backups(const struct config_facts *f, const struct host_inventory *host,
			  bool compares, struct findings *out);

#endif
