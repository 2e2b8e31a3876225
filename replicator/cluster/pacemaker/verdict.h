/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Diagnoses from Pacemaker's state whether a unit's VM runs, and if not, why and which command
 * helps. Does no I/O.
 */
#ifndef VMTWIN_CLUSTER_PACEMAKER_VERDICT_H
#define VMTWIN_CLUSTER_PACEMAKER_VERDICT_H

#include "base/report/states.h"
#include "cluster/pacemaker/state.h"

/* What the cluster can be waiting for after the loss of a host. */
enum vm_wait { VM_WAIT_OTHER, VM_WAIT_QUORUM, VM_WAIT_FENCING, VM_WAIT_PROMOTION };

/*
 * Why a resource does not run: the cause that must be removed first, and the command that helps.
 * Each is "" if none is known.
 */
struct vm_cause {
	char text[768], command[PACEMAKER_NAME_MAX + 64];
	bool wanted; /* an operator has switched it off */
	enum vm_wait wait;
	/* If the command would start the cluster on a node, this points to it in the state. */
	const struct pacemaker_node *absent;
};

struct vm_verdict {
	enum vt_vm_state state; /* Pacemaker knows of no pause: see status/conditions.h */
	/* Why the VM is degraded; points into the state. NULL if it is not degraded. */
	const char *degraded;
	bool disabled; /* the VM is off, and its own resource is set to stay so */
	bool is_due;   /* the VM is off, and nothing is known that would keep it so */
	bool kept_off; /* the VM is off, and the cause keeps the cluster from starting it */
	/* Red if the VM should run and does not; VT_UNKNOWN if that cannot be determined. */
	enum vt_colour colour;
	/* The host that runs the VM, or where it would start; "" if there is none. */
	char host[PACEMAKER_NAME_MAX];
	/* Why the VM does not run; or, if it runs, why it could not on the other host. */
	struct vm_cause cause;
};

/*
 * Returns the unit's VM resource in v: the one named after the unit, or else after the domain.
 * Returns NULL if there is none.
 */
const struct pacemaker_resource *vm_find(const struct pacemaker_state *v, const char *unit,
					 const char *domain);
/*
 * Fills in out with the state of the unit's VM, its host, and the cause if it does not run.
 * Pointers in out point into v.
 */
void vm_judge(const struct pacemaker_state *v, const char *unit, const char *domain,
	      struct vm_verdict *out);
/*
 * Returns true, with the cause in out, if the whole cluster waits for quorum or for a fencing.
 * Otherwise returns false and leaves out unchanged.
 */
bool vm_cluster_waits(const struct pacemaker_state *v, struct vm_cause *out);
/*
 * Explains in out why Pacemaker would not start the VM on that host, after a forecast has shown
 * that. Returns true if v shows a cause, or false if out is only a guess.
 */
bool vm_host_cause(const struct pacemaker_state *v, const char *unit,
		   const struct pacemaker_resource *vm, const char *host, struct vm_cause *out);
/*
 * Returns true, with the cause in out, if the host's standby or a ban keeps the VM or its mirror
 * off that host. Otherwise returns false and leaves out unchanged.
 */
bool vm_is_barred(const struct pacemaker_state *v, const char *unit,
		  const struct pacemaker_resource *vm, const char *host, struct vm_cause *out);
/*
 * Explains in out why the unit's mirror is not started on that host. Returns true if a cause was
 * found; otherwise out says that none is known.
 */
bool vm_mirror_cause(const struct pacemaker_state *v, const char *unit, const char *host,
		     struct vm_cause *out);

#endif
