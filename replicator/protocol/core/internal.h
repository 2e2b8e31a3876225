/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the parts of the core share. Nobody outside replicator/protocol/core includes this. */
#ifndef VMTWIN_PROTOCOL_CORE_INTERNAL_H
#define VMTWIN_PROTOCOL_CORE_INTERNAL_H

#include "protocol/core/core.h"

/* One step's working set. */
struct step {
	struct vc_state *s;
	const struct vc_event *e;
	struct vc_out *out;
	uint64_t now;
	uint64_t used_rnd; /* how many numbers were drawn from e->rnd */
};

/* ---- actions (core.c) */
struct vc_action *act(struct step *x, enum vc_action_type type);
void act_persist(struct step *x);
/* Records that this host has no map of changes. */
void drop_map(struct step *x);
/* Before the first change of the store that they don't name, if no maps are kept any more. */
void give_up_maps(struct step *x);
void act_cpg(struct step *x, enum vc_msg_type type, uint64_t pairing, uint64_t request);
void act_link_msg(struct step *x, enum vc_msg_type type);
void act_link_log(struct step *x, enum vc_msg_type type);
void act_reply(struct step *x, enum vc_event_type request, int rc, enum vc_reason reason);
void story(struct step *x, enum vc_reason reason);
/* A random number, never 0, different at each draw of a step. */
uint64_t draw(struct step *x);
unsigned peer_slot(const struct vc_state *s);

/* ---- transition.c: the only way to another phase, standing, role, policy or certainty */
/* Asserts that the table allows it from here. */
void take(struct step *x, enum vc_transition t);
/* The same, but nothing if the state is the row's already. */
void take_unless_there(struct step *x, enum vc_transition t);

/* ---- handshake.c: hellos, pairing, who is the source */
void handshake_on_hello(struct step *x, bool own, uint64_t sender, const struct vc_hello *hello);
/* Is what was acknowledged since the last pair era still here? */
bool cache_survived(const struct vc_state *s);
/* Says hello if that is due and allowed (S: one quorate membership, no fence pending). */
void handshake_pursue(struct step *x);
/* The peer said hello since we paired: it does not wait for a lost link of that pairing. */
bool peer_said_anew(const struct vc_state *s);
/* What we said is not true any more: say it anew; a pairing not linked yet is void. */
void handshake_changed(struct step *x);

/* ---- session.c: link, resync, in sync */
void session_on_link_up(struct step *x);
void session_on_link_down(struct step *x);
void session_on_link_msg(struct step *x, const struct vc_msg *msg);
void session_on_stream_broken(struct step *x);
void session_pursue(struct step *x);
/* Drops link and stream; the pairing stays as the frame of evidence. */
void session_apart(struct step *x);

/* ---- gate.c: evidence, OUTDATE, going alone, lease */
/* How long a proof is good for on the host that it is of (vt_timing_own_ms). */
uint64_t lease_own_ns(uint32_t lease_ms);
/* The lease that the pair has agreed on, or before the first pairing this host's own. */
uint32_t lease_ms_in_use(const struct vc_state *s);
/* VC_ERA_TAIL if a solo era that begins in this way may lack what the peer acknowledged, else 0. */
unsigned tail_flag(const struct vc_state *s, enum vc_transition by);
bool has_token(const struct vc_state *s, uint64_t now);
/* One of the two hosts was fenced since they paired. */
bool fenced_since_pairing(const struct vc_state *s);
/* It was the peer, and it is gone or has restarted: this host may go on alone. */
bool peer_was_fenced(const struct vc_state *s);
/* Writes are held or a promotion waits: only the gate (or the peer's return) helps. */
bool gate_needed(const struct vc_state *s);
void gate_on_msg(struct step *x, bool own, const struct vc_msg *msg);
void gate_on_peer_gone(struct step *x, enum vc_departure how);
void gate_pursue(struct step *x);
void gate_lease(struct step *x);
/* Ends evidence of the pairing that is over or renewed. */
void gate_forget(struct vc_state *s);
/* Records the solo era and goes on alone; the caller has checked that it may (S5). */
void go_solo(struct step *x, enum vc_transition by, enum vc_reason why);
/* The peer went on or goes on alone: this copy is outdated, durably. */
void become_outdated(struct step *x, enum vc_transition by, enum vc_reason why);
/* Held and future writes fail, until demoted. */
void fail_writes(struct step *x, enum vc_reason why);
/* Its VM must not go on here. */
void vm_down(struct step *x);

/* ---- pause.c: the guest of a host without a lease */
/* It is paused where that is possible, and ended otherwise. */
void pause_at_lease_end(struct step *x);
void pause_on_failed(struct step *x);
void pause_pursue(struct step *x);

/* ---- flaw.c: a copy in a pair that is not whole */
/* The peer's guest counts on something that is nowhere here. Not even old is what this copy is. */
void flaw_give_up(struct step *x, enum vc_reason why);
void flaw_found(struct step *x);
void flaw_repaired(struct step *x);
/* Before each event: nothing is decided on a flawed copy (S8). */
void flaw_guard(struct step *x);

/* ---- promise.c: the lease from the peer */
void promise_on_msg(struct step *x, const struct vc_msg *msg);
/* Asks, if proofs of quorum stay away. */
void promise_pursue(struct step *x);
/* The primary may go on by the peer's word. */
bool promise_counts(const struct vc_state *s, uint64_t now);
/* This host has given its word: no evidence allows it to go alone. */
bool promise_binds(const struct vc_state *s, uint64_t now);

/* ---- mode.c: sync, semi or async */
/* The memory that answers for what is acknowledged from now on; durable with the next persist. */
void mode_note_memory(struct vc_state *s);
bool mode_memory_survived(const struct vc_state *s);
/* The disk says: the last writer may have acknowledged more than the other host has (async). */
bool mode_ahead(const struct vc_state *s);
/* The stream may hold writes that are acknowledged already. A planned move has to bring them. */
bool mode_has_tail(const struct vc_state *s);
/* All that was acknowledged in memory is on the disk now, and no more will be. */
void mode_written(struct step *x);
/* A pair era begins from here: in the mode that our file says, until the peer has answered. */
void mode_wish(struct vc_state *s);
/* Puts what our file says into the message that was just made. */
void mode_say(struct step *x);
/* Receiver, before and after it records the pair era: what the peer's file says; the answer. */
void mode_receive(struct step *x, uint64_t theirs);
void mode_received(struct step *x, enum vc_msg_type answer);
/* Sender: the peer's answer. */
void mode_agreed(struct step *x, uint64_t agreed);
/* The link is back, with the same stream. */
void mode_resumed(struct step *x);
/* True: the message was about the mode only, and is done with. */
bool mode_on_msg(struct step *x, const struct vc_msg *msg);
/* This host's file says another mode. */
void mode_on_file(struct step *x);
void mode_pursue(struct step *x);
/* A live move has ended: async goes on, if the VM is still here. */
void mode_go_on(struct step *x);

/* ---- move.c: the role follows the open for writing */
void move_on_request(struct step *x);
void move_on_closed(struct step *x);
void move_on_open(struct step *x);
void move_on_msg(struct step *x, const struct vc_msg *msg);
/* The cluster manager asks for a promotion or demotion, which overrules a move. */
void move_on_role_request(struct step *x);
/* On both hosts. Opens that wait fail. */
void move_end(struct step *x);
void move_pursue(struct step *x);

/* ---- request.c: promote, demote, stop */
void request_on(struct step *x);
void request_on_drained(struct step *x);
void request_on_leave(struct step *x, bool own, uint64_t pairing);
void request_pursue(struct step *x);
/* In sync and connected: a new pair era with us as its writer, durable on both first (S5). */
void request_ask_era(struct step *x);
void request_begin_demote(struct step *x);
void request_promoted(struct step *x, enum vc_transition by, enum vc_reason why);
/* The operator's requests: operator.c. */
void operator_force(struct step *x);
void operator_undo(struct step *x);
/* Why a solo copy must not be promoted by itself: another branch was seen (S9), and the operator
 * has not forced this one. NONE: it may. */
enum vc_reason fork_seen(const struct vc_state *s);
void request_refuse_promote(struct step *x, int rc, enum vc_reason why);

#endif
