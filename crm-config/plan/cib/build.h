/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * From the model to a CIB: what Pacemaker needs of the hosts' fencing and of each unit. The tree is
 * the one model of all outputs: pcs and crm commands are written from it, and a live cluster is
 * compared with it. Ids are those that pcs gives.
 */
#ifndef VMTWIN_CRM_CONFIG_PLAN_CIB_BUILD_H
#define VMTWIN_CRM_CONFIG_PLAN_CIB_BUILD_H

#include "crm-config/plan/cib/tree.h"
#include "crm-config/plan/model/model.h"

/* A unit's resources: of UNIT its mirror UNIT-mirror (or UNIT-drbd), that one's clone, its VM UNIT,
 * its ping UNIT-ping. */
#define CF_MIRROR "%s-mirror"
#define CF_DRBD "%s-drbd"
#define CF_CLONE "%s-clone"
#define CF_PING "%s-ping"
#define CF_START_AFTER "order-%s-%s-start_after" /* the constraint: first, then */
#define CF_TWIN "twin"				 /* the device of fence_vmtwin */

struct cf_wanted {
	bool site;		  /* fence devices, levels, properties */
	bool unit[VT_UNITS_MAX];  /* by place in the model */
	bool there[VT_UNITS_MAX]; /* the cluster has it already */
	/* its VM moves only by a shutdown and a start, as older releases configure it */
	bool restarts[VT_UNITS_MAX];
	bool one_move; /* migration-limit is set: the cluster has none of its own */
	bool others;   /* the cluster has more hosts than the two: units keep off them */
	/* What is known of the cluster that runs. */
	/* what corosync works with, if that is slower than the unit files say; NULL: not known */
	const struct vt_cluster_timing *timing;
	bool pauses; /* guests outlast an outage of the network: outage.h */
	bool twin;   /* fence_vmtwin is configured, whoever did it */
	/* without site: the priority-fencing-delay that the cluster's own devices lack; 0: none */
	uint32_t delay_s;
};

/* A whole CIB (cib/configuration/...), to be freed by xmlFreeDoc; NULL: out of memory. */
xmlDoc *cf_cib_build(const struct cf_model *m, const struct cf_wanted *wanted);

#endif
