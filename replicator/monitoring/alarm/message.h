/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Chooses the next message for a target. All new events go into one message. A message that has
 * failed is not joined by later events, and takes turns with other failed ones, so it blocks
 * nothing. Pure.
 */
#ifndef VMTWIN_MONITORING_ALARM_MESSAGE_H
#define VMTWIN_MONITORING_ALARM_MESSAGE_H

#include "monitoring/alarm/history.h"

/* Bytes of a message. The subject and the text fit into a chat's message; Discord takes 2000. */
#define ALARM_SUBJECT_MAX 250
#define ALARM_TEXT_MAX 1900
#define ALARM_JSON_MAX 65536

#define ALARM_RETRY_S 5	      /* the pause after a first failure; it doubles */
#define ALARM_SETTLE_S 15     /* after the return of the network, the hosts meet within this time */
#define ALARM_FRESH_S 5	      /* how long a first attempt may take that names a host as lost */
#define ALARM_REFUSALS_MAX 15 /* with those pauses, about a day */

/* One message. It has either alarms or all-clears, and alarms are sent first. */
struct alarm_message {
	uint32_t target;
	enum alarm_notice notice;
	/* A message that has failed may get through just as the network returns, before this host
	 * knows that. So it names no host as lost, and such alarms follow after ALARM_SETTLE_S. */
	bool withholds;
	/*
	 * The message names a host as lost, and the target is not known to be reachable. An attempt
	 * that waited for the network would deliver that text just when it becomes false, so it
	 * gets only ALARM_FRESH_S.
	 */
	bool perishable;
	unsigned count;
	uint64_t id[ALARM_EVENTS_MAX];
	bool withheld[ALARM_EVENTS_MAX];    /* for each id */
	bool seemed_over[ALARM_EVENTS_MAX]; /* for each id, as it was before the delivery */
};

/* An event whose message has failed. */
struct alarm_failure {
	uint64_t id;
	enum alarm_notice notice;
	uint64_t attempt; /* the last one; the same for all events of that message */
	unsigned refusals;
	int64_t next_s;
	bool overtaken; /* the target has accepted another message since it refused this one */
};

/* What this host has tried with one target. Large. All zero at first. */
struct alarm_outbox {
	struct alarm_message message; /* the one that was due last */
	bool only_new;		      /* the other host sends all causes that it knows */
	bool way_is_open;	      /* the last attempt has delivered a message that withholds */
	uint64_t attempts;
	unsigned failures;
	struct alarm_failure failure[ALARM_EVENTS_MAX];
};

struct alarm_moment {
	int64_t now;	 /* since 1970 */
	int64_t clock_s; /* by a monotonic clock */
	bool repeats;	 /* a message that has failed may be tried again */
};

/* What becomes of a message that was not delivered. */
enum alarm_disposition {
	ALARM_REPEATED,
	ALARM_SHELVED, /* until the target accepts another one */
	ALARM_DROPPED, /* the target accepts others, so the message itself is the reason */
};

/*
 * Returns true if the message leaves out the advice of that event, which is therefore sent again.
 */
bool alarm_message_withholds(const struct alarm_message *m, uint64_t id);
/* Fills o->message with the next message for the target. Returns false if none is due now. */
bool alarm_message_select_next(struct alarm_outbox *o, const struct alarm_history *h,
			       uint32_t target, struct alarm_moment at);
/*
 * Records that o->message was delivered: marks its events in h, except those whose advice it
 * withheld, and makes failed messages due again.
 */
void alarm_message_delivered(struct alarm_outbox *o, struct alarm_history *h);
/*
 * Records that o->message was not delivered, and returns what becomes of it. Set refused if the
 * target has answered that the same request would fail again.
 */
enum alarm_disposition alarm_message_failed(struct alarm_outbox *o, struct alarm_history *h,
					    bool refused, int64_t clock_s);
/* Returns the number of events whose alarm or all-clear is due to be sent to the target. */
unsigned alarm_waiting(const struct alarm_history *h, uint32_t target);

/*
 * Returns the message as JSON, which is also what a webhook gets (docs/reference/STATE.md). host[0]
 * is the sender. The caller frees the result with json_object_put(). It is in letter.c.
 */
struct json_object *alarm_message_json(const struct alarm_message *m, struct alarm_history *h,
				       const char *const host[2], const char *cluster, int64_t now);

#endif
