/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The transition table of a unit's state machines on one host. The core obeys it,
 * docs/internals/STATE-MACHINE.md is generated from it, and the tests measure their coverage by it.
 * Each row has a name, a machine, the states that it may leave, the state that it enters, and a
 * reason. take() in transition.c is the only function that changes these states.
 */
#ifndef VMTWIN_PROTOCOL_CORE_TRANSITION_H
#define VMTWIN_PROTOCOL_CORE_TRANSITION_H

#include <stdint.h>

struct core_state;

enum core_certainty { CORE_UNCERTAIN, CORE_CERTAIN };

enum core_move_stage {
	CORE_MOVE_NONE,
	CORE_MOVE_COPYING, /* source: its QEMU runs, and has its files open */
	CORE_MOVE_PAUSED,  /* either host's QEMU may get the role */
	CORE_MOVE_DECIDED, /* this host has written since, so the peer's QEMU never may */
};

enum core_machine {
	CORE_OF_PHASE,	   /* enum core_phase: where the two hosts stand with each other */
	CORE_OF_STANDING,  /* enum core_standing, durable */
	CORE_OF_ROLE,	   /* enum core_role */
	CORE_OF_POLICY,	   /* enum core_policy: what becomes of guest writes */
	CORE_OF_CERTAINTY, /* enum core_certainty */
	CORE_OF_MOVE,	   /* enum core_move_stage: a live move of the VM */
	CORE_MACHINES
};

/* F(X) is the bit of state CORE_X; several are or-ed. */
#define CORE_TRANSITIONS(X)                                                                        \
	X(AGREED, PHASE, F(APART), LINKING,                                                        \
	  "both have heard each other's hello in one quorate membership, no fence pending")        \
	X(LINKED_SOURCE, PHASE, F(LINKING), SRC_WAIT,                                              \
	  "the data link is up and this host is the source: it has flushed and said GO")           \
	X(LINKED_TARGET, PHASE, F(LINKING), TARGET,                                                \
	  "the source has said GO: this copy is given up, durably, before it is overwritten")      \
	X(TARGET_READY, PHASE, F(SRC_WAIT), SOURCE,                                                \
	  "the target has given up its copy; only now may the source be ahead of it")              \
	X(SYNCED, PHASE, F(SOURCE), SRC_END,                                                       \
	  "all is durable on the target; the new pair era is recorded here first (TRAPS 3)")       \
	X(BOTH_RECORDED, PHASE, F(SRC_END), INSYNC, "the target has recorded the pair era too")    \
	X(TARGET_RECORDED, PHASE, F(TARGET), INSYNC,                                               \
	  "the source has recorded the pair era, this host now too")                               \
	X(LINK_LOST, PHASE, F(INSYNC), LOST,                                                       \
	  "the data link went; frames are kept, the same pairing may go on")                       \
	X(RESUMED, PHASE, F(LOST) | F(LINKING), INSYNC,                                            \
	  "the link is back, and neither has forgotten anything")                                  \
	X(PARTED, PHASE,                                                                           \
	  F(LINKING) | F(SRC_WAIT) | F(SOURCE) | F(SRC_END) | F(TARGET) | F(INSYNC) | F(LOST),     \
	  APART, "the link went for good, the peer ended or began anew, or a decision was made")   \
                                                                                                   \
	X(SOLO_BY_CONSENT, STANDING, F(PAIRED), SOLO, "gate: the peer recorded itself outdated")   \
	X(SOLO_BY_PROCDOWN, STANDING, F(PAIRED), SOLO,                                             \
	  "gate: token, and the paired incarnation is known to have ended")                        \
	X(SOLO_BY_FENCE, STANDING, F(PAIRED), SOLO,                                                \
	  "gate: token, quorum, the peer fenced since the pairing, and gone or restarted")         \
	X(SOLO_BY_LEAVE, STANDING, F(PAIRED), SOLO, "gate: the peer left cleanly")                 \
	X(SOLO_AS_SOURCE, STANDING, F(PAIRED) | F(OUTDATED), SOLO,                                 \
	  "the target gave up its copy: this one is the only one until the resync ends")           \
	X(SOLO_BY_FORCE, STANDING, F(SYNCING) | F(OUTDATED) | F(PAIRED) | F(SOLO), SOLO,           \
	  "the operator's force, in an era marked so (S8)")                                        \
	X(OUTDATED_BY_CONSENT, STANDING, F(PAIRED), OUTDATED,                                      \
	  "the peer asked to go on alone; durable before the answer")                              \
	X(OUTDATED_BY_SIGHT, STANDING, F(PAIRED), OUTDATED, "a solo era of the peer was seen")     \
	X(OUTDATED_BY_LEAVING, STANDING, F(PAIRED), OUTDATED,                                      \
	  "left the pair cleanly; the peer goes on")                                               \
	X(OUTDATED_BY_DISK, STANDING, F(PAIRED), OUTDATED,                                         \
	  "this secondary's disk failed: an unasked consent")                                      \
	X(OUTDATED_BY_ROLLBACK, STANDING, F(PAIRED), OUTDATED,                                     \
	  "the peer remembers an era of this host that its disk has lost")                         \
	X(OUTDATED_BY_UNDO, STANDING, F(SYNCING), OUTDATED,                                        \
	  "the operator went back to the copy from before the resync (S11)")                       \
	X(INCOMPLETE, STANDING, F(PAIRED) | F(OUTDATED), SYNCING,                                  \
	  "a write that was acknowledged in memory failed here, or a flaw was not repaired")       \
	X(OVERWRITTEN, STANDING, F(SYNCING) | F(OUTDATED) | F(PAIRED), SYNCING,                    \
	  "target of a resync; durable before the first overwrite")                                \
	X(PAIRED_AS_SOURCE, STANDING, F(SOLO), PAIRED, "end of the resync, recorded here first")   \
	X(PAIRED_AS_TARGET, STANDING, F(SYNCING), PAIRED,                                          \
	  "end of the resync, after the source recorded it")                                       \
                                                                                                   \
	X(PROMOTION_ASKED, ROLE, F(SECONDARY), PROMOTING,                                          \
	  "in sync: the peer is asked to record a pair era with this host as writer")              \
	X(PROMOTION_GRANTED, ROLE, F(PROMOTING), PRIMARY, "the peer has recorded it (S5)")         \
	X(PROMOTED_ALONE, ROLE, F(SECONDARY), PRIMARY, "stands solo")                              \
	X(PROMOTION_GIVEN_UP, ROLE, F(PROMOTING), SECONDARY,                                       \
	  "refused, timed out, link lost, or no longer wanted")                                    \
	X(DEMOTION_BEGUN, ROLE, F(PRIMARY), DEMOTING,                                              \
	  "writes in flight are drained, with a limit")                                            \
	X(DEMOTION_DONE, ROLE, F(DEMOTING), SECONDARY, "nothing is in flight or held any more")    \
                                                                                                   \
	X(POLICY_PAIR, POLICY, F(POLICY_READONLY) | F(POLICY_FROZEN), POLICY_PAIR,                 \
	  "a write is acknowledged when both hosts have it")                                       \
	X(POLICY_SOLO, POLICY, F(POLICY_READONLY) | F(POLICY_FROZEN), POLICY_SOLO,                 \
	  "a write is acknowledged when this host has it; the solo era is durable (S5)")           \
	X(POLICY_FROZEN, POLICY, F(POLICY_PAIR) | F(POLICY_SOLO), POLICY_FROZEN,                   \
	  "writes are held, and none is acknowledged: the peer is lost, or a resync ends")         \
	X(POLICY_FAILED, POLICY, F(POLICY_PAIR) | F(POLICY_SOLO) | F(POLICY_FROZEN),               \
	  POLICY_FAILED, "writes are answered with EIO until this host is demoted")                \
	X(POLICY_CLOSED, POLICY, F(POLICY_PAIR) | F(POLICY_SOLO) | F(POLICY_FAILED),               \
	  POLICY_READONLY, "demoted; what was held is failed first")                               \
                                                                                                   \
	X(CERTAIN_AS_SOURCE, CERTAINTY, F(UNCERTAIN), CERTAIN,                                     \
	  "the pair era is recorded, quorum is proven")                                            \
	X(CERTAIN_AS_TARGET, CERTAINTY, F(UNCERTAIN), CERTAIN,                                     \
	  "the pair era is recorded on both, quorum is proven")                                    \
	X(UNCERTAIN_MASTER, CERTAINTY, F(CERTAIN), UNCERTAIN,                                      \
	  "this host's place in the group ended (TRAPS 9)")                                        \
	X(UNCERTAIN_LEASE, CERTAINTY, F(CERTAIN), UNCERTAIN,                                       \
	  "no proof of quorum for the length of the lease (TRAPS 4); a primary may go on by the "  \
	  "peer's promise")                                                                        \
	X(UNCERTAIN_GIVEN, CERTAINTY, F(CERTAIN), UNCERTAIN,                                       \
	  "consented, left, or saw that the peer went on alone")                                   \
	X(UNCERTAIN_TARGET, CERTAINTY, F(CERTAIN), UNCERTAIN, "its copy is being overwritten")     \
	X(UNCERTAIN_SOLO, CERTAINTY, F(CERTAIN), UNCERTAIN, "stands solo: no token is needed")     \
                                                                                                   \
	X(MOVE_BEGUN, MOVE, F(MOVE_NONE), MOVE_COPYING,                                            \
	  "the agent begins to move the VM from here")                                             \
	X(MOVE_ANNOUNCED, MOVE, F(MOVE_NONE), MOVE_PAUSED, "the peer has said MOVE")               \
	X(MOVE_CLOSED, MOVE, F(MOVE_COPYING), MOVE_PAUSED, "the last writer has closed its files") \
	X(MOVE_WRITTEN, MOVE, F(MOVE_PAUSED), MOVE_DECIDED,                                        \
	  "something was changed here since (S12)")                                                \
	X(MOVE_ENDED, MOVE, F(MOVE_COPYING) | F(MOVE_PAUSED) | F(MOVE_DECIDED), MOVE_NONE,         \
	  "done, refused or given up; the link went; a promotion or demotion was requested")

enum core_transition {
#define CORE_X(name, machine, from, to, text) CORE_TRANSITION_##name,
	CORE_TRANSITIONS(CORE_X)
#undef CORE_X
	    CORE_TRANSITION_COUNT
};

struct core_transition_row {
	const char *name, *text;
	enum core_machine machine;
	unsigned from; /* bit per state that it may leave */
	unsigned to;
};

/* A transition that was made, as the tests count it. */
struct core_taken {
	uint8_t row;  /* enum core_transition */
	uint8_t from; /* the state that was left */
};

extern const struct core_transition_row core_transitions[CORE_TRANSITION_COUNT];
extern const char *const core_machine_names[CORE_MACHINES];

/*
 * Returns the static name of a machine's state, or NULL if it has no state with that number. States
 * count from 0.
 */
const char *core_machine_state_name(enum core_machine machine, unsigned state);
/* Returns the current state of `machine` in `s`, as a value of that machine's enum. */
unsigned core_machine_state(const struct core_state *s, enum core_machine machine);

#endif
