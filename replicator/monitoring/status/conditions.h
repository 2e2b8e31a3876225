/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Collects everything that is wrong with a VM, from its agent and from Pacemaker. Pure. */
#ifndef VMTWIN_MONITORING_STATUS_CONDITIONS_H
#define VMTWIN_MONITORING_STATUS_CONDITIONS_H

#include "cluster/pacemaker/verdict.h"
#include "monitoring/status/site.h"

/*
 * Fills unit->vm and all from Pacemaker's verdict v, which it may change, and from the hosts'
 * reports. unit->vm then points into v and all. crm is NULL if Pacemaker does not answer.
 * is_shown is that of struct status_sample.
 */
void status_judge_vm(struct status_unit *unit, const struct pacemaker_state *crm, bool is_shown,
		     struct vm_verdict *v, struct status_conditions *all);

#endif
