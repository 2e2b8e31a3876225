/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The decision core: the state machine of one unit on one host. It is a pure function from (state,
 * event) to (state, actions), and uses no system call, clock, allocation or log. The worker, the
 * simulator and the model checker all run this code. docs/internals/PROTOCOL.md has the rules and
 * their reasons.
 *
 * The caller, known as the shell, must carry out the actions of a step in order, and finish each
 * before the next begins. That order is what guarantees "persist, then send, then acknowledge"
 * (S5). Only then may it deliver the next event. It must end the process if a persist or a flush
 * fails. Only proofs of quorum need not wait: see core_prove().
 */
#ifndef VMTWIN_PROTOCOL_CORE_CORE_H
#define VMTWIN_PROTOCOL_CORE_CORE_H

#include "base/conf/timing.h"
#include "base/report/states.h"
#include "protocol/core/ahead.h"
#include "protocol/core/msg.h"
#include "protocol/core/reason.h"
#include "protocol/core/transition.h"
#include "protocol/core/types.h"

/* The phase of the pairing with the peer. transition.h lists all changes of state. */
enum core_phase {
	CORE_APART,    /* no agreed pairing, or it can't be used */
	CORE_LINKING,  /* pairing agreed, waiting for the data link */
	CORE_SRC_WAIT, /* linked, to be the source; the target prepares */
	CORE_SOURCE,   /* resync runs from here */
	CORE_SRC_END,  /* recorded as paired here, waiting for the target to have done so */
	CORE_TARGET,   /* resync runs to here */
	CORE_INSYNC,   /* both hold the same */
	CORE_LOST,     /* was in sync until the link broke; nothing is discarded yet */
	CORE_PHASES
};

enum core_policy {
	CORE_POLICY_READONLY,
	CORE_POLICY_PAIR,
	CORE_POLICY_SOLO,
	CORE_POLICY_FROZEN,
	CORE_POLICY_FAILED
};

/* What a resync compares: everything, or what either host's activity log and dirty map name. */
enum core_scope { CORE_SCOPE_ALL, CORE_SCOPE_MAPS };

enum core_event_type {
	CORE_EVENT_TICK,
	CORE_EVENT_ATTACHED,	/* a master has attached; quorum and peer are not known yet */
	CORE_EVENT_MASTER_LOST, /* the master's connection ended: our place in CPG is gone */
	CORE_EVENT_QUORUM,
	CORE_EVENT_GROUP,     /* a master of the peer's host joined or left the group */
	CORE_EVENT_UNIT_DOWN, /* the peer's worker of this incarnation is dead */
	CORE_EVENT_MSG,	      /* a CPG message, own or the peer's */
	CORE_EVENT_PROOF,
	CORE_EVENT_FENCE,
	CORE_EVENT_LINK_UP,
	CORE_EVENT_LINK_DOWN,
	CORE_EVENT_LINK_MSG,
	CORE_EVENT_SYNC_DONE, /* source: all is durable on the target */
	/* source, after RESUME: the peer acknowledged something that was held, or nothing was */
	CORE_EVENT_CARRIED,
	CORE_EVENT_STREAM_BROKEN,
	CORE_EVENT_DISK_FAILED,
	CORE_EVENT_LACKS, /* semi: a write that was acknowledged in memory can't be written here */
	CORE_EVENT_MODE,  /* the mode in the unit file has changed */
	/*
	 * No changing operation is in flight or held. In mode async, the peer has also confirmed
	 * all of them.
	 */
	CORE_EVENT_DRAINED,
	CORE_EVENT_PROMOTE, /* requests; each is answered by one CORE_ACTION_REPLY */
	CORE_EVENT_DEMOTE,
	CORE_EVENT_STOP,
	CORE_EVENT_FAIL_HELD,
	CORE_EVENT_FORCE,    /* the operator keeps this copy, whatever the peer holds */
	CORE_EVENT_UNDO,     /* the operator restores the copy from before the resync */
	CORE_EVENT_FLAWED,   /* the peer's verification has found that this copy differs */
	CORE_EVENT_REPAIRED, /* the verification has durably repaired all those differences */
	CORE_EVENT_MOVE,     /* a request: a live move from here begins, or is still under way */
	CORE_EVENT_MOVE_END, /* the live move has ended, successfully or not */
	CORE_EVENT_CLOSED,   /* the last file that was open for writing is closed */
	CORE_EVENT_OPEN,     /* the VM's open for writing waits for CORE_ACTION_OPEN */
	/* the guest may have kept running after CORE_ACTION_VM_PAUSE */
	CORE_EVENT_PAUSE_FAILED,
};

/* How this host's programs use the unit. */
struct core_use {
	uint32_t changes; /* counts their operations that change something */
	bool writers;	  /* one of them has a file open for writing */
	bool ahead;	  /* async: something was acknowledged that the peer has not confirmed */
	/* The cluster leaves a paused guest alone, so it may be paused when the lease ends. */
	bool may_pause;
};

enum core_departure { CORE_JOINED, CORE_LEFT_CLEAN, CORE_LEFT_PROCDOWN, CORE_LEFT_NODEDOWN };

struct core_event {
	enum core_event_type type;
	uint64_t now_ns; /* CLOCK_BOOTTIME */
	uint64_t rnd;	 /* fresh random bits, not 0 */
	/* sampled like now_ns: when the core gets the event, not when it happened */
	struct core_use use;
	union {
		struct {
			bool quorate, peer_member;
		} quorum;
		struct {
			uint64_t member; /* the peer's master */
			enum core_departure how;
		} group;
		uint64_t incarnation; /* UNIT_DOWN */
		struct {
			bool own;
			uint64_t sender; /* the sending master */
			struct core_msg msg;
		} msg;		  /* MSG, LINK_MSG (own and sender unused) */
		uint64_t sent_ns; /* PROOF */
		struct {
			uint64_t read_ns, record;
			bool known, pending;
		} fence;
		enum vt_mode mode; /* MODE */
		bool take;	   /* PROMOTE: the VM's agent asks, not the cluster manager */
		uint64_t move;	   /* MOVE: its id; 0: a new one */
		uint32_t changes;  /* CLOSED: use.changes at that moment */
	} u;
};

/*
 * The map of changes (config.keeps_maps) lists each change that is not known to have succeeded on
 * both hosts since the moment that `durable.map_base` stands for. The map's file is valid only if
 * it has that id. Without the file, the activity log takes its place (core/activity.h); see
 * config.has_map. CORE_ACTION_FOLD and a clean exit write the file.
 *
 * If CORE_ACTION_PERSIST changes map_base to 0, there is no map any more. If it changes map_base to
 * another value, the effect depends on the standing.
 *
 * In standing `paired`, a new map begins, which lists only the changes that are still in flight. It
 * is in memory only, and the old file is no longer valid. The activity log restarts too.
 *
 * In standing `syncing`, the map is kept, but in memory only until the first stage (core/stage.h).
 *
 * In standing `solo`, the map is kept. Its file is written under the new id first, and `durable`
 * after that.
 *
 * In the last two cases, a missing map is created with everything marked. The source of a resync
 * that compares everything marks everything too. Marks are cleared only at a stage.
 */
enum core_action_type {
	CORE_ACTION_PERSIST,	 /* make `durable` durable (file and directory) */
	CORE_ACTION_FLUSH,	 /* make the store durable */
	CORE_ACTION_CPG_SEND,	 /* msg */
	CORE_ACTION_LINK_ENABLE, /* in this pairing, with the peer's incarnation and port */
	CORE_ACTION_LINK_DISABLE,
	CORE_ACTION_LINK_SEND, /* msg */
	CORE_ACTION_POLICY,    /* policy */
	CORE_ACTION_DRAIN,     /* begin to drain writes; CORE_EVENT_DRAINED reports the end */
	/* add the changes in flight to the map, and make its file durable (see above) */
	CORE_ACTION_FOLD,
	CORE_ACTION_SOURCE_START, /* scope: what is compared */
	/* If keep_older is set, a grain's old content is saved before it is overwritten. */
	CORE_ACTION_TARGET_START,
	CORE_ACTION_RESUME,	 /* send again what is not acknowledged */
	CORE_ACTION_STREAM_END,	 /* forget the stream */
	CORE_ACTION_STREAM_TURN, /* the other end sends from now on */
	/*
	 * Sets `mode` until the stream ends or turns. A receiver in mode semi acknowledges a write
	 * when it is in memory. A sender in mode async or flush acknowledges to the guest before
	 * the peer has the write, until core_ahead_until() at the latest. A new stream begins in
	 * mode sync.
	 */
	CORE_ACTION_MODE,
	CORE_ACTION_ASK_FENCE, /* reread the fencing history, and deliver CORE_EVENT_FENCE */
	CORE_ACTION_FENCE_PEER,
	CORE_ACTION_VM_DOWN,
	/*
	 * The guest must run no instruction until CORE_ACTION_VM_RESUME, whoever else tries to
	 * resume it.
	 */
	CORE_ACTION_VM_PAUSE,
	CORE_ACTION_VM_RESUME,
	CORE_ACTION_UNDO_BACK, /* put the kept grains back and make them dirty, durably */
	CORE_ACTION_UNDO_DROP, /* discard the kept grains */
	CORE_ACTION_RECEIVE,   /* a VM is about to move here: start what receives it */
	CORE_ACTION_OPEN,      /* answer the waiting opens with `granted` */
	CORE_ACTION_REPLY,     /* answer a request with `reply` */
	CORE_ACTION_LOG,       /* write the reason in `log_reason` to the unit's log */
	CORE_ACTION_EXIT,
};

struct core_action {
	enum core_action_type type;
	union {
		struct core_durable durable;
		struct core_msg msg;
		struct {
			uint64_t pairing, peer_incarnation;
			uint16_t peer_port;
		} link;
		enum core_policy policy;
		enum core_scope scope;
		bool keep_older, granted;
		enum vt_mode mode;
		struct {
			enum core_event_type request; /* PROMOTE and what follows it */
			/* 0, -EAGAIN, -EPERM, -EIO, -EBUSY, -EALREADY */
			int rc;
			enum core_reason reason;
		} reply;
		enum core_reason log_reason;
	} u;
};

#define CORE_ACTIONS_MAX 24
#define CORE_TAKEN_MAX 16

struct core_out {
	unsigned count;
	struct core_action action[CORE_ACTIONS_MAX];
	unsigned taken_count; /* transitions made in this step, in order: for tests and traces */
	struct core_taken taken[CORE_TAKEN_MAX];
};

struct core_config {
	unsigned slot; /* this host's slot */
	uint64_t incarnation;
	uint8_t boot_id[16];
	uint16_t port;
	uint32_t lease_ms;
	uint32_t outdate_timeout_ms;
	uint32_t promote_wait_ms; /* how long a promote request waits for evidence before -EAGAIN */
	enum vt_mode mode;	  /* from the unit file; the pair's mode may be stricter */
	/* The activity log and the dirty map are kept. Otherwise each resync compares all data. */
	bool keeps_maps;
	bool has_map;	 /* a map or an activity log was found for the map_base that is on disk */
	bool keeps_undo; /* a resync's target keeps what it overwrites */
	/* a host that did not write last has no score; only the operator promotes it */
	bool manual_failover;
};

/*
 * The progress through the gate (docs/internals/PROTOCOL.md): waiting for evidence, or for this
 * host's own ping to come back through CPG.
 */
enum core_stage { CORE_S_EVIDENCE, CORE_S_ROUNDTRIP };

/* The state of a live move (move.c). A time of 0 means that nothing is waiting. */
struct core_move {
	uint64_t id;		  /* 0: none */
	uint64_t until_ns;	  /* source: when the move ends, unless it is renewed */
	uint64_t open_until_ns;	  /* deadline of an open for writing that waits here */
	uint64_t wanted_until_ns; /* deadline of an open that waits on the peer */
	uint32_t changes;	  /* use.changes when both QEMUs had the same memory */
	enum core_move_stage stage;
	bool from_here;
	bool asked;	  /* WANT was sent for the open that waits */
	bool giving;	  /* this demotion is because the peer wants the role */
	bool unannounced; /* the cluster manager has asked for no role since it began */
};

struct core_state {
	struct core_config config;
	struct core_durable d;

	/* The cluster's state, as last reported. */
	bool attached, quorate, peer_member;
	uint64_t attached_ns;
	/* CPG has reported the peer's node as gone, but the quorum service has not yet */
	bool peer_dropped;
	uint64_t peer_master; /* 0: not in the group */
	uint64_t peer_since_ns;
	struct {
		uint64_t read_ns, record;
		bool known, pending;
	} fence;

	/* The last hello that each host has sent in this membership. */
	struct core_hello mine, theirs;
	bool mine_delivered;	  /* nonces of 0 mean: none */
	enum core_reason verdict; /* why the last handshake led to no link, or NONE */
	enum core_reason fork;	  /* the reason for d.fork: DIVERGED, UNRELATED or ROLLED_BACK */

	/* The pairing. It is kept after the peer is gone, because all evidence refers to it. */
	uint64_t pairing, pair_incarnation, pair_master;
	uint64_t pair_fence; /* the peer's fence record when the pairing was made */
	uint64_t pair_nonce; /* of the hello that the pairing was made on */
	uint16_t pair_port;
	uint32_t pair_lease_ms; /* the longer of the two hosts' leases; both use it */
	bool resuming;		/* LINKING to resume a lost stream, of which no frame was dropped */
	bool forgot;	    /* a resume is impossible: frames were dropped or the stream broke */
	bool maps_given_up; /* no maps are kept any more, which is not on disk yet */
	enum vt_mode pair_mode; /* agreed with the last pair era */
	bool in_memory; /* receiver in mode semi: what it has acknowledged may not be written yet */
	/* a new agreement on the mode was requested; not repeated until something changes */
	bool mode_asked;
	bool mode_open;	       /* that request has not been answered yet */
	bool mode_closing;     /* the request waits until the peer has all acknowledged writes */
	enum core_scope scope; /* of the resync of this pairing */

	enum core_phase phase;
	enum core_role role;
	enum core_policy policy;
	bool link_up;
	bool era_asked;	  /* a hand-over on this connection is unanswered, even if given up since */
	bool sender;	  /* we are the sending end of the stream */
	bool sync_done;	  /* SOURCE: all sent, but the lease was not proven yet */
	bool failed;	  /* primary whose writes fail (lease end, FAIL_HELD, disk) until demoted */
	bool vm_down_due; /* CORE_ACTION_VM_DOWN was issued, and no demotion has followed */
	bool paused;	  /* the guest is paused, because the lease has ended (pause.c) */
	bool disk_failed;
	bool flawed; /* paired and receiving, but recorded on disk as syncing (flaw.c) */

	bool certain;
	/* when the last proof was sent, plus the lease less a margin (vt_timing_own_ms) */
	uint64_t lease_end_ns;

	/* The lease from the peer (promise.c). */
	uint64_t asked_ns, promise_end_ns; /* primary */
	/* secondary: it does not continue alone before this time, whatever the evidence */
	uint64_t promised_until_ns;

	struct core_move move;

	/* Evidence about the incarnation of the pairing. */
	bool consent, procdown;
	/*
	 * The peer's node has left, and nothing was heard from its worker since. That worker may
	 * have continued alone after a fencing that failed to kill this host, so its end is no
	 * evidence.
	 */
	bool split;
	enum core_stage stage;
	uint64_t ping_nonce;
	uint64_t lost_since_ns; /* when we began to need the gate; 0: we don't */
	/*
	 * On the primary: the link is back, but no held write has been acknowledged since. So
	 * lost_since_ns is not reset yet.
	 */
	bool unproven;
	uint64_t outdate_sent_ns, fence_asked_ns;
	uint64_t outdate_request; /* the id of our OUTDATE; 0: an answer would be too late */
	bool outdate_live;	  /* our OUTDATE was delivered and not answered */

	/* The request being worked on. */
	bool want_promote, want_demote, want_stop;
	uint64_t promote_until_ns, drain_until_ns, leave_until_ns;
	uint64_t fail_until_ns; /* FAIL_HELD: a freeze before this fails writes at once */
	bool leave_sent;
	bool exited;
};

/*
 * Initialises `s` from the configuration and from the state stored on disk. The host begins as a
 * read-only secondary that is not certain (docs/internals/PROTOCOL.md). No actions result.
 */
void core_init(struct core_state *s, const struct core_config *config,
	       const struct core_durable *durable);
/*
 * Processes one event: updates `s`, and overwrites `out` with the actions that the caller must
 * carry out in order. After CORE_ACTION_EXIT, events are ignored.
 */
void core_step(struct core_state *s, const struct core_event *e, struct core_out *out);
/*
 * Renews the lease with a proof of quorum, sent at sent_ns, that arrives while the shell is still
 * waiting for an action; a flush may take longer than the lease. Returns true if the proof was
 * counted. If it returns false, the caller must queue the proof like any other event.
 *
 * Only an unbroken chain of proofs counts, each sent before the lease from the previous one had
 * ended. In a gap, the other host may have continued alone (S6).
 */
bool core_prove(struct core_state *s, uint64_t sent_ns);
/*
 * Returns true if `e` reports the loss of the master or of quorum. While such an event is queued,
 * later proofs must queue behind it, and not go to core_prove().
 */
bool core_holds_proofs(const struct core_event *e);

/* ---- what is shown and asked, derived from the state ----------------------------------------- */

struct core_summary {
	enum vt_mirror_state show;
	enum vt_colour colour;
	bool uptodate;
	int score;		 /* promotion score; -1: must not be promoted */
	enum core_reason reason; /* why it is not promotable or not green; or CORE_REASON_NONE */
};

/*
 * Returns the time (CLOCK_BOOTTIME, ns) until which writes may be acknowledged before the peer has
 * them, or 0 if they may not. The shell compares it with its own clock, because a shell that was
 * stopped would get an event too late.
 */
uint64_t core_ahead_until(const struct core_state *s);
/*
 * Returns true if this paired copy may lack writes that the peer has acknowledged, because the peer
 * wrote last and in mode async.
 */
bool core_may_lack(const struct core_state *s);
/*
 * Returns the reason to report when the pair works in a stricter mode than `wanted`, the mode in
 * this host's unit file.
 */
enum core_reason core_stricter_reason(enum vt_mode wanted);

/*
 * Returns true if a live move forbids changing files or opening them for writing on this host,
 * whatever the policy still allows.
 */
bool core_shuts_out_writers(const struct core_state *s);
/*
 * Returns true if a live move has taken the primary role to the peer, and the cluster manager has
 * not followed yet.
 */
bool core_has_left(const struct core_state *s);

/*
 * Returns the summary of the state at now_ns that operators see, with the promotion score
 * (docs/internals/PROTOCOL.md).
 */
struct core_summary core_summarize(const struct core_state *s, uint64_t now_ns);

/* How long a host waits for a lost link to return before it sends OUTDATE. */
#define CORE_RECONNECT_MS 1500
/* How long a starting solo host waits for the peer's hello, if the peer's master is present. */
#define CORE_HEAR_MS 3000
/* The time limit of a drain in mode sync. */
#define CORE_DRAIN_MS 3000
/* Semi: the drained writes are already acknowledged, so giving them up costs a resync. */
#define CORE_DRAIN_SEMI_MS 10000
/* Async: giving up may lose the writes themselves. The agent's demote has 60 s. */
#define CORE_DRAIN_AHEAD_MS 40000
/* How long a stopping host waits for CPG to deliver its own LEAVE. */
#define CORE_LEAVE_MS 3000
/* A fence request is repeated at the earliest after this. */
#define CORE_FENCE_AGAIN_MS 60000
/* The interval at which a primary without proofs asks its secondary for a promise. */
#define CORE_ASK_MS 1000
/*
 * The promotion score of a host to which a live move has brought the VM. It is more than stickiness
 * and `prefer` together.
 */
#define CORE_SCORE_ARRIVED 10000
/*
 * The promotion score of a host whose guest is paused. It is less than a successor's, so that
 * Pacemaker keeps the successor.
 */
#define CORE_SCORE_PAUSED 590
/* A live move ends this long after its agent has last renewed it. */
#define CORE_MOVE_MS 15000
/*
 * How long an open for writing waits for the primary role: at the destination, where the guest is
 * paused meanwhile, and back at the source, where it would otherwise be restarted.
 */
#define CORE_HAND_OVER_MS 5000
#define CORE_WAY_BACK_MS 20000
/* How long a FAIL_HELD request covers freezes that are noticed after it. */
#define CORE_FAIL_HELD_MS 20000

#endif
