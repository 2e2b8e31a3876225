/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Two hosts with the real decision core, the real codecs of messages and metadata and the real
 * reading of fencing histories, in a world of our own: disk, data link, group, fencer, clocks,
 * cluster manager. One write is one cell of a set, so "no acknowledged write is lost" is set
 * inclusion. Deterministic: all choices come from the seed. What is simulated and what is not:
 * docs/internals/SIMULATION.md.
 */
#ifndef VMTWIN_TESTS_SIM_WORLD_H
#define VMTWIN_TESTS_SIM_WORLD_H

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include "protocol/core/activity.h"
#include "protocol/core/stage.h"
#include "protocol/core/core.h"
#include "protocol/core/fence_history.h"
#include "protocol/core/permit.h"
#include "protocol/core/verdict.h"
#include "protocol/wire/meta.h"

#define SIM_WRITES 1024
#define SIM_QUEUE 256
#define SIM_INFLIGHT 4 /* requests of the guest under way */
#define SIM_AHEAD 3    /* mode async: answered before the other host has them */
#define SIM_LEASE_MS 20000
#define SIM_LEASE_LONG_MS 35000	 /* the peers need not agree on it by themselves */
#define SIM_QUORUM_LATE_MS 12000 /* the loss of quorum is told this late */
#define SIM_TOTEM_MS 4000	 /* a lost token is noticed by then */
#define SIM_LINK_TIMEOUT_MS 5000
#define SIM_FENCER_READ_MS 5000
#define SIM_FENCER_SETTLE_MS \
	2000 /* as cluster/fencewatch: a fencer that just started is not believed */
#define SIM_CLASS_DRIFT_MS 5000 /* the reserve of fence_vmtwin where clocks are wild */

struct cells {
	uint64_t bit[SIM_WRITES / 64];
};

/* The activity log (core/activity.h), as it is on the disk. */
struct sim_log {
	uint64_t base, id;
	struct cells named;
};

/* What one end of the data link meets, in order within a connection. */
enum link_what { SIM_UP, SIM_DOWN, SIM_MESSAGE, SIM_WRITE, SIM_FLUSH, SIM_ACK };

struct link_item {
	enum link_what what;
	bool local; /* of this host's own making: no network carries it */
	unsigned write;
	uint64_t seq, conn;	    /* place in the stream, and the connection it came on */
	uint64_t pairing, from, to; /* of an UP: the hello's pairing and incarnations */
	uint64_t log;		    /* of a flush: see struct request */
	struct core_msg msg;
};

enum stream { SIM_NONE, SIM_SOURCE, SIM_TARGET };

/* A request of the guest that is not answered yet: write or flush. */
struct request {
	bool flush, peer_has_it;
	bool ahead; /* answered in mode async before the peer has it */
	unsigned write;
	uint64_t seq;	     /* 0: not in the stream */
	struct cells covers; /* of a flush: what was acknowledged before it */
	/* Of a flush: SIM_LOG_BEGINS, a checkpoint begins with it; more: the checkpoint's id, under
	   which the other host is to write its log. */
	uint64_t log;
};

#define SIM_LOG_BEGINS 1

/* What the master told of fencing, under way to it. */
struct fence_news {
	uint64_t read_ns, record;
	bool known, pending;
	bool lie; /* the false fencing is in it */
};

#define SIM_HISTORY 24
#define SIM_FENCE_NEWS 3

struct fence_item {	 /* one entry of a fencing history */
	uint64_t serial; /* the same action in the histories of both hosts */
	unsigned target, origin;
	enum { SIM_OFF, SIM_REBOOT, SIM_ON } action;
	enum vt_fence_state state;
	int64_t wall_ns;
};

enum sim_stage_step {
	SIM_STAGE_NAMES,
	SIM_STAGE_OFFERS,
	SIM_STAGE_ASKS,
	SIM_STAGE_RECORDS,
	SIM_STAGE_FORGETS
};

/* In a worker's memory, beside its map of changes (path/changes/stage.c). */
struct sim_stages {
	struct core_stage_note head; /* as the map's file is written next */
	bool forgets, receives;
	struct cells received[2];
	/* Of the source. */
	enum sim_stage_step step; /* the next one */
	uint64_t theirs;
	struct cells left, recent; /* not compared yet; named since the stage began */
};

enum sim_flaw { SIM_NO_FLAW, SIM_FLAW_FOUND, SIM_FLAW_TOLD /* the verification was answered */ };

/* RUNS: if this host is primary. RECEIVES: it waits for the guest's memory. */
enum sim_vm { SIM_VM_RUNS, SIM_VM_RECEIVES, SIM_VM_PAUSED, SIM_VM_OPENING, SIM_VM_GONE };

struct sim_guard {
	struct core_permit permit;
	bool has_guest, holds;
	bool orphaned;	    /* its worker has ended */
	bool awake;	    /* the host is not suspended */
	bool always_proven; /* proofs have come often since the core last had a fresh lease */
	uint64_t proof_ns;
};

struct host {
	struct core_state core;
	bool powered, worker, master;
	bool stopped_clean; /* the worker ended by itself, and none ran since */
	uint64_t master_id, boot;

	/* clocks: what CLOCK_BOOTTIME and the wall clock show, derived from the world's time */
	int32_t drift_ppm;
	uint64_t boot_at_ns;
	int64_t wall_off_ns;

	/* corosync as seen from here; stale: broken, but not noticed yet */
	bool quorate, view_member, stale;
	uint64_t view_master, stale_since_ns;
	uint64_t quorum_ends_ns; /* the loss of quorum will be told then; 0: none is due */
	struct core_msg held[SIM_QUEUE / 8]; /* said into a broken ring */
	unsigned held_count;
	struct core_seen seen; /* the master: of the other */
	uint64_t quorate_ns;   /* and of its own quorum */
	bool peer_clean; /* the cluster manager here knows that the absent peer runs nothing */

	/* metadata: two slots, as read and as left by a power cut; disk is what a start would
	 * read */
	uint8_t slot[2][META_SLOT_SIZE], slot_durable[2][META_SLOT_SIZE];
	int slot_current;
	uint64_t generation;
	struct core_durable disk,
	    disk_read; /* a story may edit disk: then it is written at the next start */

	struct cells cache, durable; /* the store: as read, and as left by a power cut */
	enum vt_mode mode;	     /* as its unit's file says */
	bool semi;		     /* what it receives is acknowledged in memory */
	struct cells unwritten;	     /* acknowledged there, not written yet */
	bool lacks;		     /* one of them can't be written; the core may not know yet */
	struct cells old;	     /* what a resync overwrote, kept for undo */
	bool has_old;
	enum sim_flaw flaw;
	bool flawed_pair; /* its disk says syncing, but its shell goes on as in a pair */
	uint64_t old_of;  /* the era that it leads back to */
	bool has_map;	  /* the map of changes: in memory, if there is one */
	struct cells map;
	struct sim_map_file {
		struct cells map;
		uint64_t of[2]; /* the values of map_base that it counts for */
		bool from_log;
		struct core_stage_note stage;
	} map_file;
	struct sim_stages stages;
	/* The activity log, if both hosts keep one; written at once, but for a checkpoint here. */
	bool keeps_log, from_log; /* from_log: the map was made from it */
	uint64_t log_id;	  /* 0: there is none that counts */
	struct sim_log log_file, log_next;
	bool log_writing;		 /* log_next is to take the file's place */
	bool checkpoint;		 /* one is under way from here */
	struct cells landed;		 /* target: may still be on its way to the disk */
	bool map_lost;			 /* no start finds the file */
	struct cells named;		 /* of a resync: what is compared */
	struct cells alone;		 /* acknowledged by it alone since the last resync began */
	enum vt_mode ahead;		 /* by which its guest is told ahead of the other host */
	struct cells cached;		 /* of lead: told in mode flush */
	struct request early[SIM_AHEAD]; /* so, and not confirmed yet */
	unsigned early_count;
	struct cells loose; /* acknowledged while its disk said async */
	struct cells lead;  /* writes of that kind, which the other host may lack */
	bool tail_due;	    /* it goes on without some of them: its next era is to say so */
	struct cells must,
	    at_risk; /* acknowledged writes that it must hold; what a power cut could take */

	enum sim_vm vm;
	struct sim_guard guard;
	bool may_pause, halted, overtaken; /* its guest, at the end of a lease */
	bool vm_stale; /* the other host has written since this QEMU was paused */
	uint32_t changes;

	/* the data link's end */
	bool link_enabled;
	uint64_t link_pairing, link_peer;
	uint64_t conn; /* the connection that is up here; 0: none */
	uint64_t link_silent_ms;
	struct link_item in[SIM_QUEUE];
	unsigned in_head, in_count;

	/* What the master tells, in its order; told late, or very late to a stopped worker. */
	struct core_event heard[SIM_QUEUE];
	unsigned heard_head, heard_count;
	/* The shell: events wait while an action (persist, flush) is not done. */
	struct core_event events[SIM_QUEUE];
	unsigned event_head, event_count;
	struct core_out acts;
	unsigned act_at;
	bool waiting, running, overrun;
	uint64_t stopped_until; /* SIGSTOP, or the whole host suspended */
	uint64_t suspended_until;
	unsigned strike_in; /* actions until worker or host end; 0: not due */
	bool strike_power;
	enum core_policy policy; /* as carried out, which may be later than decided */

	struct request req[SIM_INFLIGHT];
	unsigned req_count;
	enum stream stream;
	bool resumable;	     /* all that the peer may lack can be sent again */
	bool failed_by_core; /* not so since the core had requests failed: it must know */
	bool flowing; /* frames go out: the link is up, and the stream was begun or resumed on it */
	uint64_t next_seq, applied_seq; /* of the stream; next to be sent, next to be applied */
	bool draining;
	int promote_rc, demote_rc, stop_rc; /* of the last answered request; 1: none yet */
	bool asked_promote, asked_demote, asked_stop;

	/* the fencer's part on this host, and what the master made of it */
	bool fencer_up;
	uint64_t fencer_settled_ns, fencer_read_ns;
	struct fence_item history[SIM_HISTORY];
	unsigned history_count;
	bool fence_asked;
	struct fence_news news[SIM_FENCE_NEWS];
	unsigned news_count;
	uint64_t fence_record_of_peer;
	struct fence_news told;
	struct vt_fence_memory memory; /* large; of the master process */

	/* an old copy of this host's disk, to be put back */
	bool has_copy;
	struct cells copy_store;
	uint8_t copy_slot[2][META_SLOT_SIZE];
	struct sim_map_file copy_map;
	struct sim_log copy_log;

	/* An older state of this host's disk: would a resync find all that differs? Taken now and
	 * then, for sim_maps_check only. */
	struct sim_old_disk {
		struct core_durable disk;
		struct cells store;
		struct sim_map_file map;
		struct sim_log log;
	} older;
};

struct fencing { /* of one victim */
	bool active, killed;
	uint64_t serial;
};

/* The kinds of lives, by seed. */
enum sim_class { SIM_PLAIN, SIM_WILD_CLOCKS, SIM_FORKING, SIM_FORCING, SIM_ROLLBACK };

struct sim_counts {
	uint64_t events, faults, promotions, solos, insyncs, acked, flushed, forced;
	uint64_t torn, stale_frames, half_open, rolled_back, forks, by_maps, ahead, tails;
	uint64_t by_logs, checkpoints, stages, moved, resumed, guarded;
};

struct world {
	struct host host[2];
	enum sim_class class;
	bool life; /* false: a story, where nothing happens by itself */
	uint64_t now, rng, choice, serial;
	bool ring_up, two_node;
	bool link_net_up,
	    blocked[2];	  /* blocked[h]: what goes to host h is lost, and sent again later */
	bool loses_large; /* small packets pass the data link, a guest's writes do not */
	/* the connection on which host h gets nothing more: a large packet is missing */
	uint64_t stuck[2];
	uint64_t conn; /* the newest connection */
	bool conn_alive;
	uint64_t cut_ns; /* when the ring was cut */
	/* What each host's branch of the history must hold: the same for both, until something that
	 * makes forks possible has happened (branched). Stories know one. */
	union {
		struct cells acked;
		struct cells acked_by[2];
	};
	struct cells flushed_by[2]; /* what a power cut of both must not take either */
	bool branched;
	uint64_t ack_number,
	    ack_id[CORE_ERAS]; /* the newest era in which a write was acknowledged */
	unsigned next_write, acked_count;
	struct cells half; /* writes that failed, but only on one of two hosts in sync */
	uint64_t lie_serial[2];
	bool lied_on[2];      /* told to be fenced, while not quorate or a member */
	bool waited_out[2];   /* its lease is over, as fencing by waiting has told */
	bool fence_wanted[2]; /* this host is to be fenced by the other */
	struct fencing fencing[2];
	bool keeps_undo, keeps_maps, keeps_logs, logs_far;
	/* a worker may be told to keep none, and the next one to keep them again */
	bool maps_come_and_go;
	bool modes_change;    /* now and then a unit's file is edited */
	bool async_too;	      /* also to async and flush, */
	enum vt_mode lagging; /* mostly to this one */
	bool verifies;	      /* and finds flaws */
	bool moves;	      /* the VM, live */
	unsigned script_at;
	FILE *trace;
	const char *violation;
	unsigned haste; /* one in so many repairs goes to what is broken, not to anything */
	unsigned
	    fault_rate; /* in a hundred, of steps that nothing else takes; 0: no faults at all */
	unsigned steps, promotions, solos, insyncs;
	struct sim_counts n;
};

/* ---- world.c: time, hosts, the shell's loop ------------------------------------------------- */

/* Two hosts that were just created, as a story has them: no drift, nothing late by itself. */
void world_init(struct world *w, uint64_t seed, FILE *trace);
/* Hands host h's shell an event; it is decided upon once the actions before it are done. */
void world_event(struct world *w, unsigned h, struct core_event *e);
void world_event_type(struct world *w, unsigned h, enum core_event_type type);
/* Time passes: ticks and lease proofs. */
void world_pass(struct world *w, uint64_t ms);
/* Delivers everything under way, without letting time pass, until nothing is left (bounded). */
void world_settle(struct world *w);
/* Ends the wait for host h's disk. False: it didn't wait. */
bool world_disk_done(struct world *w, unsigned h);
void world_power_off(struct world *w, unsigned h);
void world_power_on(struct world *w, unsigned h);
void world_kill_worker(struct world *w, unsigned h);
void world_start_worker(struct world *w, unsigned h);
void world_stop_worker(struct world *w, unsigned h, uint64_t ms);
uint64_t world_random(struct world *w, uint64_t below);
uint64_t sim_clock(const struct world *w, unsigned h);
void sim_say(struct world *w, unsigned h, const char *what, const char *detail);
bool sim_stopped(const struct world *w, unsigned h);
void sim_end_worker(struct world *w, unsigned h);

/* ---- action.c: the core's actions, carried out ---------------------------------------------- */

void sim_perform(struct world *w, unsigned h, const struct core_action *a);

/* ---- group.c: corosync and the masters ------------------------------------------------------ */

bool world_deliver_group(struct world *w, unsigned h);
void world_kill_master(struct world *w, unsigned h);
void world_start_master(struct world *w, unsigned h);
void world_cut_ring(struct world *w);
void world_mend_ring(struct world *w);
/* The ring breaks between the two hosts; each notices later by itself. */
void sim_cut_ring_late(struct world *w);
/* The peer of host h is gone from the ring, which h notices later. */
void sim_ring_stale(struct world *w, unsigned h);
/* Host h notices what became of the ring. */
void sim_ring_notice(struct world *w, unsigned h);
void sim_quorum_lost(struct world *w, unsigned h);
/* Tells what changed in what host h sees of the other. */
void sim_view(struct world *w, unsigned h, enum core_departure how);
void sim_attach(struct world *w, unsigned h);
/* Queues what the master of host h says. */
void sim_tell(struct world *w, unsigned h, const struct core_event *e);
void sim_multicast(struct world *w, unsigned h, const struct core_msg *msg);
static inline bool sim_in_group(const struct world *w, unsigned h)
{
	return w->host[h].powered && w->host[h].master;
}

/* ---- fencer.c ------------------------------------------------------------------------------- */

/* by fences the other host at once: power off, recorded and told. */
void world_fence(struct world *w, unsigned by);
/* The master of host h tells what it last learnt of fencing. */
void world_tell_fence(struct world *w, unsigned h);
enum sim_fence_end { SIM_FENCE_OK, SIM_FENCE_FAILED, SIM_FENCE_WAITED, SIM_FENCE_LIE };
bool sim_fence_begin(struct world *w, unsigned by, bool by_hand);
bool sim_fence_kill(struct world *w, unsigned by);
bool sim_fence_end(struct world *w, unsigned by, enum sim_fence_end how);
void sim_fencer_down(struct world *w, unsigned h);
void sim_fencer_up(struct world *w, unsigned h);
/* Histories of hosts that meet become one. */
void sim_fencers_meet(struct world *w);
void sim_unfence(struct world *w, unsigned h);
/* The watcher reads the history; its news is told later. */
void sim_fencer_read(struct world *w, unsigned h);
bool sim_fencer_tell(struct world *w, unsigned h);
/* The master's memory of fencing ends with its process. */
void sim_fencer_forget(struct world *w, unsigned h);

/* ---- link.c: the data link ------------------------------------------------------------------ */

bool world_deliver_link(struct world *w, unsigned h);
void world_try_connect(struct world *w);
void world_cut_link(struct world *w);
void sim_link_send(struct world *w, unsigned h, const struct core_msg *msg);
void sim_link_push(struct world *w, unsigned from, const struct link_item *item);
void sim_link_disable(struct world *w, unsigned h);
void sim_drop_connection(struct world *w);
/* The connection breaks; only host h notices by itself. */
void sim_drop_half(struct world *w, unsigned h);
void sim_link_timeout(struct world *w, unsigned h);
void sim_link_pass(struct world *w, unsigned h, uint64_t ms);

/* ---- stream.c: guest requests, mirroring, resync -------------------------------------------- */

void world_guest_write(struct world *w, unsigned h);
void world_guest_flush(struct world *w, unsigned h);
void world_resync_done(struct world *w, unsigned source);
bool sim_resync_runs(const struct world *w, unsigned source);
/* It still runs when the target has all that was sent. */
bool sim_resync_drained(struct world *w, unsigned source);
void sim_resync_part(struct world *w, unsigned source);
bool sim_stream_runs(const struct world *w, unsigned h);
void sim_stream_begin(struct world *w, unsigned h, enum stream stream);
void sim_stream_target(struct world *w, unsigned h, bool keep_older);
void sim_stream_resume(struct world *w, unsigned h);
void sim_stream_take(struct world *w, unsigned h, const struct link_item *item);
/* What host h has acknowledged in memory is written; one of them fails; its worker has ended. */
void sim_memory_write(struct world *w, unsigned h);
bool sim_memory_fail(struct world *w, unsigned h);
void sim_memory_lose(struct world *w, unsigned h);
/* Answers requests that wait for nothing any more. */
void sim_settle_requests(struct world *w, unsigned h);
/* Answers all requests with an error. */
void sim_fail_requests(struct world *w, unsigned h);

/* ---- ahead.c: modes async and flush
 * -------------------------------------------------------------- */

/* Its disk says that the last writer may have acknowledged more than the other host has. */
bool sim_disk_ahead(const struct host *me);
/* May host h's guest be told of r before the other host has it? It is; the peer has confirmed it.
 */
bool sim_tells_ahead(const struct world *w, unsigned h, const struct request *r);
void sim_told(struct world *w, unsigned h, const struct request *r);
void sim_told_confirmed(struct world *w, unsigned h, uint64_t seq);
/* Host h is about to go on, or to be copied from, without what the other was told ahead of it. */
void sim_tail_left(struct world *w, unsigned h);
void sim_tail_marked(struct world *w, unsigned h, const struct core_durable *durable);
/* The source of a resync was the last writer, and a power cut took what it had not flushed. */
void sim_unflushed_left(struct world *w, unsigned source);

/* ---- flaw.c --------------------------------------------------------------------------------- */

static inline bool sim_stands_paired(const struct host *me)
{
	return me->disk.standing == CORE_PAIRED || me->flawed_pair;
}
bool sim_flaw_found(struct world *w, unsigned h);
bool sim_flaw_repaired(struct world *w, unsigned h);
void sim_flaw_check(struct world *w, unsigned h);
/* Before it is carried out. */
void sim_flaw_action(struct world *w, unsigned h, const struct core_action *a);

/* ---- vm.c ----------------------------------------------------------------------------------- */

/* CORE_ACTION_VM_PAUSE, CORE_ACTION_VM_RESUME and CORE_ACTION_VM_DOWN */
void sim_vm_order(struct world *w, unsigned h, enum core_action_type order);
struct core_use sim_vm_use(const struct host *me);
void sim_vm_becomes(struct host *me, enum sim_vm vm);
void sim_vm_writes(struct world *w, unsigned h);
void sim_vm_opened(struct world *w, unsigned h, bool granted);
/* The next thing that host h's QEMU or agent does in a move. */
bool sim_vm_step(struct world *w, unsigned h);

/* ---- guard.c -------------------------------------------------------------------------------- */

/* Gives the guard the permit that follows from the core's state. */
void sim_guard_tell(struct world *w, unsigned h);
void sim_guard_orphan(struct world *w, unsigned h);
/* Time has passed. proven: the master has a new proof of quorum. */
void sim_guard_pass(struct world *w, unsigned h, bool proven);
void sim_guard_check(struct world *w, unsigned h);

/* ---- stage.c -------------------------------------------------------------------------------- */

void sim_stage_step(struct world *w, unsigned source);
struct core_stage_note sim_stage_note(const struct host *me);
struct cells sim_stage_named(const struct host *me); /* by its map, or as received */
void sim_stage_receives(struct host *me, const struct cells *before); /* its store has changed */
void sim_stage_rest(struct host *me);				      /* the stream has ended */

/* ---- maps.c --------------------------------------------------------------------------------- */

/* At a worker's start, with what its disk says: whether there is a map that counts. */
bool sim_maps_open(struct world *w, unsigned h, const struct core_durable *disk);
void sim_maps_exit(struct world *w, unsigned h); /* a clean one, after a flush */
/* Before this is recorded. */
void sim_maps_record(struct world *w, unsigned h, const struct core_durable *next);
/* Host h is about to write cell n. */
void sim_maps_write(struct world *w, unsigned h, unsigned n);
/* What the guest is not answered yet may be on one host only. */
void sim_maps_under_way(struct world *w, unsigned h);
void sim_maps_fold(struct world *w, unsigned h);
void sim_maps_source(struct world *w, unsigned h, enum core_scope scope);
void sim_maps_target(struct world *w, unsigned h);
void sim_maps_write_file(struct host *me, uint64_t was, uint64_t base);
void sim_maps_check(struct world *w);
/* Host h is about to open for writes alone. */
void sim_maps_check_fold(struct world *w, unsigned h);

/* A write succeeds on host h only. That is known, and not repaired yet. */
bool sim_maps_half(struct world *w, unsigned h);
/* Host h's disk as it would be after a power cut now is kept in mind. */
void sim_maps_remember(struct world *w, unsigned h);
/* Writes that the guest is not answered yet: they may still be on their way to the disk. */
struct cells sim_unanswered(const struct host *me);
/* These, and what it was told of ahead of the other host. */
struct cells sim_under_way(const struct host *me);

/* ---- log.c ---------------------------------------------------------------------------------- */

/* At a worker's start; of: map_base, or 0. */
void sim_log_open(struct world *w, unsigned h, const struct core_durable *disk);
/* Host h's copy is about to change in cell n. */
void sim_log_touch(struct world *w, unsigned h, unsigned n);
/* A flush of the whole store begins. */
void sim_log_flushing(struct world *w, unsigned h);
/* A pair era begins, since which map_base is `base`. */
void sim_log_begin(struct world *w, unsigned h, uint64_t base);
/* The flush that host h's guest asks for may begin a checkpoint. */
bool sim_log_due(struct world *w, unsigned h);
/* The other host has answered a flush of a checkpoint: the id under which it is to write its log,
 * or 0: nothing more to ask. */
uint64_t sim_log_answered(struct world *w, unsigned h, const struct request *r);
/* The same flush, at the other host. */
void sim_log_frame(struct world *w, unsigned h, uint64_t log);
/* What host h was writing of its log is on the disk. */
void sim_log_land(struct world *w, unsigned h);
struct core_log_note sim_log_note(const struct host *me);

/* ---- disk.c --------------------------------------------------------------------------------- */

/* Some of what host h acknowledged may be gone: what nobody answers for any more is excused. */
void sim_excuse(struct world *w, unsigned h);
/* Of structs that were zeroed before their members were set, so that padding is alike too. */
static inline bool sim_same(const void *a, const void *b, size_t n)
{
	return memcmp(a, b, n) == 0;
}
void sim_add(struct cells *c, unsigned n);
void sim_add_all(struct cells *to, const struct cells *more);
bool sim_has(const struct cells *c, unsigned n);
bool sim_includes(const struct cells *all, const struct cells *some);
void sim_persist(struct world *w, unsigned h, const struct core_durable *durable);
/* The worker ends while a slot is being written. */
void sim_persist_cut(struct world *w, unsigned h, const struct core_durable *durable);
/* Reads the slots as the worker's start does. False: nothing to start with. */
bool sim_disk_open(struct world *w, unsigned h, struct core_durable *out);
void sim_disk_format(struct world *w, unsigned h, const struct core_durable *first);
/* Makes the store durable, but for what is still on its way. */
void sim_disk_flush(struct world *w, unsigned h);
/* The power went. */
void sim_disk_lose(struct world *w, unsigned h);
void sim_disk_copy(struct world *w, unsigned h);
void sim_disk_restore(struct world *w, unsigned h);
/* The same in a life. False: not now, or nothing in the product could help. */
bool sim_disk_put_back(struct world *w, unsigned h);

/* ---- oracle.c ------------------------------------------------------------------------------- */

/* A rule was broken: the first one counts. */
void sim_violation(struct world *w, unsigned h, const char *what);
/* Two hosts in sync with nothing under way hold the same. */
void world_check_equal(struct world *w);
void sim_check(struct world *w);
/* Host h is about to open or close for writes. */
/* After a step: nobody breaks the word that keeps the other's VM running. */
void sim_check_alone(struct world *w, unsigned h);
void sim_check_policy(struct world *w, unsigned h, enum core_policy policy);
void sim_check_target(struct world *w, unsigned h);
/*
 * The ring is mended or cut after a false fencing. Within its lease the victim may use a token that
 * the fencing took for dead: the named exception of S6, a false fencing of a quorate host. What the
 * other acknowledged alone is not in its branch.
 */
void sim_lie_found(struct world *w, unsigned victim);
/* The operator forced host h: what its copy lacks is given up, unless the other has gone on
 * alone. */
void sim_forced(struct world *w, unsigned h);
void sim_acknowledge(struct world *w, unsigned h, const struct request *r);

#endif
