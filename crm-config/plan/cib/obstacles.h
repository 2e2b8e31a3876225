/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds groups and constraints of the administrator that would keep a VM off (struct
 * config_obstacle).
 */
#ifndef VMTWIN_CRM_CONFIG_PLAN_CIB_OBSTACLES_H
#define VMTWIN_CRM_CONFIG_PLAN_CIB_OBSTACLES_H

#include "crm-config/plan/cib/tree.h"

/*
 * Analyzes the <configuration> element and fills in cib->snag. config_cib_bind() must have run.
 * Returns false if memory runs out.
 */
bool config_cib_find_obstacles(struct config_cib *cib, const xmlNode *configuration);

#endif
