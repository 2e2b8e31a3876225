/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Private declarations of the core; nothing outside replicator/protocol/core includes this. The
 * functions perform no I/O: to "send", "persist" or "log" means to append that action to x->out.
 */
#ifndef VMTWIN_PROTOCOL_CORE_INTERNAL_H
#define VMTWIN_PROTOCOL_CORE_INTERNAL_H

#include "protocol/core/core.h"

/* One step's working set. */
struct step {
	struct core_state *s;
	const struct core_event *e;
	struct core_out *out;
	uint64_t now;
	uint64_t used_rnd; /* how many numbers were drawn from e->rnd */
};

/* ---- actions (core.c) */
/* Appends a zeroed action of this type to the step's output, and returns it to be filled in. */
struct core_action *act(struct step *x, enum core_action_type type);
/* Persists the current durable state. A flawed copy is recorded with the standing syncing. */
void act_persist(struct step *x);
/* Records that this host has no map of changes. */
void drop_map(struct step *x);
/*
 * Records on disk that there is no map of changes, if maps are no longer kept and that is not
 * recorded yet. Call it before the first change of the store that no map names.
 */
void give_up_maps(struct step *x);
/* Sends a message with these fields through CPG. */
void act_cpg(struct step *x, enum core_msg_type type, uint64_t pairing, uint64_t request);
/* Sends a message of this type, for the current pairing, over the data link. */
void act_link_msg(struct step *x, enum core_msg_type type);
/* Sends a message of this type that carries this host's era log over the data link. */
void act_link_log(struct step *x, enum core_msg_type type);
/* Answers `request` with rc (0 or a negative errno) and a reason. */
void act_reply(struct step *x, enum core_event_type request, int rc, enum core_reason reason);
/* Writes the text of `reason` to the unit's log. */
void act_log_reason(struct step *x, enum core_reason reason);
/* Returns a random number that is never 0, and different for each call within a step. */
uint64_t draw_random(struct step *x);
/* Returns the slot of the other host, 0 or 1. */
unsigned peer_slot(const struct core_state *s);

/* ---- transition.c: the only way to another phase, standing, role, policy or certainty */
/*
 * Makes the transition `t`, and asserts that the table allows it from the current state. A change
 * of policy also appends CORE_ACTION_POLICY.
 */
void take(struct step *x, enum core_transition t);
/* Makes the transition `t`, unless its machine is already in the target state. */
void take_unless_there(struct step *x, enum core_transition t);

/* ---- handshake.c: hellos, pairing, who is the source */
/*
 * Handles a hello from CPG, which is this host's if `own` is true. Agrees on a pairing once both
 * hosts have received each other's hello.
 */
void handshake_on_hello(struct step *x, bool own, uint64_t sender, const struct core_hello *hello);
/* Returns true if this host still has everything that was acknowledged since the last pair era. */
bool cache_survived(const struct core_state *s);
/*
 * Sends a hello, or agrees on a pairing, if that is due and allowed: both hosts are in one quorate
 * membership, and no fence is pending.
 */
void handshake_advance(struct step *x);
/*
 * Returns true if the peer has sent a new hello since the pairing, and so no longer waits for a
 * lost link of that pairing.
 */
bool peer_sent_new_hello(const struct core_state *s);
/*
 * Discards this host's hello as out of date, so that a new one is sent. A pairing that has no link
 * yet is abandoned.
 */
void handshake_changed(struct step *x);

/* ---- session.c: link, resync, in sync */
/*
 * Handles CORE_EVENT_LINK_UP: offers to resume the stream, or as the source asks to begin a resync.
 */
void session_on_link_up(struct step *x);
/*
 * Handles CORE_EVENT_LINK_DOWN: enters CORE_LOST if the stream can be resumed, and CORE_APART
 * otherwise.
 */
void session_on_link_down(struct step *x);
/* Handles a message from the data link. Messages of another pairing are ignored. */
void session_on_link_msg(struct step *x, const struct core_msg *msg);
/* Handles CORE_EVENT_STREAM_BROKEN: closes the link, and rules out a resume of the stream. */
void session_on_stream_broken(struct step *x);
/* Completes a resync on its source, once all is durable on the target and the lease is valid. */
void session_advance(struct step *x);
/*
 * Closes the link and enters CORE_APART. The stream is ended too, unless it may still be resumed.
 * The pairing is kept, because evidence refers to it.
 */
void session_apart(struct step *x);

/* ---- gate.c: evidence, OUTDATE, going alone, lease */
/* Returns for how many nanoseconds a host may rely on its own proof (vt_timing_own_ms). */
uint64_t lease_own_ns(uint32_t lease_ms);
/* Returns the lease that the pair has agreed on, or this host's own before the first pairing. */
uint32_t lease_ms_in_use(const struct core_state *s);
/*
 * Returns CORE_ERA_TAIL if a solo era that begins by this transition may lack writes that the peer
 * has acknowledged, and 0 otherwise.
 */
unsigned tail_flag(const struct core_state *s, enum core_transition by);
/* Returns true if this host may use the gate: it is certain, has a master, and its lease lasts. */
bool has_token(const struct core_state *s, uint64_t now);
/* Returns true if one of the two hosts was fenced since they paired. */
bool fenced_since_pairing(const struct core_state *s);
/*
 * Returns true if there was a fencing since the pairing, this host has quorum, and the peer is gone
 * or has restarted. That is evidence for continuing alone.
 */
bool peer_was_fenced(const struct core_state *s);
/*
 * Returns true if writes are held or a promotion waits, so that only the gate or the peer's return
 * can help.
 */
bool gate_needed(const struct core_state *s);
/* Handles the CPG messages PING, OUTDATE, OUTDATED and REFUSED. `own` marks this host's. */
void gate_on_msg(struct step *x, bool own, const struct core_msg *msg);
/* Handles the departure of the paired master from the group, and records the evidence it gives. */
void gate_on_peer_gone(struct step *x, enum core_departure how);
/*
 * Advances through the gate while it is needed. With evidence, it sends the ping whose return lets
 * this host continue alone. Without, it asks for the peer's consent, and then for its fencing.
 */
void gate_advance(struct step *x);
/*
 * Acts if the lease of a paired host has expired: the host becomes uncertain, and unless a promise
 * covers it, it closes the link and pauses or ends its VM.
 */
void gate_lease(struct step *x);
/* Clears the evidence about the peer, when a pairing is over or is renewed. */
void gate_forget(struct core_state *s);
/*
 * Persists a new solo era and continues alone. The caller has checked that this is allowed (S5). If
 * the era log is full, it only logs that.
 */
void go_solo(struct step *x, enum core_transition by, enum core_reason why);
/*
 * Reacts to a peer that continues alone: closes the link, durably marks a paired copy as outdated,
 * refuses a waiting promotion, and ends the VM if it runs here.
 */
void become_outdated(struct step *x, enum core_transition by, enum core_reason why);
/* Makes all held and future writes fail until this host is demoted, and logs `why` once. */
void fail_writes(struct step *x, enum core_reason why);
/* Orders the VM on this host to be ended. The order is repeated to a new master until demotion. */
void vm_down(struct step *x);

/* ---- pause.c: the guest of a host without a lease */
/* Pauses the guest at the end of the lease if that is possible, and ends it otherwise. */
void pause_at_lease_end(struct step *x);
/* Handles CORE_EVENT_PAUSE_FAILED: ends the guest that should be paused. */
void pause_on_failed(struct step *x);
/* Resumes a paused guest once this host writes alone, or ends it if its writes have failed. */
void pause_advance(struct step *x);

/* ---- flaw.c: a copy in a pair that is not whole */
/*
 * Gives this copy up as incomplete (syncing, not merely outdated), because it lacks data that the
 * peer's guest relies on. A solo copy keeps its standing.
 */
void flaw_give_up(struct step *x, enum core_reason why);
/*
 * Handles CORE_EVENT_FLAWED: marks the copy as flawed if it only receives, and otherwise gives it
 * up.
 */
void flaw_found(struct step *x);
/* Handles CORE_EVENT_REPAIRED: durably clears the mark of a flawed copy. */
void flaw_repaired(struct step *x);
/* Runs before each event, and gives a flawed copy up if the event could lead to a decision (S8). */
void flaw_guard(struct step *x);

/* ---- promise.c: the lease from the peer */
/* Handles ASK by promising if this host may, and PROMISE by extending the primary's time. */
void promise_on_msg(struct step *x, const struct core_msg *msg);
/* Asks the secondary for a promise, if this primary's proofs of quorum have stopped coming. */
void promise_advance(struct step *x);
/* Returns true if this host holds an unexpired promise from the peer, so that its VM may run. */
bool promise_counts(const struct core_state *s, uint64_t now);
/* Returns true if this host has given an unexpired promise, and so must not take over. */
bool promise_binds(const struct core_state *s, uint64_t now);

/* ---- mode.c: sync, semi or async */
/*
 * Notes in s->d.boot_id which memory holds the writes that are acknowledged from now on: the page
 * cache, or in mode semi this worker's. It becomes durable with the next persist.
 */
void mode_note_memory(struct core_state *s);
/*
 * Returns true if the memory that s->d.boot_id names still exists. In mode async it also returns
 * true if this host was the last writer.
 */
bool mode_memory_survived(const struct core_state *s);
/*
 * Returns true if the durable state records mode async, in which the last writer may have
 * acknowledged more than the other host has.
 */
bool mode_ahead(const struct core_state *s);
/*
 * Returns true if the stream may hold writes that are already acknowledged (async or flush). A
 * planned move must deliver them.
 */
bool mode_has_tail(const struct core_state *s);
/*
 * Persists that this host no longer holds acknowledged writes only in memory (semi). Call it when
 * all of them are on disk, and no more will be acknowledged that way.
 */
void mode_written(struct step *x);
/* Sets the mode of a pair era that this host begins to its unit file's, until the peer answers. */
void mode_use_configured(struct core_state *s);
/* Puts the mode from this host's unit file into the message that was appended last. */
void mode_put_in_msg(struct step *x);
/*
 * Sets the pair's mode from the peer's mode `theirs` and this host's own. The receiver calls it
 * before it persists the pair era.
 */
void mode_receive(struct step *x, uint64_t theirs);
/*
 * Sends `answer` with the agreed mode. The receiver calls it after it has persisted the pair era.
 */
void mode_received(struct step *x, enum core_msg_type answer);
/* Adopts, on the sender, the mode that the peer has answered, and persists it if necessary. */
void mode_agreed(struct step *x, uint64_t agreed);
/* Restores the mode when the link is back with the same stream, and drops any open request. */
void mode_resumed(struct step *x);
/* Handles a link message if it concerns only the mode. Returns true if it has consumed it. */
bool mode_on_msg(struct step *x, const struct core_msg *msg);
/* Handles CORE_EVENT_MODE: stores the new mode of this host's unit file. */
void mode_on_file(struct step *x);
/* Begins or continues a new agreement on the mode, if the unit file's differs from the pair's. */
void mode_advance(struct step *x);
/* Returns to mode async or flush after a live move, if the VM is still on this host. */
void mode_go_on(struct step *x);

/* ---- move.c: the role follows the open for writing */
/*
 * Handles CORE_EVENT_MOVE: begins or renews a live move from this host, and replies 0 or -EAGAIN.
 */
void move_on_request(struct step *x);
/* Handles CORE_EVENT_CLOSED: if a move is copying, either host's QEMU may now get the role. */
void move_on_closed(struct step *x);
/*
 * Handles CORE_EVENT_OPEN. Outside a move, only a primary grants it; in a move it waits for the
 * role.
 */
void move_on_open(struct step *x);
/* Handles the link messages MOVE, WANT, GIVE and REFUSE. */
void move_on_msg(struct step *x, const struct core_msg *msg);
/*
 * Ends a live move that a requested promotion or demotion overrules. For a promotion, it also asks
 * the peer for the role.
 */
void move_on_role_request(struct step *x);
/* Ends the live move, if any, here and on a connected peer. Waiting opens fail. */
void move_end(struct step *x);
/* Advances a live move: checks its deadlines, and asks for the role or gives it up. */
void move_advance(struct step *x);

/* ---- request.c: promote, demote, stop */
/* Handles the requests PROMOTE, DEMOTE, STOP, FAIL_HELD, FORCE and UNDO. */
void request_on(struct step *x);
/* Handles CORE_EVENT_DRAINED: completes a demotion, and answers the request for it. */
void request_on_drained(struct step *x);
/* Handles a LEAVE. This host's own completes its stop; the peer's makes a certain host solo. */
void request_on_leave(struct step *x, bool own, uint64_t pairing);
/* Advances a waiting promotion or stop, and fails the writes of a drain that cannot succeed. */
void request_advance(struct step *x);
/*
 * Persists a pair era with this host as its writer, and asks the peer to record it too, which must
 * precede the promotion (S5). The hosts must be in sync and connected.
 */
void request_ask_era(struct step *x);
/* Begins to demote this primary: fails held writes, and drains the others within a time limit. */
void request_begin_demote(struct step *x);
/* Makes this host primary by the transition `by`, logs `why`, and answers a waiting request. */
void request_promoted(struct step *x, enum core_transition by, enum core_reason why);
/*
 * Handles CORE_EVENT_FORCE (operator.c): begins a forced solo era, or refuses. It replies either
 * way.
 */
void operator_force(struct step *x);
/*
 * Handles CORE_EVENT_UNDO (operator.c): restores the copy from before the resync, or replies
 * -EBUSY.
 */
void operator_undo(struct step *x);
/*
 * Returns why a solo copy must not be promoted automatically: another branch was seen (S9), and the
 * operator has not forced this one. Returns CORE_REASON_NONE if that is not the case.
 */
enum core_reason fork_seen(const struct core_state *s);
/* Answers the waiting promote request, if there is one, with the negative errno `rc` and `why`. */
void request_refuse_promote(struct step *x, int rc, enum core_reason why);

#endif
