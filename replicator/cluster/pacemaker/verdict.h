/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Does a unit's VM run, and if not: why, and what helps. Judged by what Pacemaker says. Pure. */
#ifndef VMTWIN_CLUSTER_PACEMAKER_VERDICT_H
#define VMTWIN_CLUSTER_PACEMAKER_VERDICT_H

#include "base/report/states.h"
#include "cluster/pacemaker/state.h"

/* The causes that the loss of a host can have. */
enum vm_wait { VM_WAIT_OTHER, VM_WAIT_QUORUM, VM_WAIT_FENCING, VM_WAIT_PROMOTION };

/* The cause that keeps a resource from running, the first that has to go, and the command that
 * helps. "": none is known. */
struct vm_cause {
	char text[768], command[PACEMAKER_NAME_MAX + 64];
	bool wanted; /* an operator has switched it off */
	enum vm_wait wait;
	/* If the command would start the cluster on a node, this points to it in the state. */
	const struct pacemaker_node *absent;
};

struct vm_verdict {
	enum vt_vm_state state; /* Pacemaker knows of no pause: see status/conditions.h */
	const char *degraded;	/* the first reason for that, in the state; NULL: it is not */
	bool kept_off;		/* it is off, and the cause keeps the cluster from starting it */
	enum vt_colour colour;	/* red: it should run, and does not; VT_UNKNOWN: can't be told */
	char host[PACEMAKER_NAME_MAX]; /* that has it, or where it would start; "": none */
	struct vm_cause cause;	       /* unless it runs; or why it could not on the other host */
};

/* The VM of a unit: its resource has the unit's name, or the domain's. NULL: there is none. */
const struct pacemaker_resource *vm_find(const struct pacemaker_state *v, const char *unit,
					 const char *domain);
void vm_judge(const struct pacemaker_state *v, const char *unit, const char *domain,
	      struct vm_verdict *out);
/* The whole cluster waits, for quorum or for a fencing. False: it does not, and out is unchanged.
 */
bool vm_cluster_waits(const struct pacemaker_state *v, struct vm_cause *out);
/* Why Pacemaker would not start the VM on that host, as a forecast has shown. False: v shows no
 * cause, and out is a guess. */
bool vm_host_cause(const struct pacemaker_state *v, const char *unit,
		   const struct pacemaker_resource *vm, const char *host, struct vm_cause *out);
/* A person keeps the VM off that host, by its standby or by a ban. False: out is unchanged. */
bool vm_is_barred(const struct pacemaker_state *v, const char *unit,
		  const struct pacemaker_resource *vm, const char *host, struct vm_cause *out);
/* Why the unit's mirror isn't started on that host. False: no reason is known, as out says. */
bool vm_mirror_cause(const struct pacemaker_state *v, const char *unit, const char *host,
		     struct vm_cause *out);

#endif
