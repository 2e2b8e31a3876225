/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Where Pacemaker would put the resources if something happened, by its own scheduler
 * (crm_simulate). So groups, constraints and rules count as they really would. Changes nothing.
 */
#ifndef VMTWIN_CTL_FORECAST_H
#define VMTWIN_CTL_FORECAST_H

#include "ctl/pacemaker.h"

#define FC_SCORE "600" /* of a copy that is up to date: SCORE_INSYNC in core/view.c */

struct fc_event {
	const char *host;    /* whose copies are taken to be up to date */
	const char *failed;  /* a host that dies; NULL: none does */
	const char *promote; /* a clone that is moved to host; NULL: none */
	const char *start;   /* the same for a resource */
};

/* now: as the cluster is. The resources afterwards, to be freed; NULL: it can't be told. */
struct pm_view *fc_forecast(const char *cib, const struct pm_view *now, const struct fc_event *e);
bool fc_runs_on(const struct pm_view *then, const char *rsc, const char *host);

#endif
