// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/core/permit.h"

#include <sys/param.h>

#include "protocol/core/internal.h"

/* During a live move, the guest may run on a host that does not have the role yet. */
static bool may_have_guest(const struct core_state *s)
{
	return s->role == CORE_PRIMARY || s->role == CORE_DEMOTING ||
	       s->move.stage != CORE_MOVE_NONE;
}

static enum core_permit_kind kind_of(const struct core_state *s)
{
	if (!may_have_guest(s))
		return CORE_PERMIT_NO_GUEST;
	if (s->d.standing == CORE_SOLO)
		return CORE_PERMIT_ALONE;
	if (s->vm_down_due)
		return CORE_PERMIT_REVOKED;
	if (s->paused)
		return CORE_PERMIT_PAUSED;
	return s->failed ? CORE_PERMIT_FAILED : CORE_PERMIT_LEASED;
}

static bool is_renewable(const struct core_permit *permit)
{
	return permit->kind == CORE_PERMIT_LEASED || permit->kind == CORE_PERMIT_FAILED;
}

static bool needs_lease(const struct core_permit *permit)
{
	return permit->kind != CORE_PERMIT_NO_GUEST && permit->kind != CORE_PERMIT_ALONE;
}

struct core_permit core_permit_of(const struct core_state *s)
{
	struct core_permit permit = {.kind = kind_of(s), .lease_ms = lease_ms_in_use(s)};
	if (is_renewable(&permit)) {
		permit.lease_end_ns = s->lease_end_ns;
		permit.promise_end_ns = s->promise_end_ns;
	}
	return permit;
}

void core_permit_replace(struct core_permit *permit, const struct core_permit *next)
{
	struct core_permit last = *permit;
	*permit = *next;
	/* A shorter lease applies at once. */
	if (!needs_lease(next) || next->lease_ms < last.lease_ms)
		return;
	permit->lease_end_ns = MAX(next->lease_end_ns, last.lease_end_ns);
	permit->promise_end_ns = MAX(next->promise_end_ns, last.promise_end_ns);
}

void core_permit_prove(struct core_permit *permit, uint64_t sent_ns)
{
	if (!is_renewable(permit) || sent_ns >= permit->lease_end_ns)
		return;
	uint64_t end_ns = sent_ns + lease_own_ns(permit->lease_ms);
	permit->lease_end_ns = MAX(permit->lease_end_ns, end_ns);
}

void core_permit_orphan(struct core_permit *permit, uint64_t now_ns)
{
	if (permit->kind == CORE_PERMIT_ALONE)
		permit->lease_end_ns = now_ns + lease_own_ns(permit->lease_ms);
	if (permit->kind == CORE_PERMIT_ALONE || permit->kind == CORE_PERMIT_LEASED)
		permit->kind = CORE_PERMIT_FAILED;
	else if (permit->kind == CORE_PERMIT_PAUSED)
		permit->kind = CORE_PERMIT_REVOKED;
}

uint64_t core_permit_deadline_ns(const struct core_permit *permit)
{
	if (!needs_lease(permit))
		return CORE_PERMIT_FOR_EVER;
	uint64_t last_tenth_ns = permit->lease_ms * VT_NS_PER_MS - lease_own_ns(permit->lease_ms);
	return MAX(permit->lease_end_ns, permit->promise_end_ns) + last_tenth_ns;
}

enum core_guest_order core_permit_order(const struct core_permit *permit, bool is_held,
					uint64_t now_ns)
{
	/* The role has left this host, so the disks no longer fit the guest's memory (S12). */
	if (is_held && permit->kind == CORE_PERMIT_NO_GUEST)
		return CORE_GUEST_ENDS;
	if (now_ns < core_permit_deadline_ns(permit))
		return CORE_GUEST_RUNS;
	if (permit->kind == CORE_PERMIT_FAILED || permit->kind == CORE_PERMIT_REVOKED)
		return CORE_GUEST_ENDS;
	return CORE_GUEST_PAUSES;
}
