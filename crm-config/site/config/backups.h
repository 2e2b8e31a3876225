/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef VMTWIN_CRM_CONFIG_SITE_CONFIG_BACKUPS_H
#define VMTWIN_CRM_CONFIG_SITE_CONFIG_BACKUPS_H

#include "crm-config/site/host/host.h"

/* Has both hosts try the repository. compares: also whether they have the same settings. */
void cf_check_backups(const struct cf_facts *f, const struct hc_host *host, bool compares,
		      struct cf_findings *out);

#endif
