/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * An alarm must be true when it is read. The history keeps the words with which it was raised, but
 * a message often cannot leave before the trouble is over. So each look is compared with the open
 * alarms, and messages and the state show the result. Pure.
 */
#ifndef VMTWIN_MONITORING_ALARM_PRESENT_H
#define VMTWIN_MONITORING_ALARM_PRESENT_H

#include "monitoring/alarm/history.h"

/* What is to be said of an event now. The texts point into it. */
struct al_words {
	const char *host, *text, *command; /* the command is "" unless it helps now */
	int64_t began;
	int64_t over;	      /* when the cause has ended; 0: it has not */
	const char *end_text; /* "" until then */
};

struct al_words al_words_of(const struct al_event *e);
/* As al_event_put(), but with those words, and with the key "over". */
void al_event_put_present(const struct al_event *e, struct json_object *to);

/* The cause tells of something that has happened, which stays true however late it is read. */
bool al_is_occurrence(enum al_cause cause);
/* Its command is status's advice, which changes as hosts come and go. */
bool al_is_advised_by_status(enum al_cause cause);
/* Its words may advise to give up a host, which can lose data if that host is well again. */
bool al_may_give_up_host(const struct al_event *e);
/* The same of the words that a message would have now. */
bool al_gives_up_host_now(const struct al_event *e);

/* Returns true if a message would now say that the open alarm is over, or may be. */
bool al_seems_over(const struct al_event *e);

/* The judge calls the first for each open alarm before a look, and one of the others if the look
 * has an answer. seen has the host, the text and the command that the alarm would get now. */
void al_present_doubt(struct al_event *e);
void al_present_holds(struct al_event *e, const struct al_event *seen, int64_t began);
void al_present_ends(struct al_event *e, int64_t ended, const char *all_clear);

#endif
