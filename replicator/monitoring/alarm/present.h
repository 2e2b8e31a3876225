/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Keeps the text of open alarms current, because an alarm must be true when it is read. The history
 * keeps the words with which it was raised, but a message often cannot leave before the trouble is
 * over. So each poll is compared with the open alarms, and messages and the state show the result.
 * Pure.
 */
#ifndef VMTWIN_MONITORING_ALARM_PRESENT_H
#define VMTWIN_MONITORING_ALARM_PRESENT_H

#include "monitoring/alarm/history.h"

/* The current wording of an event. The texts point into the event. */
struct alarm_words {
	const char *host, *text, *command; /* the command is "" unless it helps now */
	int64_t began;
	int64_t over;	      /* when the cause has ended; 0: it has not */
	const char *end_text; /* "" until then */
};

/* Returns the event's current wording, whose strings point into e. */
struct alarm_words alarm_words_of(const struct alarm_event *e);
/*
 * Adds the event to the JSON object `to` as alarm_event_put() does, but in its current wording and
 * with the key "over".
 */
void alarm_event_put_present(const struct alarm_event *e, struct json_object *to);

/*
 * Returns true if the cause is something that has happened, which stays true however late it is
 * read.
 */
bool alarm_is_occurrence(enum alarm_cause cause);
/*
 * Returns true if the cause's command is the advice of status, which changes as hosts come and go.
 */
bool alarm_is_advised_by_status(enum alarm_cause cause);
/*
 * Returns true if the event, as it was raised, may advise giving up a host. That can lose data if
 * the host is well again.
 */
bool alarm_may_give_up_host(const struct alarm_event *e);
/* Returns true if a message made now about the event may advise giving up a host. */
bool alarm_gives_up_host_now(const struct alarm_event *e);

/* Returns true if a message would now say that the open alarm is over, or may be. */
bool alarm_seems_over(const struct alarm_event *e);

/*
 * Resets an open alarm's validity before a poll, unless it is over. One that may advise giving up a
 * host counts as unconfirmed until the poll confirms it.
 */
void alarm_present_reset(struct alarm_event *e);
/*
 * Records that the alarm's cause holds, since began. seen has the host, text and command that the
 * alarm would get now. They become its wording if the advice differs, or the cause has returned.
 */
void alarm_present_holds(struct alarm_event *e, const struct alarm_event *seen, int64_t began);
/* Records that the alarm's cause ended at that time, with the text of its all-clear. */
void alarm_present_ends(struct alarm_event *e, int64_t ended, const char *all_clear);

#endif
