/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Private declarations of the judge (judge.h), which turns polls of the site into events. */
#ifndef VMTWIN_MONITORING_ALARM_INTERNAL_H
#define VMTWIN_MONITORING_ALARM_INTERNAL_H

#include <string.h>

#include "monitoring/alarm/judge.h"

#define ALARM_TIME_TEXT 48

/* How long a cause must hold before its alarm is raised, in tenths of the site's patience_s. */
enum alarm_delay {
	ALARM_AT_ONCE = 0,
	ALARM_QUIET_PERIOD = 1,
	ALARM_QUICK = 2,
	ALARM_TAKEOVER = 6,
	ALARM_SLOW = 10
};

/*
 * Whether a cause holds. Only ALARM_NO ends an event, since an all-clear claims only what is known.
 */
enum alarm_answer { ALARM_UNKNOWN, ALARM_NO, ALARM_YES };

/* The question whether one cause holds for one unit or host, and the details of the answer. */
struct alarm_case {
	const struct alarm_site *site;
	const struct alarm_history *history;
	struct alarm_memory *memory;
	const struct status_unit *unit; /* NULL: the question is about a host */
	int host;			/* that host's index, 0 or 1 */
	const char *mount;		/* that host's file system in question, or NULL */
	char since[ALARM_TIME_TEXT];	/* since when the cause has held */
	/* The answer fills the rest. */
	enum alarm_delay delay;
	bool excused;		  /* planned work explains it */
	bool covered;		  /* another event already reports it */
	struct alarm_event event; /* host, text and command; after a no, text is the all-clear */
};

/* Returns true if the two strings are equal. */
static inline bool alarm_text_equals(const char *word, const char *a)
{
	return strcmp(word, a) == 0;
}

/* Returns the delay in seconds. */
static inline int64_t alarm_delay_s(const struct alarm_site *site, enum alarm_delay delay)
{
	return site->patience_s * delay / ALARM_SLOW;
}

/*
 * Returns whether the alarm's cause holds now (ALARM_YES, ALARM_NO or ALARM_UNKNOWN), and fills the
 * answer's fields in c. It is in causes.c, and calls the other functions here that return an
 * alarm_answer.
 */
enum alarm_answer alarm_evaluate_cause(enum alarm_cause cause, struct alarm_case *c);
/* Appends formatted text to the event's text. */
void alarm_append_text(struct alarm_event *e, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));
/*
 * Writes time to out as local time with its zone, and with the date unless that is the date of now.
 * Returns out.
 */
const char *alarm_time_text(int64_t time, int64_t now, char out[ALARM_TIME_TEXT]);
/* Returns true during planned work: a host is in standby, or the cluster is in maintenance. */
bool alarm_planned(const struct alarm_site *site);
/* Returns true if Pacemaker is configured to keep the unit's VM stopped. */
bool alarm_disabled(const struct alarm_site *site, const struct status_unit *unit);

/* Returns whether the backup repository is damaged, or has been unreadable for days (backups.c). */
enum alarm_answer alarm_repository_problem(struct alarm_case *c);
/* Returns whether the unit lacks a recent good backup. */
enum alarm_answer alarm_backup_missing(struct alarm_case *c);
/* Returns whether the unit's hashes were wrong, and no verification has followed. */
enum alarm_answer alarm_hashes_in_doubt(struct alarm_case *c);
/* Returns whether the unit's last drill has failed, if drills are scheduled. */
enum alarm_answer alarm_drill_failed(struct alarm_case *c);

/*
 * Returns whether c->mount, or else a file system with the host's units, is nearly full (space.c).
 */
enum alarm_answer alarm_space_runs_out(struct alarm_case *c);
/*
 * Returns true if e is a space alarm about the file system of c; the host is not compared. A host
 * has one alarm for its units' space, and one for each of its system's file systems.
 */
bool alarm_space_is_about(const struct alarm_event *e, const struct alarm_case *c);

/* Samples the time per request of both hosts' disks, and counts slow samples in j (disk.c). */
void alarm_follow_disk_speed(struct alarm_judge *j, const struct alarm_site *site);
/* Returns whether the host's disks show signs of failure, and describes them in c->memory->disk. */
enum alarm_answer alarm_disk_is_failing(struct alarm_case *c);

/* ALARM_SAME means equal apart from the unit's name and times of day. */
enum alarm_likeness { ALARM_UNLIKE, ALARM_OTHER_FIGURES, ALARM_SAME };
/*
 * Returns how similar the texts of two events are: their alarms or their all-clears, as notice
 * selects. Only events of one cause and of different units can be alike (alike.c).
 */
enum alarm_likeness alarm_alike(const struct alarm_event *a, const struct alarm_event *b,
				enum alarm_notice notice);

/*
 * Records in j when the other host was last fenced, and when this one last lacked quorum
 * (vm_tracker.c).
 */
void alarm_follow_fencing(struct alarm_judge *j, const struct alarm_site *site);
/*
 * Tracks on which host the unit's VM runs. Returns true if it has arrived on this host, or was
 * restarted unplanned on either host; c->event then describes that.
 */
bool alarm_track_vm(const struct alarm_judge *j, struct alarm_case *c);
/* Returns true if the host that had the VM is gone without having handed it over. */
bool alarm_vm_host_is_lost(const struct alarm_vm_tracker *tracker);

#endif
