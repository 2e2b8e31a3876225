/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Builds a CIB from the model: the fencing and the units' resources that Pacemaker needs. All
 * outputs derive from this XML tree: pcs and crm commands are generated from it, and a live cluster
 * is compared with it. The ids are those that pcs would assign.
 */
#ifndef VMTWIN_CRM_CONFIG_PLAN_CIB_BUILD_H
#define VMTWIN_CRM_CONFIG_PLAN_CIB_BUILD_H

#include "crm-config/plan/cib/tree.h"
#include "crm-config/plan/model/model.h"

/*
 * Formats of a unit's resource ids: UNIT-mirror (or UNIT-drbd), its clone, and UNIT-ping. The VM's
 * id is the unit's name.
 */
#define CONFIG_MIRROR "%s-mirror"
#define CONFIG_DRBD "%s-drbd"
#define CONFIG_CLONE "%s-clone"
#define CONFIG_PING "%s-ping"
#define CONFIG_START_AFTER "order-%s-%s-start_after" /* the constraint: first, then */
#define CONFIG_TWIN "twin"			     /* the device of fence_vmtwin */

/* Selects the parts of the configuration to build. */
struct config_wanted {
	bool site; /* fence devices, levels, properties */
	/* The units to build, indexed like config_model.unit. */
	bool unit[VT_UNITS_MAX];
	/* The units that the cluster already has. */
	bool there[VT_UNITS_MAX];
	/* The units whose VM moves only by shutdown and start. */
	bool restarts[VT_UNITS_MAX];
	/* Set migration-limit, because the cluster has no value of its own. */
	bool one_move;
	bool others; /* the cluster has more hosts than the two: units keep off them */
	/* The following fields describe the running cluster. */
	/* corosync's actual times, used if they are slower than the unit files'; NULL: unknown. */
	const struct vt_cluster_timing *timing;
	bool pauses; /* guests outlast an outage of the network: outage.h */
	bool twin;   /* fence_vmtwin is configured, whoever did it */
	/* Without site: the priority-fencing-delay that the cluster's devices need; 0: none. */
	uint32_t delay_s;
};

/*
 * Builds a complete CIB with the parts of the model that wanted selects. Returns the document,
 * which the caller frees with xmlFreeDoc(), or NULL if memory runs out.
 */
xmlDoc *config_cib_build(const struct config_model *m, const struct config_wanted *wanted);

#endif
