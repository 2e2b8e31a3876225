/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The time that Pacemaker allows for moving a VM, and how it is shared out. Pure. */
#ifndef VMTWIN_CLUSTER_PACEMAKER_ALLOWANCE_H
#define VMTWIN_CLUSTER_PACEMAKER_ALLOWANCE_H

#include <libxml/tree.h>
#include <stdbool.h>
#include <time.h>

/* In seconds. */
struct pacemaker_allowance {
	long migrate_s, stop_s; /* the timeouts of the VM's migrate_to and stop */
	long shutdown_s;	/* for all resources of a host that shuts down */
	time_t shutdown_at;	/* when the host began with that; 0: it has not */
	long others;		/* VMs that have yet to leave it; the caller counts them */
};

/* Of migrate_to: for the live move, and for the guest's shutdown if that fails. */
struct pacemaker_shares {
	long live_s, stop_s;
	bool shuts_down; /* the host does, which limits both */
};

/* What the CIB does not say, or all if it is NULL, is as vmtwin-config and Pacemaker have it. */
struct pacemaker_allowance pacemaker_allowance_of(xmlDoc *cib, const char *rsc, const char *node);
/* For a migrate_to that begins now. */
struct pacemaker_shares pacemaker_share_out(const struct pacemaker_allowance *a, time_t now);
/* For so long after the start of a host's shutdown its VMs may move live. */
long pacemaker_live_in_shutdown_s(const struct pacemaker_allowance *a);

#endif
