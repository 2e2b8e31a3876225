/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The judge turns polls of the site into events. It decides which trouble has lasted long enough to
 * be an alarm, and which has been over for long enough. docs/reference/ALARMS.md has the rules.
 * Pure.
 *
 * - judge.c: how long a cause has held; raising and ending events
 * - causes.c: whether a cause holds now, and its text
 * - backups.c: the causes for backups and drills
 * - disk.c: the signs of a failing disk
 * - space.c: file systems that are nearly full
 * - vm_tracker.c: a VM's moves, failovers and restarts
 * - present.c: the current wording of an open alarm
 */
#ifndef VMTWIN_MONITORING_ALARM_JUDGE_H
#define VMTWIN_MONITORING_ALARM_JUDGE_H

#include "monitoring/alarm/history.h"
#include "monitoring/alarm/host_report.h"
#include "cluster/pacemaker/state.h"
#include "monitoring/status/site.h"

/* The result of one poll of the site. In each array of two, this host comes first. */
struct alarm_site {
	int64_t now;	 /* since 1970 */
	int64_t clock_s; /* by a monotonic clock */
	long patience_s;
	const char *host[2];
	const struct alarm_host_report *report[2]; /* the second NULL: that host is not heard */
	const struct status_list *list;		   /* means nothing unless report[0]->vmtwind */
	const struct pacemaker_state *crm;	   /* NULL: Pacemaker does not answer */
	bool joined, quorate;			   /* vmtwind is in the cluster; that has quorum */
	bool standby[2], maintenance;		   /* as Pacemaker last reported */
	bool judges;	 /* else only what happens on this host is recorded */
	bool judges_new; /* the causes that the other host lacks are judged in any case */
	uint64_t random;
};

/* How long one cause has held, or has not. */
struct alarm_timer {
	int64_t began;	   /* its last beginning; 0: the cause does not hold */
	int64_t held;	   /* when it was seen to hold last; 0: never */
	int64_t held_s;	   /* how long it has held, not counting short breaks */
	int64_t counted_s; /* how much of that was not planned work */
	int64_t quiet_s;   /* how long it has not held */
};

/* Where the VM ran last, and what has happened since. */
struct alarm_vm_tracker {
	bool known; /* it has run, and was not stopped on purpose since */
	int from;
	bool stepped_down; /* that host was seen without the VM's mirror, in the cluster */
	int64_t began_s;   /* by clock_s; 0: it still runs there */
	int64_t step[ALARM_STEPS];
	long boot; /* its status_host.vm_since there */
	/* When that boot was last seen, and (by clock_s) when another one appeared. */
	int64_t seen, back_s;
	bool cut_off; /* this host has been without quorum */
};

/* The measured speed of a host's disks. */
struct alarm_speed {
	uint64_t requests, busy_us; /* its workers' sums when the present sample began */
	uint64_t us, other_us;	    /* for a request in the last sample, and on the other host */
	unsigned slow;		    /* samples in a row */
	bool unknown;		    /* other work disturbs the samples, or a host is missing */
};

/* What the judge remembers of one unit, host or file system between polls. */
struct alarm_memory {
	char unit[VT_UNIT_NAME_MAX + 1];
	struct alarm_timer timer[ALARM_ALARMS];
	struct alarm_vm_tracker tracker;
	bool excused; /* the second copy is missing because of planned work, or was never seen */
	bool planned; /* planned work explains the missing copy now */
	char fullest[VT_UNIT_NAME_MAX + 1]; /* of a host: the unit whose space ran out */
	struct alarm_speed speed;
	struct status_disk disk;
	uint64_t done_bytes;
	int64_t takeover_s;	  /* the longer one of the last forecasts */
	uint64_t failure[8];	  /* hashes of Pacemaker's last failures of the unit */
	int64_t failed, failed_s; /* when one was added, by both clocks */
};

/* The judge's state. It is large, and must be all zero at first. */
struct alarm_judge {
	int64_t clock_s; /* of the last poll */
	uint64_t made;	 /* the number of events created */
	char record[24]; /* of the other host's last fencing */
	int64_t fenced, fenced_s;
	int64_t cut_off_s; /* when this host was without quorum last */
	int64_t sample_s;  /* when the present sample of the disks' speed began */
	bool polled;	   /* the units have been judged at least once */
	struct alarm_memory host[2];
	struct alarm_memory mount[2][ALARM_MOUNTS]; /* each has an alarm of its own */
	unsigned units;
	struct alarm_memory unit[VT_UNITS_MAX];
};

/* Evaluates one poll of the site, and raises and ends events in h. Call it about once a second. */
void alarm_judge(struct alarm_judge *j, const struct alarm_site *site, struct alarm_history *h);
/*
 * Returns true while a VM is being taken over from a lost host, unless that is overdue or fencing
 * has failed. Messages should wait then, or another one would follow for that VM.
 */
bool alarm_takeover_in_progress(const struct alarm_judge *j, const struct alarm_site *site);
/* Returns how many of the unit's copies are known to be up to date: 0, 1 or 2. */
unsigned alarm_copies(const struct status_unit *unit);
/* Returns true if planned work would explain that the unit lacks a copy, or a host is not ready. */
bool alarm_is_planned(const struct alarm_judge *j, const struct alarm_site *site, const char *unit);

#endif
