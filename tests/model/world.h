/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The world that the model checker explores (docs/internals/MODEL.md): two hosts that run the real
 * decision core, and everything around them as moves that may or may not happen. A world is plain
 * data: copied, hashed, compared. Time: each host's clock stands at M_NOW; what a step leaves in
 * the core's timestamps is reduced to what later decisions can tell apart (time.c), and moves let a
 * wait end.
 */
#ifndef VMTWIN_TESTS_MODEL_WORLD_H
#define VMTWIN_TESTS_MODEL_WORLD_H

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

#include "protocol/core/core.h"
#include "protocol/core/permit.h"

#define M_NOW 1000000000000000ull
#define M_LEASE_MS 60000
#define M_HEARD 30   /* room for what the master told and the worker has not read */
#define M_UNREAD 12  /* more of it is not followed */
#define M_LINK 6     /* what is under way on the link to one host */
#define M_PENDING 12 /* actions behind a slow disk */
#define M_ERAS 14    /* longer logs: not followed, counted */
#define M_WRITES 7   /* cells of a store */
#define M_ALL_CELLS 0xff

/* What one end of the data link meets, in order. */
enum m_what { M_UP = 1, M_DOWN, M_MESSAGE, M_WRITE };

struct m_item {
	uint8_t what;
	uint8_t write, seq; /* of a write: its cell and its place in the stream */
	bool live;	    /* came on the connection that is there now */
	struct core_msg msg;
};

/* The activity log counts since the map_base on disk; since an older one, so while the worker
 * lives. */
enum m_log { M_LOG_NONE, M_LOG_ON_DISK, M_LOG_IN_MEMORY };

/* Copied: all are on the target, but perhaps not durable. */
enum m_part { M_NOT_COPIED, M_COPIED, M_STAGE_REACHED };

/* RUNS: if this host is primary. RECEIVES: it waits for the guest's memory. REFUSED: its open was;
 * it is as good as gone, but may try again. */
enum m_vm { M_VM_RUNS, M_VM_RECEIVES, M_VM_PAUSED, M_VM_OPENING, M_VM_REFUSED, M_VM_GONE };

enum m_stream { M_NONE, M_SOURCE, M_TARGET };

/* A guest that is paused since its lease ended. Overtaken: one has run on the other host since. */
enum m_halt { M_NOT_HALTED, M_HALTED, M_OVERTAKEN };

/* The guard's permit, with its times in parts of the lease, and its guest. */
struct m_guard {
	uint8_t kind, lease, promise;
	bool has_guest, holds, orphaned;
	uint8_t spare[2];
};

/* Hashed and copied as it is: no pointers, ids in words of their own, no hole. */
struct m_shell {
	/* record: of the peer's fencing, remembered */
	uint64_t master, boot, link_pairing, link_peer, record;
	bool powered, worker, in_group, quorate;
	bool link_enabled, draining, resumable, flowing;
	bool waiting, broken, vm_down, acked;	     /* acked: the peer has the pending write */
	uint8_t cache, durable, pending_seq, stream; /* cells; pending_seq 0: not in the stream */
	uint8_t next_seq, applied_seq, policy,
	    lease;	 /* policy as carried out; lease: parts of it that
			  * the newest proof sent by this host still has */
	uint8_t pending; /* write waiting for the peer, 0xff: none */
	uint8_t heard_n, in_n, ev_n, acts_n;
	/* has lost power since the last era that both recorded, caches not flushed before */
	bool lost;
	bool rested;  /* stopped with its caches flushed, and no era has begun here since */
	bool unheard; /* its LEAVE went out while the other was not there to hear it */
	bool forcing; /* the operator's force is not recorded yet */
	bool copied;  /* a copy of its disk was put by: m_host.copy, and these cells */
	uint8_t copied_cells;
	uint8_t log, dirty; /* cells that the activity log and the map of changes name (maps.c) */
	uint8_t logged;	    /* enum m_log */
	bool from_log;	    /* the map was made from the log */
	uint8_t named;	    /* cells: of the resync from here */
	uint8_t part;	    /* enum m_part: what has become of them */
	/* of the other, in its fencer's history; 0: never */
	uint8_t fenced_at, unfenced_at, failed_at;
	bool semi;	/* what it receives is acknowledged in memory */
	uint8_t memory; /* cells that are there only */
	bool filed;	/* the map's file says the same, and is of the map_base on disk */
	/* Mode async (ahead.c). */
	bool ahead;    /* the guest is told ahead of the peer */
	bool tail_due; /* goes on without some of the other's writes: its solo era must say so */
	uint8_t early, early_seq; /* cell told of and not confirmed, 0: none; its place */
	uint8_t lead;		  /* cells told of that the peer has never had */
	uint8_t loose;		  /* cells acknowledged here since the disk says async */
	bool forgets;		  /* it has crashed in a resync (core/stage.h) */
	/* A live move (vm.c). */
	uint8_t vm;	/* enum m_vm */
	bool vm_stale;	/* the other host has written since this QEMU was paused */
	bool vm_opened; /* it runs by an open after that pause */
	uint8_t changes;
	bool managed; /* the cluster manager has asked for its role, and no move has begun since */
	uint8_t halted; /* enum m_halt */
	struct m_guard guard;
};

struct m_host {
	struct core_state core;
	struct core_durable disk, copy;
	struct m_shell s;
	struct m_item in[M_LINK];
	struct m_item ev[M_LINK]; /* link events read while the disk keeps the core waiting */
	struct core_event heard[M_HEARD];
	struct core_action acts[M_PENDING]; /* what waits for the disk, the slow one first */
};

/* What may still happen; part of the state, so that the search ends. */
struct m_budget {
	uint8_t faults, writes, flushes, promotes;
	uint8_t demotes, stops, slow, proofs;
	uint8_t waits; /* of the gate: without a bound the other could be slow for ever */
	uint8_t holds; /* in an ordered scope: how often something is late */
	uint8_t fences, forces;
	uint8_t copies; /* of a disk, to be put back later */
	uint8_t moves;	/* of the VM */
	uint8_t spare[2];
};

/* What goes on by itself, in this order, where nothing is late. */
enum m_channel {
	M_CH_HEAR, /* and the next one: of the second host; the same below */
	M_CH_TAKE = 2,
	M_CH_SYNCED = 4,
	M_CH_PROOF = 6,
	M_CH_CONNECT = 8,
	M_CHANNELS,
};

/* Why promises may part (oracle.c); a bit for each host. */
struct m_branches {
	uint8_t forced; /* goes on by the operator's force */
	uint8_t rolled; /* its disk was put back to an older state */
	bool apart;	/* each host has promises of its own */
	uint8_t spare;
};

struct m_env {
	struct m_budget left;
	bool ring_up, net_up, connected, excepted; /* excepted: a named exception has happened */
	/* this host: fenced by waiting; fencing under way */
	bool by_wait[2], wanted[2];
	/* this host was fenced, the other is not told yet */
	bool due[2];
	uint8_t hold[2]; /* acknowledged writes that this host is to hold; a promise while one is */
	uint16_t held;	 /* bits of enum m_channel */
	bool lied;	 /* a success without effect; an exception once the ring is cut */
	bool disturbed;	 /* by a fault or a request, or a wait of a move has ended */
	uint8_t committed; /* mode flush: cells that an answered flush has covered */
	uint8_t next_write, spare[2];
	struct m_branches split;
};

struct m_world {
	struct m_host host[2];
	struct m_env env;
	uint64_t serial;    /* source of ids: not part of the state */
	unsigned cut_after; /* of the step under way: this many actions, then... */
	uint8_t cut_how;    /* enum m_cut */
	/* of the last step: after which numbers of actions a cut means something */
	uint32_t cuts;
	uint32_t slow;	    /* which of its actions are the disk's */
	const char *broken; /* the violated rule */
	const char *beyond; /* the bound that this state left */
};

enum m_cut { M_CUT_NONE, M_CUT_KILL, M_CUT_POWER, M_CUT_SLOW };

/* Nothing is held, and the peer has all that the guest was told of. */
static inline bool m_drained(const struct m_shell *me)
{
	return me->pending == 0xff && !me->early;
}

/* What has been acknowledged and is still promised. */
static inline uint8_t m_acked(const struct m_world *w)
{
	return w->env.hold[0] | w->env.hold[1];
}

/* ---- world.c: hosts, group, what masters tell */
void m_world_init(struct m_world *w);
void m_tell(struct m_world *w, unsigned h, const struct core_event *e);
void m_tell_quorum(struct m_world *w, unsigned h);
void m_tell_fence(struct m_world *w, unsigned h);
bool m_fence_unread(const struct m_host *me);
void m_multicast(struct m_world *w, unsigned h, const struct core_msg *msg);
void m_end_worker(struct m_world *w, unsigned h, bool clean);
void m_kill_worker(struct m_world *w, unsigned h);
void m_start_worker(struct m_world *w, unsigned h);
void m_kill_master(struct m_world *w, unsigned h);
void m_start_master(struct m_world *w, unsigned h);
/* keep: by luck, nothing that was not flushed is lost. */
void m_power_off(struct m_world *w, unsigned h, bool keep);
void m_power_on(struct m_world *w, unsigned h);
void m_cut_ring(struct m_world *w, unsigned quorate); /* a bit for each host that keeps quorum */
void m_mend_ring(struct m_world *w);
void m_violate(struct m_world *w, const char *rule);
bool m_in_group(const struct m_world *w, unsigned h);
uint64_t m_id(struct m_world *w);

/* ---- shell.c: the core's events and actions */
/* One event to the core of host h, and its actions. */
void m_step(struct m_world *w, unsigned h, struct core_event *e);
void m_step_type(struct m_world *w, unsigned h, enum core_event_type type);
void m_disk_done(struct m_world *w, unsigned h);
void m_hear(struct m_world *w, unsigned h); /* the next of what the master told */
/* Place of what m_hear takes: the first, or, while the disk is waited for, a proof that counts. Not
 * below heard_n: there is none. */
unsigned m_heard_next(const struct m_host *me);

/* ---- path.c: data path, link, acknowledgements and what they promise */
void m_guest_write(struct m_world *w, unsigned h);
void m_settle_pending(struct m_world *w, unsigned h, bool peer_has_it);
void m_set_policy(struct m_world *w, unsigned h, enum core_policy policy);
void m_begin_stream(struct m_world *w, unsigned h, enum m_stream stream);
void m_resume(struct m_world *w, unsigned h);
void m_begin_target(struct m_world *w, unsigned h);
void m_link_send(struct m_world *w, unsigned h, const struct core_msg *msg);
void m_link_disable(struct m_world *w, unsigned h);
void m_drop_connection(struct m_world *w);
bool m_may_connect(const struct m_world *w);
void m_connect(struct m_world *w);
void m_take_link(struct m_world *w, unsigned h); /* the next item */
bool m_may_lose(const struct m_world *w, unsigned h);
void m_lose(struct m_world *w, unsigned h); /* the last thing under way before the link's end */
/* The core's messages are outside the stream. That matters for MOVE: nothing drains before it. */
bool m_may_overtake(const struct m_host *me);
void m_overtake(struct m_host *me);
bool m_may_resync(const struct m_world *w, unsigned source);
/* The data path has something to tell: what was held at a resume has arrived, or nothing was
 * held. */
bool m_carried(const struct m_host *me);
void m_resync_done(struct m_world *w, unsigned source);
void m_lose_cache(struct m_world *w, unsigned h, bool keep);

/* Mode semi: what is in memory is written; its worker ends or can't write it. */
void m_memory_write(struct m_world *w, unsigned h);
void m_memory_lose(struct m_world *w, unsigned h);

/* ---- ahead.c: modes, and what async may leave behind */
extern enum vt_mode m_mode; /* both units' files say so */
void m_set_mode(struct m_world *w, unsigned h, enum vt_mode mode);
bool m_disk_ahead(const struct m_host *me);	/* its record says so */
bool m_may_tell_ahead(const struct m_host *me); /* as far as the core allows it */
void m_told_ahead(struct m_world *w, unsigned h, unsigned write);
/* Mode flush: a flush of the guest could be answered now; it is. */
bool m_may_commit(const struct m_world *w, unsigned h);
void m_commit(struct m_world *w, unsigned h);
void m_forget_early(struct m_shell *me);
bool m_confirm_early(struct m_shell *me, const struct m_item *item); /* false: another write */
void m_caught_up(struct m_world *w, unsigned h, unsigned write);
void m_ahead_overwritten(struct m_world *w, unsigned target);
/* Before it is recorded. */
void m_ahead_record(struct m_world *w, unsigned h, const struct core_durable *d);

/* ---- maps.c: what a resync compares */
extern bool m_maps_kept; /* by the workers; else a resync compares everything */
/* At a worker's start: is there a map that counts? */
bool m_maps_open(struct m_world *w, unsigned h);
/* Before the guest's write; before a write of the stream. */
void m_maps_write(struct m_world *w, unsigned h, unsigned cell);
void m_maps_touch(struct m_world *w, unsigned h, unsigned cell);
/* What the guest is not answered may be on one host only. */
void m_maps_under_way(struct m_world *w, unsigned h);
void m_maps_record(struct m_world *w, unsigned h, const struct core_durable *next); /* before it */
void m_maps_end(struct m_world *w, unsigned h, bool clean); /* of the worker */
void m_maps_fold(struct m_world *w, unsigned h);
/* cells that a resync to here overwrites */
uint8_t m_maps_target(const struct m_world *w, unsigned h);
void m_maps_source(struct m_world *w, unsigned h, enum core_scope scope);
/* All named cells are on the target, but nothing of it is known to be durable: it may end here. */
bool m_may_copy_part(const struct m_world *w, unsigned source);
void m_copy_part(struct m_world *w, unsigned source);
void m_copy_all(struct m_world *w, unsigned source);
void m_check_fold(struct m_world *w, unsigned h);

/* ---- vm.c */
extern bool m_vm_moves, m_vm_pauses; /* in this scope */
struct core_use m_vm_use(const struct m_host *me);
void m_vm_writes(struct m_world *w, unsigned h);
void m_vm_begin_move(struct m_world *w, unsigned h);
void m_vm_receive(struct m_world *w, unsigned h);
void m_vm_pause(struct m_world *w, unsigned h); /* its memory has gone to the other host */
void m_vm_open(struct m_world *w, unsigned h);
void m_vm_opened(struct m_world *w, unsigned h, bool granted);
void m_vm_resumed(struct m_world *w, unsigned h); /* after the end of a lease */
void m_vm_end(struct m_world *w, unsigned h);
/* A promotion, after which the VM starts anew. take: its agent asks, not the cluster manager. */
void m_vm_start(struct m_world *w, unsigned h, bool take);
void m_vm_check(struct m_world *w);

/* ---- guard.c */
extern bool m_vm_guarded; /* in this scope */
/* Gives the guard the permit that follows from the core's state. */
void m_guard_tell(struct m_host *me);
void m_guard_orphan(struct m_host *me);
void m_guard_prove(struct m_host *me);
void m_guard_lease_passes(struct m_host *me);
void m_guard_check(struct m_world *w, unsigned h);

/* ---- fencer.c */
void m_fenced(struct m_world *w, unsigned by); /* the other, or so it is told */
void m_unfenced(struct m_world *w, unsigned by);
void m_fence_failed(struct m_world *w, unsigned by);
void m_read_fencer(struct m_world *w, unsigned h, bool pending_peer, bool pending_self,
		   struct core_event *e);

/* ---- path.c */
/* Rules that hold in every state. */
void m_check(struct m_world *w);

/* ---- oracle.c: what is promised where copies parted by force or by an old disk; rules of a
 * step */
struct m_before {
	bool certain, forgot, mirrors;
	enum core_role role;
	struct core_move move;
};
/* What host h has to hold to acknowledge, or to go alone. */
uint8_t m_promised(const struct m_world *w, unsigned h);
/* Before and after the core's step, whose actions are not carried out yet. */
struct m_before m_before_step(const struct m_world *w, unsigned h);
void m_check_step(struct m_world *w, unsigned h, struct m_before b, const struct core_out *out);
/* After the step, all of whose actions are carried out. */
void m_check_fork(struct m_world *w, unsigned h);
/* Of a message with a log. */
void m_check_told(struct m_world *w, unsigned h, const struct core_msg *msg);
/* Of what is about to be recorded; false: the operator's force excuses what the rules forbid. */
bool m_check_record(struct m_world *w, unsigned h, const struct core_durable *d);
bool m_force(struct m_world *w, unsigned h); /* false: refused */
void m_overwritten(struct m_world *w, unsigned target);
void m_both_lost(struct m_world *w, unsigned h); /* h has lost power, or what was on its disk */
void m_put_by(struct m_world *w, unsigned h);	 /* a copy of its disk */
void m_put_back(struct m_world *w, unsigned h);
void m_stopped(struct m_world *w, unsigned h);

/* ---- hand_over.c: as m_check_step */
void m_check_hand_over(struct m_world *w, unsigned h, const struct m_before *b,
		       const struct core_event *e, const struct core_out *out);

/* ---- time.c */
extern unsigned m_lease_parts; /* 1, or 2 where late proofs matter */
unsigned m_parts_left(uint64_t end_ns);
/* The moment so many parts from now; 0 if there are none. */
uint64_t m_part_end(unsigned left);
void m_normalise(struct core_state *s);
enum m_timer {
	M_T_GATE,
	M_T_PROMOTE,
	M_T_DRAIN,
	M_T_LEAVE,
	M_T_FAIL,
	M_T_MOVE,
	M_T_OPEN,
	M_T_WANTED,
	M_T_FENCE,
	M_TIMERS
};
bool m_timer_runs(const struct core_state *s, enum m_timer t);
void m_timer_end(struct core_state *s, enum m_timer t);
/* A part of the lease passes on host h; its core has not noticed yet. */
void m_lease_passes(struct m_world *w, unsigned h);
bool m_lease_left(const struct m_world *w, unsigned h);
void m_prove(struct m_world *w, unsigned h);

/* ---- canon.c */
struct m_key {
	uint64_t a, b;
};
void m_copy(struct m_world *to, const struct m_world *from);
void m_copy_event(struct core_event *to, const struct core_event *from);
void m_copy_msg(struct core_msg *to, const struct core_msg *from);
void m_copy_action(struct core_action *to, const struct core_action *from);
void m_copy_durable(struct core_durable *to, const struct core_durable *from);
/* Equal for worlds that differ only in the names of their random ids. */
struct m_key m_hash(const struct m_world *w);

#endif
