/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the administrator's groups and constraints that would keep a VM off. */
#ifndef VMTWIN_CRM_CONFIG_PLAN_CIB_OBSTACLES_H
#define VMTWIN_CRM_CONFIG_PLAN_CIB_OBSTACLES_H

#include "crm-config/plan/cib/tree.h"

/*
 * Analyzes the <configuration> element and fills in cib->obstacle. config_cib_bind() must have run.
 */
void config_cib_find_obstacles(struct config_cib *cib, const xmlNode *configuration);

#endif
