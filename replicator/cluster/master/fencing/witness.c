// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Follows the host's witnesses (vmtwind.conf(5)), which the prober (cluster/witness) pings. In a
 * cluster of two without a third vote, both sides of a split have quorum, so a proof of quorum is
 * worthless there. With witnesses, a unit whose other host is not a member has its lease renewed
 * only up to the time when enough of them answered. While both hosts are members, the proof of
 * quorum is enough.
 */
#include "cluster/master/master.h"

#include <stdio.h>
#include <string.h>

#include "cluster/master/membership/cluster.h"
#include "cluster/master/helper.h"
#include "cluster/master/units/unit.h"
#include "cluster/master/fencing/witness.h"

/* with an older answer, the witnesses count as not reached */
#define MASTER_WITNESS_STALE_MS 3000
/* The prober reports every second; after this much silence it is restarted. */
#define MASTER_WITNESS_SILENCE_MS 5000

static void names(const struct vt_witness_conf *conf, char *out, size_t cap)
{
	size_t at = 0;
	out[0] = '\0';
	for (unsigned i = 0; i < conf->count && at < cap; i++)
		at += (size_t)snprintf(out + at, cap - at, "%s%s", i ? " " : "",
				       conf->witness[i].text);
}

static bool reached_lately(const struct master_witness *w, uint64_t now)
{
	return w->proof_ns && now - w->proof_ns < MASTER_WITNESS_STALE_MS * VT_NS_PER_MS;
}

/* Logs each change once. */
static void note_change(struct master *m)
{
	struct master_witness *w = &m->witness;
	char text[VT_WITNESSES_MAX * VT_WITNESS_TEXT];
	bool reached = reached_lately(w, vt_boottime_ns());
	if (w->logged && reached == w->logged_reached)
		return;
	names(&w->conf, text, sizeof text);
	w->logged = true;
	w->logged_reached = reached;
	if (reached)
		vt_log(VT_NOTICE, NULL, "witness reached (%s)", text);
	else
		vt_log(VT_WARN, NULL,
		       "no witness answers as needed (%s of: %s): should the other host go as "
		       "well, a unit that is not alone by then pauses or ends its VM",
		       w->conf.all ? "all" : "any", text);
}

uint64_t master_witness_proof(const struct master *m, const struct master_unit *unit,
			      uint64_t sent_ns)
{
	const struct master_witness *w = &m->witness;
	if ((w->conf.count == 0 && !w->problem[0]) || master_is_member(m, unit->peer_node))
		return sent_ns;
	if (w->problem[0])
		return 0;
	return w->proof_ns < sent_ns ? w->proof_ns : sent_ns;
}

uint64_t master_witness_host_proof(const struct master *m, uint64_t sent_ns)
{
	const struct master_witness *w = &m->witness;
	if ((w->conf.count == 0 && !w->problem[0]) || m->member_nodes >= m->nodes.count)
		return sent_ns;
	if (w->problem[0])
		return 0;
	return w->proof_ns < sent_ns ? w->proof_ns : sent_ns;
}

uint64_t master_witness_since(const struct master *m)
{
	const struct master_witness *w = &m->witness;
	return !w->problem[0] && reached_lately(w, vt_boottime_ns()) ? w->since_ns : 0;
}

void master_witness_status(const struct master *m, struct vt_kv *reply)
{
	const struct master_witness *w = &m->witness;
	char text[VT_WITNESSES_MAX * VT_WITNESS_TEXT];
	uint64_t now = vt_boottime_ns();
	if (w->problem[0]) {
		vt_kv_add(reply, "witness", "unknown");
		vt_kv_add(reply, "witness-text", "%s", w->problem);
		return;
	}
	if (w->conf.count == 0)
		return;
	names(&w->conf, text, sizeof text);
	bool reached = reached_lately(w, now);
	vt_kv_add(reply, "witness", "%s", reached ? "reached" : "not-reached");
	if (reached)
		vt_kv_add(reply, "witness-text", "reached: %s", text);
	else if (w->proof_ns)
		vt_kv_add(reply, "witness-text", "not reached for %llu s (%s of: %s)",
			  (unsigned long long)((now - w->proof_ns) / 1000000000u),
			  w->conf.all ? "all" : "any", text);
	else
		vt_kv_add(reply, "witness-text", "not reached since vmtwind started (%s of: %s)",
			  w->conf.all ? "all" : "any", text);
}

/* ---- the prober ------------------------------------------------------------------------------ */

static int32_t on_prober(int32_t fd, int32_t events, void *data);

static void on_overdue(void *data)
{
	struct master *m = data;
	struct master_witness *w = &m->witness;
	w->timer = 0;
	if (w->prober.fd >= 0)
		on_prober(w->prober.fd, 0, m); /* an unread packet is not silence */
	note_change(m);
	if (w->timer == 0)
		master_helper_kill(&w->prober); /* continues in master_witness_child_ended() */
}

static int32_t on_prober([[maybe_unused]] int32_t fd, [[maybe_unused]] int32_t events, void *data)
{
	char line[VT_WITNESS_LINE_MAX];
	struct master *m = data;
	struct master_witness *w = &m->witness;
	struct vt_witness_report report;
	ssize_t n = master_helper_receive(m, &w->prober, line, sizeof line);
	if (n > 0 && vt_witness_report_parse(&report, line, (size_t)n) == 0) {
		if (vt_witness_reached(&w->conf, report.answered) && report.sent_ns > w->proof_ns &&
		    report.sent_ns <= vt_boottime_ns()) {
			if (w->proof_ns == 0 ||
			    report.sent_ns - w->proof_ns >= MASTER_WITNESS_STALE_MS * VT_NS_PER_MS)
				w->since_ns = report.sent_ns;
			w->proof_ns = report.sent_ns;
		}
		note_change(m);
		master_timer(m, &w->timer, MASTER_WITNESS_SILENCE_MS, m, on_overdue);
	}
	return 0;
}

static int start_prober(struct master *m)
{
	struct master_witness *w = &m->witness;
	const char *args[VT_WITNESSES_MAX + 1] = {NULL};
	for (unsigned i = 0; i < w->conf.count; i++)
		args[i] = w->conf.witness[i].text;
	return master_helper_start(m, &w->prober, m->witness_path, args, on_prober);
}

static void on_start_due(void *data)
{
	struct master *m = data;
	struct master_witness *w = &m->witness;
	w->timer = 0;
	if (m->closing)
		return;
	int rc = start_prober(m);
	if (rc < 0)
		vt_log(VT_ERR, NULL, "%s can't be started (%s): no witness is asked, trying again",
		       m->witness_path, strerror(-rc));
	master_timer(m, &w->timer,
		     rc < 0 ? MASTER_RECONNECT_INTERVAL_MS : MASTER_WITNESS_SILENCE_MS, m,
		     rc < 0 ? on_start_due : on_overdue);
}

void master_witness_start(struct master *m)
{
	struct vt_fail fail = {};
	int rc = vt_hostconf_load(&m->host, m->host_conf, &fail);
	m->witness.conf = m->host.witness;
	if (rc < 0) {
		/* Act as if no witness answered, because the file's author wanted one. */
		snprintf(m->witness.problem, sizeof m->witness.problem, "%s", fail.text);
		vt_log(VT_ERR, NULL,
		       "%s; until that is mended and vmtwind restarted, no witness counts, and "
		       "this host does not end itself",
		       fail.text);
		return;
	}
	if (m->witness.conf.count == 0)
		return;
	char text[VT_WITNESSES_MAX * VT_WITNESS_TEXT];
	names(&m->witness.conf, text, sizeof text);
	vt_log(VT_INFO, NULL, "witnesses, %s of: %s", m->witness.conf.all ? "all" : "any", text);
	on_start_due(m);
}

void master_witness_check(struct master *m)
{
	struct master_witness *w = &m->witness;
	for (unsigned n = 0; n < m->nodes.count; n++)
		for (unsigned r = 0; r < m->nodes.node[n].rings; r++)
			for (unsigned i = 0; i < w->conf.count && !w->problem[0]; i++)
				if (vt_witness_has_text(&w->conf.witness[i],
							m->nodes.node[n].addr[r]))
					snprintf(w->problem, sizeof w->problem,
						 "%s: %s is %s itself, a host of the cluster: it "
						 "can be no witness; mend it and restart vmtwind",
						 m->host_conf, w->conf.witness[i].text,
						 m->nodes.node[n].name);
	if (w->problem[0])
		vt_log(VT_ERR, NULL, "%s", w->problem);
}

void master_witness_child_ended(struct master *m, int status)
{
	struct master_witness *w = &m->witness;
	master_helper_ended(m, &w->prober);
	if (m->closing)
		return;
	vt_log(VT_WARN, NULL,
	       "the prober of the witnesses ended (wait status %d); starting it again", status);
	note_change(m);
	master_timer(m, &w->timer, MASTER_FENCE_RESTART_MS, m, on_start_due);
}

void master_witness_stop(struct master *m)
{
	master_helper_kill(&m->witness.prober);
}
