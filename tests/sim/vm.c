// SPDX-License-Identifier: GPL-2.0-or-later
/* The two QEMUs of a live move. One that is paused goes on only with the disk that belongs to its
 * memory (S12). Outside of a move a guest runs on every primary. */
#include "tests/sim/world.h"

static bool is_paused(const struct host *me)
{
	return me->vm == SIM_VM_PAUSED || me->vm == SIM_VM_OPENING;
}

struct core_use sim_vm_use(const struct host *me)
{
	return (struct core_use){
	    .changes = me->changes,
	    .writers = me->vm == SIM_VM_RUNS && me->policy != CORE_POLICY_READONLY,
	    .ahead = me->early_count > 0,
	    .may_pause = me->may_pause,
	};
}

void sim_vm_becomes(struct host *me, enum sim_vm vm)
{
	me->vm = vm;
	me->vm_stale = false;
}

void sim_vm_writes(struct world *w, unsigned h)
{
	w->host[h].changes++;
	w->host[1 - h].vm_stale |= is_paused(&w->host[1 - h]);
	w->host[1 - h].overtaken |= w->host[1 - h].halted;
}

void sim_vm_order(struct world *w, unsigned h, enum core_action_type order)
{
	struct host *me = &w->host[h];
	bool resumes = order == CORE_ACTION_VM_RESUME;
	if (resumes && me->overtaken && !w->branched)
		sim_violation(w, h,
			      "S12: a paused guest goes on, although the other host has written");
	if (resumes && (!me->halted || me->policy != CORE_POLICY_SOLO))
		sim_violation(w, h,
			      "S12: a guest is resumed before it is decided, or after its end");
	w->n.resumed += resumes;
	me->guard.has_guest &= order != CORE_ACTION_VM_DOWN;
	me->halted = order == CORE_ACTION_VM_PAUSE;
	me->overtaken = false;
}

void sim_vm_opened(struct world *w, unsigned h, bool granted)
{
	struct host *me = &w->host[h];
	if (me->vm != SIM_VM_OPENING)
		return;
	if (granted && me->vm_stale && !w->branched)
		sim_violation(w, h, "S12: a QEMU goes on whose memory is older than the disk");
	if (granted && me->policy == CORE_POLICY_READONLY)
		sim_violation(w, h, "an open for writing is granted without the role");
	sim_say(w, h, granted ? "its QEMU goes on" : "its QEMU's open fails", "");
	sim_vm_becomes(me, granted ? SIM_VM_RUNS : SIM_VM_GONE);
	w->n.moved += granted && !me->core.move.from_here;
}

/* As the worker's mount does it. */
static void open_files(struct world *w, unsigned h)
{
	struct host *me = &w->host[h];
	bool writable = me->policy != CORE_POLICY_READONLY && !core_shuts_out_writers(&me->core);
	me->vm = SIM_VM_OPENING;
	if (writable || me->core.move.stage == CORE_MOVE_NONE)
		sim_vm_opened(w, h, writable);
	else
		world_event_type(w, h, CORE_EVENT_OPEN);
}

static void close_files(struct world *w, unsigned h, enum sim_vm then)
{
	sim_vm_becomes(&w->host[h], then);
	world_event(w, h,
		    &(struct core_event){.type = CORE_EVENT_CLOSED,
					 .u.changes = w->host[h].changes});
}

bool sim_vm_step(struct world *w, unsigned h)
{
	struct host *me = &w->host[h], *peer = &w->host[1 - h];
	const struct core_move *move = &me->core.move;
	bool runs = sim_vm_use(me).writers, seldom = world_random(w, 6) == 0;
	if (!me->worker || sim_stopped(w, h))
		return false;
	if (runs && peer->vm == SIM_VM_RECEIVES && move->stage == CORE_MOVE_COPYING) {
		if (me->req_count > 0) /* QEMU waits for them */
			return false;
		sim_vm_becomes(peer, SIM_VM_PAUSED);
		close_files(w, h, SIM_VM_PAUSED);
	} else if (me->vm == SIM_VM_PAUSED) {
		if (!move->from_here || seldom || !is_paused(peer))
			open_files(w, h);
	} else if (move->stage == CORE_MOVE_NONE && runs) {
		if (peer->vm != SIM_VM_OPENING) /* what an earlier move has left there ends */
			sim_vm_becomes(peer, SIM_VM_RUNS);
		world_event_type(w, h, CORE_EVENT_MOVE);
	} else if (move->stage == CORE_MOVE_NONE && me->vm == SIM_VM_GONE) {
		sim_vm_becomes(me, SIM_VM_RUNS);
	} else if (runs && seldom) {
		close_files(w, h, SIM_VM_GONE);
	} else if (move->from_here && move->id) {
		world_event(w, h,
			    &(struct core_event){.type =
						     seldom ? CORE_EVENT_MOVE_END : CORE_EVENT_MOVE,
						 .u.move = move->id});
	}
	return true;
}
