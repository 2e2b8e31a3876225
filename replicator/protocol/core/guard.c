// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/core/guard.h"

#include "base/conf/timing.h"

unsigned core_guard(const struct core_guard *g, uint64_t now)
{
	if (!g->armed || g->proof_ns == 0)
		return CORE_GUARD_FEED; /* an earlier run may have armed the watchdog */
	if (g->ending)
		return 0;
	uint64_t age = now - g->proof_ns;
	if (age < CORE_GUARD_FRESH_MS * VT_NS_PER_MS)
		return CORE_GUARD_FEED;
	unsigned acts = age + g->watchdog_ns < g->own_ns ? CORE_GUARD_FEED : CORE_GUARD_STARVE;
	if (g->self_fence && age >= g->own_ns && now >= g->grace_ns)
		acts |= CORE_GUARD_END;
	return acts;
}

bool core_guard_watchdog_fits(uint64_t watchdog_ns, uint64_t own_ns)
{
	return 2 * watchdog_ns <= own_ns;
}

bool core_guard_overdue(const struct core_guard *g, uint64_t now)
{
	return g->proof_ns && now - g->proof_ns + g->watchdog_ns >= g->own_ns;
}

uint32_t core_guard_lease_ms(uint32_t lease_ms, uint32_t watchdog_ms)
{
	uint32_t fits_ms = (watchdog_ms * 20 + 8) / 9;
	return lease_ms && fits_ms > lease_ms ? fits_ms : lease_ms;
}

/* The system disk is probed only from the first signs of a hang on, so half the limit is enough. */
bool core_stall_ends_host(const struct core_stall *s)
{
	return s->expired_limit_ns && !s->has_tied_vm &&
	       s->system_wait_ns >= s->expired_limit_ns / 2;
}
