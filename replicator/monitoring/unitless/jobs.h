/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Jobs that have not made their unit on this host yet, or have removed it. */
#ifndef VMTWIN_MONITORING_UNITLESS_JOBS_H
#define VMTWIN_MONITORING_UNITLESS_JOBS_H

#include "monitoring/status/site.h"

/* Enters them in the list, for one unit or for all (""). Only root can read their records. */
void unitless_find_jobs(struct status_list *list, const char *unit);

#endif
