/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The trial starts of `vmtwin-config check`. */
#ifndef VMTWIN_CRM_CONFIG_SITE_CONFIG_TRIALS_H
#define VMTWIN_CRM_CONFIG_SITE_CONFIG_TRIALS_H

#include "crm-config/plan/cluster/check.h"

/*
 * Makes a trial start for each named unit whose VM could come to this host, and adds the results.
 * They also decide the host's readiness.
 */
void config_check_by_trials(const struct config_facts *f, const char *host_conf,
			    struct findings *out);

#endif
