/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Decides from the cluster's state whether this host could take over. Does no I/O. */
#ifndef VMTWIN_CRM_CONFIG_SITE_READY_CLUSTER_H
#define VMTWIN_CRM_CONFIG_SITE_READY_CLUSTER_H

#include "base/ready/ready.h"
#include "crm-config/plan/cluster/check.h"
#include "cluster/pacemaker/state.h"

struct ready_cluster {
	const char *self, *peer;
	const struct config_facts *facts;
	const struct pacemaker_state *now;
	/* The forecast of the state after the peer's death; NULL if it is unknown. */
	const struct pacemaker_state *then;
	/* Votes that this host would have without the peer, and that it needs; 0: not known. */
	unsigned votes_left, quorum;
	const char *witness_problem; /* "": they answer, or there are none */
	const char *twin_problem;    /* why fence_vmtwin could not work here; "": it could */
	bool too_old;	  /* this host's Pacemaker has a lower feature set than the peer's */
	uint32_t twin_ms; /* what it would wait, by the leases in force; 0: go by the files */
};

/*
 * Checks whether this host could keep quorum and fence the peer if that died. Records obstacles and
 * the expected takeover time in out. The result holds for all units of these two hosts.
 */
void ready_check_survival(const struct ready_cluster *c, struct vt_ready *out);
/*
 * Returns true if the unit's VM would have to start here after the peer's death. If no VM would,
 * c->then is not needed.
 */
bool ready_would_start_here(const struct ready_cluster *c, const struct vt_unitconf *u);
/*
 * Records in out if Pacemaker would not start the unit's VM here after the peer's death. Returns
 * false only if the forecast refuses the start and the present state shows no cause.
 */
bool ready_check_place(const struct ready_cluster *c, const struct vt_unitconf *u,
		       struct vt_ready *out);

#endif
