/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What would become of a unit's VM if one of its hosts failed now, in one sentence. Pure. */
#ifndef VMTWIN_MONITORING_STATUS_OUTLOOK_H
#define VMTWIN_MONITORING_STATUS_OUTLOOK_H

#include "monitoring/status/site.h"

/*
 * Prints a line that says what would happen to the VM if unit->host[failing] failed now. Prints
 * nothing if the hosts' names are unknown, that host is already gone, or the VM waits for a missing
 * host.
 */
void status_print_failure_outlook(FILE *out, const struct status_unit *unit, int failing);

#endif
