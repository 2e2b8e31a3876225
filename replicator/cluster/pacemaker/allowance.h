/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Computes how much time Pacemaker allows for moving a VM, and divides it between the live move and
 * a shutdown of the guest. Does no I/O.
 */
#ifndef VMTWIN_CLUSTER_PACEMAKER_ALLOWANCE_H
#define VMTWIN_CLUSTER_PACEMAKER_ALLOWANCE_H

#include <libxml/tree.h>
#include <stdbool.h>
#include <time.h>

/* Pacemaker's time limits, in seconds. */
struct pacemaker_allowance {
	long migrate_s, stop_s; /* the timeouts of the VM's migrate_to and stop */
	long shutdown_s;	/* for all resources of a host that shuts down */
	time_t shutdown_at;	/* when the host's shutdown began; 0 if it has not */
	long others;		/* VMs that have yet to leave the host; set by the caller */
};

/*
 * The parts of migrate_to's timeout: for the live move, and for the guest's shutdown if that fails.
 */
struct pacemaker_shares {
	long live_s, stop_s;
	bool shuts_down; /* the host is shutting down, which limits both */
};

/*
 * Returns the time limits that the CIB sets for the VM resource rsc on the host `node`. Values that
 * the CIB lacks, or all if cib is NULL, are the defaults of vmtwin-config and Pacemaker.
 */
struct pacemaker_allowance pacemaker_allowance_of(xmlDoc *cib, const char *rsc, const char *node);
/*
 * Returns the seconds that a migrate_to beginning at `now` may spend on the live move, and on
 * shutting the guest down.
 */
struct pacemaker_shares pacemaker_share_out(const struct pacemaker_allowance *a, time_t now);
/* Returns for how many seconds after the start of a host's shutdown its VMs may move live. */
long pacemaker_live_in_shutdown_s(const struct pacemaker_allowance *a);

#endif
