// SPDX-License-Identifier: GPL-2.0-or-later
/* Writes docs/internals/WRITE.md to standard output, from the table that every write moves by. */
#include <stdio.h>

#include "mirror/path/write_life.h"

#define STATES_MAX 16

struct state {
	const char *name, *text;
};

#define X(part, state, text) {#state, text},
static const struct {
	const char *name, *text;
	struct state states[STATES_MAX]; /* they end with an empty one */
} parts[WRITE_POLICY + 1] = {
    [WRITE_GUEST] = {"guest", "What the guest has been told.", {WRITE_GUEST_STATES(X)}},
    [WRITE_LOCAL] = {"local", "How far this host is with it.", {WRITE_LOCAL_STATES(X)}},
    [WRITE_PEER] = {"peer", "What the source knows of it on the peer.", {WRITE_PEER_STATES(X)}},
    [WRITE_OWED] = {"owed", "Both hosts use it.", {WRITE_OWED_STATES(X)}},
    [WRITE_AHEAD] = {"ahead", "Both hosts use it.", {WRITE_AHEAD_STATES(X)}},
    [WRITE_POLICY] =
	{"policy",
	 "Not a part of a write's state: the decision core sets it for the whole unit\n"
	 "([STATE-MACHINE.md](STATE-MACHINE.md)).",
	 {[PATH_READONLY] = {"READONLY", "this host is secondary; a change gets EROFS"},
	  [PATH_PAIR] = {"PAIR", "a write counts when both hosts have it"},
	  [PATH_SOLO] = {"SOLO", "a write counts when this host has it"},
	  [PATH_FROZEN] = {"FROZEN", "writes are held: none starts, none is acknowledged"},
	  [PATH_FAILED] = {"FAILED", "writes are answered with EIO"}}},
};
#undef X

static void print_states(enum write_part part)
{
	printf("\n### %s\n\n%s\n\n| state | meaning |\n|---|---|\n", parts[part].name,
	       parts[part].text);
	for (const struct state *state = parts[part].states; state->name; state++)
		printf("| %s | %s |\n", state->name, state->text);
}

static void print_conditions(const struct write_row *row)
{
	const char *between = "";
	for (unsigned part = 0; part <= WRITE_POLICY; part++) {
		unsigned listed = write_listed(row, part);
		if (!listed)
			continue;
		printf("%s%s", between, parts[part].name);
		between = " ";
		for (unsigned state = 0; state < STATES_MAX; state++) {
			if (!(listed & 1u << state))
				continue;
			printf("%s%s", between, parts[part].states[state].name);
			between = " or ";
		}
		between = "; ";
	}
}

int main(void)
{
	printf("# The life of a write\n\n"
	       "A write is any operation that changes something, or a flush. Its state has five "
	       "parts, and\n"
	       "each begins with its first value. This page is written from the table in\n"
	       "`replicator/mirror/path/write_life.h` (`make docs`). The data path changes these "
	       "states "
	       "in no other\n"
	       "way, and the worker ends if a transition's conditions do not hold.\n\n"
	       "In mode `sync`, a guest's write takes SUBMITTED, STARTED and SENT, then WRITTEN "
	       "and CONFIRMED\n"
	       "in any order, then ANSWERED_BY_BOTH and ENDED.\n\n"
	       "| question | file in `replicator/mirror/path` |\n|---|---|\n"
	       "| when is a write held, for example when the link is lost, and when answered | "
	       "`hold.c` |\n"
	       "| what is marked dirty before it starts | `changes/mark_dirty.c` |\n"
	       "| where does the activity log become durable | `changes/activity_log.c` |\n"
	       "| how does it get to the peer | `stream/sender.c`, `stream/applier.c` |\n\n"
	       "## Transitions\n\n"
	       "A part that is not listed under \"only if\" may be in any state.\n\n"
	       "| transition | only if | new state | when |\n|---|---|---|---|\n");
	for (unsigned t = 0; t < WRITE_TRANSITION_COUNT; t++) {
		const struct write_row *row = &write_rows[t];
		printf("| %s | ", row->name);
		print_conditions(row);
		printf(" | %s %s | %s |\n", parts[row->part].name,
		       parts[row->part].states[row->to].name, row->text);
	}
	printf("\n## States\n");
	for (unsigned part = 0; part <= WRITE_POLICY; part++)
		print_states(part);
	return 0;
}
