/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Predicts what Pacemaker would do by running its own scheduler (crm_simulate), so groups,
 * constraints and rules apply as they really would. Nothing is changed. One run covers all
 * resources: make one forecast for a job, not one for each VM.
 */
#ifndef VMTWIN_CLUSTER_PACEMAKER_FORECAST_H
#define VMTWIN_CLUSTER_PACEMAKER_FORECAST_H

#include "base/log.h"
#include "cluster/pacemaker/state.h"

/* The score of a copy that is up to date: SCORE_INSYNC in protocol/core/summary.c. */
#define FORECAST_SCORE "600"
#define FORECAST_ACTIONS_MAX (2 * PACEMAKER_RESOURCES_MAX)

enum forecast_verb {
	FORECAST_OTHER,
	FORECAST_START,
	FORECAST_STOP, /* and it is started nowhere */
	FORECAST_RESTART,
	FORECAST_MOVE,	  /* by a stop and a start */
	FORECAST_MIGRATE, /* by the agent's actions for a live move */
	FORECAST_FENCE,
};

struct forecast_action {
	enum forecast_verb verb;
	char word[32], reason[128];	  /* in Pacemaker's words, for people: "restart" */
	char subject[PACEMAKER_NAME_MAX]; /* a resource, an instance ("vm1-mirror:0") or a host */
	char host[PACEMAKER_NAME_MAX], to[PACEMAKER_NAME_MAX]; /* to: "" unless it changes hosts */
	bool blocked; /* the action is wanted, but cannot be done yet */
};

struct forecast {
	unsigned actions;
	struct forecast_action action[FORECAST_ACTIONS_MAX];
	/* the state afterwards; only its resources are filled in */
	struct pacemaker_state then;
};

/* A hypothetical event. Each member but the first may be NULL. The lists end with NULL. */
struct forecast_event {
	const char *host;	    /* whose copies are taken to be up to date */
	const char *failed;	    /* a host that dies */
	const char *const *arrived; /* mirrors whose VM has moved to host live */
	const char *const *promote; /* clones whose promoted instance is moved to host */
	const char *const *start;   /* resources that are moved there */
};

/*
 * Returns what Pacemaker would do with the CIB as it is; the caller frees the result. Returns NULL
 * with a message in fail if that is unknown; a safety check must then refuse.
 */
struct forecast *forecast_of(const xmlDoc *cib, struct vt_fail *fail);
/*
 * Returns what Pacemaker would do after the event e; the caller frees the result. cib is XML text,
 * and `now` the state that belongs to it. Returns NULL with a message in fail if that is unknown; a
 * safety check must then refuse.
 */
struct forecast *forecast_make(const char *cib, const struct pacemaker_state *now,
			       const struct forecast_event *e, struct vt_fail *fail);
/* Parses crm_simulate's XML into f. Returns 0, or -EBADMSG if it is not a complete forecast. */
int forecast_parse(struct forecast *f, const char *xml);

/*
 * Returns true if the forecast has an action with that verb for the subject, or for any subject if
 * that is NULL.
 */
bool forecast_has(const struct forecast *f, enum forecast_verb verb, const char *subject);
/* Returns true if, in the state `then`, the resource is active on the host and has not failed. */
bool forecast_runs_on(const struct pacemaker_state *then, const char *rsc, const char *host);

#endif
