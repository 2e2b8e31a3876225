/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A VM's memory, processors, disks and drives in status, and what waits for its restart. */
#ifndef VMTWIN_MONITORING_STATUS_HARDWARE_H
#define VMTWIN_MONITORING_STATUS_HARDWARE_H

#include "monitoring/status/site.h"

/* Returns the report of the host that knows best; both hosts choose the same. NULL: none knows. */
const struct vt_hardware *status_hardware_of(const struct status_unit *unit);
/* Prints a line for the memory and the processors, and one for each disk and drive. */
void status_print_hardware(FILE *out, const struct status_unit *unit);
/* Prints a line if changes of the VM wait for its restart. */
void status_print_pending(FILE *out, const struct status_unit *unit);
/* Adds the key "hardware" to a unit's JSON, if that is known. */
void status_json_hardware(struct json_object *to, const struct status_unit *unit);

#endif
