/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The VMs' snapshots in status. None of them changes a colour or an exit code. */
#ifndef VMTWIN_MONITORING_STATUS_SNAPSHOTS_H
#define VMTWIN_MONITORING_STATUS_SNAPSHOTS_H

#include "monitoring/status/site.h"

/* Prints a line for each snapshot of each unit. Returns their number. */
unsigned status_print_snapshots(FILE *out, const struct status_list *list);
/* Adds the keys "snapshot" and "snapshots" to a unit's object, if the unit has any. */
void status_json_snapshot(struct json_object *to, const struct status_unit *unit);
/* Returns the snapshots as a host with an up-to-date copy reports them. */
const struct vt_snapshots *status_snapshots_of(const struct status_unit *unit);

#endif
