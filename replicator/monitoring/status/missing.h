/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Explains why a VM waits while the other host is missing, and whether and when that ends by
 * itself. Pure.
 */
#ifndef VMTWIN_MONITORING_STATUS_MISSING_H
#define VMTWIN_MONITORING_STATUS_MISSING_H

#include "cluster/pacemaker/verdict.h"
#include "monitoring/status/site.h"

/*
 * Adds what vmtwind knows of the other host to the cause in Pacemaker's verdict v. Returns what the
 * VM waits for, or STATUS_WAIT_NONE. crm must not be NULL.
 */
enum status_wait status_judge_missing(struct status_unit *unit, const struct pacemaker_state *crm,
				      struct vm_verdict *v);
/*
 * Returns true if the peer has been gone for less than 30 s, which is too early to advise giving it
 * up.
 */
bool status_is_just_missed(const struct status_host *peer);

#endif
