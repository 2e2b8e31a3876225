/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the constraints that keep each VM with the promoted copy of its data. */
#ifndef VMTWIN_CRM_CONFIG_PLAN_CIB_BIND_H
#define VMTWIN_CRM_CONFIG_PLAN_CIB_BIND_H

#include "crm-config/plan/cib/tree.h"

/*
 * Fills in the fields copy, together, after and before of each VM in cib whose mirror or DRBD
 * resource is in cib too. constraints is the CIB's <constraints> element, and may be NULL.
 */
void config_cib_bind(struct config_cib *cib, const xmlNode *constraints);
/* Returns true if the primitive's own meta attributes enable allow-migrate; false for NULL. */
bool config_may_migrate(const xmlNode *primitive);

#endif
