// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The exchange between the two hosts' vmtwin-watch, in a corosync group. A message is JSON, with
 * the sender's name and either its report (key "news") or some events. An event is sent when it has
 * changed. All events are sent when the digests in the two reports differ.
 */
#include "monitoring/watch/watch.h"

#include <errno.h>
#include <poll.h>
#include <string.h>

#define XXH_INLINE_ALL
#include <xxhash.h>

#include "base/text/json_read.h"
#include "base/version.h"

#define GROUP "vmtwin-watch"
#define EVENTS_AT_ONCE 16
/* After a boot, the other host may have sent what still waits here. */
#define MEETING_S 20
#define SILENCE_S 30
#define UNEQUAL_S 10 /* longer than a report takes to arrive */
#define RESEND_S 60

static void lose_peer(struct watch *w)
{
	w->peer.member = 0;
	w->site.report[1] = NULL;
	w->changed = true;
}

/* The work cannot be divided with such a host, so this one judges and sends everything. */
static void refuse(struct watch *w, uint64_t sender)
{
	if (w->peer.refused != sender)
		vt_log(VT_WARN, NULL,
		       "vmtwin-watch on %s is older than release " VT_PREVIOUS_VERSION
		       ", so its reports are ignored, and alerts may come twice; upgrade vmtwin "
		       "there",
		       w->site.host[1]);
	w->peer.refused = sender;
}

static void take_report(struct watch *w, uint64_t sender, const struct json_object *report)
{
	struct watch_peer *p = &w->peer;
	if (vt_json_get_number(report, "edition") < ALARM_PREVIOUS_EDITION) {
		refuse(w, sender);
		return;
	}
	if (p->member != sender) {
		p->member = sender;
		p->met_s = w->site.clock_s;
		p->synced = false;
		p->equal_s = p->resent_s = p->sent_hash = 0;
		w->changed = true;
	}
	p->heard_s = w->site.clock_s;
	alarm_host_report_take(&w->report[1], report);
	w->site.report[1] = &w->report[1];
}

static void on_message(void *ctx, uint64_t sender, const void *data, size_t len)
{
	struct watch *w = ctx;
	if (sender >> 32 == vt_cpg_self_node(w->peer.cpg) || !w->site.host[1][0])
		return;
	struct json_object *message = vt_json_parse(data, len);
	if (vt_json_get_number(message, "format") == ALARM_FORMAT &&
	    strcmp(vt_json_get_text(message, "host"), w->site.host[1]) == 0) {
		alarm_events_take(&w->history, vt_json_get(message, "events"));
		if (vt_json_get(message, "news"))
			take_report(w, sender, vt_json_get(message, "news"));
	}
	json_object_put(message);
}

static void on_change(void *ctx, uint64_t member, enum vt_cpg_change how)
{
	struct watch *w = ctx;
	if (how != VT_CPG_JOINED && member == w->peer.member)
		lose_peer(w);
	else if (how == VT_CPG_JOINED)
		w->peer.sent_hash = 0;
}

/*
 * Leaves the group, after which nothing is known of the other host. If that host was there until
 * now, judging and sending are left to it.
 */
static void leave(struct watch *w)
{
	w->peer.speaks = w->peer.speaks && !w->peer.member;
	lose_peer(w);
	vt_cpg_close(w->peer.cpg);
	w->peer.cpg = NULL;
}

bool watch_peer_lacks_new_causes(const struct watch *w)
{
	return w->site.report[1] && w->report[1].edition < ALARM_EDITION;
}

static uint64_t common_digest(const struct watch *w)
{
	return alarm_digest(&w->history, watch_peer_lacks_new_causes(w));
}

static void compare_histories(struct watch *w)
{
	struct watch_peer *p = &w->peer;
	int64_t now_s = w->site.clock_s;
	if (w->report[1].digest == common_digest(w))
		p->equal_s = now_s;
	p->synced = p->synced || p->equal_s || now_s - p->met_s >= SILENCE_S;
	if ((p->equal_s && now_s - p->equal_s < UNEQUAL_S) ||
	    (p->resent_s && now_s - p->resent_s < RESEND_S))
		return;
	p->resent_s = now_s;
	for (struct alarm_event *e = w->history.event; e < w->history.event + w->history.count; e++)
		e->shared = false;
}

void watch_peer_follow(struct watch *w)
{
	static const struct vt_cpg_ops ops = {on_message, on_change};
	struct watch_peer *p = &w->peer;
	if (!p->cpg && vt_cpg_open(&p->cpg, GROUP, &ops, w, NULL) == 0)
		p->joined_s = w->site.clock_s;
	watch_peer_listen(w, 0); /* the poll may have taken long */
	if (p->member && w->site.clock_s - p->heard_s > SILENCE_S)
		lose_peer(w);
	if (p->member)
		compare_histories(w);
	if (p->cpg)
		p->speaks = w->site.host[1][0] &&
			    (p->member ? p->synced : w->site.clock_s - p->joined_s >= MEETING_S);
}

static struct json_object *begin_message(const struct watch *w)
{
	struct json_object *message = vt_json_begin();
	vt_json_number(message, "format", ALARM_FORMAT);
	vt_json_text(message, "host", w->site.host[0]);
	return message;
}

/* Sends and frees the message. Returns false if it must be sent again at a later tick. */
static bool send_message(struct watch *w, struct json_object *message)
{
	const char *text = vt_json_line(message);
	int rc = vt_cpg_send(w->peer.cpg, text, strlen(text));
	json_object_put(message);
	if (rc == -ECONNRESET)
		leave(w);
	return rc == 0;
}

static bool send_events(struct watch *w)
{
	struct alarm_event *e = w->history.event, *end = e + w->history.count;
	while (e < end) {
		struct alarm_event *first = e;
		struct json_object *message = begin_message(w),
				   *events = vt_json_array(message, "events");
		for (; e < end && vt_json_count(events) < EVENTS_AT_ONCE; e++)
			if (!e->shared)
				alarm_event_put(e, vt_json_element(events));
		if (vt_json_count(events) == 0)
			json_object_put(message);
		else if (!send_message(w, message))
			return false;
		while (first < e)
			(first++)->shared = true;
	}
	return true;
}

/* Hashes the parts of the report that must be sent at once. The figures and the VMs can wait. */
static uint64_t report_signature(const struct alarm_host_report *n)
{
	uint64_t facts[3 + VT_TARGETS_MAX] = {n->digest, n->stir,
					      n->vmtwind | n->pacemaker << 1 | n->busy << 2};
	for (unsigned i = 0; i < n->targets; i++)
		facts[3 + i] = n->target[i].target + ((uint64_t)n->target[i].turn << 32);
	return XXH3_64bits(facts, sizeof facts);
}

void watch_peer_send_updates(struct watch *w)
{
	struct watch_peer *p = &w->peer;
	if (!p->cpg || !w->site.host[1][0] || !send_events(w))
		return;
	w->report[0].digest = common_digest(w);
	uint64_t signature = report_signature(&w->report[0]) ^ w->backups.own;
	if (signature == p->sent_hash && !w->measured)
		return;
	struct json_object *message = begin_message(w);
	alarm_host_report_put(&w->report[0], vt_json_object(message, "news"));
	bool sent = send_message(w, message);
	p->sent_hash = sent ? signature : 0;
}

void watch_peer_listen(struct watch *w, uint64_t end_ns)
{
	do {
		struct pollfd p = {.fd = -1, .events = POLLIN};
		if (w->peer.cpg)
			p.fd = vt_cpg_fd(w->peer.cpg);
		if (poll(&p, 1, vt_ms_until(end_ns)) == 1 && vt_cpg_dispatch(w->peer.cpg) < 0)
			leave(w);
	} while (vt_ms_until(end_ns) > 0);
}
