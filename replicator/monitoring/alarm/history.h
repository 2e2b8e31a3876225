/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The history of events, and which targets have been notified of each. Both hosts keep it, and
 * merge what the other one has. An event only moves forward (it ends, a target is notified), so
 * they arrive at the same history in whichever order they receive the changes. Pure.
 */
#ifndef VMTWIN_MONITORING_ALARM_HISTORY_H
#define VMTWIN_MONITORING_ALARM_HISTORY_H

#include <stdbool.h>
#include <stdint.h>

#include "base/text/json.h"
#include "base/conf/unitconf.h"

#define ALARM_FORMAT 1
#define ALARM_RECENT 200      /* events that are kept although nothing depends on them */
#define ALARM_EVENTS_MAX 1500 /* then the oldest that has ended is dropped in any case */
#define ALARM_MARKS_MAX 16
#define ALARM_EVENT_TEXT 960
#define ALARM_EVENT_COMMAND 768

enum alarm_cause {
	ALARM_FAILOVER,
	ALARM_DOWN,
	ALARM_PAUSED,
	ALARM_INTERRUPTED,
	ALARM_FORK,
	ALARM_DIFFERENCES,
	ALARM_STALL,
	ALARM_ONE_COPY,
	ALARM_NOT_READY,
	ALARM_BACKUP,
	ALARM_DRILL,
	ALARM_DOUBT,
	ALARM_DIRTY,
	ALARM_JOB,
	ALARM_FENCING,
	ALARM_REPOSITORY,
	ALARM_UPDATE,
	ALARM_NETWORK,
	ALARM_FENCE_DEVICE,
	ALARM_SETTINGS,
	ALARM_SPACE,
	ALARM_DISK,
	ALARM_AWAY,
	ALARM_ALARMS, /* what follows is only recorded */
	ALARM_MOVE = ALARM_ALARMS,
	ALARM_RESTART,
	ALARM_VERIFIED,
	ALARM_RESTORED,
	ALARM_JOB_ENDED,
	ALARM_CAUSES
};

/* The versions of the list of causes in this release, and in the previous one. */
#define ALARM_EDITION 8
#define ALARM_PREVIOUS_EDITION 7

struct alarm_cause_names {
	const char *key, *headline;
};
extern const struct alarm_cause_names alarm_cause[ALARM_CAUSES];

/* The steps of a failover, in their usual order. */
enum alarm_step {
	ALARM_SILENT,
	ALARM_LEFT,
	ALARM_FAILED,
	ALARM_FENCED,
	ALARM_PROMOTED,
	ALARM_RUNNING,
	ALARM_STEPS
};

/* What a target has been sent of an event: nothing, the alarm, or the all-clear too. */
enum alarm_notice { ALARM_NOTICE_NONE, ALARM_NOTICE_ALARM, ALARM_NOTICE_ALL_CLEAR };

struct alarm_mark {
	uint32_t target;
	enum alarm_notice told;
};

/* How the text of an open alarm compares with this host's last poll. */
enum alarm_validity {
	ALARM_AS_RAISED,
	ALARM_UNCONFIRMED, /* the poll does not show whether a host is still to be given up */
	ALARM_REWORDED,	   /* the cause has returned, or another command helps now */
	ALARM_OVER,	   /* the cause has ended, and the all-clear waits in case it returns */
};

/* What this host sees of an open alarm now (present.h). It is neither stored nor shared. */
struct alarm_present {
	enum alarm_validity validity;
	bool returned;		   /* the cause has ended and begun again */
	unsigned notified_targets; /* how many targets had the alarm at the last poll */
	bool sent_reworded;	   /* a target has received a reworded text */
	bool sent_as_over;	   /* a target has read that it is over, or may be */
	int64_t began, ended;	   /* the last beginning, and the first end since then */
	char host[VT_HOST_NAME_MAX + 1];
	/* The alarm's text while it is reworded, and the all-clear after its end. */
	char text[ALARM_EVENT_TEXT];
	char command[ALARM_EVENT_COMMAND];
};

/* Times are seconds since 1970; 0: that has not happened. */
struct alarm_event {
	uint64_t id;
	enum alarm_cause cause;
	char unit[VT_UNIT_NAME_MAX + 1]; /* "": it is about a host, or both */
	char host[VT_HOST_NAME_MAX + 1]; /* where the trouble is */
	int64_t began, raised, ended;
	int64_t step[ALARM_STEPS];
	char text[ALARM_EVENT_TEXT], command[ALARM_EVENT_COMMAND], end_text[400];
	unsigned marks;
	struct alarm_mark mark[ALARM_MARKS_MAX]; /* sorted by target */
	bool shared;				 /* this version was sent to the other host */
	struct alarm_present present;
};

/* The events, oldest first. This struct is large. */
struct alarm_history {
	unsigned count;
	bool changed; /* since it was stored */
	struct alarm_event event[ALARM_EVENTS_MAX];
};

/*
 * Adds a copy of e to the history. If an event with its id exists, only e's end and marks are
 * merged into that. Pointers to the history's events are invalid afterwards.
 */
void alarm_merge(struct alarm_history *h, const struct alarm_event *e);
/*
 * Ends the event at the time now, with text as its all-clear, unless it ended no later than that.
 */
void alarm_end(struct alarm_history *h, struct alarm_event *e, int64_t now, const char *text);
/*
 * Records what the target has been sent of the event; ALARM_NOTICE_NONE only makes it a recipient.
 * A mark never moves back. Of more than ALARM_MARKS_MAX targets, those with the lowest ids are
 * kept.
 */
void alarm_mark(struct alarm_history *h, struct alarm_event *e, uint32_t target,
		enum alarm_notice notice);
/* Returns the event's mark for the target, or NULL if the event is not for that target. */
const struct alarm_mark *alarm_mark_of(const struct alarm_event *e, uint32_t target);
/*
 * Drops events other than the newest ALARM_RECENT. It keeps those that are open or still to be
 * sent, and each unit's last failover, interruption and comparisons.
 */
void alarm_trim(struct alarm_history *h);

/* Returns the event with that id, or NULL. */
struct alarm_event *alarm_find(struct alarm_history *h, uint64_t id);
/* Returns the newest event with that cause, unit and host, or NULL. host NULL matches any host. */
const struct alarm_event *alarm_last(const struct alarm_history *h, enum alarm_cause cause,
				     const char *unit, const char *host);
/*
 * Returns true if the previous release lacks the cause. That release drops such events, so it
 * neither judges, sends nor counts them.
 */
bool alarm_is_new(enum alarm_cause cause);
/* Returns a hash of the events. It is equal on both hosts if these events are. */
uint64_t alarm_digest(const struct alarm_history *h, bool without_new);
/* Returns true if the cause concerns the whole site, rather than one unit or one host. */
bool alarm_is_of_site(enum alarm_cause cause);

/* Adds the event's fields to the JSON object `to`, as docs/reference/STATE.md describes them. */
void alarm_event_put(const struct alarm_event *e, struct json_object *to);
/* Merges a JSON array of events into the history. Events that are not understood are ignored. */
void alarm_events_take(struct alarm_history *h, const struct json_object *array);

#endif
