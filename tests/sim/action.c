// SPDX-License-Identifier: GPL-2.0-or-later
/* What the core decided, carried out as the worker's shell does it. */
#include "tests/sim/world.h"

static void note_reply(struct world *w, unsigned h, const struct core_action *a)
{
	struct host *me = &w->host[h];
	if (a->u.reply.request == CORE_EVENT_PROMOTE) {
		me->promote_rc = a->u.reply.rc;
		me->asked_promote = false;
		w->promotions += a->u.reply.rc == 0;
		sim_say(w, h, a->u.reply.rc == 0 ? "promoted" : "promotion refused:",
			core_reason_name(a->u.reply.reason));
	} else if (a->u.reply.request == CORE_EVENT_DEMOTE) {
		me->demote_rc = a->u.reply.rc;
		me->asked_demote = false;
	} else if (a->u.reply.request == CORE_EVENT_STOP) {
		me->stop_rc = a->u.reply.rc;
		me->asked_stop = false;
	} else if (a->u.reply.request == CORE_EVENT_UNDO && a->u.reply.rc == 0) {
		sim_say(w, h, "gone back to the copy from before the resync", "");
	}
}

static void on_policy(struct world *w, unsigned h, enum core_policy policy)
{
	static const char *const name[] = {"READONLY", "PAIR", "SOLO", "FROZEN", "FAILED"};
	sim_say(w, h, "policy", name[policy]);
	sim_check_policy(w, h, policy);
	w->host[h].policy = policy;
	if (policy == CORE_POLICY_FAILED || policy == CORE_POLICY_READONLY)
		sim_fail_requests(w, h);
	sim_settle_requests(w, h);
}

static void on_story(struct world *w, unsigned h, enum core_reason story)
{
	sim_say(w, h, "says:", core_reason_name(story));
	w->solos += story == CORE_REASON_ALONE_CONSENT || story == CORE_REASON_ALONE_FENCED ||
		    story == CORE_REASON_ALONE_PROCDOWN || story == CORE_REASON_PEER_LEFT;
	w->insyncs += story == CORE_REASON_PAIRED;
}

static void on_stream(struct world *w, unsigned h, const struct core_action *a)
{
	struct host *me = &w->host[h];
	switch (a->type) {
	case CORE_ACTION_SOURCE_START:
		sim_maps_source(w, h, a->u.scope);
		sim_stream_begin(w, h, SIM_SOURCE);
		me->flowing = me->conn != 0;
		break;
	case CORE_ACTION_TARGET_START:
		sim_stream_target(w, h, a->u.keep_older);
		break;
	case CORE_ACTION_STREAM_END:
		me->flowing = false;
		sim_stream_begin(w, h, SIM_NONE);
		sim_stage_rest(me);
		break;
	case CORE_ACTION_STREAM_TURN:
		sim_stream_begin(w, h, me->stream == SIM_SOURCE ? SIM_TARGET : SIM_SOURCE);
		break;
	default:
		sim_stream_resume(w, h);
		break;
	}
}

static void on_link(struct world *w, unsigned h, const struct core_action *a)
{
	struct host *me = &w->host[h];
	switch (a->type) {
	case CORE_ACTION_LINK_ENABLE:
		if (me->link_enabled && (me->link_pairing != a->u.link.pairing ||
					 me->link_peer != a->u.link.peer_incarnation))
			sim_link_disable(w, h);
		me->link_enabled = true;
		me->link_pairing = a->u.link.pairing;
		me->link_peer = a->u.link.peer_incarnation;
		break;
	case CORE_ACTION_LINK_DISABLE:
		sim_link_disable(w, h);
		break;
	default:
		sim_link_send(w, h, &a->u.msg);
		break;
	}
}

static void ask_fence(struct world *w, unsigned h)
{
	w->host[h].fence_asked = true;
	if (!w->life)
		world_tell_fence(w, h);
}

/* First of all what is in memory. If that fails, the worker leaves word of it, and ends. */
static void flush(struct world *w, unsigned h)
{
	struct host *me = &w->host[h];
	sim_memory_write(w, h);
	if (me->disk.standing == CORE_SYNCING)
		me->lacks = false; /* the disk says so, whatever the core decides from here on */
	if (me->lacks) {
		struct core_durable left = me->disk;
		left.standing = CORE_SYNCING;
		left.map_base = 0; /* no map names that write */
		sim_persist(w, h, &left);
		world_kill_worker(w, h);
		return;
	}
	sim_log_flushing(w, h);
	sim_disk_flush(w, h);
}

void sim_perform(struct world *w, unsigned h, const struct core_action *a)
{
	struct host *me = &w->host[h];
	sim_flaw_action(w, h, a);
	switch (a->type) {
	case CORE_ACTION_PERSIST:
		sim_maps_record(w, h, &a->u.durable);
		sim_persist(w, h, &a->u.durable);
		break;
	case CORE_ACTION_FLUSH:
		flush(w, h);
		break;
	case CORE_ACTION_MODE:
		me->semi = a->u.mode == VT_SEMI;
		me->ahead = me->stream == SIM_SOURCE ? a->u.mode : VT_SYNC;
		sim_settle_requests(w, h);
		break;
	case CORE_ACTION_CPG_SEND:
		sim_multicast(w, h, &a->u.msg);
		break;
	case CORE_ACTION_LINK_ENABLE:
	case CORE_ACTION_LINK_DISABLE:
	case CORE_ACTION_LINK_SEND:
		on_link(w, h, a);
		break;
	case CORE_ACTION_POLICY:
		on_policy(w, h, a->u.policy);
		break;
	case CORE_ACTION_DRAIN:
		me->draining = true;
		break;
	case CORE_ACTION_SOURCE_START:
	case CORE_ACTION_TARGET_START:
	case CORE_ACTION_STREAM_END:
	case CORE_ACTION_STREAM_TURN:
	case CORE_ACTION_RESUME:
		on_stream(w, h, a);
		break;
	case CORE_ACTION_REPLY:
		note_reply(w, h, a);
		break;
	case CORE_ACTION_UNDO_BACK:
		if (me->has_old && me->old_of == me->disk.undo)
			me->cache = me->old;
		break;
	case CORE_ACTION_UNDO_DROP:
		me->has_old = false;
		break;
	case CORE_ACTION_LOG:
		on_story(w, h, a->u.log_reason);
		break;
	case CORE_ACTION_FENCE_PEER:
		w->fence_wanted[1 - h] = true;
		break;
	case CORE_ACTION_EXIT:
		me->stopped_clean = !me->core.disk_failed;
		if (me->stopped_clean)
			sim_maps_exit(w, h);
		sim_end_worker(w, h);
		break;
	case CORE_ACTION_ASK_FENCE:
		ask_fence(w, h);
		break;
	case CORE_ACTION_FOLD:
		sim_maps_fold(w, h);
		break;
	case CORE_ACTION_RECEIVE:
		sim_vm_becomes(me, SIM_VM_RECEIVES);
		break;
	case CORE_ACTION_OPEN:
		sim_vm_opened(w, h, a->u.granted);
		break;
	case CORE_ACTION_VM_DOWN:
	case CORE_ACTION_VM_PAUSE:
	case CORE_ACTION_VM_RESUME:
		sim_vm_order(w, h, a->type);
		break;
	}
}
