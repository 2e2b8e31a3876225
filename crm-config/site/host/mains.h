/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Checks whether a host powers on when mains power returns. Only IPMI is supported. */
#ifndef VMTWIN_CRM_CONFIG_SITE_HOST_MAINS_H
#define VMTWIN_CRM_CONFIG_SITE_HOST_MAINS_H

#include "base/text/advice.h"
#include "crm-config/plan/model/model.h"

/*
 * Asks host's BMC for its power restore policy, if setup has stored its password. If the host may
 * stay off, writes a warning to out and returns out. Returns NULL otherwise, or if the BMC does not
 * answer.
 */
const char *host_mains_warning(const struct config_power *bmc, const char *host,
			       char out[VT_ADVICE_MAX]);

#endif
