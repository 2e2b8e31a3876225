// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/core/newest.h"

#include "protocol/core/eralog.h"

/* Of two copies with one history, the one with the higher standing has been written to last. */
static enum core_newest by_standing(const struct core_durable *a, const struct core_durable *b)
{
	if (a->standing == b->standing)
		return CORE_NEWEST_EITHER;
	return a->standing > b->standing ? CORE_NEWEST_A : CORE_NEWEST_B;
}

static enum core_newest by_history(const struct core_durable *a, const struct core_durable *b)
{
	if (a->standing <= CORE_SYNCING || b->standing <= CORE_SYNCING)
		return by_standing(a, b);
	switch (core_eralog_compare(&a->log, &b->log)) {
	case CORE_A_AHEAD:
	case CORE_B_BLANK:
		return CORE_NEWEST_A;
	case CORE_B_AHEAD:
	case CORE_A_BLANK:
		return CORE_NEWEST_B;
	case CORE_FORK:
	case CORE_UNRELATED:
		return CORE_NEWEST_FORK;
	case CORE_SAME:
	case CORE_BOTH_BLANK:
		break;
	}
	return by_standing(a, b);
}

enum core_newest core_newest_copy(const struct core_durable *a, const struct core_durable *b)
{
	enum core_newest newest = by_history(a, b);
	const struct core_durable *copy = newest == CORE_NEWEST_B ? b : a;
	if (newest != CORE_NEWEST_FORK && copy->standing < CORE_PAIRED)
		return CORE_NEWEST_NEITHER;
	return newest;
}
