/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Decisions that jobs make from the state of the mirrors and of Pacemaker: whether a VM may move,
 * and whether a wait is over. The functions do no input or output.
 */
#ifndef VMTWIN_COMMANDS_JOB_DECIDE_H
#define VMTWIN_COMMANDS_JOB_DECIDE_H

#include "base/text/advice.h"
#include "cluster/pacemaker/state.h"
#include "monitoring/status/site.h"

/* A planned move of a VM. */
struct job_route {
	const char *to; /* the destination, one of the unit's hosts */
	bool alone;	/* the other host may be switched off afterwards */
	bool restart;	/* the VM is to be shut down anyway, so it may be paused */
	bool any_state; /* the VM need not be known to run */
};

/*
 * Returns true if the unit's VM may move to route->to, or false with the reason in `why`.
 * Pacemaker's constraints are not checked here, but afterwards by one forecast for the whole job.
 */
bool job_may_move(const struct status_unit *unit, const struct pacemaker_state *crm,
		  const struct job_route *route, char why[VT_ADVICE_MAX]);
/*
 * Returns true if the unit's mirror is primary on `host` and not on the other host, regardless of
 * Pacemaker's view.
 */
bool job_role_is_on(const struct status_unit *unit, const char *host);
/*
 * Returns true if the resource `vm`, or its mirror's `clone`, is colocated with some other
 * resource. The ties of crm must have been read (pacemaker_parse_dependencies()).
 */
bool job_is_colocated(const struct pacemaker_state *crm, const char *vm, const char *clone);
/* Returns true if Pacemaker has the unit's mirror promoted on the host. */
bool job_is_promoted(const struct pacemaker_state *crm, const char *unit, const char *host);
/* Returns true if the unit's VM is off, and the cluster is to leave it so. */
bool job_vm_stays_off(const struct status_unit *unit, const struct pacemaker_state *crm);
/* Returns true if the host is online, and is not unclean, in standby or in maintenance. */
bool job_is_in_service(const struct pacemaker_state *crm, const char *host);
/* Returns the id of a resource that is active on `host`, or NULL if there is none. */
const char *job_active_resource_on(const struct pacemaker_state *crm, const char *host);

enum job_goal {
	JOB_RUNS,
	JOB_OFF,
	JOB_GREEN,	/* on both hosts */
	JOB_VM_ON_HOST, /* Pacemaker has the VM and its promoted mirror on the host */
	JOB_HOST_EMPTY, /* the host has no resources; this goal needs no unit */
};

struct job_aim {
	enum job_goal goal;
	const char *host;
	bool stays_off; /* JOB_VM_ON_HOST is reached with the mirror alone */
	/* Set by job_evaluate_goal() once the VM has stopped, or its role is on `host`. */
	bool left;
};

enum job_outcome { JOB_PENDING, JOB_REACHED, JOB_MISSED };

/*
 * Compares the current state with the aim, and may set aim->left. Returns JOB_REACHED, JOB_MISSED
 * if the goal has failed, or else JOB_PENDING. `unit` is NULL if vmtwind does not know the unit.
 */
enum job_outcome job_evaluate_goal(struct job_aim *aim, const struct status_unit *unit,
				   const struct pacemaker_state *crm);

#endif
