/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the files of the judge share. */
#ifndef VMTWIN_MONITORING_ALARM_INTERNAL_H
#define VMTWIN_MONITORING_ALARM_INTERNAL_H

#include <string.h>

#include "monitoring/alarm/judge.h"

#define AL_TIME_TEXT 48

/* In tenths of the patience. */
enum al_delay { AL_AT_ONCE = 0, AL_CALM = 1, AL_QUICK = 2, AL_TAKEOVER = 6, AL_SLOW = 10 };

/* Only a no ends an event: an all-clear claims only what is known. */
enum al_answer { AL_UNKNOWN, AL_NO, AL_YES };

struct al_case {
	const struct al_site *site;
	const struct al_history *history;
	struct al_memory *memory;
	const struct sv_unit *unit; /* NULL: the question is about a host */
	int host;		    /* then this one */
	const char *mount;	    /* and about this file system of its system; NULL: no */
	char since[AL_TIME_TEXT];   /* the cause has held */
	/* of the answer: */
	enum al_delay delay;
	bool excused;	       /* planned work explains it */
	bool covered;	       /* another event says it already */
	struct al_event event; /* host, text and command; after a no, text is the all-clear */
};

static inline bool al_is(const char *word, const char *a)
{
	return strcmp(word, a) == 0;
}

static inline int64_t al_delay_s(const struct al_site *site, enum al_delay delay)
{
	return site->patience_s * delay / AL_SLOW;
}

/* causes.c */
enum al_answer al_ask(enum al_cause cause, struct al_case *c);
/* Adds to the event's text. */
void al_say(struct al_event *e, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
/* Local time with its zone; with the date unless that is today's. Returns out. */
const char *al_time_text(int64_t time, int64_t now, char out[AL_TIME_TEXT]);
bool al_planned(const struct al_site *site);
bool al_disabled(const struct al_site *site, const struct sv_unit *unit);

/* backups.c */
enum al_answer al_repository_trouble(struct al_case *c);
enum al_answer al_backup_missing(struct al_case *c);
enum al_answer al_drill_failed(struct al_case *c);

/* space.c */
enum al_answer al_space_runs_out(struct al_case *c);
/* A host has one alarm for its units' space, and one for each of its system's file systems. */
bool al_space_is_about(const struct al_event *e, const struct al_case *c);

/* disk.c */
void al_follow_disk_speed(struct al_judge *j, const struct al_site *site);
enum al_answer al_disk_is_sick(struct al_case *c);

/* alike.c. The same: apart from the unit's name and times of day. */
enum al_likeness { AL_UNLIKE, AL_OTHER_FIGURES, AL_SAME };
enum al_likeness al_alike(const struct al_event *a, const struct al_event *b, enum al_told tells);

/* trip.c */
void al_follow_fencing(struct al_judge *j, const struct al_site *site);
/* True: the VM has been started on this host, and c->event says how. */
bool al_follow_trip(const struct al_judge *j, struct al_case *c);
/* The host that had the VM is gone without having handed it over. */
bool al_trip_lost(const struct al_trip *trip);

#endif
