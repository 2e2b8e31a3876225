/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Selects the units that a subcommand works on. */
#ifndef VMTWIN_CRM_CONFIG_PLAN_CIB_SELECTION_H
#define VMTWIN_CRM_CONFIG_PLAN_CIB_SELECTION_H

#include "crm-config/plan/cib/build.h"

/*
 * Loads the site file (see config_site_path()) and all unit files of dir into m, since fencing
 * depends on all of them, and marks the count named units in wanted. A count of 0 selects all units
 * and the site. Returns 0, or a negative errno (-ENOENT for an unknown unit) with the reason in
 * fail.
 */
int config_select(struct config_model *m, struct config_wanted *wanted, const char *site_path,
		  const char *dir, int count, char *const *names, struct vt_fail *fail);

#endif
