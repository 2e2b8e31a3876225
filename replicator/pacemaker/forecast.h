/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Where Pacemaker would put the resources if something happened, by its own scheduler
 * (crm_simulate). So groups, constraints and rules count as they really would. Changes nothing.
 */
#ifndef VMTWIN_PACEMAKER_FORECAST_H
#define VMTWIN_PACEMAKER_FORECAST_H

#include "pacemaker/view.h"

#define FORECAST_SCORE "600" /* of a copy that is up to date: SCORE_INSYNC in core/view.c */

struct forecast_event {
	const char *host;    /* whose copies are taken to be up to date */
	const char *failed;  /* a host that dies; NULL: none does */
	const char *promote; /* a clone that is moved to host; NULL: none */
	const char *start;   /* the same for a resource */
};

/* now: as the cluster is. The resources afterwards, to be freed; NULL: it can't be told. */
struct pacemaker_view *forecast_make(const char *cib, const struct pacemaker_view *now,
				     const struct forecast_event *e);
bool forecast_runs_on(const struct pacemaker_view *then, const char *rsc, const char *host);

#endif
