/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The state machine of a write: every transition is a row of one table. write_take() is the only
 * function that makes such a change, and it ends the worker if the row does not allow it.
 * docs/internals/WRITE.md is written from the table. A "write" is any operation that changes
 * something, or a flush. Pure: no I/O.
 */
#ifndef VMTWIN_MIRROR_PATH_WRITE_LIFE_H
#define VMTWIN_MIRROR_PATH_WRITE_LIFE_H

#include <stdbool.h>
#include <stdint.h>

#include "mirror/path/path.h"

/* The state has five parts. Each begins with its first value. */
#define WRITE_GUEST_STATES(X)                                                                  \
	X(GUEST, NONE, "no guest has asked for it, or not yet")                                \
	X(GUEST, WAITING, "the guest waits for its answer")                                    \
	X(GUEST, ANSWERED, "the guest has this host's result, and the peer is not waited for") \
	X(GUEST, ANSWERED_EARLY,                                                               \
	  "the guest has this host's result; the write is kept for the peer")                  \
	X(GUEST, GIVEN_UP, "the guest got an error, whatever the disks do with it")
#define WRITE_LOCAL_STATES(X)                                                    \
	X(LOCAL, WAITING, "not started; only a guest's write leaves this state") \
	X(LOCAL, RUNNING, "this host's disk has it")                             \
	X(LOCAL, DONE, "this host has written it, or failed to")                 \
	X(LOCAL, ENDED, "it is freed")
#define WRITE_PEER_STATES(X)                                                                       \
	X(PEER, UNSENT, "it has no frame")                                                         \
	X(PEER, WITHHELD, "it gets no frame; the resync's comparison will find it")                \
	X(PEER, UNSEEN, "it gets no frame, and the comparison will not find it: a repair follows") \
	X(PEER, SENT, "its frame is in the window, and is sent again after a broken link")         \
	X(PEER, DROPPED, "its frame is in the window, but its bytes may be gone")                  \
	X(PEER, CONFIRMED, "the peer has written it, or reported that it could not")               \
	X(PEER, FAILED, "the peer's failure has broken the stream")                                \
	X(PEER, LOST, "it is not known whether the peer has it")                                   \
	X(PEER, RESYNCED, "a resync has brought it to the peer")
#define WRITE_OWED_STATES(X)                                     \
	X(OWED, NO, "the target may drop it if the stream ends") \
	X(OWED, YES, "the target writes it whatever becomes of the stream")
#define WRITE_AHEAD_STATES(X)                 \
	X(AHEAD, NO, "it waits for the peer") \
	X(AHEAD, ALLOWED, "modes async and flush: the guest may be answered before the peer has it")

#define WRITE_X(part, state, text) part##_##state,
enum write_guest { WRITE_GUEST_STATES(WRITE_X) };
enum write_local { WRITE_LOCAL_STATES(WRITE_X) };
enum write_peer { WRITE_PEER_STATES(WRITE_X) };
enum write_owed { WRITE_OWED_STATES(WRITE_X) };
enum write_ahead { WRITE_AHEAD_STATES(WRITE_X) };
#undef WRITE_X

enum write_part {
	WRITE_GUEST,
	WRITE_LOCAL,
	WRITE_PEER,
	WRITE_OWED,
	WRITE_AHEAD,
	WRITE_PARTS,
	/* The enum path_policy is a condition of rows, but no part of a write's own state. */
	WRITE_POLICY = WRITE_PARTS
};

struct write_life {
	union {
		struct {
			uint8_t guest, local, peer, owed, ahead;
		};
		uint8_t part[WRITE_PARTS];
	};
};

/*
 * A row: name, the part that changes and its new state, conditions, when it is taken. Of the states
 * that the conditions list for a part, the write must be in one. A part that they do not list may
 * be in any state.
 */
#define WRITE_TRANSITIONS(X)                                                                       \
	X(SUBMITTED, GUEST, WAITING,                                                               \
	  IS(GUEST, NONE) | IS(PEER, UNSENT) | IS(OWED, NO) | IS(AHEAD, NO),                       \
	  "the kernel hands over the guest's request")                                             \
	X(STARTED, LOCAL, RUNNING,                                                                 \
	  IS(GUEST, WAITING) | IS(LOCAL, WAITING) | UNDER(PAIR) | UNDER(SOLO),                     \
	  "no earlier write overlaps it, and it is marked dirty on disk (S3)")                     \
	X(WRITTEN, LOCAL, DONE, IS(LOCAL, RUNNING), "this host's disk has answered")               \
                                                                                                   \
	X(SENT, PEER, SENT, IS(GUEST, WAITING) | IS(LOCAL, RUNNING) | IS(PEER, UNSENT),            \
	  "it starts while the stream is live; the order of starts is that of the stream")         \
	X(OWN_SENT, PEER, SENT, IS(GUEST, NONE) | IS(PEER, UNSENT) | IS(OWED, NO) | IS(AHEAD, NO), \
	  "an early flush is sent, or a frame of a resync, repair, verification or checkpoint")    \
	X(WITHHELD, PEER, WITHHELD,                                                                \
	  IS(GUEST, WAITING) | IS(LOCAL, RUNNING) | IS(PEER, UNSENT) | UNDER(SOLO),                \
	  "it starts before the target of a resync has the tree")                                  \
	X(WITHHELD_UNSEEN, PEER, UNSEEN,                                                           \
	  IS(GUEST, WAITING) | IS(LOCAL, RUNNING) | IS(PEER, UNSENT) | UNDER(SOLO),                \
	  "the same, and its file is not in the tree or grows")                                    \
	X(CONFIRMED, PEER, CONFIRMED, IS(PEER, SENT), "the peer's acknowledgement has come")       \
	X(PEER_FAILS, PEER, FAILED, IS(LOCAL, RUNNING) | IS(LOCAL, DONE) | IS(PEER, CONFIRMED),    \
	  "the acknowledgement has an error that no repair makes up for")                          \
	X(LINK_DOWN, PEER, DROPPED, IS(GUEST, NONE) | IS(PEER, SENT) | IS(PEER, DROPPED),          \
	  "the link is lost; only a guest's write is sure to keep its bytes")                      \
	X(DROPPED_CONFIRMED, PEER, LOST, IS(PEER, DROPPED),                                        \
	  "after a resume, the peer acknowledges what was sent in its place")                      \
	X(STREAM_ENDED, PEER, LOST, IS(PEER, SENT) | IS(PEER, DROPPED) | IS(PEER, FAILED),         \
	  "the stream ends, and the peer has not confirmed it")                                    \
	X(RESYNCED, PEER, RESYNCED, IS(LOCAL, RUNNING) | IS(LOCAL, DONE) | IS(PEER, LOST),         \
	  "a resync is complete")                                                                  \
                                                                                                   \
	X(OWED_HERE, OWED, YES, IS(GUEST, NONE) | IS(PEER, UNSENT) | IS(OWED, NO),                 \
	  "target: it is acknowledged in memory (mode semi), or its guest may have had an answer " \
	  "(async, flush)")                                                                        \
	X(OWED_HEARD, OWED, YES, IS(LOCAL, RUNNING) | IS(LOCAL, DONE) | IS(PEER, SENT),            \
	  "source: the peer has acknowledged it in memory")                                        \
	X(AHEAD_ALLOWED, AHEAD, ALLOWED,                                                           \
	  IS(GUEST, WAITING) | IS(LOCAL, RUNNING) | IS(PEER, SENT) | IS(AHEAD, NO) | UNDER(PAIR),  \
	  "source: it is sent in mode async, or is a disk's write in mode flush; this disk has "   \
	  "room")                                                                                  \
	X(AHEAD_HEARD, AHEAD, ALLOWED,                                                             \
	  IS(GUEST, NONE) | IS(PEER, UNSENT) | IS(OWED, NO) | IS(AHEAD, NO),                       \
	  "target: its frame says so")                                                             \
                                                                                                   \
	X(ANSWERED_BY_BOTH, GUEST, ANSWERED,                                                       \
	  IS(GUEST, WAITING) | IS(LOCAL, DONE) | IS(PEER, CONFIRMED) | IS(PEER, RESYNCED) |        \
	      UNDER(PAIR),                                                                         \
	  "both hosts have done it (S1)")                                                          \
	X(ANSWERED_UNSENT, GUEST, ANSWERED,                                                        \
	  IS(GUEST, WAITING) | IS(LOCAL, DONE) | IS(PEER, UNSENT) | IS(PEER, WITHHELD) |           \
	      IS(PEER, UNSEEN) | UNDER(PAIR),                                                      \
	  "the peer needs no frame: it failed here, its file has no name, or it came before the "  \
	  "resync's comparison")                                                                   \
	X(ANSWERED_ALONE, GUEST, ANSWERED, IS(GUEST, WAITING) | IS(LOCAL, DONE) | UNDER(SOLO),     \
	  "this host alone has to hold it; a peer that is connected has confirmed it, if it was "  \
	  "sent")                                                                                  \
	X(ANSWERED_IN_RESYNC, GUEST, ANSWERED_EARLY,                                               \
	  IS(GUEST, WAITING) | IS(LOCAL, DONE) | IS(PEER, SENT) | IS(PEER, FAILED) | UNDER(SOLO),  \
	  "it need not wait behind the tree or the copies of a resync, within a bound")            \
	X(ANSWERED_SEMI, GUEST, ANSWERED_EARLY,                                                    \
	  IS(GUEST, WAITING) | IS(LOCAL, DONE) | IS(PEER, SENT) | IS(PEER, FAILED) |               \
	      IS(OWED, YES) | UNDER(PAIR),                                                         \
	  "mode semi: the peer has it in memory, within a bound")                                  \
	X(ANSWERED_AHEAD, GUEST, ANSWERED_EARLY,                                                   \
	  IS(GUEST, WAITING) | IS(LOCAL, DONE) | IS(PEER, SENT) | IS(PEER, FAILED) |               \
	      IS(AHEAD, ALLOWED) | UNDER(PAIR),                                                    \
	  "the lag is within its bounds, and the lease lasts (S1F in mode flush)")                 \
	X(GIVEN_UP, GUEST, GIVEN_UP, IS(GUEST, WAITING) | UNDER(FAILED) | UNDER(READONLY),         \
	  "this host may not write any more")                                                      \
	X(HANDED_BACK, GUEST, GIVEN_UP,                                                            \
	  IS(GUEST, WAITING) | IS(LOCAL, WAITING) | IS(LOCAL, DONE) | UNDER(FROZEN),               \
	  "the guest is being paused; QEMU gets ENOSPC, and repeats the write when it is resumed") \
                                                                                                   \
	X(ENDED, LOCAL, ENDED,                                                                     \
	  IS(GUEST, ANSWERED) | IS(GUEST, ANSWERED_EARLY) | IS(GUEST, GIVEN_UP) | IS(LOCAL, DONE), \
	  "nobody waits for it; what may not be on both hosts is marked dirty")                    \
	X(NEVER_STARTED, LOCAL, ENDED, IS(GUEST, GIVEN_UP) | IS(LOCAL, WAITING),                   \
	  "its turn comes after it was given up")

enum write_transition {
#define WRITE_X(name, part, to, conditions, text) WRITE_##name,
	WRITE_TRANSITIONS(WRITE_X)
#undef WRITE_X
	    WRITE_TRANSITION_COUNT
};

struct write_row {
	const char *name, *text;
	enum write_part part;
	uint8_t to;
	uint64_t conditions; /* see write_listed */
};

extern const struct write_row write_rows[WRITE_TRANSITION_COUNT];

/*
 * Returns the states that row accepts for a part or for WRITE_POLICY, as a mask with one bit for
 * each state. 0 means that any state is accepted.
 */
unsigned write_listed(const struct write_row *row, enum write_part part);
/* Returns true if a write in the state *life may take the transition under this policy. */
bool write_allows(const struct write_life *life, enum write_transition transition,
		  enum path_policy policy);
/*
 * Applies the transition to *life. Aborts if it is not allowed, because a wrong answer to the guest
 * would be worse than none.
 */
void write_take(struct write_life *life, enum write_transition transition, enum path_policy policy);

#endif
