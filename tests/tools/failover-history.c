// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Prints the events.json of a host that has just taken over all VMs, as the real judge records it.
 * usage: failover-history VMS
 */
#include <stdlib.h>
#include <time.h>

#include "tests/unit/monitoring/alarm/play.h"

#define START_S 2 /* of each VM */

static void deliver(void)
{
}

int main(int argc, char **argv)
{
	int vms = argc == 2 ? atoi(argv[1]) : 0;
	if (vms < 1 || vms > VT_UNITS_MAX)
		return 2;
	play_begins((unsigned)vms);
	site.now = time(NULL) - 60 - (int64_t)START_S * vms;
	host1_dies();
	for (int i = 0; i < vms; i++) {
		set_vm(&list.unit[i], "running", HERE, VT_GREEN);
		pass(START_S);
	}
	struct json_object *document = vt_json_begin();
	vt_json_number(document, "format", ALARM_FORMAT);
	struct json_object *events = vt_json_array(document, "events");
	for (unsigned i = 0; i < history.count; i++)
		alarm_event_put(&history.event[i], vt_json_element(events));
	vt_json_end(document, stdout);
	return 0;
}
