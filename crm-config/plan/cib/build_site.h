/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Builds the site-wide part of a CIB for build.c: fence devices, levels and properties. */
#ifndef VMTWIN_CRM_CONFIG_PLAN_CIB_BUILD_SITE_H
#define VMTWIN_CRM_CONFIG_PLAN_CIB_BUILD_SITE_H

#include "crm-config/plan/cib/build.h"

/*
 * Adds the site's cluster properties, fence devices, their location constraints and their fencing
 * levels to the four given sections of a CIB.
 */
void config_build_site(xmlNode *config, xmlNode *resources, xmlNode *constraints, xmlNode *topology,
		       const struct config_model *m, const struct config_wanted *wanted);
/*
 * Returns how long fence_vmtwin waits, in milliseconds. It is computed from the times in the unit
 * files, or from corosync's actual times (wanted->timing) if those give a longer wait.
 */
uint32_t config_twin_ms(const struct config_model *m, const struct config_wanted *wanted);
/* Returns, in seconds, the smallest multiple of 10 s that is greater than ms. */
uint32_t config_step_s(uint32_t ms);

#endif
