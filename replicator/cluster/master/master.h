/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The master: one a host, one thread on libqb's loop. It passes facts of the cluster to the
 * workers, their messages to the group, and control requests both ways. It decides nothing about
 * data. What may block runs in short-lived children (jobs) or in the fencing watcher.
 *
 *   main.c     arguments, the lock, signals
 *   cluster.c  corosync: group, quorum, lease proofs
 *   unit.c     units: starting workers, what they say, their death
 *   attach.c   what a worker is told when it is attached, and facts passed on to it
 *   worker.c   the socket to one worker: connecting, sending, receiving
 *   control.c  the control socket's requests
 *   status.c   the reply to status
 *   publish.c  promotion scores and node attributes; attrd.c and display.c give them to Pacemaker
 *   order.c    whose first score waits for other units (start_after)
 *   fencer.c   the fencing watcher, and asking for fencing
 *   missing.c  how the fencing of a host that has left is going, for people
 *   survivor.c when a host that boots alone stops waiting for the other one
 *   stall.c    what must not wait while Pacemaker waits for a slow action
 *   witness.c  the host's witnesses
 *   running.c  which VMs run here, whoever has started them
 *   ready.c    what the judge of readiness says of each unit (ready.h)
 *   disk.c     a disk that hangs or keeps losing sectors (disk.h)
 *   networks.c the faults of spare networks (networks.h)
 *   versions.c what is installed on both hosts (versions.h)
 *   helper.c   programs that tell it lines: the watcher, the prober of the witnesses
 *   fence_agent.c  what fence_vmtwin is told; fence_words.c says it to people
 *   self_fence.c   when this host has to end itself, and the watchdog
 *   end.c      ending this host: ordered to, or its proofs are over
 *   jobs.c     children with a time limit
 *   nodes.c    the cluster's nodes and their changes; tell_nodes.c is the helper that reads them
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
	MA_REQUESTS_MAX = 64,	     /* further requests are answered -EBUSY */
	MA_JOBS_MAX = 64,	     /* further jobs fail with -EBUSY; callers try again */
	MA_GROUP_QUEUE_MAX = 256,    /* messages CPG does not take: the master ends */
	MA_WORKER_QUEUE_MAX = 512,   /* packets a worker does not take: it is detached */
	MA_CONNECT_INTERVAL_MS = 50, /* while a worker starts */
	MA_CONNECT_TRIES = 200,	     /* then a start fails, and trying goes on slowly */
	MA_RECONNECT_INTERVAL_MS = 2000,
	MA_HELLO_TIMEOUT_MS = 5000, /* then the connection is closed and made again */
	MA_DEATH_INTERVAL_MS = 50,  /* between looks at a dying worker's lock */
	MA_DEATH_TRIES = 100,	    /* then it counts as alive and is connected to again */
	MA_CLUSTER_RETRY_MS = 1000,
	MA_CLUSTER_CALL_S = 10, /* a corosync call that blocks longer ends the master */
	MA_TIMING_CALL_S = 5,	/* the same where others wait for the loop */
	MA_GROUP_RETRY_MS = 20,
	MA_ODD_INTERVAL_MS = 60000,   /* "is not understood" is told at most this often */
	MA_MONITOR_TIMEOUT_MS = 5000, /* then the worker counts as hung, to be shown */
	/* a master speaks every second: then its words are not shown */
	MA_PEER_SILENCE_MS = 5000,
	MA_REQUEST_TIMEOUT_MS = 60000, /* of a request that gives none */
	MA_RESTART_MAX_MS = 120000,    /* of the time that a command takes between stop and start */
	MA_PUBLISH_TIMEOUT_MS = 10000,
	MA_PENDING_INTERVAL_MS = 10000,
	MA_PENDING_SELDOM = 6,	     /* intervals between looks while all units run */
	MA_PENDING_LOOKS = 3,	     /* that find this host pending: longer than joining takes */
	MA_PENDING_FAILURES = 2,     /* in a row, each after so many looks: then it is told */
	MA_FENCE_ANSWER_MS = 5000,   /* asked: then the watcher is killed and started again */
	MA_FENCE_SILENCE_MS = 12000, /* the same; it speaks every 5 s unasked */
	MA_FENCE_RESTART_MS = 1000,
	MA_HELPER_ARGS_MAX = VT_WITNESSES_MAX,
	MA_FENCE_PEER_INTERVAL_MS = 60000,
	MA_FENCE_PEER_TIMEOUT_S = 60,
	MA_FENCE_EXTRA_MS = 30000,  /* after its timeout, stonith_admin is killed */
	MA_FENCE_REQUESTS_MAX = 16, /* fencings asked for at once */
	MA_LEASES_MS = 5000,	    /* unit files are read again after that */
	MA_FENCE_FORGET_MS = 5000,  /* not asked for that long: nobody waits for it */
	MA_END_UNITS_MS = 1500,	    /* for units to die; then the host is reset all the same */
	MA_END_LOOK_MS = 20,
	MA_END_SAY_MS = 200,	      /* for the answer to leave the host */
	MA_END_ALIVE_MS = 5000,	      /* not reset by then: otherwise */
	MA_GUARD_SHUTDOWN_MS = 20000, /* corosync ends so soon after its shutdown was asked for */
	/* a vmtwind that begins waits so long for a proof before it ends the host for the lack of
	   one */
	MA_GUARD_GRACE_MS = 5000,
	MA_END_LATEST_MS = 2500, /* whatever hangs, the reset comes then */
	MA_GUARD_TICK_MS = 500,
	/* it speaks every 4 s: then it is killed and started again */
	MA_TELLER_SILENCE_MS = 12000,
	/* corosync has not answered it for so long: nor would it answer us */
	MA_COROSYNC_SILENCE_MS = 6000,
	MA_WITNESS_STALE_MS = 3000, /* an answer older than that: not reached, to be told */
	/* it speaks every second: then it is killed and started again */
	MA_WITNESS_SILENCE_MS = 5000,
};

struct ma_master;
struct ma_unit;

/* A packet waiting for a socket or for CPG. */
struct ma_packet {
	struct ma_packet *next;
	size_t len;
	uint8_t data[];
};

struct ma_queue {
	struct ma_packet *first, **last;
	unsigned count;
};

enum ma_state {
	MA_DOWN,      /* no worker */
	MA_STARTING,  /* started by us, its socket is not there yet */
	MA_SEEKING,   /* a worker lives, but we are not connected */
	MA_CONNECTED, /* connected, VW_HELLO not yet here */
	/* VW_HELLO is here; VW_ATTACH waits for the cluster or a readable unit file */
	MA_GREETED,
	MA_ATTACHED,
	MA_DYING, /* the connection ended; whether the worker did is being looked at */
};

/* One value that Pacemaker is told, the newest only. */
enum ma_kind { MA_SCORE, MA_STATE, MA_PROGRESS, MA_LAG, MA_KINDS };

#define MA_ATTRIBUTE_MAX 160
#define MA_VALUE_MAX 128

struct ma_published {
	struct ma_unit *unit; /* NULL: it has never been set */
	enum ma_kind kind;
	char want[MA_VALUE_MAX]; /* "": delete */
	char sent[MA_VALUE_MAX]; /* by the last command */
	uint64_t due_ns;	 /* of the next command; 0: none */
	unsigned retry_ms;
	bool running;
	bool is_new;	/* the attribute manager may not have it */
	bool unwritten; /* the CIB may not have it */
};

struct ma_attrd {
	unsigned commands; /* that run */
	bool failing;
	qb_loop_timer_handle timer;
};

struct ma_display {
	uint64_t latest_ns; /* for what waits for Pacemaker's rest; 0: nothing does */
	uint64_t busy_ns;   /* until then a new score keeps it busy */
	unsigned turn;	    /* of the node that is taken for the DC */
	qb_loop_timer_handle timer;
};

struct ma_unit {
	struct ma_unit *next;
	struct ma_master *m;
	char name[VT_UNIT_NAME_MAX + 1];
	char rsc[128];	   /* the Pacemaker resource; "": not told yet */
	char trouble[512]; /* why the unit is not attached, for people; "": nothing known */
	bool has_conf;
	int conf_error; /* why not, 0: readable */
	struct vt_unitconf conf;
	char peer_name[VT_HOST_NAME_MAX + 1]; /* known while attached */
	uint32_t peer_node;		      /* 0: not attached */
	struct vw_addresses at;		      /* as told to the worker */
	uint8_t avoided_rings;		      /* the same */

	enum ma_state state;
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
	struct ma_queue out;
	struct ma_disk disk;

	bool has_status, has_peer_status;
	time_t vm_since; /* when its QEMU was started on this host; 0: there is none */
	struct vw_status status;
	struct vt_kv peer_status;
	struct ma_published published[MA_KINDS];
	bool score_deferred;		   /* a higher one waits for Pacemaker's rest */
	struct vt_progress progress_shown; /* what MA_PROGRESS says, and since when */
	uint64_t progress_ns;
	bool fresh;	      /* we have started its worker, and it has had no score since */
	uint64_t deferred_ns; /* since when its first score waits; 0: it does not */
	qb_loop_timer_handle order_timer;
	uint64_t orphaned_ns; /* when its peer was lost while it was not primary here; 0: never */
	uint64_t waits_ns;    /* since when its VM is seen to wait for Pacemaker; 0: it does not */
};

enum ma_request_state {
	MA_REQ_WAITING, /* for the unit to be attached */
	MA_REQ_SENT,	/* to the worker */
	MA_REQ_ENDING,	/* stop: the worker agreed, its death is awaited */
};

struct ma_request {
	struct ma_request *next;
	struct ma_master *m;
	struct ma_unit *unit;
	struct vt_ipcs_conn *conn; /* NULL: the client went away */
	uint32_t id;
	enum ma_request_state state;
	char cmd[16];
	struct vt_kv kv;
	qb_loop_timer_handle timer;
};

struct ma_job;
/* result: exit code, -ETIMEDOUT, -ECHILD (died by a signal) */
typedef void (*ma_job_done)(struct ma_master *m, void *arg, int result);

struct ma_helper { /* a program that tells lines */
	pid_t pid; /* 0: not running */
	int fd;	   /* -1: not heard */
};

struct ma_watcher { /* the fencing watcher */
	struct ma_helper helper;
	bool asked;
	uint64_t asked_ns;
	qb_loop_timer_handle timer; /* answer overdue, or restart */
	struct vt_fence_snapshot snap;
	struct vt_fence_memory memory;
};

struct ma_versions {
	struct vt_versions own;
	uint32_t peer_node;	 /* 0: it has not been heard yet */
	struct vt_versions peer; /* as it has told them last */
	qb_loop_timer_handle timer;
};

struct ma_networks {
	bool known;
	char faults[400]; /* as they were known last; "": there were none */
	qb_loop_timer_handle timer;
};

struct ma_teller { /* of the cluster's nodes */
	struct ma_helper helper;
	struct vt_nodes told;	    /* as it told them last */
	uint64_t told_ns;	    /* when corosync answered it last; 0: never */
	bool silent;		    /* that it does not was logged */
	qb_loop_timer_handle timer; /* overdue, or restart */
};

struct ma_witness {		     /* the witnesses and their prober */
	struct vt_witness_conf conf; /* of the host's file */
	char trouble[512];	     /* why the file can't be used; "": nothing */
	struct ma_helper prober;
	uint64_t proof_ns; /* when it was last asked what was answered as needed; 0: never */
	uint64_t since_ns; /* answered as needed without a gap since */
	bool told, told_reached;
	qb_loop_timer_handle timer; /* overdue, or restart */
};

struct ma_seen { /* what has become of a node; times are CLOCK_BOOTTIME, 0: not so */
	struct vc_seen s;
	uint64_t doomed_ns;  /* when it was ordered to end itself, by whomever */
	enum vc_order order; /* ours */
	uint64_t order_ns, order_id;
	uint64_t ended_ns; /* when it left, having obeyed it */
	struct vc_told_lease lease;
};

struct ma_fence_request { /* of fence_vmtwin */
	uint64_t id;
	uint64_t begun_ns, asked_ns;
	bool away; /* it was no member when this began */
	bool told;
};

struct ma_leases { /* of all units that are configured here */
	unsigned units;
	uint32_t longest_ms;
	bool known;	     /* of each */
	bool allow_unfenced; /* each does */
	char trouble[600];   /* why not known */
};

struct ma_end { /* of this host */
	bool under_way, off;
	uint64_t request; /* whose; 0: nobody's */
	uint64_t begun_ns;
	unsigned vms; /* being killed */
	bool pressed; /* the key that resets */
	bool said;    /* the answer to who ordered it */
	int sysrq_fd; /* -1: it can't be written */
	qb_loop_timer_handle timer;
};

struct ma_guard {	      /* self_fence and watchdog */
	uint64_t proof_ns;    /* the last one; 0: none yet, nothing to end */
	uint64_t shutdown_ns; /* when corosync's shutdown was asked for last; 0: never */
	bool disarmed;	      /* it was shut down in order: nothing is ended for that */
	/* it began with its proofs over, for the first time: until then it waits for new ones */
	uint64_t grace_ns;
	bool stale_told, watchdog_told, feed_told;
	char path[VT_WATCHDOG_PATH_MAX]; /* "": no watchdog */
	uint32_t watchdog_ms;
	int fd; /* -1: none */
	struct vt_shutdown *shutdown;
	qb_loop_timer_handle tick;
};

struct ma_absence {	   /* of a node */
	uint64_t since_ns; /* no member while this host has quorum; 0: not so */
	uint64_t next_ns;  /* not looked at before */
	uint64_t record;   /* of its last fencing */
	bool unclean;	   /* the scheduler would fence it */
	bool settled;	   /* it was fenced, or Pacemaker has had its turn */
	bool told;
};

struct ma_missing {	    /* a node, since it has left or was fenced last */
	uint64_t record;    /* of its last fencing */
	bool begun, failed; /* its fencing */
	bool fenced;
	uint64_t due_ns; /* when fence_vmtwin will confirm it; 0: not known */
};

struct ma_survivor {
	uint64_t waits_ns;	     /* for the other host, since; 0: not so */
	uint64_t quorate_ns;	     /* the same for having quorum */
	bool looked, newest, struck; /* core/survivor.h */
	bool unmarked;
	qb_loop_timer_handle timer;
};

struct ma_stall {
	struct ma_absence absence[VT_NODES_MAX]; /* by place in nodes */
	bool looking;				 /* a program runs, for the look that began at */
	uint64_t begun_ns;
	bool stuck;  /* this look has found the controller in a transition, and a node absent */
	bool asking; /* for a fencing */
	bool failure_told;
	uint64_t waits_next_ns;
	qb_loop_timer_handle timer;
};

/* What is due of the attribute that has Pacemaker decide anew (pending.c). */
enum ma_touch { MA_TOUCH_NONE, MA_TOUCH_MAKE, MA_TOUCH_DELETE };

struct ma_master {
	qb_loop_t *loop;
	const char *run_dir, *unit_dir, *host_conf, *worker_path, *watcher_path, *witness_path,
	    *vmdown_path, *sysrq_path;
	bool tells_nodes;  /* this process is the helper: tell_nodes.c */
	bool tells_newest; /* the same: survivor.c */
	int tell_fd;
	int lock_fd;
	int exit_code;
	bool closing;
	struct vt_ipcs *ipcs;
	struct ma_unit *units;
	unsigned unit_count;
	struct ma_request *requests;
	unsigned request_count;
	uint32_t next_request_id;
	struct ma_job *jobs;
	unsigned job_count;

	struct vt_cpg *cpg;
	struct vt_quorum *quorum;
	struct vt_nodes nodes;
	uint64_t heard_ns[VT_NODES_MAX]; /* by place in nodes: when its master spoke; 0: not yet */
	uint64_t odd_ns[VT_NODES_MAX];	 /* the same: when it was told that it isn't understood */
	char self_name[VT_HOST_NAME_MAX + 1];
	uint32_t self_node;
	uint64_t self;	   /* node << 32 | pid */
	char waiting[512]; /* why the cluster is not joined, for people */
	bool ready;	   /* joined, quorum told: workers can be attached */
	bool quorum_told, quorate;
	uint64_t breaks; /* times quorum was lost: a proof spans none of them */
	uint64_t nonce;
	unsigned member_nodes;
	uint32_t member_node[VT_NODES_MAX];
	unsigned group_size;
	uint64_t group[VT_NODES_MAX];
	struct ma_queue group_out;
	qb_loop_timer_handle cluster_timer, group_timer, proof_timer;

	unsigned pending_looks; /* in a row that found this host pending */
	unsigned pending_failures, pending_intervals;
	enum ma_touch pending_touch;
	qb_loop_timer_handle pending_timer;

	struct ma_attrd attrd;
	struct ma_display display;
	struct ma_stall stall;
	struct ma_missing missing[VT_NODES_MAX]; /* by place in nodes */
	struct ma_survivor survivor;
	struct ma_disks disks;
	struct ma_networks networks;
	struct ma_versions versions;
	_Atomic uint64_t *last_proof_ns; /* for the guards of the VMs; may be NULL */
	struct ma_watcher watcher;
	struct ma_witness witness;
	struct ma_teller teller;
	struct ma_readiness *readiness;
	struct vt_unprotected unprotected;
	struct timespec units_read; /* the time that unit_dir had then */
	struct vt_hostconf host;
	struct vt_cluster_timing timing;
	/* For vmtwin check: how late a proof is sent, and how long it takes to come back. */
	struct vt_delays host_delays, ring_delays;
	uint64_t proof_due_ns, membership_ns;
	unsigned losses; /* of another node: a stall that long is no delay any more */
	struct ma_seen seen[VT_NODES_MAX]; /* by place in nodes */
	struct vc_vote vote;
	struct vc_outage outage;
	struct ma_leases leases;
	uint64_t leases_ns; /* when they were read */
	struct ma_fence_request fence_request[MA_FENCE_REQUESTS_MAX];
	struct ma_end end;
	struct ma_guard guard;
	char fence_asked_node[VT_HOST_NAME_MAX + 1];
	uint64_t fence_asked_ns; /* 0: never */
};

/* main.c */
void ma_timer(struct ma_master *m, qb_loop_timer_handle *timer, unsigned ms, void *data,
	      qb_loop_timer_dispatch_fn fn); /* replaces a running one */
void ma_timer_stop(struct ma_master *m, qb_loop_timer_handle *timer);
void ma_exit(struct ma_master *m, int code); /* ends the loop */
void ma_queue_init(struct ma_queue *q);
int ma_queue_add(struct ma_queue *q, const void *data, size_t len); /* 0 or -ENOMEM */
void ma_queue_pop(struct ma_queue *q);
void ma_queue_clear(struct ma_queue *q);

/* jobs.c */
int ma_job_start(struct ma_master *m, const char *const argv[], unsigned timeout_ms,
		 ma_job_done done, void *arg);
/* The same for a question that the exit code answers: "no" is no error for the log. */
int ma_job_ask(struct ma_master *m, const char *const argv[], unsigned timeout_ms, ma_job_done done,
	       void *arg);
void ma_reap(struct ma_master *m); /* after SIGCHLD */

/* cluster.c */
void ma_cluster_start(struct ma_master *m);
/* now, not at the next round: what was waited for is there */
void ma_cluster_try(struct ma_master *m);
void ma_cluster_lost(struct ma_master *m, const char *why);
void ma_cluster_close(struct ma_master *m);
/* Multicasts, now or as soon as CPG takes it. */
/* what quorum has to tell; false: corosync is gone, and the master ends */
bool ma_refresh_quorum(struct ma_master *m);
/* At once or not at all: a message that may not come late. False: CPG takes none now. */
bool ma_group_send_now(struct ma_master *m, const struct vg_msg *msg);
void ma_group_send(struct ma_master *m, const struct vg_msg *msg);
bool ma_is_member(const struct ma_master *m, uint32_t node);

/* unit.c */
struct ma_unit *ma_unit_find(struct ma_master *m, const char *name);
/* The unit's entry, made if need be. NULL: VT_UNITS_MAX, or out of memory. */
struct ma_unit *ma_unit_get(struct ma_master *m, const char *name);
void ma_units_scan(struct ma_master *m);       /* at start: workers that outlived a master */
void ma_units_configured(struct ma_master *m); /* each unit with a file has an entry */
int ma_unit_start(struct ma_unit *unit, const char *rsc, struct vt_fail *fail);
bool ma_unit_alive(struct ma_unit *unit); /* a worker of it lives, by its lock */
void ma_unit_child_ended(struct ma_unit *unit, int status);
void ma_unit_message(struct ma_unit *unit, struct vw_msg *msg);
void ma_unit_silent(struct ma_unit *unit);	 /* the worker does not answer */
void ma_unit_killed(struct ma_unit *unit);	 /* its worker has got SIGKILL: the peer is told */
void ma_unit_disconnected(struct ma_unit *unit); /* the socket ended or was given up */
void ma_unit_load_conf(struct ma_unit *unit);

/* attach.c */
/* Do the unit file and the cluster fit together? 0 (or not in the cluster yet: nothing known
 * against it), or -EINVAL and unit->trouble says why not. */
int ma_check_hosts(struct ma_unit *unit);
void ma_attach(struct ma_unit *unit);
void ma_attach_all(struct ma_master *m);
/* of the nodes, to each worker whose hosts have others now */
void ma_tell_addresses(struct ma_master *m);
void ma_tell_quorum(struct ma_master *m);
void ma_tell_group(struct ma_master *m, uint64_t member, enum vw_left how);
void ma_tell_fence(struct ma_master *m);
/* Maps the place in which ma_tell_proof leaves each proof for the guards of the VMs. */
void ma_share_proofs(struct ma_master *m);
void ma_tell_proof(struct ma_master *m, uint64_t sent_ns);
void ma_send_status(struct ma_unit *unit);

/* worker.c */
void ma_worker_seek(struct ma_unit *unit, unsigned first_ms);
void ma_worker_send(struct ma_unit *unit, const struct vw_msg *msg);
void ma_worker_close(struct ma_unit *unit);

/* control.c */
int ma_control_open(struct ma_master *m, struct vt_fail *fail);
void ma_control_pump(struct ma_unit *unit); /* sends what waited for the attachment */
/* Answers the monitors that wait for the worker. */
void ma_control_stand_in(struct ma_unit *unit, bool primary);
void ma_control_reply(struct ma_unit *unit, const struct vw_request *reply);
/* The worker is gone: its requests are answered. text says why. */
void ma_control_gone(struct ma_unit *unit, const char *text);
/* Its requests that wait for it to start are answered with rc and text. */
void ma_control_refuse(struct ma_unit *unit, int rc, const char *text);

/* running.c: looks at the VMs, and tells the other host what has changed. */
void ma_running_follow(struct ma_master *m);

/* status.c */
void ma_status_reply(struct ma_master *m, const struct vt_kv *request, struct vt_kv *reply);

/* order.c */
#define MA_ORDER_START_MS 5000
#define MA_ORDER_READY_MS 20000
/* The unit could have its first score, but waits for those that are to be started before it. It is
 * published again by itself. */
bool ma_order_defers(struct ma_unit *unit);

/* publish.c */
void ma_publish(struct ma_unit *unit);
void ma_publish_all(struct ma_master *m);      /* Pacemaker is back: it may have forgotten */
void ma_publish_deferred(struct ma_master *m); /* it is at rest, or the membership has changed */

/* attrd.c */
void ma_attrd_set(struct ma_unit *unit, enum ma_kind kind, const char *value); /* "": delete */
void ma_attrd_repeat(struct ma_published *p);
const char *ma_attrd_name(const struct ma_published *p, char out[MA_ATTRIBUTE_MAX]);

/* display.c */
void ma_display_follow(struct ma_published *p);	 /* the attribute manager has taken a new value */
void ma_display_await_rest(struct ma_master *m); /* ma_publish_deferred is called then */

/* pending.c */
void ma_pending_start(struct ma_master *m);

/* helper.c */
/* Starts path --fd N args (at most MA_HELPER_ARGS_MAX, NULL after the last). on_packet, with m as
 * its data, is called when a packet waits; it takes it with ma_helper_receive. 0, or negative
 * errno: nothing runs. h->fd is -1 and h->pid 0 before. */
int ma_helper_start(struct ma_master *m, struct ma_helper *h, const char *path,
		    const char *const *args, qb_loop_poll_dispatch_fn on_packet);
/* One packet of at most cap bytes into line: its length; 0: none. One whose socket is closed is
 * killed. */
ssize_t ma_helper_receive(struct ma_master *m, struct ma_helper *h, char *line, size_t cap);
void ma_helper_kill(const struct ma_helper *h);			/* SIGCHLD follows, if it runs */
void ma_helper_ended(struct ma_master *m, struct ma_helper *h); /* its pid has been waited for */

/* stall.c */
void ma_stall_quorum(struct ma_master *m); /* quorum or membership has been told */
void ma_stall_fenced(struct ma_master *m); /* the watcher has spoken */

/* missing.c */
/* To the log, and to the story of each unit that has this host. */
void ma_tell_units(struct ma_master *m, const char *node, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));
/* Reads the files of units that were never started, which may name a node that corosync does not.
 */
void ma_units_know(struct ma_master *m);
void ma_missing_follow(struct ma_master *m); /* the membership, or the watcher's word, is new */
void ma_missing_failed(struct ma_master *m, const char *name);
/* fence_vmtwin waits so much longer for it; 0: that is not known */
void ma_missing_waits(struct ma_master *m, const struct vt_node *node, uint64_t left_ns);
void ma_missing_put(const struct ma_master *m, const struct vt_node *node, struct vt_kv *kv);
/* The reply to the request `node`. */
void ma_node_reply(struct ma_master *m, const struct vt_kv *request, struct vt_kv *reply);

/* survivor.c */
void ma_survivor_start(struct ma_master *m);
void ma_survivor_stop(struct ma_master *m);
long ma_survivor_left_s(const struct ma_master *m); /* -1: it does not start alone */
int ma_tell_newest(const char *unit_dir); /* the helper's exit code: 0 if all copies are */

/* fencer.c */
struct ma_fence_order {
	const char *node;
	bool off; /* else reboot */
	unsigned timeout_s;
	unsigned tolerance_s; /* a fencing that is not older counts instead */
};
/* Asks Pacemaker's fencer. 0, and done is called; or negative errno, which is logged. */
int ma_fence_run(struct ma_master *m, const struct ma_fence_order *order, ma_job_done done,
		 void *arg);
void ma_fence_start(struct ma_master *m);
void ma_fence_ask(struct ma_master *m);
void ma_fence_child_ended(struct ma_master *m, int status);
void ma_fence_peer(struct ma_unit *unit, const char *reason);
void ma_fence_stop(struct ma_master *m);
void ma_fence_fill(const struct ma_unit *unit, struct vw_fence *fence);

/* nodes.c, tell_nodes.c */
void ma_nodes_start(struct ma_master *m);
void ma_nodes_stop(struct ma_master *m);
void ma_nodes_child_ended(struct ma_master *m);
/* m->nodes as told last; -EAGAIN: nothing was told yet */
int ma_nodes_take(struct ma_master *m, struct vt_fail *fail);
/* Corosync answers nobody while it has no ring, and its library waits for ever: only while this is
 * true may it be asked anything. */
bool ma_corosync_answers(const struct ma_master *m);
/* m->self_name, by m->self_node; -EINVAL: no such node */
int ma_nodes_own(struct ma_master *m, struct vt_fail *fail);
/* The node of that name; NULL: none, or it can't be told which. */
const struct vt_node *ma_nodes_peer(struct ma_master *m, const char *name);
/* What the helper has seen of the quorum device, as vt_totem_device() tells it. */
void ma_device_facts(struct vt_kv *facts);
int ma_tell_nodes(int fd); /* the helper's life: its exit code */

/* witness.c */
void ma_witness_start(struct ma_master *m);
/* the cluster's nodes are known: none of them is a witness */
void ma_witness_check(struct ma_master *m);
void ma_witness_child_ended(struct ma_master *m, int status);
void ma_witness_stop(struct ma_master *m);
/* From when the proof of a message sent at sent_ns is for this unit: earlier if its host is alone
 * and the witnesses answered earlier, 0 if never. CLOCK_BOOTTIME. */
uint64_t ma_witness_proof(const struct ma_master *m, const struct ma_unit *unit, uint64_t sent_ns);
/* the same for the host as a whole */
uint64_t ma_witness_host_proof(const struct ma_master *m, uint64_t sent_ns);
/* they have answered as needed since; 0: they don't, or there are none */
uint64_t ma_witness_since(const struct ma_master *m);
void ma_witness_status(const struct ma_master *m, struct vt_kv *reply);

/* fence_agent.c */
void ma_fencing_ready(struct ma_master *m);  /* the group and quorum are known */
void ma_fencing_quorum(struct ma_master *m); /* quorum or membership has been told */
/* a vmtwind came or went; m->group has it */
void ma_fencing_group(struct ma_master *m, uint32_t node, enum vt_cpg_change how);
void ma_fencing_ending(struct ma_master *m, uint32_t node, const struct vg_msg *msg);
/* read again every few seconds, as long as proofs come */
const struct ma_leases *ma_leases(struct ma_master *m);
/* this host was quorate when that was sent */
void ma_fencing_proof(struct ma_master *m, uint64_t sent_ns);
void ma_fencing_lease(struct ma_master *m, uint32_t node, uint32_t lease_ms);
/* Answers the requests of fence_vmtwin (ipc/client.h). False: it is none. */
bool ma_fencing_request(struct ma_master *m, const char *cmd, const struct vt_kv *request,
			struct vt_kv *reply);

/* fence_words.c */
void ma_fence_words(const struct ma_master *m, const char *node, const struct vc_fence_facts *f,
		    const struct vc_fence_verdict *v, char *out, size_t cap);

/* end.c */
void ma_end_start(struct ma_master *m);
/* Units and VMs die, then the machine is reset, or switched off. request: whose order it is,
 * answered to the group; 0: nobody's. */
void ma_end_host(struct ma_master *m, bool off, uint64_t request);
bool ma_end_is_running(
    struct ma_master *m); /* the host is being ended: the master stays for that */
void ma_end_ordered(struct ma_master *m, uint32_t from, const struct vg_msg *msg);

/* self_fence.c; ma_guard_start after ma_end_start */
void ma_guard_start(struct ma_master *m);
void ma_guard_stop(struct ma_master *m);
void ma_guard_corosync_lost(struct ma_master *m);
/* with corosync; as vt_shutdown_open */
int ma_guard_watch(struct ma_master *m, struct vt_fail *fail);
void ma_guard_unwatch(struct ma_master *m);
/* this host was quorate when that was sent */
void ma_guard_proof(struct ma_master *m, uint64_t sent_ns);

/* runfile.c: vmtwind.NAME in the run directory. What can't be written is told; nothing else can be
 * done. */
void ma_run_write(const struct ma_master *m, const char *name, const char *text);
/* false: not there, or empty */
bool ma_run_read(const struct ma_master *m, const char *name, char *text, size_t cap);
bool ma_run_first(const struct ma_master *m, const char *name); /* makes it, if it is not there */
void ma_run_remove(const struct ma_master *m, const char *name);

#endif
