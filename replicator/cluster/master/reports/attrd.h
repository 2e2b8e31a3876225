/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Sends scores and attributes to Pacemaker's attribute manager, and repeats what has failed. */
#ifndef VMTWIN_CLUSTER_MASTER_REPORTS_ATTRD_H
#define VMTWIN_CLUSTER_MASTER_REPORTS_ATTRD_H

#include <qb/qbloop.h>
#include <stdbool.h>

#include "cluster/master/reports/publish.h"

struct master_unit;

struct master_attrd {
	unsigned commands; /* attrd_updater commands that are running */
	bool failing;
	qb_loop_timer_handle timer;
};

/* Schedules an update of one of the unit's attributes, if the value has changed. "" deletes it. */
void master_attrd_set(struct master_unit *unit, enum master_kind kind, const char *value);
/* Schedules the value to be sent again now. Does nothing if it has never been set. */
void master_attrd_repeat(struct master_published *p);
/* Writes the name of the value's node attribute to out, and returns out. */
const char *master_attrd_name(const struct master_published *p, char out[MASTER_ATTRIBUTE_MAX]);

#endif
