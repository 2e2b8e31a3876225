/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Finds the resources in a CIB that belong to a unit. Both the id and the agent are checked,
 * because somebody else's resource may have such an id.
 */
#ifndef VMTWIN_CRM_CONFIG_PLAN_CIB_OWNED_H
#define VMTWIN_CRM_CONFIG_PLAN_CIB_OWNED_H

#include "base/conf/unitconf.h"
#include "crm-config/plan/cib/tree.h"

#define CONFIG_OWNED_PER_UNIT 7

/* Ids of units' resources, with a NULL behind the last one. */
struct config_owned {
	unsigned count;
	char (*text)[VT_UNIT_NAME_MAX + 32];
	const char **id;
};

/*
 * Initializes o as an empty list with room for that many units. Returns false if memory runs out.
 * Free it with config_owned_free() in either case.
 */
bool config_owned_init(struct config_owned *o, unsigned units);
/*
 * Adds the ids of the unit's resources in doc to o. Returns 0, or -EEXIST with the reason in fail
 * if a resource with one of these ids is something else, or is not where vmtwin-config puts it (it
 * is in another clone, or in a group, which only the VM may be). Unless wants_ping (require_ping)
 * is set, an administrator's own resource may have the id of the unit's ping.
 */
int config_owned_add(struct config_owned *o, const xmlDoc *doc, const char *unit, bool wants_ping,
		     struct vt_fail *fail);
/* Frees the list's memory and empties o. */
void config_owned_free(struct config_owned *o);

#endif
