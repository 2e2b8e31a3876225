/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The master: one per host, one thread on libqb's loop. It passes facts of the cluster to the
 * workers, their messages to the group, and control requests both ways. It decides nothing about
 * data. What may block runs in short-lived children (jobs) or in the fencing watcher.
 *
 *   main.c     arguments, the lock, signals
 *   cluster.c  corosync: group, quorum, lease proofs
 *   unit.c     units: starting workers, handling their messages and their exit
 *   attach.c   what a worker is told when it is attached, and facts passed on to it
 *   worker.c   the socket to one worker: connecting, sending, receiving
 *   control.c  the control socket's requests
 *   status.c   the reply to status
 *   publish.c  promotion scores and node attributes; attrd.c and display.c give them to Pacemaker
 *   order.c    whose first score waits for other units (start_after)
 *   fencer.c   the fencing watcher, and asking for fencing
 *   missing.c  reports the progress of fencing a host that has left
 *   survivor.c when a host that boots alone stops waiting for the other one
 *   stall.c    what must not wait while Pacemaker waits for a slow action
 *   witness.c  the host's witnesses
 *   running.c  which VMs run here, whoever has started them
 *   ready.c    what the judge of readiness says of each unit (ready.h)
 *   disk.c     a disk that hangs or keeps losing sectors (disk.h)
 *   networks.c the faults of spare networks (networks.h)
 *   versions.c what is installed on both hosts (versions.h)
 *   helper.c   long-running child programs: the watcher, the prober of the witnesses
 *   fence_agent.c  answers fence_vmtwin; fence_words.c words the verdicts
 *   self_fence.c   when this host has to end itself, and the watchdog
 *   end.c      ending this host: ordered to, or its proofs are over
 *   jobs.c     children with a time limit
 *   nodes.c    the cluster's nodes and their changes; nodes_helper.c is the helper that reads them
 */
#ifndef VMTWIN_CLUSTER_MASTER_MASTER_H
#define VMTWIN_CLUSTER_MASTER_MASTER_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

#include <qb/qbloop.h>

#include "base/data/kv.h"
#include "base/log.h"
#include "base/paths.h"
#include "base/report/progress.h"
#include "base/report/running.h"
#include "base/report/versions.h"
#include "base/conf/unitconf.h"
#include "base/conf/hostconf.h"
#include "base/data/delays.h"
#include "base/conf/timing.h"
#include "protocol/core/fence_history.h"
#include "protocol/core/guard.h"
#include "protocol/core/verdict.h"
#include "cluster/master/disk.h"
#include "protocol/system/cpg.h"
#include "protocol/ipc/server.h"
#include "protocol/system/nodes.h"
#include "protocol/system/quorum.h"
#include "protocol/system/shutdown.h"
#include "protocol/system/watchdog.h"
#include "protocol/wire/group.h"
#include "protocol/wire/wmsg.h"

/* Limits, each with what happens at it. */
enum {
	MASTER_REQUESTS_MAX = 64,	 /* further requests are answered -EBUSY */
	MASTER_JOBS_MAX = 64,		 /* further jobs fail with -EBUSY; callers try again */
	MASTER_GROUP_QUEUE_MAX = 256,	 /* messages CPG does not take: the master ends */
	MASTER_WORKER_QUEUE_MAX = 512,	 /* packets a worker does not take: it is detached */
	MASTER_CONNECT_INTERVAL_MS = 50, /* while a worker starts */
	MASTER_CONNECT_TRIES = 200,	 /* then a start fails, and trying goes on slowly */
	MASTER_RECONNECT_INTERVAL_MS = 2000,
	MASTER_HELLO_TIMEOUT_MS = 5000, /* then the connection is closed and made again */
	MASTER_DEATH_INTERVAL_MS = 50,	/* between polls of a dying worker's lock */
	MASTER_DEATH_TRIES = 100,	/* then its requests fail, and polling goes on slowly */
	MASTER_CLUSTER_RETRY_MS = 1000,
	MASTER_CLUSTER_CALL_S = 10, /* a corosync call that blocks longer ends the master */
	MASTER_TIMING_CALL_S = 5,   /* the same limit, for calls while others wait for the loop */
	MASTER_GROUP_RETRY_MS = 20,
	MASTER_BAD_MESSAGE_LOG_INTERVAL_MS =
	    60000,			  /* "is not understood" is logged at most this often */
	MASTER_MONITOR_TIMEOUT_MS = 5000, /* then the worker counts as hung, to be shown */
	/* A master sends every second; after this much silence its status is not shown. */
	MASTER_PEER_SILENCE_MS = 5000,
	MASTER_REQUEST_TIMEOUT_MS = 60000, /* for a request that gives no timeout */
	/* the longest time that a command may take between stop and start */
	MASTER_RESTART_MAX_MS = 120000,
	MASTER_PUBLISH_TIMEOUT_MS = 10000,
	MASTER_PENDING_INTERVAL_MS = 10000,
	MASTER_PENDING_SELDOM = 6, /* intervals between polls while all units run */
	/* polls that must find this host pending: longer than joining takes */
	MASTER_PENDING_POLLS = 3,
	/* failed corrections in a row, after which an error is logged */
	MASTER_PENDING_FAILURES = 2,
	/* for the watcher's answer; then it is killed and restarted */
	MASTER_FENCE_ANSWER_MS = 5000,
	/* The watcher reports every 5 s unasked; after this much silence it is restarted. */
	MASTER_FENCE_SILENCE_MS = 12000,
	MASTER_FENCE_RESTART_MS = 1000,
	MASTER_HELPER_ARGS_MAX = VT_WITNESSES_MAX,
	MASTER_FENCE_PEER_INTERVAL_MS = 60000,
	MASTER_FENCE_PEER_TIMEOUT_S = 60,
	MASTER_FENCE_EXTRA_MS = 30000,	/* after its timeout, stonith_admin is killed */
	MASTER_FENCE_REQUESTS_MAX = 16, /* fencings asked for at once */
	MASTER_LEASES_MS = 5000,	/* unit files are read again after that */
	MASTER_FENCE_FORGET_MS = 5000,	/* not asked for that long: nobody waits for it */
	MASTER_END_UNITS_MS = 1500,	/* for units to die; then the host is reset all the same */
	MASTER_END_POLL_MS = 20,
	MASTER_END_SEND_MS = 200, /* for the answer to leave the host */
	/* if sysrq has not reset the host by then, reboot(2) is called */
	MASTER_END_ALIVE_MS = 5000,
	MASTER_GUARD_SHUTDOWN_MS =
	    20000, /* corosync ends so soon after its shutdown was asked for */
	/* a vmtwind that begins waits so long for a proof before it ends the host for the lack of
	   one */
	MASTER_GUARD_GRACE_MS = 5000,
	MASTER_END_LATEST_MS = 2500, /* whatever hangs, the reset comes then */
	MASTER_GUARD_TICK_MS = 500,
	/* The nodes helper reports every 4 s; after this much silence it is restarted. */
	MASTER_NODES_HELPER_SILENCE_MS = 12000,
	/* If corosync has not answered the nodes helper for so long, it would not answer us. */
	MASTER_COROSYNC_SILENCE_MS = 6000,
	/* with an older answer, the witnesses count as not reached */
	MASTER_WITNESS_STALE_MS = 3000,
	/* The prober reports every second; after this much silence it is restarted. */
	MASTER_WITNESS_SILENCE_MS = 5000,
};

struct master;
struct master_unit;

/* A packet waiting for a socket or for CPG. */
struct master_packet {
	struct master_packet *next;
	size_t len;
	uint8_t data[];
};

struct master_queue {
	struct master_packet *first, **last;
	unsigned count;
};

enum master_state {
	MASTER_DOWN,	  /* no worker */
	MASTER_STARTING,  /* started by us, its socket is not there yet */
	MASTER_SEEKING,	  /* a worker lives, but we are not connected */
	MASTER_CONNECTED, /* connected, WMSG_HELLO not yet here */
	/* WMSG_HELLO is here; WMSG_ATTACH waits for the cluster or a readable unit file */
	MASTER_GREETED,
	MASTER_ATTACHED,
	MASTER_DYING, /* the connection ended; checking whether the worker did too */
};

/* The values that are published to Pacemaker for a unit. Only the newest of each kind is sent. */
enum master_kind { MASTER_SCORE, MASTER_STATE, MASTER_PROGRESS, MASTER_LAG, MASTER_KINDS };

#define MASTER_ATTRIBUTE_MAX 160
#define MASTER_VALUE_MAX 128

struct master_published {
	struct master_unit *unit; /* NULL: it has never been set */
	enum master_kind kind;
	char want[MASTER_VALUE_MAX]; /* "": delete */
	char sent[MASTER_VALUE_MAX]; /* by the last command */
	uint64_t due_ns;	     /* of the next command; 0: none */
	unsigned retry_ms;
	bool running;
	bool is_new;	/* the attribute manager may not have it */
	bool unwritten; /* the CIB may not have it */
};

struct master_attrd {
	unsigned commands; /* attrd_updater commands that are running */
	bool failing;
	qb_loop_timer_handle timer;
};

struct master_display {
	/* deadline for updates that wait until Pacemaker is idle; 0: none waits */
	uint64_t latest_ns;
	uint64_t busy_ns; /* until then, Pacemaker counts as busy with a new score */
	unsigned turn;	  /* selects the node that is assumed to be the DC */
	qb_loop_timer_handle timer;
};

struct master_unit {
	struct master_unit *next;
	struct master *m;
	char name[VT_UNIT_NAME_MAX + 1];
	char rsc[128];	   /* the Pacemaker resource; "": not told yet */
	char problem[512]; /* why the unit is not attached, for people; "": nothing known */
	bool has_conf;
	int conf_error; /* why not, 0: readable */
	struct vt_unitconf conf;
	char peer_name[VT_HOST_NAME_MAX + 1]; /* known while attached */
	uint32_t peer_node;		      /* 0: not attached */
	struct wmsg_addresses at;	      /* as last sent to the worker */
	uint8_t avoided_rings;		      /* as last sent to the worker */

	enum master_state state;
	int fd;		      /* -1: not connected */
	int pidfd;	      /* -1: pid not known */
	pid_t pid;	      /* of the worker we are or were connected to; 0: none */
	pid_t child;	      /* started by us and not reaped; 0: none */
	uint64_t incarnation; /* 0: not known */
	unsigned tries;
	bool stopping;	 /* a stop was answered well: its end is expected */
	bool detach;	 /* to be detached as soon as we are out of its callbacks */
	bool restarting; /* stopped by a command that will start it again: nobody else notices */
	qb_loop_timer_handle restart_timer;
	bool silent; /* the worker left a monitor unanswered: what it said last may not be so */
	qb_loop_timer_handle timer;
	struct master_queue out;
	struct master_disk disk;

	bool has_status, has_peer_status;
	time_t vm_since; /* when its QEMU was started on this host; 0: there is none */
	struct wmsg_status status;
	struct vt_kv peer_status;
	struct master_published published[MASTER_KINDS];
	bool score_deferred;		   /* a higher score waits until Pacemaker is idle */
	struct vt_progress progress_shown; /* what MASTER_PROGRESS says, and since when */
	uint64_t progress_ns;
	bool fresh;	      /* we have started its worker, and it has had no score since */
	uint64_t deferred_ns; /* since when its first score waits; 0: it does not */
	qb_loop_timer_handle order_timer;
	uint64_t orphaned_ns; /* when its peer was lost while it was not primary here; 0: never */
	uint64_t waits_ns;    /* since when its VM is seen to wait for Pacemaker; 0: it does not */
};

enum master_request_state {
	MASTER_REQ_WAITING, /* for the unit to be attached */
	MASTER_REQ_SENT,    /* to the worker */
	MASTER_REQ_ENDING,  /* stop: the worker agreed, its death is awaited */
};

struct master_request {
	struct master_request *next;
	struct master *m;
	struct master_unit *unit;
	struct vt_ipcs_conn *conn; /* NULL: the client went away */
	uint32_t id;
	enum master_request_state state;
	char cmd[16];
	struct vt_kv kv;
	qb_loop_timer_handle timer;
};

struct master_job;
/*
 * Called when a job has ended. result is its exit code, -ETIMEDOUT, or -ECHILD if a signal killed
 * it.
 */
typedef void (*master_job_done)(struct master *m, void *arg, int result);

/* A long-running child program that sends packets over a socket. */
struct master_helper {
	pid_t pid; /* 0: not running */
	int fd;	   /* its socket; -1 if closed */
};

struct master_watcher { /* the fencing watcher */
	struct master_helper helper;
	bool asked;
	uint64_t asked_ns;
	qb_loop_timer_handle timer; /* answer overdue, or restart */
	struct vt_fence_snapshot snap;
	struct vt_fence_memory memory;
};

struct master_versions {
	struct vt_versions own;
	uint32_t peer_node;	 /* 0: it has not been heard yet */
	struct vt_versions peer; /* as the other host last reported them */
	qb_loop_timer_handle timer;
};

struct master_networks {
	bool known;
	char faults[400]; /* as they were known last; "": there were none */
	qb_loop_timer_handle timer;
};

/* The helper that reports the cluster's nodes (nodes_helper.c). */
struct master_nodes_helper {
	struct master_helper helper;
	struct vt_nodes reported;   /* as it last reported them */
	uint64_t answered_ns;	    /* when corosync answered it last; 0: never */
	bool silent;		    /* corosync's silence has been logged */
	qb_loop_timer_handle timer; /* overdue, or restart */
};

struct master_witness {		     /* the witnesses and their prober */
	struct vt_witness_conf conf; /* of the host's file */
	char problem[512];	     /* why the file can't be used; "": nothing */
	struct master_helper prober;
	/* send time of the last probe that enough witnesses answered; 0: never */
	uint64_t proof_ns;
	uint64_t since_ns; /* since when enough have answered without a gap */
	bool logged, logged_reached;
	qb_loop_timer_handle timer; /* overdue, or restart */
};

struct master_seen { /* what has become of a node; times are CLOCK_BOOTTIME, 0: not so */
	struct core_seen s;
	uint64_t doomed_ns;    /* when it was ordered to end itself, by whomever */
	enum core_order order; /* the state of this host's order to it */
	uint64_t order_ns, order_id;
	uint64_t ended_ns; /* when it left, having obeyed it */
	struct core_reported_lease lease;
};

/* A fencing request from fence_vmtwin. */
struct master_fence_request {
	uint64_t id;
	uint64_t begun_ns, asked_ns;
	bool away; /* it was no member when this began */
	bool logged;
};

/* A summary of the leases of all units that are configured here. */
struct master_leases {
	unsigned units;
	uint32_t longest_ms;
	bool known;	     /* the lease of every unit is known */
	bool allow_unfenced; /* every unit allows it */
	char problem[600];   /* why not known */
};

/* The progress of resetting or switching off this host. */
struct master_end {
	bool under_way, off;
	uint64_t request; /* the id of the order; 0 if nobody ordered it */
	uint64_t begun_ns;
	unsigned vms;	  /* VMs that are being killed */
	bool pressed;	  /* the sysrq key that resets has been written */
	bool answer_sent; /* the answer to the order has been sent */
	int sysrq_fd;	  /* -1: it can't be written */
	qb_loop_timer_handle timer;
};

struct master_guard {	      /* self_fence and watchdog */
	uint64_t proof_ns;    /* the last proof of quorum; 0: none yet, nothing to end */
	uint64_t shutdown_ns; /* when corosync's shutdown was asked for last; 0: never */
	bool disarmed;	      /* it was shut down in order: nothing is ended for that */
	/*
	 * If vmtwind started with an expired proof for the first time, it waits for a new one until
	 * then.
	 */
	uint64_t grace_ns;
	bool stale_logged, watchdog_logged, feed_logged;
	char path[VT_WATCHDOG_PATH_MAX]; /* "": no watchdog */
	uint32_t watchdog_ms;
	int fd; /* -1: none */
	struct vt_shutdown *shutdown;
	qb_loop_timer_handle tick;
};

/* The absence of a node from the cluster (stall.c). */
struct master_absence {
	uint64_t since_ns; /* no member while this host has quorum; 0: not so */
	uint64_t next_ns;  /* time of the next check */
	uint64_t record;   /* of its last fencing */
	bool unclean;	   /* the scheduler would fence it */
	bool settled;	   /* it was fenced, or Pacemaker has had its turn */
	bool logged;
};

/* The fencing of a node, since it left or was last fenced (missing.c). */
struct master_missing {
	uint64_t record;    /* of its last fencing */
	bool begun, failed; /* its fencing */
	bool fenced;
	uint64_t due_ns; /* when fence_vmtwin will confirm it; 0: not known */
};

struct master_survivor {
	/* since when it waits for the other host; 0: it does not */
	uint64_t waits_ns;
	uint64_t quorate_ns;		/* since when it has quorum; 0: it has none */
	bool inspected, newest, struck; /* core/survivor.h */
	bool unmarked;
	qb_loop_timer_handle timer;
};

struct master_stall {
	struct master_absence absence[VT_NODES_MAX]; /* by place in nodes */
	bool polling;				     /* a check is running; it began at begun_ns */
	uint64_t begun_ns;
	bool stuck;  /* this check found the controller in a transition, and a node absent */
	bool asking; /* a request for fencing is running */
	bool failure_logged;
	uint64_t waits_next_ns;
	qb_loop_timer_handle timer;
};

/* The next step for the attribute that makes Pacemaker run its scheduler again (pending.c). */
enum master_touch { MASTER_TOUCH_NONE, MASTER_TOUCH_MAKE, MASTER_TOUCH_DELETE };

struct master {
	qb_loop_t *loop;
	const char *run_dir, *unit_dir, *host_conf, *worker_path, *watcher_path, *witness_path,
	    *vmdown_path, *sysrq_path;
	bool is_nodes_helper;  /* this process is the helper: nodes_helper.c */
	bool is_newest_helper; /* this process is the helper of survivor.c */
	int helper_fd;
	int lock_fd;
	int exit_code;
	bool closing;
	struct vt_ipcs *ipcs;
	struct master_unit *units;
	unsigned unit_count;
	struct master_request *requests;
	unsigned request_count;
	uint32_t next_request_id;
	struct master_job *jobs;
	unsigned job_count;

	struct vt_cpg *cpg;
	struct vt_quorum *quorum;
	struct vt_nodes nodes;
	uint64_t heard_ns[VT_NODES_MAX]; /* by place in nodes: when its master spoke; 0: not yet */
	/* by place in nodes: when "is not understood" was last logged */
	uint64_t bad_message_ns[VT_NODES_MAX];
	char self_name[VT_HOST_NAME_MAX + 1];
	uint32_t self_node;
	uint64_t self;	   /* node << 32 | pid */
	char waiting[512]; /* why the cluster is not joined, for people */
	bool ready;	   /* joined, quorum told: workers can be attached */
	bool quorum_known, quorate;
	uint64_t breaks; /* times quorum was lost: a proof spans none of them */
	uint64_t nonce;
	unsigned member_nodes;
	uint32_t member_node[VT_NODES_MAX];
	unsigned group_size;
	uint64_t group[VT_NODES_MAX];
	struct master_queue group_out;
	qb_loop_timer_handle cluster_timer, group_timer, proof_timer;

	unsigned pending_polls; /* polls in a row that found this host pending */
	unsigned pending_failures, pending_intervals;
	enum master_touch pending_touch;
	qb_loop_timer_handle pending_timer;

	struct master_attrd attrd;
	struct master_display display;
	struct master_stall stall;
	struct master_missing missing[VT_NODES_MAX]; /* by place in nodes */
	struct master_survivor survivor;
	struct master_disks disks;
	struct master_networks networks;
	struct master_versions versions;
	_Atomic uint64_t *last_proof_ns; /* for the guards of the VMs; may be NULL */
	struct master_watcher watcher;
	struct master_witness witness;
	struct master_nodes_helper nodes_helper;
	struct master_readiness *readiness;
	struct vt_unprotected unprotected;
	struct timespec units_read; /* the time that unit_dir had then */
	struct vt_hostconf host;
	struct vt_cluster_timing timing;
	/* For vmtwin check: how late a proof is sent, and how long it takes to come back. */
	struct vt_delays host_delays, ring_delays;
	uint64_t proof_due_ns, membership_ns;
	/* Losses of another node. A stall that long no longer counts as a delay. */
	unsigned losses;
	struct master_seen seen[VT_NODES_MAX]; /* by place in nodes */
	struct core_vote vote;
	struct core_outage outage;
	struct master_leases leases;
	uint64_t leases_ns; /* when they were read */
	struct master_fence_request fence_request[MASTER_FENCE_REQUESTS_MAX];
	struct master_end end;
	struct master_guard guard;
	char fence_asked_node[VT_HOST_NAME_MAX + 1];
	uint64_t fence_asked_ns; /* 0: never */
};

/* main.c */

/*
 * Arms *timer to call fn(data) once after ms milliseconds, replacing a running timer. fn must reset
 * *timer to 0.
 */
void master_timer(struct master *m, qb_loop_timer_handle *timer, unsigned ms, void *data,
		  qb_loop_timer_dispatch_fn fn);
/* Cancels the timer if it is running, and sets *timer to 0. */
void master_timer_stop(struct master *m, qb_loop_timer_handle *timer);
/*
 * Stops the event loop, so that vmtwind exits with the first code given. If the host is being
 * ended, it triggers the reset at once instead.
 */
void master_exit(struct master *m, int code);
void master_queue_init(struct master_queue *q);
/* Appends a copy of the data to the queue. Returns 0 or -ENOMEM. */
int master_queue_add(struct master_queue *q, const void *data, size_t len);
/* Removes and frees the first packet. The queue must not be empty. */
void master_queue_pop(struct master_queue *q);
void master_queue_clear(struct master_queue *q);

/* jobs.c */

/*
 * Starts argv as a child that is killed after timeout_ms. Returns 0, and done(m, arg, result) is
 * called when it has ended. Otherwise returns a negative errno (-EBUSY at MASTER_JOBS_MAX), and
 * done is not called.
 */
int master_job_start(struct master *m, const char *const argv[], unsigned timeout_ms,
		     master_job_done done, void *arg);
/*
 * Starts a job like master_job_start(), with the same results, but keeps its messages out of the
 * log. It is for questions that the exit code answers, where "no" is not an error.
 */
int master_job_ask(struct master *m, const char *const argv[], unsigned timeout_ms,
		   master_job_done done, void *arg);
/* Reaps all children that have exited, and calls the handler of each. Called after SIGCHLD. */
void master_reap(struct master *m);

/* cluster.c */

/* Starts the nodes helper, and tries to connect to corosync every second until it succeeds. */
void master_cluster_start(struct master *m);
/* Makes a scheduled attempt to connect to corosync now, without waiting for its timer. */
void master_cluster_try(struct master *m);
/*
 * Handles the loss of corosync: logs why, reports the loss of quorum to the workers, and makes
 * vmtwind exit with code 1, to be restarted.
 */
void master_cluster_lost(struct master *m, const char *why);
/* Closes the connections to corosync, and clears quorum, membership and unsent messages. */
void master_cluster_close(struct master *m);
/* Processes pending quorum events. Returns false if corosync is gone or the master is exiting. */
bool master_refresh_quorum(struct master *m);
/*
 * Multicasts a message that must not arrive late: at once or not at all. Returns true if it was
 * sent, false if CPG cannot take it now.
 */
bool master_group_send_now(struct master *m, const struct group_msg *msg);
/*
 * Multicasts msg to the masters, now or as soon as CPG takes it. It is dropped if this master is
 * not in the group. If the queue is full, the master exits.
 */
void master_group_send(struct master *m, const struct group_msg *msg);
/* Returns true if the node with this id is in corosync's current membership. */
bool master_is_member(const struct master *m, uint32_t node);

/* unit.c */

/* Returns the entry of the unit with that name, or NULL if there is none. */
struct master_unit *master_unit_find(struct master *m, const char *name);
/*
 * Returns the unit's entry, creating it if necessary; m owns it. Returns NULL if there are
 * VT_UNITS_MAX already, or memory runs out.
 */
struct master_unit *master_unit_get(struct master *m, const char *name);
/* Finds the workers that have outlived an earlier master, and connects to them. Called at start. */
void master_units_scan(struct master *m);
/* Creates an entry for each unit that has a unit file. */
void master_units_add_configured(struct master *m);
/*
 * Starts the unit's worker, or connects to one that runs, without waiting for it. rsc names the
 * Pacemaker resource; NULL or "" keeps the known name. Returns 0, also if the unit is started
 * already, or a negative errno with a message in fail.
 */
int master_unit_start(struct master_unit *unit, const char *rsc, struct vt_fail *fail);
/* Returns true if a worker holds the lock on the unit's pid file, or that cannot be checked. */
bool master_unit_alive(struct master_unit *unit);
/* Handles the exit of a worker that this master started. status is its wait status. */
void master_unit_child_ended(struct master_unit *unit, int status);
/* Handles one message from the unit's worker. */
void master_unit_message(struct master_unit *unit, struct wmsg_msg *msg);
/* Marks an attached worker as not answering, and logs and publishes that. */
void master_unit_mark_silent(struct master_unit *unit);
/* Reports the worker's end to the peer and disconnects it, after it was sent SIGKILL. */
void master_unit_killed(struct master_unit *unit);
/*
 * Closes the worker's socket after it has ended or was given up. Then finds out whether the worker
 * is dead, and reconnects if it is not.
 */
void master_unit_disconnected(struct master_unit *unit);
/* Reads the unit file into unit->conf, and sets has_conf, conf_error and, on failure, trouble. */
void master_unit_load_conf(struct master_unit *unit);

/* attach.c */
/*
 * Checks that the unit file's hosts are this host and another node of the cluster. Returns 0, also
 * if the cluster is not joined yet, or -EINVAL with the reason in unit->trouble.
 */
int master_check_hosts(struct master_unit *unit);
/*
 * Attaches a worker that has greeted: sends it the hosts, quorum, group and fencing state, and then
 * the waiting requests. Does nothing in other states or before the cluster is joined. If the unit
 * file does not fit the cluster, the waiting requests are refused.
 */
void master_attach(struct master_unit *unit);
/* Calls master_attach() for every unit. */
void master_attach_all(struct master *m);
/* Sends the hosts' addresses to each attached worker for which they have changed. */
void master_notify_addresses(struct master *m);
/* Sends each attached worker whether this host has quorum, and whether its peer is a member. */
void master_notify_quorum(struct master *m);
/*
 * Reports that a master has joined or left the group, to the attached workers whose peer is on its
 * node.
 */
void master_notify_group(struct master *m, uint64_t member, enum wmsg_left how);
/* Sends the current fencing state to each attached worker. */
void master_notify_fence(struct master *m);
/*
 * Maps the shared memory in which master_notify_proof() stores each proof for the guards of the
 * VMs. A failure is only logged.
 */
void master_share_proofs(struct master *m);
/*
 * Passes a proof of quorum that was sent at sent_ns to the attached workers and the guards of the
 * VMs, as far as the witnesses allow.
 */
void master_notify_proof(struct master *m, uint64_t sent_ns);
/* Multicasts this host's status of the unit, for display on the other host. */
void master_send_status(struct master_unit *unit);

/* worker.c */

/* Starts trying to connect to the worker's socket, for the first time after first_ms. */
void master_worker_seek(struct master_unit *unit, unsigned first_ms);
/*
 * Sends or queues a message for the worker, without blocking. It is dropped if no worker is
 * connected. If it cannot be queued, the worker is detached.
 */
void master_worker_send(struct master_unit *unit, const struct wmsg_msg *msg);
/* Closes the worker's socket, stops the unit's timer, and drops the queued messages. */
void master_worker_close(struct master_unit *unit);

/* control.c */

/*
 * Opens the control socket and serves its requests. Returns 0, or a negative errno with a message
 * in fail.
 */
int master_control_open(struct master *m, struct vt_fail *fail);
/* Sends the unit's waiting requests to its worker, if that is attached. */
void master_control_send_waiting(struct master_unit *unit);
/*
 * Answers the unit's pending monitor requests in the worker's place, with the role primary or
 * secondary.
 */
void master_control_answer_monitors(struct master_unit *unit, bool primary);
/*
 * Passes a worker's reply to the client. A late reply is dropped, and a successful stop is answered
 * only when the worker has exited.
 */
void master_control_reply(struct master_unit *unit, const struct wmsg_request *reply);
/*
 * Answers the unit's requests after its worker has ended; text is the reason for those that fail.
 * During a planned restart, they wait for the next worker instead.
 */
void master_control_gone(struct master_unit *unit, const char *text);
/* Answers the unit's requests that still wait for its worker with the error rc and text. */
void master_control_refuse(struct master_unit *unit, int rc, const char *text);

/* Checks which VMs run on this host, and reports changes to the other host (running.c). */
void master_running_follow(struct master *m);

/* status.c */

/*
 * Initializes reply and fills it with the answer to the request `status`: the master's state, then
 * as many units as fit.
 */
void master_status_reply(struct master *m, const struct vt_kv *request, struct vt_kv *reply);

/* order.c */
#define MASTER_ORDER_START_MS 5000
#define MASTER_ORDER_READY_MS 20000
/*
 * Returns true if the unit's first score must wait for the units named in its start_after. A timer
 * then publishes the unit again.
 */
bool master_order_defers(struct master_unit *unit);

/* publish.c */

/* Updates the unit's promotion score and node attributes in Pacemaker, asynchronously. */
void master_publish(struct master_unit *unit);
/* Sends all published values again, because a restarted Pacemaker may have lost them. */
void master_publish_all(struct master *m);
/* Publishes the deferred scores. Called when Pacemaker is idle or the membership has changed. */
void master_publish_deferred(struct master *m);

/* attrd.c */

/* Schedules an update of one of the unit's attributes, if the value has changed. "" deletes it. */
void master_attrd_set(struct master_unit *unit, enum master_kind kind, const char *value);
/* Schedules the value to be sent again now. Does nothing if it has never been set. */
void master_attrd_repeat(struct master_published *p);
/* Writes the name of the value's node attribute to out, and returns out. */
const char *master_attrd_name(const struct master_published *p, char out[MASTER_ATTRIBUTE_MAX]);

/* display.c */

/*
 * Notes that the attribute manager has accepted a new value. Values other than scores are then
 * written to the CIB when Pacemaker is idle.
 */
void master_display_follow(struct master_published *p);
/*
 * Arranges for master_publish_deferred() to be called, and unwritten values to be written, when
 * Pacemaker is idle, or after 30 s at the latest.
 */
void master_display_await_idle(struct master *m);

/* pending.c */

/* Starts the periodic check that repairs this host's CIB record if it is stuck in "pending". */
void master_pending_start(struct master *m);

/* helper.c */
/*
 * Starts `path --fd N args`, where args ends with NULL and has at most MASTER_HELPER_ARGS_MAX
 * entries. h->fd must be -1 and h->pid 0. When a packet waits, on_packet is called with m as its
 * data, and reads it with master_helper_receive(). Returns 0, or a negative errno if nothing was
 * started.
 */
int master_helper_start(struct master *m, struct master_helper *h, const char *path,
			const char *const *args, qb_loop_poll_dispatch_fn on_packet);
/*
 * Reads one packet of at most cap bytes into line, without blocking. Returns its length, or 0 if
 * there is none. A helper that has closed its socket is killed.
 */
ssize_t master_helper_receive(struct master *m, struct master_helper *h, char *line, size_t cap);
/* Sends SIGKILL to the helper if it runs; SIGCHLD follows. */
void master_helper_kill(const struct master_helper *h);
/* Closes the helper's socket and clears its pid, after it has been reaped. */
void master_helper_ended(struct master *m, struct master_helper *h);

/* stall.c */

/* Updates which nodes are absent after a report of quorum or membership, and schedules a check. */
void master_stall_quorum(struct master *m);
/* Takes note of the nodes that the watcher's latest snapshot shows as newly fenced. */
void master_stall_fenced(struct master *m);

/* missing.c */
/* Logs a warning, and adds it to the story of each unit that has `node` as one of its hosts. */
void master_log_to_units(struct master *m, const char *node, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));
/*
 * Reads the files of units that are not started, because they may name a node that has no name in
 * corosync.
 */
void master_units_load_unstarted(struct master *m);
/*
 * Updates and logs the fencing progress of absent nodes, after a change of membership or a new
 * snapshot from the watcher.
 */
void master_missing_follow(struct master *m);
/* Records that fencing the absent node of that name has failed, and logs advice once. */
void master_missing_failed(struct master *m, const char *name);
/* Records that fence_vmtwin will wait left_ns longer for the node; 0 means unknown. */
void master_missing_set_wait(struct master *m, const struct vt_node *node, uint64_t left_ns);
/* Adds the status keys that say what this host waits for while the node is absent. */
void master_missing_put(const struct master *m, const struct vt_node *node, struct vt_kv *kv);
/*
 * Initializes reply and fills it with the answer to the request `node`: that node's membership and
 * addresses, and this host's quorum.
 */
void master_node_reply(struct master *m, const struct vt_kv *request, struct vt_kv *reply);

/* survivor.c */

/* Starts the timer that decides whether this host stops waiting for the other after a boot. */
void master_survivor_start(struct master *m);
/* Removes the "started alone" mark when vmtwind exits in order, if this host has had quorum. */
void master_survivor_stop(struct master *m);
/* Returns the seconds until this host starts alone, or -1 if it is not going to. */
long master_survivor_left_s(const struct master *m);
/*
 * Runs as the helper --tell-newest. Returns its exit code: 0 if there are units and this host has
 * the newest copy of each, otherwise 1.
 */
int master_newest_helper_main(const char *unit_dir);

/* fencer.c */
struct master_fence_order {
	const char *node;
	bool off; /* else reboot */
	unsigned timeout_s;
	unsigned tolerance_s; /* a fencing within so many seconds counts instead */
};
/*
 * Asks Pacemaker's fencer to fence a node, as a job. Returns 0, and done is called later; or logs
 * and returns a negative errno.
 */
int master_fence_run(struct master *m, const struct master_fence_order *order, master_job_done done,
		     void *arg);
/* Starts the fencing watcher, and retries later if that fails. */
void master_fence_start(struct master *m);
/* Asks the watcher for a fresh snapshot of the fencing history. The answer comes later. */
void master_fence_ask(struct master *m);
/*
 * Handles the watcher's exit: reports to the workers that the fencing state is unknown, and
 * schedules a restart. status is its wait status.
 */
void master_fence_child_ended(struct master *m, int status);
/*
 * Asks Pacemaker to reboot the unit's peer, and logs the reason. A repeated request for that node
 * within MASTER_FENCE_PEER_INTERVAL_MS is only logged.
 */
void master_fence_peer(struct master_unit *unit, const char *reason);
/* Kills the fencing watcher. */
void master_fence_stop(struct master *m);
/* Fills in fence with the fencing state of the unit's hosts, from the watcher's last snapshot. */
void master_fence_fill(const struct master_unit *unit, struct wmsg_fence *fence);

/* nodes.c, nodes_helper.c */

/* Starts the helper that reports corosync's node list. */
void master_nodes_start(struct master *m);
/* Kills the nodes helper. */
void master_nodes_stop(struct master *m);
/* Handles the exit of the nodes helper, and schedules its restart. */
void master_nodes_child_ended(struct master *m);
/*
 * Copies the helper's latest node list to m->nodes. Returns 0, or -EAGAIN with a message in fail if
 * there is none yet or corosync does not answer.
 */
int master_nodes_take(struct master *m, struct vt_fail *fail);
/*
 * Returns true if corosync has recently answered the helper. Call corosync only then: it answers
 * nobody while it has no ring, and its library waits for ever.
 */
bool master_corosync_answers(const struct master *m);
/*
 * Sets m->self_name to the name of the node m->self_node. Returns 0, or -EINVAL with a message in
 * fail if there is no such node.
 */
int master_nodes_set_self_name(struct master *m, struct vt_fail *fail);
/*
 * Returns the node of that name in m->nodes, or NULL if there is none or it is ambiguous. A node
 * without a name in corosync may be given this one.
 */
const struct vt_node *master_nodes_peer(struct master *m, const char *name);
/*
 * Loads into facts the quorum device's state as the helper last saw it. The keys are those of
 * vt_totem_device().
 */
void master_device_facts(struct vt_kv *facts);
/*
 * Runs as the helper --tell-nodes: sends the node list to the socket fd until the master closes it.
 * Returns the exit code.
 */
int master_nodes_helper_main(int fd);

/* witness.c */

/*
 * Loads the host's configuration into m->host, and starts the prober if it names witnesses. If the
 * file cannot be used, no witness counts as reached.
 */
void master_witness_start(struct master *m);
/*
 * Checks that no witness is a node of the cluster. If one is, logs an error, and no witness counts
 * from then on.
 */
void master_witness_check(struct master *m);
/* Handles the prober's exit, and schedules its restart. status is its wait status. */
void master_witness_child_ended(struct master *m, int status);
/* Kills the prober, if it runs. */
void master_witness_stop(struct master *m);
/*
 * Returns the time (CLOCK_BOOTTIME) from which a proof of quorum sent at sent_ns counts for the
 * unit. That is sent_ns if there are no witnesses or the peer is a member. Otherwise it is no later
 * than the last probe that the witnesses answered, and 0 if they never did or cannot be used.
 */
uint64_t master_witness_proof(const struct master *m, const struct master_unit *unit,
			      uint64_t sent_ns);
/*
 * Returns the time from which a proof sent at sent_ns counts for the whole host, or 0 if it does
 * not count. This is like master_witness_proof(), but the witnesses matter whenever any node is
 * absent.
 */
uint64_t master_witness_host_proof(const struct master *m, uint64_t sent_ns);
/*
 * Returns since when (CLOCK_BOOTTIME) enough witnesses have answered without a gap, or 0 if they do
 * not answer now or there are none.
 */
uint64_t master_witness_since(const struct master *m);
/*
 * Adds the keys "witness" and "witness-text" to a status reply, if witnesses are configured or the
 * host's file cannot be used.
 */
void master_witness_status(const struct master *m, struct vt_kv *reply);

/* fence_agent.c */

/* Records which nodes have no vmtwind. Called once the group and quorum are known. */
void master_fencing_ready(struct master *m);
/* Records the current quorum and membership for the verdicts of fence_vmtwin. */
void master_fencing_quorum(struct master *m);
/* Records that the vmtwind of a node has joined or left. m->group must be updated already. */
void master_fencing_group(struct master *m, uint32_t node, enum vt_cpg_change how);
/* Records a node's answer (GROUP_ENDING) to this host's order to end itself. */
void master_fencing_ending(struct master *m, uint32_t node, const struct group_msg *msg);
/*
 * Returns the summary of all units' leases, which m owns. The unit files are read again every few
 * seconds, as long as proofs of quorum arrive.
 */
const struct master_leases *master_leases(struct master *m);
/* Records for the verdicts of fence_vmtwin that this host had quorum at sent_ns. */
void master_fencing_proof(struct master *m, uint64_t sent_ns);
/* Records the lease that a node has announced with its proof of quorum. */
void master_fencing_lease(struct master *m, uint32_t node, uint32_t lease_ms);
/*
 * Answers a request of fence_vmtwin (ipc/client.h) in reply, and returns true. Returns false, with
 * reply untouched, if cmd is no such request.
 */
bool master_fencing_request(struct master *m, const char *cmd, const struct vt_kv *request,
			    struct vt_kv *reply);

/* fence_words.c */

/* Writes the verdict v about fencing the node to out, as a message for people. */
void master_fence_describe_verdict(const struct master *m, const char *node,
				   const struct core_fence_facts *f,
				   const struct core_fence_verdict *v, char *out, size_t cap);

/* end.c */

/* Prepares for ending the host: opens the sysrq trigger, and locks vmtwind into memory. */
void master_end_start(struct master *m);
/*
 * Begins to end this host, and returns: the workers and VMs are killed, then the machine is reset,
 * or switched off if off is true. request is the id of the order, which is answered to the group; 0
 * if nobody ordered it.
 */
void master_end_host(struct master *m, bool off, uint64_t request);
/*
 * Returns true if the host is being ended, so that the master must not exit. In that case it also
 * triggers the reset at once, if that has not been done yet.
 */
bool master_end_reset_if_under_way(struct master *m);
/*
 * Handles an order (GROUP_END_NODE) from the node `from`, and ends this host if it is the target.
 * An order is ignored if it is late, or if its sender was ordered to end first.
 */
void master_end_ordered(struct master *m, uint32_t from, const struct group_msg *msg);

/* self_fence.c; master_guard_start after master_end_start */

/*
 * Starts self-fencing and the watchdog as configured, taking over the last proof and an armed
 * watchdog from an earlier vmtwind.
 */
void master_guard_start(struct master *m);
/*
 * Closes the watchdog when vmtwind exits. It and self-fencing are disarmed only if the exit code is
 * 0 and no worker runs.
 */
void master_guard_stop(struct master *m);
/*
 * Disarms self-fencing and the watchdog if corosync was shut down on purpose and Pacemaker does not
 * run.
 */
void master_guard_corosync_lost(struct master *m);
/*
 * Subscribes to corosync's shutdown requests, if self_fence or a watchdog is configured. Returns 0,
 * or a negative errno with a message in fail.
 */
int master_guard_watch(struct master *m, struct vt_fail *fail);
/* Ends the subscription of master_guard_watch(), if there is one. */
void master_guard_unwatch(struct master *m);
/*
 * Records that this host had quorum at sent_ns, which postpones self-fencing. Arms a configured
 * watchdog if it is not armed yet.
 */
void master_guard_proof(struct master *m, uint64_t sent_ns);

/* runfile.c: small files named vmtwind.NAME in the run directory */

/* Replaces the content of the run file `name` with text. A failure is only logged. */
void master_run_write(const struct master *m, const char *name, const char *text);
/*
 * Reads up to cap - 1 bytes of the run file into text, as a string. Returns false if the file is
 * missing, unreadable or empty.
 */
bool master_run_read(const struct master *m, const char *name, char *text, size_t cap);
/* Creates the run file. Returns true if this call created it, false if it exists or on an error. */
bool master_run_create_exclusive(const struct master *m, const char *name);
/* Removes the run file, if it exists. */
void master_run_remove(const struct master *m, const char *name);

#endif
