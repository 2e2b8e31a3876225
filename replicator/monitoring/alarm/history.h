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

#define AL_FORMAT 1
#define AL_RECENT 200	   /* events that are kept although nothing depends on them */
#define AL_EVENTS_MAX 1500 /* then the oldest that has ended is dropped in any case */
#define AL_MARKS_MAX 16
#define AL_EVENT_TEXT 960
#define AL_EVENT_COMMAND 768

enum al_cause {
	AL_FAILOVER,
	AL_DOWN,
	AL_PAUSED,
	AL_INTERRUPTED,
	AL_FORK,
	AL_DIFFERENCES,
	AL_STALL,
	AL_ONE_COPY,
	AL_NOT_READY,
	AL_BACKUP,
	AL_DRILL,
	AL_FENCING,
	AL_REPOSITORY,
	AL_UPDATE,
	AL_NETWORK,
	AL_FENCE_DEVICE,
	AL_SPACE,
	AL_DISK,
	AL_AWAY,
	AL_ALARMS, /* what follows is only recorded */
	AL_MOVE = AL_ALARMS,
	AL_RESTART,
	AL_VERIFIED,
	AL_RESTORED,
	AL_CAUSES
};

/*
 * The version of the list of causes; 1 is release 0.2.0, and 2 is 0.3.0. A release drops the events
 * of causes from later editions, so it neither judges, sends nor counts them.
 */
#define AL_EDITION 7

struct al_cause_names {
	const char *key, *headline;
	unsigned edition; /* the edition that has added this cause */
};
extern const struct al_cause_names al_cause[AL_CAUSES];

/* The steps of a failover, in their usual order. */
enum al_step { AL_SILENT, AL_LEFT, AL_FAILED, AL_FENCED, AL_PROMOTED, AL_RUNNING, AL_STEPS };

/* What a target has been sent of an event: nothing, the alarm, or the all-clear too. */
enum al_notice { AL_NOTICE_NONE, AL_NOTICE_ALARM, AL_NOTICE_ALL_CLEAR };

struct al_mark {
	uint32_t target;
	enum al_notice told;
};

/* How the text of an open alarm compares with this host's last poll. */
enum al_validity {
	AL_AS_RAISED,
	AL_UNCONFIRMED, /* the poll does not show whether a host is still to be given up */
	AL_REWORDED,	/* the cause has begun anew, or another command helps now */
	AL_OVER,	/* the cause has ended, and the all-clear waits in case it returns */
};

/* What this host sees of an open alarm now (present.h). It is neither stored nor shared. */
struct al_present {
	enum al_validity validity;
	bool returned;		   /* the cause has ended and begun again */
	unsigned notified_targets; /* how many targets had the alarm at the last poll */
	bool sent_reworded;   /* one of them has got it in other words than it was raised with */
	bool sent_as_over;    /* ... in words which say that it is over, or may be */
	int64_t began, ended; /* the last beginning, and the first end since then */
	char host[VT_HOST_NAME_MAX + 1];
	char text[AL_EVENT_TEXT]; /* the alarm while it is reworded, the all-clear after its end */
	char command[AL_EVENT_COMMAND];
};

/* Times are seconds since 1970; 0: that has not happened. */
struct al_event {
	uint64_t id;
	enum al_cause cause;
	char unit[VT_UNIT_NAME_MAX + 1]; /* "": it is about a host, or both */
	char host[VT_HOST_NAME_MAX + 1]; /* where the trouble is */
	int64_t began, raised, ended;
	int64_t step[AL_STEPS];
	char text[AL_EVENT_TEXT], command[AL_EVENT_COMMAND], end_text[400];
	unsigned marks;
	struct al_mark mark[AL_MARKS_MAX]; /* sorted by target */
	bool shared;			   /* the other host has been sent it as it is */
	struct al_present present;
};

/* The events, oldest first. This struct is large. */
struct al_history {
	unsigned count;
	bool changed; /* since it was stored */
	struct al_event event[AL_EVENTS_MAX];
};

/*
 * Adds a copy of e to the history. If an event with its id exists, only e's end and marks are
 * merged into that. Pointers to the history's events are invalid afterwards.
 */
void al_merge(struct al_history *h, const struct al_event *e);
/*
 * Ends the event at the time now, with text as its all-clear, unless it ended no later than that.
 */
void al_end(struct al_history *h, struct al_event *e, int64_t now, const char *text);
/*
 * Records what the target has been sent of the event; AL_NOTICE_NONE only makes it a recipient. A
 * mark never moves back. Of more than AL_MARKS_MAX targets, those with the lowest ids are kept.
 */
void al_mark(struct al_history *h, struct al_event *e, uint32_t target, enum al_notice notice);
/* Returns the event's mark for the target, or NULL if the event is not for that target. */
const struct al_mark *al_mark_of(const struct al_event *e, uint32_t target);
/*
 * Drops events other than the newest AL_RECENT. It keeps those that are open or still to be sent,
 * and each unit's last failover, interruption and comparisons.
 */
void al_trim(struct al_history *h);

/* Returns the event with that id, or NULL. */
struct al_event *al_find(struct al_history *h, uint64_t id);
/* Returns the newest event with that cause, unit and host, or NULL. host NULL matches any host. */
const struct al_event *al_last(const struct al_history *h, enum al_cause cause, const char *unit,
			       const char *host);
/*
 * Returns a hash of the events whose causes that edition knows. It is equal on both hosts if these
 * events are.
 */
uint64_t al_digest(const struct al_history *h, unsigned edition);
/* Returns true if the cause concerns the whole site, rather than one unit or one host. */
bool al_is_of_site(enum al_cause cause);

/* Adds the event's fields to the JSON object `to`, as docs/reference/STATE.md describes them. */
void al_event_put(const struct al_event *e, struct json_object *to);
/* Merges a JSON array of events into the history. Events that are not understood are ignored. */
void al_events_take(struct al_history *h, const struct json_object *array);

#endif
