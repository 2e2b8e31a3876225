/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a target is told next: all that is due, in one message. Pure. */
#ifndef VMTWIN_ALARM_MESSAGE_H
#define VMTWIN_ALARM_MESSAGE_H

#include "alarm/history.h"

/* Either alarms or all-clears, and the alarms first. */
struct al_message {
	uint32_t target;
	enum al_told tells;
	unsigned count;
	uint64_t id[AL_EVENTS_MAX];
};

/* False: nothing is due now. */
bool al_message_due(struct al_message *m, const struct al_history *h, uint32_t target, int64_t now);
/* Its JSON, which is also a webhook's (docs/reference/STATE.md). host[0] sends it. To be freed. */
struct json_object *al_message_json(const struct al_message *m, struct al_history *h,
				    const char *const host[2], int64_t now);
void al_message_delivered(const struct al_message *m, struct al_history *h);
/* Events of which the target has not heard all. */
unsigned al_waiting(const struct al_history *h, uint32_t target);

#endif
