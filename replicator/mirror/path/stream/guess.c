// SPDX-License-Identifier: GPL-2.0-or-later
#include "mirror/path/stream/guess.h"

#include <sys/param.h>

/* An account, in wrong guesses that it would pay for. */
#define ENOUGH 4
#define MOST 8

static uint64_t *account(struct guess *g)
{
	return &g->gain_ns[MIN(g->before, GUESS_WRITES)][g->writes - 1];
}

bool guess_write(struct guess *g, bool lone)
{
	if (g->open)
		*account(g) -= MIN(*account(g), g->flush_ns);
	g->open = ++g->writes <= GUESS_WRITES && lone;
	return g->open && *account(g) > ENOUGH * g->flush_ns;
}

void guess_flush(struct guess *g)
{
	if (g->open)
		*account(g) = MIN(*account(g) + MIN(g->trip_ns, g->flush_ns), MOST * g->flush_ns);
	g->open = false;
	g->before = g->writes;
	g->writes = 0;
}

void guess_write_took(struct guess *g, uint64_t ns)
{
	g->trip_ns = g->trip_ns ? MIN(ns, 2 * g->trip_ns) : ns;
}

void guess_flush_took(struct guess *g, uint64_t ns)
{
	g->flush_ns = g->flush_ns ? (7 * g->flush_ns + ns) / 8 : ns;
}
