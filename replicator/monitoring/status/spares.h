/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Spare parts of the site that have failed, while all VMs would still survive the loss of a host.
 * They change no colour. Status, alarms, metrics and the console all take them from here.
 */
#ifndef VMTWIN_MONITORING_STATUS_SPARES_H
#define VMTWIN_MONITORING_STATUS_SPARES_H

#include "monitoring/status/site.h"

enum status_part { STATUS_NETWORK, STATUS_FENCE_DEVICE, STATUS_PARTS };

/* The names in JSON and metrics. NULL ends the list. */
extern const char *const status_part_names[STATUS_PARTS + 1];

struct status_spare {
	bool known;	     /* both hosts have judged it, so no text means that it works */
	const char *host;    /* that has found the fault */
	const char *command; /* shows more on that host */
	char text[640];	     /* "": it has not failed */
};

/* Returns the state of that kind of spare part. Its text is "" if no fault is known. */
struct status_spare status_spare_of(const struct status_list *list, enum status_part part);
/* Returns true if any spare part has failed. */
bool status_lacks_spare(const struct status_list *list);
/* Prints a line for each kind of spare part that has failed. */
void status_print_spares(FILE *out, const struct status_list *list);
/* Adds the key "failed_spares", if any has failed. */
void status_json_spares(struct json_object *document, const struct status_list *list);

#endif
