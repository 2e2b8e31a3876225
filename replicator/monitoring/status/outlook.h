/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What would become of a unit's VM if one of its hosts failed now, in one sentence. Pure. */
#ifndef VMTWIN_MONITORING_STATUS_OUTLOOK_H
#define VMTWIN_MONITORING_STATUS_OUTLOOK_H

#include "monitoring/status/site.h"

/* failing: 0 or 1, as in unit->host. A line; nothing if the hosts are not known, or one has just
 * failed. */
void co_print(FILE *out, const struct sv_unit *unit, int failing);

#endif
