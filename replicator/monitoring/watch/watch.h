/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * vmtwin-watch: keeps the state and the history that people read (docs/reference/STATE.md), and has
 * alarms delivered. It is a service of its own, so that it can report when vmtwind is gone. It only
 * reads, and no VM depends on it.
 *
 * - main.c: the loop
 * - observe.c: polls vmtwind, the workers and Pacemaker
 * - peer.c: exchanges reports and events with the other host
 * - post.c: deliveries and the heartbeat
 * - publish.c: state.json and events.json
 * - backups.c: backups and drills
 * - jobs.c: the jobs that have ended
 * - settings.c: the files that both hosts share
 * - drives.c: the faults that mdraid and SMART report
 * - mounts.c: the space in /, /var and /boot
 */
#ifndef VMTWIN_MONITORING_WATCH_WATCH_H
#define VMTWIN_MONITORING_WATCH_WATCH_H

#include "monitoring/alarm/delivery.h"
#include "monitoring/alarm/judge.h"
#include "monitoring/alarm/message.h"
#include "crm-config/plan/model/corosync_conf.h"
#include "monitoring/status/sample.h"
#include "protocol/system/cpg.h"

#define WATCH_FIGURES_S 5 /* how often figures are fetched; state and report are never older */
#define WATCH_POINTS 60	  /* of the series of recent figures */

struct watch_observer {
	struct status_sample sample;
	struct pacemaker_state *crm;
	char host[2][VT_HOST_NAME_MAX + 1];
	struct config_corosync corosync;
	uint64_t corosync_signature;
	int64_t answered;    /* when vmtwind last answered */
	uint64_t signature;  /* of what makes Pacemaker worth asking */
	long crm_pause_s;    /* between polls of Pacemaker; grows while nothing changes */
	unsigned crm_misses; /* in a row */
	bool crm_late;	     /* Pacemaker runs, but its last answer did not come in time */
	uint64_t crm_due_ns, crm_rest_ns, measured_ns;
	int64_t figures_due_s;
};

struct watch_peer {
	struct vt_cpg *cpg; /* NULL: corosync does not run */
	uint64_t member;    /* 0: the other host is not heard */
	uint64_t refused;   /* the last member that was too old */
	int64_t joined_s, met_s, heard_s;
	bool synced;	    /* our histories have been equal since we met */
	bool speaks;	    /* this host may judge and send */
	int64_t equal_s;    /* when the histories were last equal */
	int64_t resent_s;   /* when the whole history was sent last */
	uint64_t sent_hash; /* a hash of the last report; 0: it is due */
};

struct watch_sender {
	struct alarm_delivery delivery;
	struct alarm_outbox outbox;
	int64_t next_s;	   /* until then nothing that has failed is repeated */
	int64_t quiet_s;   /* until then the target wants nothing at all */
	unsigned failures; /* in a row */
};

struct watch_post {
	struct vt_alertconf conf;
	uint64_t conf_signature;
	struct watch_sender sender[VT_TARGETS_MAX], heartbeat;
};

struct watch_series {
	char unit[VT_UNIT_NAME_MAX + 1];
	unsigned points;
	uint64_t write_bytes_per_s[WATCH_POINTS], lag_s[WATCH_POINTS];
};

struct watch_publisher {
	int state_error, events_error; /* that was logged last */
	struct watch_series series[VT_UNITS_MAX];
};

/* Hashes by which changes of backups and drills are noticed. */
struct watch_backups {
	uint64_t files;	    /* of the directories, when they were read last */
	uint64_t own, pair; /* of what this host knows by itself, and with the other one */
	int error;	    /* that was logged last */
};

struct watch_drives {
	pid_t child;	 /* asks smartctl; 0: none does */
	int64_t asked_s; /* when the last one has ended; 0: none has */
};

struct watch_settings {
	uint64_t files, record; /* their signatures */
	pid_t child;		/* shares them; not above 0: none does */
	int64_t due_s;		/* 0: nothing has changed since they were shared */
};

/* The whole state of vmtwin-watch. This struct is large. */
struct watch {
	struct alarm_site site;
	struct alarm_host_report report[2];
	struct alarm_history history;
	struct alarm_judge judge;
	bool changed;	       /* state.json has to be written again */
	bool measured;	       /* the figures of this second are the regular ones */
	uint64_t jobs_seen_ns; /* those that ended before this time have their events */
	struct watch_observer observer;
	struct watch_peer peer;
	struct watch_backups backups;
	struct watch_drives drives;
	struct watch_settings settings;
	struct watch_post post;
	struct watch_publisher publisher;
};

/*
 * Polls vmtwind, and Pacemaker and the workers when they are due, and fills w->site and this host's
 * report (observe.c).
 */
void watch_observe(struct watch *w);
/*
 * Returns a hash of seed and the file's inode number and ctime, which changes when the file does.
 */
uint64_t watch_file_signature(const char *path, uint64_t seed);

/*
 * Joins the corosync group if necessary, receives pending messages, and sets w->peer.speaks
 * (peer.c).
 */
void watch_peer_follow(struct watch *w);
/*
 * Sends changed events to the other host, and then this host's report if that is due. So a host
 * that has the report also has all earlier events.
 */
void watch_peer_send_updates(struct watch *w);
/* Receives the other host's messages until end_ns (CLOCK_BOOTTIME); with 0 it does not wait. */
void watch_peer_listen(struct watch *w, uint64_t end_ns);
/* Returns true if the other host is heard, and has the previous release (alarm_is_new()). */
bool watch_peer_lacks_new_causes(const struct watch *w);

/*
 * Adds the state of backups and drills to the units and to this host's report, and stores the other
 * host's newer outcomes (backups.c).
 */
void watch_follow_backups(struct watch *w);

/* Records an event for each job that has ended on this host (jobs.c). */
void watch_follow_jobs(struct watch *w);

/* Has the settings shared when that is due, and adds their conflicts to the report (settings.c). */
void watch_follow_settings(struct watch *w);

/* Adds the faults that mdraid and SMART report to this host's report (drives.c). */
void watch_follow_drives(struct watch *w);

/*
 * Reloads alert.conf if it has changed and no message is under way. If it has an error, that is
 * logged and the previous settings stay (post.c).
 */
void watch_post_configure(struct watch *w);
/* Starts the messages and the heartbeat that are due, and collects finished ones. Never waits. */
void watch_post(struct watch *w);
/*
 * Collects the results of finished messages, and starts none. Returns true if one is still under
 * way.
 */
bool watch_post_follow(struct watch *w);

/*
 * Loads the history from events.json. A file that is damaged or of another format is renamed to
 * events.json.unread (publish.c).
 */
void watch_history_load(struct watch *w);
/* Writes state.json and events.json, each if its content has changed. */
void watch_publish(struct watch *w);

#endif
