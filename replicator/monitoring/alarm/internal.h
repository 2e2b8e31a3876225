/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Private declarations of the judge (judge.h), which turns polls of the site into events. */
#ifndef VMTWIN_MONITORING_ALARM_INTERNAL_H
#define VMTWIN_MONITORING_ALARM_INTERNAL_H

#include <string.h>

#include "monitoring/alarm/judge.h"

#define AL_TIME_TEXT 48

/* How long a cause must hold before its alarm is raised, in tenths of the site's patience_s. */
enum al_delay { AL_AT_ONCE = 0, AL_QUIET_PERIOD = 1, AL_QUICK = 2, AL_TAKEOVER = 6, AL_SLOW = 10 };

/* Whether a cause holds. Only AL_NO ends an event, since an all-clear claims only what is known. */
enum al_answer { AL_UNKNOWN, AL_NO, AL_YES };

/* The question whether one cause holds for one unit or host, and the details of the answer. */
struct al_case {
	const struct al_site *site;
	const struct al_history *history;
	struct al_memory *memory;
	const struct sv_unit *unit; /* NULL: the question is about a host */
	int host;		    /* that host's index, 0 or 1 */
	const char *mount;	    /* that host's file system in question, or NULL */
	char since[AL_TIME_TEXT];   /* since when the cause has held */
	/* The answer fills the rest. */
	enum al_delay delay;
	bool excused;	       /* planned work explains it */
	bool covered;	       /* another event says it already */
	struct al_event event; /* host, text and command; after a no, text is the all-clear */
};

/* Returns true if the two strings are equal. */
static inline bool al_text_equals(const char *word, const char *a)
{
	return strcmp(word, a) == 0;
}

/* Returns the delay in seconds. */
static inline int64_t al_delay_s(const struct al_site *site, enum al_delay delay)
{
	return site->patience_s * delay / AL_SLOW;
}

/*
 * Returns whether the alarm's cause holds now (AL_YES, AL_NO or AL_UNKNOWN), and fills the answer's
 * fields in c. It is in causes.c, and calls the other functions here that return an al_answer.
 */
enum al_answer al_evaluate_cause(enum al_cause cause, struct al_case *c);
/* Appends formatted text to the event's text. */
void al_append_text(struct al_event *e, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
/*
 * Writes time to out as local time with its zone, and with the date unless that is the date of now.
 * Returns out.
 */
const char *al_time_text(int64_t time, int64_t now, char out[AL_TIME_TEXT]);
/* Returns true during planned work: a host is in standby, or the cluster is in maintenance. */
bool al_planned(const struct al_site *site);
/* Returns true if Pacemaker is configured to keep the unit's VM stopped. */
bool al_disabled(const struct al_site *site, const struct sv_unit *unit);

/* Returns whether the backup repository is damaged, or has been unreadable for days (backups.c). */
enum al_answer al_repository_problem(struct al_case *c);
/* Returns whether the unit lacks a recent good backup. */
enum al_answer al_backup_missing(struct al_case *c);
/* Returns whether the unit's last drill has failed, if drills are scheduled. */
enum al_answer al_drill_failed(struct al_case *c);

/*
 * Returns whether c->mount, or else a file system with the host's units, is nearly full (space.c).
 */
enum al_answer al_space_runs_out(struct al_case *c);
/*
 * Returns true if e is a space alarm about the file system of c; the host is not compared. A host
 * has one alarm for its units' space, and one for each of its system's file systems.
 */
bool al_space_is_about(const struct al_event *e, const struct al_case *c);

/* Samples the time per request of both hosts' disks, and counts slow samples in j (disk.c). */
void al_follow_disk_speed(struct al_judge *j, const struct al_site *site);
/* Returns whether the host's disks show signs of failure, and describes them in c->memory->disk. */
enum al_answer al_disk_is_failing(struct al_case *c);

/* AL_SAME means equal apart from the unit's name and times of day. */
enum al_likeness { AL_UNLIKE, AL_OTHER_FIGURES, AL_SAME };
/*
 * Returns how similar the texts of two events are: their alarms or their all-clears, as tells
 * selects. Only events of one cause and of different units can be alike (alike.c).
 */
enum al_likeness al_alike(const struct al_event *a, const struct al_event *b,
			  enum al_notice notice);

/*
 * Records in j when the other host was last fenced, and when this one last lacked quorum (vm_tracker.c).
 */
void al_follow_fencing(struct al_judge *j, const struct al_site *site);
/*
 * Tracks on which host the unit's VM runs. Returns true if it has arrived on this host, or was
 * restarted unplanned on either host; c->event then describes that.
 */
bool al_track_vm(const struct al_judge *j, struct al_case *c);
/* Returns true if the host that had the VM is gone without having handed it over. */
bool al_vm_host_is_lost(const struct al_vm_tracker *tracker);

#endif
