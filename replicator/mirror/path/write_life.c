// SPDX-License-Identifier: GPL-2.0-or-later
#include "mirror/path/write_life.h"

#include <assert.h>
#include <stdlib.h>

#include "base/log.h"

#define BITS 10 /* of a row's conditions, for each part */
static_assert(PEER_RESYNCED < BITS && (WRITE_POLICY + 1) * BITS <= 64, "all states have a bit");

#define IS(part, state) (1ull << (WRITE_##part * BITS + part##_##state))
#define UNDER(policy) (1ull << (WRITE_POLICY * BITS + PATH_##policy))

const struct write_row write_rows[WRITE_TRANSITION_COUNT] = {
#define X(name, part, to, conditions, text) {#name, text, WRITE_##part, part##_##to, conditions},
    WRITE_TRANSITIONS(X)
#undef X
};

unsigned write_listed(const struct write_row *row, enum write_part part)
{
	return (unsigned)(row->conditions >> (part * BITS)) & ((1u << BITS) - 1);
}

static bool meets(const struct write_row *row, enum write_part part, unsigned state)
{
	unsigned listed = write_listed(row, part);
	return listed == 0 || listed & 1u << state;
}

bool write_allows(const struct write_life *life, enum write_transition transition,
		  enum path_policy policy)
{
	const struct write_row *row = &write_rows[transition];
	for (unsigned part = 0; part < WRITE_PARTS; part++)
		if (!meets(row, part, life->part[part]))
			return false;
	return meets(row, WRITE_POLICY, policy);
}

void write_take(struct write_life *life, enum write_transition transition, enum path_policy policy)
{
	const struct write_row *row = &write_rows[transition];
	if (!write_allows(life, transition, policy)) {
		vt_log(VT_ERR, NULL,
		       "internal error: a write cannot take %s (guest %u, local %u, peer %u, "
		       "owed %u, ahead %u, policy %u). The worker ends. Please report this",
		       row->name, life->guest, life->local, life->peer, life->owed, life->ahead,
		       policy);
		abort();
	}
	life->part[row->part] = row->to;
}
