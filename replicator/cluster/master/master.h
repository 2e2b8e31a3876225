/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The master: one per host, one thread on libqb's loop. It passes facts of the cluster to the
 * workers, their messages to the group, and control requests both ways. It decides nothing about
 * data. What may block runs in short-lived children (jobs) or in the fencing watcher.
 *
 * This header has the master's state. Each part of it has a header of its own, which says what the
 * part does. main.c reads the arguments, takes the lock and handles signals.
 */
#ifndef VMTWIN_CLUSTER_MASTER_MASTER_H
#define VMTWIN_CLUSTER_MASTER_MASTER_H

#include <qb/qbloop.h>
#include <stdbool.h>
#include <stdint.h>
#include <time.h>

#include "base/conf/hostconf.h"
#include "base/conf/timing.h"
#include "base/conf/unitconf.h"
#include "base/data/delays.h"
#include "base/ready/running.h"
#include "cluster/master/reports/attrd.h"
#include "cluster/master/units/disk.h"
#include "cluster/master/reports/display.h"
#include "cluster/master/fencing/end.h"
#include "cluster/master/fencing/fence_agent.h"
#include "cluster/master/fencing/fencer.h"
#include "cluster/master/fencing/missing.h"
#include "cluster/master/membership/networks.h"
#include "cluster/master/membership/nodes.h"
#include "cluster/master/membership/pending.h"
#include "cluster/master/queue.h"
#include "cluster/master/fencing/self_fence.h"
#include "cluster/master/fencing/stall.h"
#include "cluster/master/fencing/survivor.h"
#include "cluster/master/membership/versions.h"
#include "cluster/master/units/unit_files.h"
#include "cluster/master/fencing/witness.h"
#include "protocol/core/verdict.h"
#include "protocol/wire/nodelist.h"

struct master_job;
struct master_readiness;
struct master_request;
struct master_unit;
struct vt_cpg;
struct vt_ipcs;
struct vt_quorum;

/* Limits that several files share, each with what happens at it. */
#define MASTER_CONNECT_INTERVAL_MS 50 /* while a worker starts */
#define MASTER_RECONNECT_INTERVAL_MS 2000
#define MASTER_CLUSTER_RETRY_MS 1000
#define MASTER_PUBLISH_TIMEOUT_MS 10000
#define MASTER_FENCE_RESTART_MS 1000
#define MASTER_FENCE_REQUESTS_MAX 16 /* fencings asked for at once */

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
	/* Indexed like nodes: when that node's master last sent a message; 0 if it has not yet. */
	uint64_t heard_ns[VT_NODES_MAX];
	/* by place in nodes: when "is not understood" was last logged */
	uint64_t bad_message_ns[VT_NODES_MAX];
	char self_name[VT_HOST_NAME_MAX + 1];
	uint32_t self_node;
	uint64_t self;	   /* node << 32 | pid */
	char waiting[512]; /* why the cluster is not joined, for people */
	bool ready;	   /* joined, and quorum is known: workers can be attached */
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
	struct master_unit_files files;
	uint64_t listed_edition; /* of `files`: `units` has an entry for each of them */
	uint64_t loaded_edition; /* of `files`: the units that are down have their settings */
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
	uint64_t leases_ns; /* when the leases were read */
	struct master_fence_request fence_request[MASTER_FENCE_REQUESTS_MAX];
	struct master_end end;
	struct master_guard guard;
	char fence_asked_node[VT_HOST_NAME_MAX + 1];
	uint64_t fence_asked_ns; /* 0: never */
};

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

#endif
