// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Pauses a guest whose lease has ended. None of its writes counts, so to the other host it is as
 * good as ended. The guest resumes only in a solo era of this host. No token is left for that, so
 * either the peer has given its copy up after both have compared their eras, or the operator has
 * decided (S12).
 */
#include "protocol/core/internal.h"

static void end_guest(struct step *x)
{
	fail_writes(x, CORE_REASON_LEASE_END);
	vm_down(x);
}

void pause_at_lease_end(struct step *x)
{
	struct core_state *s = x->s;
	if (s->paused)
		return;
	if (s->role != CORE_PRIMARY || !x->e->use.may_pause) {
		end_guest(x);
		return;
	}
	s->paused = true;
	act(x, CORE_ACTION_VM_PAUSE);
	act_log_reason(x, CORE_REASON_PAUSED);
}

void pause_on_failed(struct step *x)
{
	if (x->s->paused)
		end_guest(x);
}

void pause_advance(struct step *x)
{
	struct core_state *s = x->s;
	if (!s->paused)
		return;
	if (s->failed) {
		vm_down(x);
	} else if (s->policy == CORE_POLICY_SOLO) {
		s->paused = false;
		act(x, CORE_ACTION_VM_RESUME);
	}
}
