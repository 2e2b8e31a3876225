// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/core/permit.h"

#include <sys/param.h>

#include "protocol/core/internal.h"

/* During a live move, the guest may run on a host that does not have the role yet. */
static bool may_have_guest(const struct vc_state *s)
{
	return s->role == VC_PRIMARY || s->role == VC_DEMOTING || s->move.stage != VC_MOVE_NONE;
}

static enum vc_permit_kind kind_of(const struct vc_state *s)
{
	if (!may_have_guest(s))
		return VC_PERMIT_NO_GUEST;
	if (s->d.standing == VC_SOLO)
		return VC_PERMIT_ALONE;
	if (s->vm_down_due)
		return VC_PERMIT_REVOKED;
	if (s->paused)
		return VC_PERMIT_PAUSED;
	return s->failed ? VC_PERMIT_FAILED : VC_PERMIT_LEASED;
}

static bool is_renewable(const struct vc_permit *permit)
{
	return permit->kind == VC_PERMIT_LEASED || permit->kind == VC_PERMIT_FAILED;
}

static bool needs_lease(const struct vc_permit *permit)
{
	return permit->kind != VC_PERMIT_NO_GUEST && permit->kind != VC_PERMIT_ALONE;
}

struct vc_permit vc_permit_of(const struct vc_state *s)
{
	struct vc_permit permit = {.kind = kind_of(s), .lease_ms = lease_ms_in_use(s)};
	if (is_renewable(&permit)) {
		permit.lease_end_ns = s->lease_end_ns;
		permit.promise_end_ns = s->promise_end_ns;
	}
	return permit;
}

void vc_permit_replace(struct vc_permit *permit, const struct vc_permit *next)
{
	struct vc_permit last = *permit;
	*permit = *next;
	/* A shorter lease binds at once. */
	if (!needs_lease(next) || next->lease_ms < last.lease_ms)
		return;
	permit->lease_end_ns = MAX(next->lease_end_ns, last.lease_end_ns);
	permit->promise_end_ns = MAX(next->promise_end_ns, last.promise_end_ns);
}

void vc_permit_prove(struct vc_permit *permit, uint64_t sent_ns)
{
	if (!is_renewable(permit) || sent_ns >= permit->lease_end_ns)
		return;
	uint64_t end_ns = sent_ns + lease_own_ns(permit->lease_ms);
	permit->lease_end_ns = MAX(permit->lease_end_ns, end_ns);
}

void vc_permit_orphan(struct vc_permit *permit, uint64_t now_ns)
{
	if (permit->kind == VC_PERMIT_ALONE)
		permit->lease_end_ns = now_ns + lease_own_ns(permit->lease_ms);
	if (permit->kind == VC_PERMIT_ALONE || permit->kind == VC_PERMIT_LEASED)
		permit->kind = VC_PERMIT_FAILED;
	else if (permit->kind == VC_PERMIT_PAUSED)
		permit->kind = VC_PERMIT_REVOKED;
}

uint64_t vc_permit_deadline_ns(const struct vc_permit *permit)
{
	if (!needs_lease(permit))
		return VC_PERMIT_FOR_EVER;
	uint64_t last_tenth_ns = permit->lease_ms * VT_NS_PER_MS - lease_own_ns(permit->lease_ms);
	return MAX(permit->lease_end_ns, permit->promise_end_ns) + last_tenth_ns;
}

enum vc_guest_order vc_permit_order(const struct vc_permit *permit, bool is_held, uint64_t now_ns)
{
	/* The role has left this host, so the disks no longer fit the guest's memory (S12). */
	if (is_held && permit->kind == VC_PERMIT_NO_GUEST)
		return VC_GUEST_ENDS;
	if (now_ns < vc_permit_deadline_ns(permit))
		return VC_GUEST_RUNS;
	if (permit->kind == VC_PERMIT_FAILED || permit->kind == VC_PERMIT_REVOKED)
		return VC_GUEST_ENDS;
	return VC_GUEST_PAUSES;
}
