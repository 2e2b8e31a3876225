// SPDX-License-Identifier: GPL-2.0-or-later
#include "status/missing.h"

#include "base/text/shell.h"

/* The wait of fence_vmtwin is known once it is asked. Until then the prediction counts. */
static long fence_left_s(const struct sv_host *own, const struct sv_host *peer)
{
	if (peer->fence_left_s >= 0)
		return peer->fence_left_s;
	return peer->silent_s >= 0 ? own->ready.takeover_s - peer->silent_s : 0;
}

static enum sv_wait for_fencing(const struct sv_host *own, const struct sv_host *peer,
				struct vm_cause *c)
{
	char left[48] = "";
	if (peer->fence_failed && peer->fence_left_s <= 0) {
		snprintf(c->text, sizeof c->text,
			 "the fencing of %s has failed. To go on without that host, make sure that "
			 "it is off",
			 peer->name);
		return SV_WAIT_FAILED;
	}
	if (!peer->fencing)
		return SV_WAIT_FENCING;
	if (fence_left_s(own, peer) > 0)
		snprintf(left, sizeof left, ", about %ld s left", fence_left_s(own, peer));
	snprintf(c->text, sizeof c->text,
		 "%s does not answer and is being fenced%s. Only if that fails is `vmtwin lost %s` "
		 "needed",
		 peer->name, left, peer->name);
	c->command[0] = '\0';
	return SV_WAIT_FENCING;
}

static enum sv_wait for_quorum(const struct sv_host *own, const struct sv_host *peer,
			       struct vm_cause *c)
{
	if (peer->awaited_s < 0)
		return SV_WAIT_PERSON;
	snprintf(c->text, sizeof c->text,
		 "no quorum without %s. %s has the newest data, and stops waiting in %ld s. To go "
		 "on at once, make sure that %s is off",
		 peer->name, own->name, peer->awaited_s, peer->name);
	return SV_WAIT_BOOT;
}

static enum sv_wait for_data(const struct sv_host *own, const struct sv_host *peer,
			     struct vm_cause *c)
{
	if (own->state != VT_MIRROR_WAIT || own->uptodate != 0)
		return SV_WAIT_NONE;
	snprintf(c->text, sizeof c->text,
		 "%s may have newer data: switch it on, and start the cluster there. Only if it is "
		 "lost, make sure that it is off",
		 peer->name);
	VT_SHELL_TO(c->command, sizeof c->command, "vmtwin", "lost", peer->name);
	return SV_WAIT_PERSON;
}

enum sv_wait sv_judge_missing(const struct sv_unit *unit, const struct pacemaker_view *view,
			      struct vm_verdict *v)
{
	const struct sv_host *own = &unit->host[0], *peer = &unit->host[1];
	if (!peer->gone)
		return SV_WAIT_NONE;
	if (v->state == VT_VM_RUNNING && view->coordinator)
		vm_cluster_waits(view,
				 &v->cause); /* to Pacemaker it is well, but it may not write */
	switch (v->cause.wait) {
	case VM_WAIT_QUORUM:
		return for_quorum(own, peer, &v->cause);
	case VM_WAIT_FENCING:
		return for_fencing(own, peer, &v->cause);
	case VM_WAIT_PROMOTION:
		return for_data(own, peer, &v->cause);
	case VM_WAIT_OTHER:
		break;
	}
	return SV_WAIT_NONE;
}
