// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/core/transition.h"

#include <assert.h>
#include <stddef.h>

#include "protocol/core/internal.h"

/* NOLINTBEGIN(bugprone-macro-parentheses): initialisers and names */
#define F(state) (1u << CORE_##state)
const struct core_transition_row core_transitions[CORE_TRANSITION_COUNT] = {
#define CORE_X(n, m, f, t, why) \
	[CORE_TRANSITION_##     \
	    n] = {.name = #n, .text = why, .machine = CORE_OF_##m, .from = f, .to = CORE_##t},
    CORE_TRANSITIONS(CORE_X)
#undef CORE_X
};
#undef F
/* NOLINTEND(bugprone-macro-parentheses) */

const char *const core_machine_names[CORE_MACHINES] = {
    "phase", "standing", "role", "policy", "certainty", "move",
};

enum { STATES_MAX = 8 };

static const char *const state_names[CORE_MACHINES][STATES_MAX] = {
    [CORE_OF_PHASE] = {"APART", "LINKING", "SRC_WAIT", "SOURCE", "SRC_END", "TARGET", "INSYNC",
		       "LOST"},
    [CORE_OF_STANDING] = {[CORE_SYNCING] = "syncing",
			  [CORE_OUTDATED] = "outdated",
			  [CORE_PAIRED] = "paired",
			  [CORE_SOLO] = "solo"},
    [CORE_OF_ROLE] = {"SECONDARY", "PROMOTING", "PRIMARY", "DEMOTING"},
    [CORE_OF_POLICY] = {"READONLY", "PAIR", "SOLO", "FROZEN", "FAILED"},
    [CORE_OF_CERTAINTY] = {"uncertain", "certain"},
    [CORE_OF_MOVE] = {"NONE", "COPYING", "PAUSED", "DECIDED"},
};

const char *core_machine_state_name(enum core_machine machine, unsigned state)
{
	return machine < CORE_MACHINES && state < STATES_MAX ? state_names[machine][state] : NULL;
}

unsigned core_machine_state(const struct core_state *s, enum core_machine machine)
{
	switch (machine) {
	case CORE_OF_PHASE:
		return s->phase;
	case CORE_OF_STANDING:
		return s->d.standing;
	case CORE_OF_ROLE:
		return s->role;
	case CORE_OF_POLICY:
		return s->policy;
	case CORE_OF_MOVE:
		return s->move.stage;
	case CORE_OF_CERTAINTY:
	case CORE_MACHINES:
		break;
	}
	return s->certain ? CORE_CERTAIN : CORE_UNCERTAIN;
}

static void enter(struct step *x, enum core_machine machine, unsigned to)
{
	struct core_state *s = x->s;
	switch (machine) {
	case CORE_OF_PHASE:
		s->phase = (enum core_phase)to;
		break;
	case CORE_OF_STANDING:
		s->d.standing = (enum core_standing)to;
		break;
	case CORE_OF_ROLE:
		s->role = (enum core_role)to;
		break;
	case CORE_OF_POLICY:
		s->policy = (enum core_policy)to;
		act(x, CORE_ACTION_POLICY)->u.policy = s->policy;
		break;
	case CORE_OF_MOVE:
		s->move.stage = (enum core_move_stage)to;
		break;
	case CORE_OF_CERTAINTY:
	case CORE_MACHINES:
		s->certain = to == CORE_CERTAIN;
		break;
	}
}

void take(struct step *x, enum core_transition t)
{
	const struct core_transition_row *row = &core_transitions[t];
	unsigned from = core_machine_state(x->s, row->machine);
	assert(row->from & (1u << from));
	assert(x->out->taken_count < CORE_TAKEN_MAX);
	x->out->taken[x->out->taken_count++] =
	    (struct core_taken){.row = (uint8_t)t, .from = (uint8_t)from};
	enter(x, row->machine, row->to);
}

void take_unless_there(struct step *x, enum core_transition t)
{
	const struct core_transition_row *row = &core_transitions[t];
	if (core_machine_state(x->s, row->machine) != row->to)
		take(x, t);
}
