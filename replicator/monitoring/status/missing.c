// SPDX-License-Identifier: GPL-2.0-or-later
#include "monitoring/status/missing.h"

#include <string.h>

#include "base/text/advice.h"
#include "base/text/shell.h"

#define YOUNG_S 30

bool status_is_just_missed(const struct status_host *peer)
{
	return peer->gone && peer->silent_s >= 0 && peer->silent_s < YOUNG_S;
}

/* The wait of fence_vmtwin is known once it has been called. Until then the prediction is used. */
static long fence_left_s(const struct status_host *own, const struct status_host *peer)
{
	if (peer->fence_left_s >= 0)
		return peer->fence_left_s;
	return peer->silent_s >= 0 ? own->ready.takeover_s - peer->silent_s : 0;
}

static enum status_wait for_fencing(const struct status_host *own, const struct status_host *peer,
				    struct vm_cause *c)
{
	char left[48] = "";
	if (peer->fence_failed && peer->fence_left_s <= 0) {
		snprintf(c->text, sizeof c->text,
			 "the fencing of %s has failed. To go on without that host, make sure that "
			 "it is off",
			 peer->name);
		return STATUS_WAIT_FAILED;
	}
	if (!peer->fencing && !status_is_just_missed(peer))
		return STATUS_WAIT_FENCING;
	if (fence_left_s(own, peer) > 0)
		snprintf(left, sizeof left, ", about %ld s left", fence_left_s(own, peer));
	snprintf(c->text, sizeof c->text, "%s does not answer and is being fenced%s. %s",
		 peer->name, left,
		 status_is_just_missed(peer)
		     ? "It may still return"
		     : VT_WORD("Only if that fails is `vmtwin lost %s` needed", peer->name));
	c->command[0] = '\0';
	return STATUS_WAIT_FENCING;
}

static enum status_wait for_quorum(const struct status_host *own, const struct status_host *peer,
				   struct vm_cause *c)
{
	/* A guest on the only copy needs no decision while it runs. */
	bool runs_on = own->state == VT_MIRROR_ALONE && own->vm_runs == 1;
	bool can_wait = runs_on || status_is_just_missed(peer);
	if (peer->awaited_s < 0 && (can_wait || peer->no_vote[0])) {
		const char *advice = VT_WORD(": switch them on, or repair the network. Only if "
					     "%s is lost, make sure that it is off",
					     peer->name);
		if (runs_on)
			advice = ": the VM runs on, but would not be started again";
		else if (can_wait)
			advice = ": the network may be away";
		vt_message(c->text, sizeof c->text, "no quorum without %s%s%s%s", peer->name,
			   peer->no_vote[0] ? " and the quorum device " : "", peer->no_vote,
			   advice);
		if (can_wait)
			c->command[0] = '\0';
	}
	if (peer->awaited_s < 0)
		return STATUS_WAIT_PERSON;
	snprintf(c->text, sizeof c->text,
		 "no quorum without %s. %s has the newest data, and stops waiting in %ld s. To go "
		 "on at once, make sure that %s is off",
		 peer->name, own->name, peer->awaited_s, peer->name);
	return STATUS_WAIT_BOOT;
}

static enum status_wait for_data(const struct status_host *own, const struct status_host *peer,
				 struct vm_cause *c)
{
	if (own->paused != 1 && (own->state != VT_MIRROR_WAIT || own->uptodate != 0))
		return STATUS_WAIT_NONE;
	snprintf(c->text, sizeof c->text,
		 "%s may have newer data: switch it on, and start the cluster there. Only if it is "
		 "lost, make sure that it is off",
		 peer->name);
	VT_SHELL_TO(c->command, sizeof c->command, "vmtwin", "lost", peer->name);
	return STATUS_WAIT_PERSON;
}

/*
 * Withdraws the advice to give up a host that answers. Pacemaker takes a host back some seconds
 * later than vmtwind does, and its state may be old.
 */
static bool spare_answering_host(const struct status_host *h, char *text, size_t cap, char *command)
{
	bool answers = !h->gone && h->state > VT_MIRROR_UNKNOWN;
	if (!answers || strcmp(command, VT_SHELL("vmtwin", "lost", h->name)) != 0)
		return false;
	vt_message(text, cap, "%s answers, but Pacemaker has not taken it back yet", h->name);
	command[0] = '\0';
	return true;
}

/* This host is one of them: just after its start, its own Pacemaker may still count it as lost. */
static void spare_answering_hosts(struct status_unit *unit, struct vm_cause *c)
{
	for (const struct status_host *h = unit->host; h < unit->host + 2; h++) {
		if (spare_answering_host(h, c->text, sizeof c->text, c->command))
			c->wait = VM_WAIT_OTHER;
		for (int i = 0; i < 2; i++) {
			struct vt_ready *r = &unit->host[i].ready;
			spare_answering_host(h, r->text, sizeof r->text, r->command);
		}
	}
}

enum status_wait status_judge_missing(struct status_unit *unit, const struct pacemaker_state *crm,
				      struct vm_verdict *v)
{
	const struct status_host *own = &unit->host[0], *peer = &unit->host[1];
	if (peer->gone && v->state == VT_VM_RUNNING && crm->coordinator)
		/* Pacemaker sees a healthy VM, but the VM may not write. */
		vm_cluster_waits(crm, &v->cause);
	spare_answering_hosts(unit, &v->cause);
	if (!peer->gone)
		return STATUS_WAIT_NONE;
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
	if (own->paused == 1)
		return for_data(own, peer, &v->cause);
	return STATUS_WAIT_NONE;
}
