/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Whether a host powers on when the mains returns. Only IPMI is asked. */
#ifndef VMTWIN_CRM_CONFIG_SITE_HOST_MAINS_H
#define VMTWIN_CRM_CONFIG_SITE_HOST_MAINS_H

#include "base/text/advice.h"
#include "crm-config/plan/model/model.h"

/* Asks that host's BMC, if setup has stored its password. Returns a warning, or NULL. */
const char *hc_mains_warning(const struct cf_power *bmc, const char *host, char out[VT_ADVICE_MAX]);

#endif
