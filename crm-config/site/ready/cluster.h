/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Readiness of the cluster: what was found out about it, and the verdict on that. */
#ifndef VMTWIN_CRM_CONFIG_SITE_READY_CLUSTER_H
#define VMTWIN_CRM_CONFIG_SITE_READY_CLUSTER_H

#include "base/report/ready.h"
#include "crm-config/plan/cluster/check.h"
#include "cluster/pacemaker/state.h"

struct rd_cluster {
	const char *self, *peer;
	const struct cf_facts *facts;
	const struct pacemaker_state *now;
	const struct pacemaker_state *then; /* after the peer's death; NULL: it can't be told */
	/* Votes that this host would have without the peer, and that it needs; 0: not known. */
	unsigned votes_left, quorum;
	const char *witness_trouble; /* "": they answer, or there are none */
	const char *twin_trouble;    /* why fence_vmtwin could not work here; "": it could */
	uint32_t twin_ms; /* what it would wait, by the leases in force; 0: go by the files */
};

/* Could this host go on if the peer died? The same for all units of these two hosts. Pure. */
void rd_check_survival(const struct rd_cluster *c, struct vt_ready *out);
/* Would the unit's VM have to start here then? If none would, `then` is not needed. Pure. */
bool rd_must_come(const struct rd_cluster *c, const struct vt_unitconf *u);
/* Would Pacemaker start it here? False: `then` says no, and `now` shows no cause. Pure. */
bool rd_check_place(const struct rd_cluster *c, const struct vt_unitconf *u, struct vt_ready *out);

#endif
