// SPDX-License-Identifier: GPL-2.0-or-later
/* Sends messages and heartbeats: one at a time to each target, with retries after a failure. */
#include "monitoring/watch/watch.h"

#include <errno.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>

#include "base/text/json_read.h"
#include "base/paths.h"
#include "base/marks/settings.h"

#define HEARTBEATS 5 /* heartbeats within patience_s */

static bool is_sending(const struct watch_post *p)
{
	for (const struct watch_sender *c = p->sender; c < p->sender + p->conf.targets; c++)
		if (c->delivery.pid)
			return true;
	return false;
}

/* Targets have passwords and tokens, and a shell or a playbook makes a file that all can read. */
static void close_file(void)
{
	struct stat st;
	if (stat(VT_ALERT_CONF, &st) == 0 && (st.st_mode & (S_IRWXG | S_IRWXO)) &&
	    chmod(VT_ALERT_CONF, st.st_mode & S_IRWXU) == 0)
		vt_log(VT_INFO, NULL,
		       VT_ALERT_CONF " was open to other accounts, and is root's now");
}

/* A file with an error changes nothing. */
void watch_post_configure(struct watch *w)
{
	struct watch_post *p = &w->post;
	struct alarm_host_report *own = &w->report[0];
	struct vt_fail fail = {};
	close_file();
	uint64_t signature = watch_file_signature(VT_ALERT_CONF, 0);
	if (signature == p->conf_signature || is_sending(p))
		return;
	p->conf_signature = signature;
	own->misconfigured = vt_alertconf_load(&p->conf, VT_ALERT_CONF, &fail) < 0;
	bool falls_back = own->misconfigured && own->targets == 0 &&
			  vt_alertconf_load(&p->conf, SETTINGS_DIR "/" SETTINGS_SOUND_ALERTS,
					    &(struct vt_fail){}) == 0;
	w->site.patience_s = p->conf.patience_s;
	w->changed = true;
	if (own->misconfigured)
		vt_log(VT_ERR, NULL, "%s; until that is corrected, %s", fail.text,
		       p->conf.targets ? "the previous settings count"
				       : "this host sends no alerts");
	if (own->misconfigured && !falls_back)
		return;
	own->targets = p->conf.targets;
	for (unsigned i = 0; i < own->targets; i++) {
		own->target[i] = (struct alarm_turn){.target = p->conf.target[i].id};
		memset(&p->sender[i], 0, sizeof p->sender[i]);
		vt_log(VT_INFO, NULL, "alerts go to %s", p->conf.target[i].shown);
	}
	p->heartbeat.next_s = p->heartbeat.quiet_s = 0;
}

/* The pause doubles up to the heartbeat's interval, and fewer and fewer failures are logged. */
static void note_result(struct watch *w, struct watch_sender *c, const struct vt_target *target,
			const struct vt_fail *fail)
{
	int64_t max_s = w->site.patience_s / HEARTBEATS, pause_s = ALARM_RETRY_S;
	c->failures = fail->code ? c->failures + 1 : 0;
	for (unsigned i = 1; i < c->failures && pause_s < max_s; i++)
		pause_s *= 2;
	c->next_s = 0;
	if (c->failures)
		c->next_s = w->site.clock_s + MIN(pause_s, max_s);
	/* Counted from now and rounded up, because the last poll may be seconds old. */
	int64_t asked_s = c->delivery.receipt.retry_after_s;
	c->quiet_s = asked_s ? (int64_t)(vt_boottime_ns() / VT_NS_PER_MS / 1000) + 1 + asked_s : 0;
	if (c->failures && (c->failures & (c->failures - 1)) == 0)
		vt_log(VT_WARN, NULL,
		       "cannot send to %s: %s; to try that target, run `vmtwin alert --test`",
		       target->shown, fail->text);
}

/*
 * Starts the message that is due, if any. Returns true if that has failed, with the reason in fail.
 */
static bool start_message(struct watch *w, unsigned i, struct vt_fail *fail)
{
	struct watch_post *p = &w->post;
	struct watch_sender *c = &p->sender[i];
	const struct vt_target *target = &p->conf.target[i];
	struct alarm_moment at = {w->site.now, w->site.clock_s,
				  .repeats = w->site.clock_s >= c->next_s};
	c->outbox.only_new = !alarm_should_send(w->site.report[0], w->site.report[1], target->id);
	if (!w->peer.speaks || w->site.clock_s < c->quiet_s ||
	    alarm_takeover_in_progress(&w->judge, &w->site) ||
	    (c->outbox.only_new && !watch_peer_lacks_new_causes(w)) ||
	    !alarm_message_select_next(&c->outbox, &w->history, target->id, at))
		return false;
	struct json_object *message =
	    alarm_message_json(&c->outbox.message, &w->history, w->site.host,
			       w->observer.corosync.name, w->site.now);
	if (c->failures == 0)
		vt_log(VT_INFO, NULL, "sending to %s: %s", target->shown,
		       vt_json_get_text(message, "subject"));
	if (alarm_delivery_start(&c->delivery, &p->conf, target, message, fail) < 0)
		return true;
	if (c->outbox.message.perishable)
		alarm_delivery_limit(&c->delivery, ALARM_FRESH_S);
	return false;
}

static void note_delivery(struct watch *w, struct watch_sender *c, const struct vt_target *target)
{
	const char *shortened = c->delivery.receipt.shortened;
	alarm_message_delivered(&c->outbox, &w->history);
	if (shortened[0])
		vt_log(VT_NOTICE, NULL, "delivered to %s in a short form; to the whole message, %s",
		       target->shown, shortened);
	else
		vt_log(VT_INFO, NULL, "delivered to %s", target->shown);
}

static void note_failure(struct watch *w, struct watch_sender *c, const struct vt_target *target)
{
	const struct alarm_receipt *receipt = &c->delivery.receipt;
	enum alarm_disposition disposition =
	    alarm_message_failed(&c->outbox, &w->history, receipt->refused, w->site.clock_s);
	if (disposition == ALARM_SHELVED)
		vt_log(VT_ERR, NULL,
		       "%s has refused a message for a day: %s; it is kept, but no longer tried. "
		       "Correct the target, then run `systemctl restart vmtwin-watch`",
		       target->shown, receipt->answer);
	else if (disposition == ALARM_DROPPED)
		vt_log(VT_ERR, NULL,
		       "a message to %s is given up, because that target accepts others and "
		       "refuses this one: %s; its events are in " VT_EVENTS_DIR "/" VT_EVENTS_FILE,
		       target->shown, receipt->answer);
}

static void tend_target(struct watch *w, unsigned i)
{
	struct watch_sender *c = &w->post.sender[i];
	const struct vt_target *target = &w->post.conf.target[i];
	struct vt_fail fail = {};
	bool ended;
	if (c->delivery.pid)
		ended = alarm_delivery_poll(&c->delivery, &fail) != -EINPROGRESS;
	else
		ended = start_message(w, i, &fail);
	if (!ended)
		return;
	if (fail.code)
		note_failure(w, c, target);
	else
		note_delivery(w, c, target);
	/* The other host knows nothing of a pause that the target has asked for. */
	if (c->delivery.receipt.retry_after_s)
		w->report[0].target[i].failing = true;
	else
		alarm_record_delivery(&w->report[0].target[i], w->site.report[1], !fail.code);
	note_result(w, c, target, &fail);
	if (!fail.code && c->outbox.message.withholds)
		c->quiet_s = MAX(c->quiet_s, w->site.clock_s + ALARM_SETTLE_S);
	w->changed = true;
}

/* The heartbeat stops when no host of the site could run a VM, or report on it. */
static void tend_heartbeat(struct watch *w)
{
	struct watch_sender *c = &w->post.heartbeat;
	const struct vt_target *target = &w->post.conf.heartbeat;
	struct vt_fail fail = {};
	bool due = target->text[0] && w->site.quorate && w->site.crm &&
		   w->site.clock_s >= c->next_s && w->site.clock_s >= c->quiet_s;
	bool ended = false;
	if (c->delivery.pid)
		ended = alarm_delivery_poll(&c->delivery, &fail) != -EINPROGRESS;
	else if (due)
		ended = alarm_delivery_start(&c->delivery, &w->post.conf, target, NULL, &fail) != 0;
	if (!ended)
		return;
	note_result(w, c, target, &fail);
	if (!fail.code)
		c->next_s = w->site.clock_s + w->site.patience_s / HEARTBEATS;
}

bool watch_post_follow(struct watch *w)
{
	for (unsigned i = 0; i < w->post.conf.targets; i++)
		if (w->post.sender[i].delivery.pid)
			tend_target(w, i);
	return is_sending(&w->post);
}

void watch_post(struct watch *w)
{
	for (unsigned i = 0; i < w->post.conf.targets; i++)
		tend_target(w, i);
	tend_heartbeat(w);
	w->report[0].busy = is_sending(&w->post) || alarm_takeover_in_progress(&w->judge, &w->site);
}
