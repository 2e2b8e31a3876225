/* SPDX-License-Identifier: GPL-2.0-or-later */
/* For build.c: what belongs to no unit. Fence devices, their order, and the cluster's properties.
 */
#ifndef VMTWIN_CRM_CONFIG_PLAN_CIB_BUILD_SITE_H
#define VMTWIN_CRM_CONFIG_PLAN_CIB_BUILD_SITE_H

#include "crm-config/plan/cib/build.h"

void cf_build_site(xmlNode *config, xmlNode *resources, xmlNode *constraints, xmlNode *topology,
		   const struct cf_model *m, const struct cf_wanted *wanted);
/* What fence_vmtwin waits for: by the unit files' times, or by those that corosync has, if these
 * are longer. */
uint32_t cf_twin_ms(const struct cf_model *m, const struct cf_wanted *wanted);
/* The next round timeout above that time. */
uint32_t cf_step_s(uint32_t ms);

#endif
