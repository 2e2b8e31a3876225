/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A VM that waits because the other host is missing: does that end by itself, and when? Pure. */
#ifndef VMTWIN_MONITORING_STATUS_MISSING_H
#define VMTWIN_MONITORING_STATUS_MISSING_H

#include "cluster/pacemaker/verdict.h"
#include "monitoring/status/site.h"

/* Adds what vmtwind knows to the cause in Pacemaker's verdict. */
enum sv_wait sv_judge_missing(const struct sv_unit *unit, const struct pacemaker_state *crm,
			      struct vm_verdict *v);
/* The outage is so young that nobody is advised to give that host up. */
bool sv_is_just_missed(const struct sv_host *peer);

#endif
