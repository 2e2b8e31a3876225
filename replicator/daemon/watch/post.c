// SPDX-License-Identifier: GPL-2.0-or-later
/* Deliveries: one at a time to each target, and again after a failure, for as long as it takes. */
#include "daemon/watch/watch.h"

#include <errno.h>

#include "base/text/json_read.h"
#include "base/paths.h"

#define RETRY_S 5    /* after the first failure; it doubles, up to the heartbeat's interval */
#define HEARTBEATS 5 /* in the time of the patience */

static bool is_sending(const struct wa_post *p)
{
	for (const struct wa_courier *c = p->courier; c < p->courier + p->conf.targets; c++)
		if (c->delivery.pid)
			return true;
	return false;
}

/* A file with an error changes nothing. */
void wa_post_configure(struct watch *w)
{
	struct wa_post *p = &w->post;
	struct al_news *own = &w->news[0];
	struct vt_fail fail = {0};
	uint64_t signature = wa_sign_file(VT_ALERT_CONF, 0);
	if (signature == p->conf_signature || is_sending(p))
		return;
	p->conf_signature = signature;
	own->misconfigured = vt_alertconf_load(&p->conf, VT_ALERT_CONF, &fail) < 0;
	w->site.patience_s = p->conf.patience_s;
	w->changed = true;
	if (own->misconfigured) {
		vt_log(VT_ERR, NULL, "%s; until that is corrected, %s", fail.text,
		       p->conf.targets ? "the previous settings count"
				       : "this host sends no alerts");
		return;
	}
	own->targets = p->conf.targets;
	for (unsigned i = 0; i < own->targets; i++) {
		own->target[i] = (struct al_turn){.target = p->conf.target[i].id};
		p->courier[i].next_s = p->courier[i].failures = 0;
		vt_log(VT_INFO, NULL, "alerts go to %s", p->conf.target[i].shown);
	}
	p->heartbeat.next_s = 0;
}

/* Of many failures in a row, fewer and fewer are logged. */
static void note_result(struct watch *w, struct wa_courier *c, const struct vt_target *target,
			const struct vt_fail *fail)
{
	int64_t most_s = w->site.patience_s / HEARTBEATS, pause_s = RETRY_S;
	c->failures = fail->code ? c->failures + 1 : 0;
	for (unsigned i = 1; i < c->failures && pause_s < most_s; i++)
		pause_s *= 2;
	c->next_s = c->failures ? w->site.clock_s + (pause_s < most_s ? pause_s : most_s) : 0;
	if (c->failures && (c->failures & (c->failures - 1)) == 0)
		vt_log(VT_WARN, NULL,
		       "cannot send to %s: %s; it is tried again. To try it now, run `vmtwin alert "
		       "--test`",
		       target->shown, fail->text);
}

/* True: something has ended, and fail says how. */
static bool start_message(struct watch *w, unsigned i, struct vt_fail *fail)
{
	struct wa_post *p = &w->post;
	struct wa_courier *c = &p->courier[i];
	const struct vt_target *target = &p->conf.target[i];
	if (!w->peer.speaks || w->site.clock_s < c->next_s || al_unsettled(&w->judge, &w->site) ||
	    !al_sends(w->site.news[0], w->site.news[1], target->id) ||
	    !al_message_due(&c->message, &w->history, target->id, w->site.now))
		return false;
	struct json_object *message =
	    al_message_json(&c->message, &w->history, w->site.host, w->site.now);
	if (c->failures == 0)
		vt_log(VT_INFO, NULL, "sending to %s: %s", target->shown,
		       vt_json_get_text(message, "subject"));
	return al_delivery_start(&c->delivery, target, p->conf.from, message, fail) < 0;
}

static void tend_target(struct watch *w, unsigned i)
{
	struct wa_courier *c = &w->post.courier[i];
	const struct vt_target *target = &w->post.conf.target[i];
	struct vt_fail fail = {0};
	if (c->delivery.pid ? al_delivery_poll(&c->delivery, &fail) == -EINPROGRESS
			    : !start_message(w, i, &fail))
		return;
	if (!fail.code) {
		al_message_delivered(&c->message, &w->history);
		vt_log(VT_INFO, NULL, "delivered to %s", target->shown);
	}
	al_sent(&w->news[0].target[i], w->site.news[1], !fail.code);
	note_result(w, c, target, &fail);
	w->changed = true;
}

/* It stops when no host of the site could run a VM, or tell about it. */
static void tend_heartbeat(struct watch *w)
{
	struct wa_courier *c = &w->post.heartbeat;
	const struct vt_target *target = &w->post.conf.heartbeat;
	struct vt_fail fail = {0};
	bool due =
	    target->text[0] && w->site.quorate && w->site.view && w->site.clock_s >= c->next_s;
	if (c->delivery.pid ? al_delivery_poll(&c->delivery, &fail) == -EINPROGRESS
			    : !due || al_delivery_start(&c->delivery, target, "", NULL, &fail) == 0)
		return;
	note_result(w, c, target, &fail);
	if (!fail.code)
		c->next_s = w->site.clock_s + w->site.patience_s / HEARTBEATS;
}

bool wa_post_follow(struct watch *w)
{
	for (unsigned i = 0; i < w->post.conf.targets; i++)
		if (w->post.courier[i].delivery.pid)
			tend_target(w, i);
	return is_sending(&w->post);
}

void wa_post(struct watch *w)
{
	for (unsigned i = 0; i < w->post.conf.targets; i++)
		tend_target(w, i);
	tend_heartbeat(w);
	w->news[0].busy = is_sending(&w->post) || al_unsettled(&w->judge, &w->site);
}
