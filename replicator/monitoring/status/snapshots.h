/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The VMs' snapshots in status. None of them changes a colour or an exit code. */
#ifndef VMTWIN_MONITORING_STATUS_SNAPSHOTS_H
#define VMTWIN_MONITORING_STATUS_SNAPSHOTS_H

#include "monitoring/status/site.h"

/* Prints a line for each unit that has a snapshot. Returns their number. */
unsigned status_print_snapshots(FILE *out, const struct status_list *list);
/* Adds the key "snapshot" to a unit's object, if the unit has one. */
void status_json_snapshot(struct json_object *to, const struct status_unit *unit);
/* Returns the snapshot as a host with an up-to-date copy reports it. */
const struct vt_snapshot *status_snapshot_of(const struct status_unit *unit);

#endif
