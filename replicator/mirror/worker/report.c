// SPDX-License-Identifier: GPL-2.0-or-later
/* The worker's output: replies to control requests, status reports, and the unit's log. */
#include "mirror/worker/worker.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/logs/unit_log.h"
#include "base/text/text.h"
#include "protocol/core/advice.h"
#include "mirror/worker/verify.h"

/* Until the source's GO arrives, the core reports a missing link. This gives the real reason. */
static const char *plain_reason(const struct worker *w, enum core_reason reason)
{
	const struct core_state *s = &w->core;
	if (reason != CORE_REASON_NOT_CONNECTED || s->phase != CORE_LINKING || s->sender ||
	    s->resuming || !link_is_up(w->link))
		return core_reason_text(reason);
	return w->undo.go_waits
		   ? "keeping the data as it is now, before the resynchronisation from %P begins"
		   : "waiting for %P to begin the resynchronisation; if this lasts, its status "
		     "says why";
}

void worker_reason_text(const struct worker *w, enum core_reason reason, char *out, size_t cap)
{
	const char *peer = w->who.peer_name[0] ? w->who.peer_name : "the other host";
	core_expand(out, cap, plain_reason(w, reason), peer, "");
	/* Fill in the names in the commands that the text recommends. */
	char *named = vt_with_names(out, w->conf.name, w->who.self_name);
	if (named)
		snprintf(out, cap, "%s", named);
	free(named);
}

void worker_log(const struct worker *w, const char *text)
{
	vt_log(VT_NOTICE, w->conf.name, "%s", text);
	vt_unit_log_add(w->paths.unit_log, text);
}

void worker_log_reason(struct worker *w, enum core_reason reason)
{
	char text[400];
	worker_reason_text(w, reason, text, sizeof text);
	worker_log(w, text);
	if (reason != CORE_REASON_PROMOTED_SOLO && reason != CORE_REASON_PROMOTED_PAIR)
		return;
	/* In mode async a pair may have agreed on a copy that lacks the last writes. */
	w->figures.loss[0] = '\0';
	if (reason == CORE_REASON_PROMOTED_SOLO || w->core.pair_mode != VT_ASYNC)
		worker_describe_loss(w, w->figures.loss, sizeof w->figures.loss);
	if (reason == CORE_REASON_PROMOTED_SOLO)
		worker_log(w, w->figures.loss);
}

/* ---- replies --------------------------------------------------------------------------------- */

struct vt_kv *worker_begin_reply(struct worker *w, uint32_t id, int rc)
{
	w->master.out.type = WMSG_REPLY;
	w->master.out.u.request.id = id;
	struct vt_kv *kv = &w->master.out.u.request.kv;
	vt_kv_init(kv);
	vt_kv_add(kv, "rc", "%d", rc);
	return kv;
}

void worker_reply(struct worker *w, uint32_t id, int rc, const char *text)
{
	struct vt_kv *kv = worker_begin_reply(w, id, rc);
	if (text && *text)
		vt_kv_add(kv, "text", "%s", text);
	worker_send_reply(w);
}

static uint32_t *slot_of(struct worker *w, enum core_event_type request)
{
	switch (request) {
	case CORE_EVENT_PROMOTE:
		return &w->promote_id;
	case CORE_EVENT_DEMOTE:
		return &w->demote_id;
	case CORE_EVENT_STOP:
		return &w->stop_id;
	case CORE_EVENT_FORCE:
	case CORE_EVENT_UNDO:
		return &w->force_id;
	case CORE_EVENT_MOVE:
		return &w->move_id;
	default:
		return &w->fail_id;
	}
}

void worker_reply_core(struct worker *w, enum core_event_type request, int rc,
		       enum core_reason reason)
{
	char reason_part[400], text[512] = "";
	uint32_t *id = slot_of(w, request);
	if (*id == 0)
		return;
	if (request == CORE_EVENT_UNDO && rc == 0) { /* the force itself follows */
		worker_event_type(w, CORE_EVENT_FORCE);
		return;
	}
	worker_reason_text(w, reason, reason_part, sizeof reason_part);
	if (rc != 0)
		snprintf(text, sizeof text, "unit %s: %s", w->conf.name, reason_part);
	worker_reply(w, *id, rc, text);
	*id = 0;
}

void worker_forget_master(struct worker *w)
{
	uint32_t *const waiting[] = {&w->promote_id, &w->demote_id, &w->stop_id,
				     &w->fail_id,    &w->force_id,  &w->move_id};
	for (size_t i = 0; i < sizeof waiting / sizeof waiting[0]; i++)
		if (!(*waiting[i] & WORKER_ASKED_HERE))
			*waiting[i] = 0;
	for (unsigned i = 0; i < WORKER_POSTPONED; i++)
		if (!(w->explain_ids[i] & WORKER_ASKED_HERE))
			w->explain_ids[i] = 0;
}

void worker_ask_core(struct worker *w, uint32_t id, struct core_event *request)
{
	uint32_t *waiting = slot_of(w, request->type);
	if (*waiting)
		worker_reply(w, *waiting, -EBUSY,
			     "the same request was made again; that one is answered");
	*waiting = id;
	worker_event(w, request);
}

static void ask_core(struct worker *w, uint32_t id, enum core_event_type request)
{
	worker_ask_core(w, id, &(struct core_event){.type = request});
}

const char *worker_role_name(const struct worker *w)
{
	return w->core.role == CORE_PRIMARY || w->core.role == CORE_DEMOTING ? "primary"
									     : "secondary";
}

static void answer_monitor(struct worker *w, uint32_t id)
{
	char text[400];
	uint64_t now = vt_boottime_ns();
	struct core_summary v = core_summarize(&w->core, now);
	bool failed = w->core.failed || w->core.disk_failed;
	worker_reason_text(w, v.reason, text, sizeof text);
	struct vt_kv *kv = worker_begin_reply(w, id, 0);
	vt_kv_add(kv, "role", "%s", worker_role_name(w));
	vt_kv_add(kv, "failed", "%d", failed);
	vt_kv_add(kv, "paused", "%d", w->core.paused);
	vt_kv_add(kv, "stalled", "%d", w->disk.wait_s > 0 && !failed);
	vt_kv_add(kv, "resuming", "%d", worker_vm_is_resuming(w));
	vt_kv_add(kv, "state", "%s", vt_mirror_names[v.show]);
	if (text[0])
		vt_kv_add(kv, "reason", "unit %s: %s", w->conf.name, text);
	/*
	 * An agent that asks while vmtwind is away needs to know how long that has lasted, and
	 * whether the peer could take the VM.
	 */
	vt_kv_add(kv, "silent-ms", "%llu",
		  (unsigned long long)((now - w->master.heard_ns) / VT_NS_PER_MS));
	vt_kv_add(kv, "peer", "%s", w->who.peer_name);
	vt_kv_add(kv, "spare", "%d",
		  w->core.phase == CORE_INSYNC && w->core.link_up && !worker_verify_flawed(w));
	vt_kv_add(kv, "ahead", "%d", worker_is_ahead(w));
	worker_move_put(w, kv);
	worker_send_reply(w);
}

/* Returns the pair's mode, or without a pairing the mode in the unit's file. */
static enum vt_mode mode_of(const struct worker *w)
{
	bool paired = w->core.phase == CORE_INSYNC || w->core.phase == CORE_LOST;
	return paired ? w->core.pair_mode : w->conf.mode;
}

/* Rereads the unit's file after a change. Its mode and compress take effect at once. */
static void take_mode(struct worker *w, uint32_t id)
{
	struct vt_unitconf conf;
	struct vt_fail fail = {};
	if (vt_unitconf_load(&conf, w->conf_dir, w->conf.name, &fail) < 0) {
		worker_reply(w, id, -EINVAL, fail.text);
		return;
	}
	w->conf.compress = conf.compress;
	if (w->link)
		link_set_packing(w->link, conf.compress);
	if (conf.mode != w->conf.mode) {
		struct core_event e = {.type = CORE_EVENT_MODE, .u.mode = conf.mode};
		w->conf.mode = conf.mode;
		worker_event(w, &e);
	}
	struct vt_kv *kv = worker_begin_reply(w, id, 0);
	vt_kv_add(kv, "mode", "%s", vt_mode_name(mode_of(w)));
	vt_kv_add(kv, "connected", "%d", w->core.phase == CORE_INSYNC && w->core.link_up);
	vt_kv_add(kv, "peer", "%s", w->who.peer_name);
	worker_send_reply(w);
}

void worker_request(struct worker *w, uint32_t id, const struct vt_kv *request)
{
	const char *cmd = vt_kv_get(request, "cmd");
	if (!w->opened) {
		worker_reply(w, id, -EAGAIN, "the unit is being started");
	} else if (!cmd) {
		worker_reply(w, id, -EINVAL, "a request without cmd");
	} else if (strcmp(cmd, "start") == 0) {
		worker_reply(w, id, 0, NULL);
	} else if (strcmp(cmd, "monitor") == 0) {
		answer_monitor(w, id);
	} else if (strcmp(cmd, "explain") == 0) {
		worker_answer_explain(w, id);
	} else if (strcmp(cmd, "figures") == 0) {
		worker_answer_figures(w, id);
	} else if (strcmp(cmd, "promote") == 0) {
		bool take = vt_kv_long(request, "take", 0) != 0;
		worker_ask_core(w, id,
				&(struct core_event){.type = CORE_EVENT_PROMOTE, .u.take = take});
	} else if (strcmp(cmd, "demote") == 0) {
		ask_core(w, id, CORE_EVENT_DEMOTE);
	} else if (strcmp(cmd, "stop") == 0) {
		ask_core(w, id, CORE_EVENT_STOP);
	} else if (strcmp(cmd, "fail-held") == 0) {
		ask_core(w, id, CORE_EVENT_FAIL_HELD);
	} else if (strcmp(cmd, "mode") == 0) {
		take_mode(w, id);
	} else if (strcmp(cmd, "force") == 0) {
		ask_core(w, id, worker_undo_request(w));
	} else if (!worker_answer_move(w, id, cmd) &&
		   !worker_answer_verify(w, &w->verify, id, cmd, request)) {
		worker_reply(w, id, -ENOSYS, "this request is not known");
	}
}

/* ---- state for everybody --------------------------------------------------------------------- */

/* At the end of a resync writes are held for a moment, which is not worth reporting. */
bool worker_is_frozen(const struct worker *w)
{
	return w->core.policy == CORE_POLICY_FROZEN && w->core.phase != CORE_SRC_END;
}

static void add_progress(const struct worker *w, struct vt_kv *kv, uint64_t now)
{
	struct path_progress p;
	data_path_progress(w->path, &p);
	/* Only frozen writes are reported, or those merely in flight would be shown as held. */
	bool frozen = worker_is_frozen(w);
	if (frozen)
		vt_kv_add(kv, "held", "%llu", (unsigned long long)p.held);
	if (frozen && p.oldest_ns)
		vt_kv_add(kv, "oldest_ms", "%llu",
			  (unsigned long long)((now - p.oldest_ns) / VT_NS_PER_MS));
	bool syncing = w->core.phase == CORE_SOURCE || w->core.phase == CORE_TARGET;
	if (!syncing || p.total_bytes == 0)
		return;
	uint64_t done = p.done_bytes < p.total_bytes ? p.done_bytes : p.total_bytes;
	vt_kv_add(kv, "progress", "%llu", (unsigned long long)(done * 100 / p.total_bytes));
	if (p.left_s >= 0)
		vt_kv_add(kv, "eta_s", "%ld", p.left_s);
	vt_kv_add(kv, "total_bytes", "%llu", (unsigned long long)p.total_bytes);
	vt_kv_add(kv, "done_bytes", "%llu", (unsigned long long)done);
	vt_kv_add(kv, "bytes_per_s", "%llu", (unsigned long long)p.bytes_per_s);
}

static bool same_summary(const struct core_summary *a, const struct core_summary *b)
{
	return a->show == b->show && a->colour == b->colour && a->uptodate == b->uptodate &&
	       a->score == b->score && a->reason == b->reason;
}

/*
 * Records when the current state began, for display only. The time is not sent to the peer, and no
 * decision depends on it.
 */
static void note_since(struct worker *w, const struct core_summary *v)
{
	if (w->since_text[0] && same_summary(v, &w->since_summary))
		return;
	w->since_summary = *v;
	vt_wall_text(w->since_text, sizeof w->since_text);
}

/* If a resync cannot end, its cause replaces the status text in out. */
static void cause_text(const struct worker *w, char *out, size_t cap)
{
	struct path_progress p;
	char pause[400];
	data_path_progress(w->path, &p);
	worker_backoff_describe(w, pause, sizeof pause);
	bool source = w->core.phase == CORE_SOURCE;
	if (p.no_space && (source || w->core.phase == CORE_TARGET))
		snprintf(out, cap, "%s has no space for the rest of the copy",
			 source ? w->who.peer_name : w->who.self_name);
	else if (source && p.unread[0])
		snprintf(out, cap, "the copy on %s cannot become complete: %s", w->who.peer_name,
			 p.unread);
	else if (worker_undo_why(w)[0])
		snprintf(out, cap, "%s", worker_undo_why(w));
	else if (pause[0])
		snprintf(out, cap, "%s", pause);
	else if (!out[0])
		worker_describe_mode(w, mode_of(w), out, cap);
}

void worker_report(struct worker *w)
{
	char text[400];
	uint64_t now = vt_boottime_ns();
	if (!w->opened || !w->path)
		return;
	struct core_summary v = core_summarize(&w->core, now);
	worker_resync_limit(w, now);
	note_since(w, &v);
	worker_figures_follow(w, now);
	if (!worker_master_there(w))
		return;
	bool syncing = w->core.phase == CORE_SOURCE || w->core.phase == CORE_TARGET;
	struct worker_lag lag;
	worker_lag(w, &lag);
	bool busy = syncing || w->core.policy == CORE_POLICY_FROZEN || lag.s > 0;
	bool due =
	    busy != w->shown_busy || (busy && now - w->shown_ns >= WORKER_REPORT_MS * VT_NS_PER_MS);
	int ring = link_ring(w->link);
	enum vt_mode mode = mode_of(w);
	/* A change of any of these values causes a report. */
	const long values[WORKER_SHOWN_MAX] = {ring,
					       mode,
					       w->conf.mode,
					       w->disk.wait_s,
					       w->disk.bad_sectors,
					       worker_disk_limit_s(w),
					       w->vmguard.missing};
	if (w->shown_valid && same_summary(&v, &w->shown) &&
	    memcmp(values, w->shown_values, sizeof values) == 0 && !due)
		return;
	worker_reason_text(w, v.reason, text, sizeof text);
	w->reported.score = v.score;
	struct vt_kv *kv = &w->reported.kv;
	vt_kv_init(kv);
	vt_kv_add(kv, "state", "%s", vt_mirror_names[v.show]);
	vt_kv_add(kv, "colour", "%s", vt_colour_names[v.colour]);
	vt_kv_add(kv, "uptodate", "%d", v.uptodate);
	vt_kv_add(kv, "role", "%s", worker_role_name(w));
	vt_kv_add(kv, "mode", "%s", vt_mode_name(mode));
	uint32_t agreed_ms =
	    w->core.d.lease_ms > w->core.pair_lease_ms ? w->core.d.lease_ms : w->core.pair_lease_ms;
	vt_kv_add(kv, "lease_ms", "%u",
		  agreed_ms > w->conf.lease_ms ? agreed_ms : w->conf.lease_ms);
	/* Without these keys, a host with release 0.5.0 would warn, and move no VM live. */
	vt_kv_add(kv, "promises", "1");
	vt_kv_add(kv, "hands_over", "1");
	vt_kv_add(kv, "paused", "%d", w->core.paused);
	if (v.reason == CORE_REASON_UNCERTAIN)
		vt_kv_add(kv, "uncertain", "1");
	if (w->vmguard.missing)
		vt_kv_add(kv, "unguarded", "1");
	if (ring >= 0)
		vt_kv_add(kv, "ring", "%d", ring);
	cause_text(w, text, sizeof text);
	if (text[0])
		vt_kv_add(kv, "text", "%s", text);
	if (worker_undo_usable(w))
		vt_kv_add(kv, "older_copy", "%lld", (long long)w->undo.older.last_write_s);
	if (core_lags(mode) && w->core.role != CORE_SECONDARY) {
		vt_kv_add(kv, "lag_s", "%u", lag.s);
		vt_kv_add(kv, "lag_bytes", "%llu", (unsigned long long)lag.bytes);
	}
	add_progress(w, kv, now);
	if (w->shown_valid && mode != w->shown_mode && w->core.phase == CORE_INSYNC) {
		snprintf(text, sizeof text, "the unit works in mode %s now", vt_mode_name(mode));
		worker_log(w, text);
	}
	w->shown = v;
	memcpy(w->shown_values, values, sizeof values);
	w->shown_mode = mode;
	w->shown_busy = busy;
	w->shown_ns = now;
	w->shown_valid = true;
	worker_report_again(w);
}

void worker_report_again(struct worker *w)
{
	if (!w->shown_valid)
		return;
	w->master.out.type = WMSG_STATUS;
	w->master.out.u.status = w->reported;
	worker_disk_put(w, &w->master.out.u.status.kv);
	worker_master_send(w);
}
