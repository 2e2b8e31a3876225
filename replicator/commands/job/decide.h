/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the jobs decide from a look at the site. Pure. */
#ifndef VMTWIN_COMMANDS_JOB_DECIDE_H
#define VMTWIN_COMMANDS_JOB_DECIDE_H

#include "base/text/advice.h"
#include "cluster/pacemaker/state.h"
#include "monitoring/status/site.h"

struct job_trip {
	const char *to; /* one of the unit's hosts */
	bool alone;	/* the other host may be switched off afterwards */
	bool restart;	/* the VM is to be shut down anyway, so it may be paused */
	bool any_state; /* the VM need not be known to run */
};

/* May the VM go there? Constraints are judged afterwards, by one forecast for the whole job. */
bool job_may_go(const struct sv_unit *unit, const struct pacemaker_state *crm,
		const struct job_trip *trip, char why[VT_ADVICE_MAX]);
/* That host alone has the unit's primary, whatever Pacemaker believes. */
bool job_role_is_on(const struct sv_unit *unit, const char *host);
/* The VM or its mirror must be on one host with some other resource. The state has its ties. */
bool job_has_company(const struct pacemaker_state *crm, const char *vm, const char *clone);
bool job_is_in_service(const struct pacemaker_state *crm, const char *host);
/* A resource that is active there; NULL: none is. */
const char *job_still_on(const struct pacemaker_state *crm, const char *host);

enum job_goal {
	JOB_RUNS,
	JOB_OFF,
	JOB_GREEN, /* on both hosts */
	JOB_THERE, /* Pacemaker has the VM and its promoted mirror on the host */
	JOB_EMPTY, /* the host has no resources; this goal needs no unit */
};

struct job_aim {
	enum job_goal goal;
	const char *host;
	bool left; /* job_judge() has seen the VM leave for it */
};

enum job_outcome { JOB_PENDING, JOB_REACHED, JOB_MISSED };

/* unit NULL: vmtwind does not know it. */
enum job_outcome job_judge(struct job_aim *aim, const struct sv_unit *unit,
			   const struct pacemaker_state *crm);

#endif
