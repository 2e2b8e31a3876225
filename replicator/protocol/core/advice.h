/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The texts that `vmtwin explain` and `vmtwin force-primary` print: whether this host's data may be
 * used, by which rule of docs/internals/PROTOCOL.md, what would change that, and what forcing would
 * lose. They form one table, beside the reasons in core/reason.h, which explains the placeholders
 * UNIT and HOST. %P stands for the peer's name, and %T for the time at which the present standing
 * was recorded.
 */
#ifndef VMTWIN_PROTOCOL_CORE_ADVICE_H
#define VMTWIN_PROTOCOL_CORE_ADVICE_H

#include <stddef.h>

#include "protocol/core/core.h"

enum core_answer { CORE_NO, CORE_YES, CORE_LATER /* yes, once the gate is passed */ };

/*
 * X(rule, answer, the rule's name in docs/internals/PROTOCOL.md, the reason for the answer, what
 * would change it, what force-primary would lose)
 */
#define CORE_RULES(X)                                                                              \
	X(USED, YES, "primary", "it is in use: this host is primary", "nothing needs to change",   \
	  LOSS_NONE)                                                                               \
	X(HELD, YES, "primary", "it is in use: this host is primary. But its writes wait for %P",  \
	  "the return of %P, its consent, or its fencing. If none of these comes, make sure that " \
	  "%P is off, and run `vmtwin lost %P`",                                                   \
	  LOSS_NONE)                                                                               \
	X(USED_FORK, YES, "primary",                                                               \
	  "it is in use: this host is primary. It is one branch of a fork: %P has another",        \
	  "run `vmtwin discard-fork UNIT` on the host whose data you give up", LOSS_NONE)          \
	X(FORCED, YES, "force", "the operator forced it: this branch is used, whatever %P has",    \
	  "run `vmtwin discard-fork UNIT` on %P, which then copies the data of this host",         \
	  LOSS_NONE)                                                                               \
	X(PAIR, YES, "pairing", "this host and %P have the same data",                             \
	  "nothing needs to change; Pacemaker decides where the VM runs", LOSS_NONE)               \
	X(SOLO, YES, "standing solo",                                                              \
	  "this host has the newest data, with writes that %P lacks (recorded %T)",                \
	  "the return of %P, which then copies the data of this host", LOSS_NONE)                  \
	X(GATE_1, YES, "gate 1, consent", "%P has marked its own copy as outdated",                \
	  "promotion: this host then runs the VM alone", LOSS_NONE)                                \
	X(GATE_2, YES, "gate 2, end of the process",                                               \
	  "this host was in sync when it lost %P, and the unit's process there is known to "       \
	  "have ended",                                                                            \
	  "promotion: this host then runs the VM alone", LOSS_NONE)                                \
	X(GATE_3, YES, "gate 3, fencing",                                                          \
	  "this host was in sync when it lost %P, and %P has been fenced since",                   \
	  "promotion: this host then runs the VM alone", LOSS_NONE)                                \
	X(GATE, LATER, "gate 1-3",                                                                 \
	  "this host was in sync when it lost %P, but %P has not agreed, is not known to have "    \
	  "ended the unit's process, and has not been fenced",                                     \
	  "the return of %P, or its fencing. If that fails, make sure that %P is off, and run "    \
	  "`vmtwin lost %P`",                                                                      \
	  LOSS_CUT_OFF)                                                                            \
	X(UNCERTAIN, NO, "certainty",                                                              \
	  "this host restarted, left the cluster, or had no quorum for the length of its lease "   \
	  "since it was last up to date: it is not known whether %P went on alone in the "         \
	  "meantime",                                                                              \
	  "the return of %P: the copies are compared, and this host copies what it missed. If %P " \
	  "is lost for good, run `vmtwin lost %P`",                                                \
	  LOSS_UNCERTAIN)                                                                          \
	X(OUTDATED, NO, "standing outdated",                                                       \
	  "%P went on alone, or may have done so, and has writes that this host lacks (recorded "  \
	  "%T)",                                                                                   \
	  "the return of %P: this host then copies the data by itself. If %P is lost for good, "   \
	  "run `vmtwin lost %P`",                                                                  \
	  LOSS_OUTDATED)                                                                           \
	X(SYNCING, NO, "standing syncing",                                                         \
	  "this copy is incomplete: its resynchronisation from %P, recorded %T, has not ended",    \
	  "the end of the resynchronisation, which continues by itself when %P is available",      \
	  LOSS_SYNCING)                                                                            \
	X(FLAWED, NO, "verification",                                                              \
	  "a verification has found that it differs from the copy on %P",                          \
	  "the repair, which that verification begins by itself. If it has ended without one, "    \
	  "start it again on %P",                                                                  \
	  LOSS_SYNCING)                                                                            \
	X(EMPTY, NO, "standing syncing",                                                           \
	  "this host has had no complete copy since its store was created or its branch "          \
	  "discarded",                                                                             \
	  "the first resynchronisation, which starts by itself when %P is available and has the "  \
	  "data",                                                                                  \
	  LOSS_EMPTY)                                                                              \
	X(FORK, NO, "fork",                                                                        \
	  "both hosts wrote without the other: each has writes that the other lacks",              \
	  "run `vmtwin discard-fork UNIT` on the host whose data you give up. That data is kept "  \
	  "under another name, and the host copies the data of the other one. To run the VM on "   \
	  "this host's data before that, run `vmtwin force-primary UNIT`",                         \
	  LOSS_FORK)                                                                               \
	X(UNRELATED, NO, "unit id", "%P has another unit's data under the same name",              \
	  "run `vmtwin discard-fork UNIT` on the host that was created as the good one by "        \
	  "mistake",                                                                               \
	  LOSS_FORK)                                                                               \
	X(ROLLED_BACK, NO, "old disk",                                                             \
	  "the copy on one of the two hosts is older than what the other remembers of it, and "    \
	  "may have been written to since",                                                        \
	  "run `vmtwin discard-fork UNIT` on the host whose disk was restored from an older copy", \
	  LOSS_FORK)                                                                               \
	X(NO_COPY, NO, "source", "no host has a complete copy with the newest data",               \
	  "start both hosts as they were before; or decide, and run `vmtwin force-primary UNIT` "  \
	  "on the host with the better copy",                                                      \
	  LOSS_OUTDATED)                                                                           \
	X(PAUSED, NO, "lease", "the VM is paused: it is not known whether %P has taken it over",   \
	  "the return of %P. If that host stays away, the status says how to go on without it",    \
	  LOSS_UNCERTAIN)                                                                          \
	X(FAILED, NO, "lease, fail-held",                                                          \
	  "writes were answered with errors, and will be until this host is demoted",              \
	  "Pacemaker, which stops the VM and demotes this host", LOSS_UNCERTAIN)                   \
	X(DISK, NO, "disk", "this host's disk failed an operation",                                \
	  "a disk that works; then run `pcs resource restart UNIT-mirror-clone HOST`", LOSS_DISK)  \
	X(STOPPED, NO, "stopped", "the unit is being stopped on this host",                        \
	  "Pacemaker, which starts it again", LOSS_UNCERTAIN)

/* X(loss, what force-primary here would lose) */
#define CORE_LOSSES(X)                                                                             \
	X(LOSS_NONE, "nothing, and it is not needed: this host's data may be used")                \
	X(LOSS_CUT_OFF, "nothing that has been acknowledged so far. But if %P still runs and is "  \
			"only cut off, both hosts will write, and what one of them acknowledges "  \
			"is lost later. Make sure that %P is off")                                 \
	X(LOSS_TAIL, "the last writes that %P acknowledged in mode async. And if %P still runs "   \
		     "and is only cut off, both hosts will write, and what one of them "           \
		     "acknowledges is lost later. Make sure that %P is off")                       \
	X(LOSS_UNCERTAIN, "all that %P has acknowledged since the two hosts last had the same "    \
			  "data, if it went on alone. This host cannot know whether it did")       \
	X(LOSS_TAIL_OR_MORE,                                                                       \
	  "the last writes that %P acknowledged in mode async; and if it went on alone, all that " \
	  "it has acknowledged since. This host cannot know whether it did")                       \
	X(LOSS_OUTDATED,                                                                           \
	  "all that %P has acknowledged since it went on alone (recorded %T): this copy is older") \
	X(LOSS_SYNCING,                                                                            \
	  "almost certainly the VM: this copy is incomplete, partly old and partly new. The VM "   \
	  "will probably not start from it, or its file systems will be damaged")                  \
	X(LOSS_EMPTY, "everything: this host has no data")                                         \
	X(LOSS_FORK,                                                                               \
	  "nothing of this host's own branch, which is used from then on. What %P wrote without "  \
	  "this host is not in it; that data is kept on %P until you discard it there")            \
	X(LOSS_DISK, "unknown, because this host's disk fails")

enum core_rule {
#define CORE_X(rule, answer, name, because, changes, loss) CORE_RULE_##rule,
	CORE_RULES(CORE_X)
#undef CORE_X
	    CORE_RULE_COUNT
};

enum core_loss {
#define CORE_X(loss, text) CORE_##loss,
	CORE_LOSSES(CORE_X)
#undef CORE_X
	    CORE_LOSS_COUNT
};

struct core_advice {
	enum core_rule rule;
	enum core_answer answer;
	enum core_loss loss;
	const char *name, *because, *changes, *loses; /* with %P and %T still in them */
};

/*
 * Returns the rule that decides whether this host's data may be used now, with its answer and its
 * static texts. It agrees with core_summarize(): the answer is CORE_NO where the score is below 0,
 * unless the host only waits for the operator.
 */
struct core_advice core_advise(const struct core_state *s, uint64_t now_ns);

/*
 * Returns true if the gate is open: the peer has consented, has ended, or was fenced. A host that
 * has the token may then continue alone. The token itself is not checked.
 */
bool core_gate_is_open(const struct core_state *s);
/*
 * Returns true if only the operator may promote this host: the unit has failover = manual, and this
 * host is not the writer of its last era.
 */
bool core_waits_for_operator(const struct core_state *s);

/*
 * Copies `text` to `out`, replacing %P by `peer` and %T by `time`. Any other %X is left unchanged.
 * The result is cut to cap - 1 bytes, and always terminated.
 */
void core_expand(char *out, size_t cap, const char *text, const char *peer, const char *time);

#endif
