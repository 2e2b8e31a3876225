// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Checks that each unit's lease outlasts a change of the membership, and that its other times fit
 * into the lease.
 */
#include <string.h>

#include "base/conf/timing.h"
#include "protocol/core/core.h"
#include "crm-config/plan/cluster/parts.h"
#include "crm-config/plan/model/model.h"

/*
 * qdevice sends 0.8 of its timeout as the heartbeat's interval, and qnetd gives up after 1.5 of
 * that (corosync-qnetd(8), dpd_interval_coefficient): for that long, a dead host's last heartbeat
 * may keep qnetd from giving the vote to the other one.
 */
#define QNETD_NOTICE_TENTHS 12

/*
 * How long proofs pause on the side that keeps quorum when the other host is lost: until corosync
 * has a new membership, and, with a quorum device, until qnetd has given up the other host. Both
 * run from the moment of the loss, so the longer counts.
 */
static void pause_sum(const struct vt_cluster_timing *t, struct config_sum *s)
{
	uint64_t device = t->device ? (uint64_t)t->device_timeout_ms * QNETD_NOTICE_TENTHS / 10 : 0;
	if (device > (uint64_t)t->token_ms + t->consensus_ms) {
		config_sum_add(s, "1.2 x quorum.device.timeout", device);
	} else {
		config_sum_add(s, "token", t->token_ms);
		config_sum_add(s, "consensus", t->consensus_ms);
	}
	config_sum_add(s, "proof interval", VT_PROOF_INTERVAL_MS);
	config_sum_add(s, "reserve", CONFIG_LEASE_RESERVE_MS);
	config_sum_end(s);
}

/*
 * Computes the pause of proofs in the worst case: the other host hangs, its qdevice outlives its
 * corosync for a while, and heuristics have to finish first.
 */
static void hang_sum(const struct config_corosync *c, const struct vt_cluster_timing *t,
		     struct config_sum *s)
{
	config_sum_add(s, "token", t->token_ms);
	config_sum_add(s, "consensus", t->consensus_ms);
	config_sum_add(s, "quorum.device.timeout", t->device_timeout_ms);
	if (strcmp(c->heuristics, "on") == 0 || strcmp(c->heuristics, "sync") == 0)
		config_sum_add(s, "heuristics.sync_timeout", c->heuristics_sync_ms);
	config_sum_add(s, "proof interval", VT_PROOF_INTERVAL_MS);
	config_sum_add(s, "reserve", CONFIG_LEASE_RESERVE_MS);
	config_sum_end(s);
}

/* Returns the shortest lease, in whole seconds, of which nine tenths are at least own_ms. */
static uint64_t lease_for_s(uint64_t own_ms)
{
	return (own_ms * 10 + 8999) / 9000;
}

/* Reports corosync's times that are too long for `timing = fast`. Returns true if there are any. */
static bool lacks_fast_times(const struct config_facts *f, const struct vt_unitconf *u,
			     enum finding_severity severity, struct findings *out)
{
	const struct config_corosync *c = f->corosync;
	uint32_t token_ms = f->model ? f->model->site.token_ms : VT_FAST_TOKEN_MS;
	bool token = c->token_ms > token_ms;
	bool device = c->device && (c->device_timeout_ms > VT_FAST_DEVICE_MS ||
				    c->device_sync_ms > VT_FAST_DEVICE_MS);
	if (token)
		report_finding(out, severity,
			       "timing of unit %s = fast, but corosync's token is %u ms; run `pcs "
			       "cluster config update totem token=%u`",
			       u->name, c->token_ms, token_ms);
	if (device)
		report_finding(out, severity,
			       "timing of unit %s = fast, but the quorum device has timeout %u ms "
			       "and sync_timeout %u ms; run `vmtwin setup --timing fast`",
			       u->name, c->device_timeout_ms, c->device_sync_ms);
	return token || device;
}

static void check_lease(const struct config_facts *f, const struct vt_unitconf *u,
			struct findings *out)
{
	struct vt_cluster_timing t = config_corosync_timing(f->corosync);
	struct config_sum s = {.ms = 0}, hang = {.ms = 0};
	char own_text[CONFIG_SECONDS_TEXT], lease_text[CONFIG_SECONDS_TEXT];
	uint32_t own = vt_timing_own_ms(u->lease_ms);
	config_seconds(own, own_text);
	config_seconds(u->lease_ms, lease_text);
	pause_sum(&t, &s);
	if (t.device)
		hang_sum(f->corosync, &t, &hang);
	if (u->fast && lacks_fast_times(f, u, own < s.ms ? FINDING_ERROR : FINDING_WARNING, out))
		return;
	if (own < s.ms)
		report_finding(out, FINDING_ERROR,
			       "lease_ms of unit %s = %s s, of which the host uses nine tenths, %s "
			       "s, but when the other host is lost, it may be without proof for "
			       "%s: any change of the membership would stop the VM; set lease_ms = "
			       "%llu",
			       u->name, lease_text, own_text, s.text,
			       (unsigned long long)lease_for_s(s.ms) * 1000);
	else if (own < hang.ms)
		report_finding(out, FINDING_WARNING,
			       "lease_ms of unit %s: 0.9 x %s = %s s >= %s; but in the worst case "
			       "(the other host hangs instead of being cut off, slow heuristics) "
			       "it takes %s, and the VM here is stopped too; set lease_ms = %llu "
			       "if that matters",
			       u->name, lease_text, own_text, s.text, hang.text,
			       (unsigned long long)lease_for_s(hang.ms) * 1000);
	else
		report_finding(out, FINDING_OK, "lease_ms of unit %s: 0.9 x %s = %s s >= %s",
			       u->name, lease_text, own_text, s.text);
}

static void check_outdate(const struct vt_unitconf *u, struct findings *out)
{
	struct config_sum s = {.ms = 0};
	char own_text[CONFIG_SECONDS_TEXT];
	uint32_t own = vt_timing_own_ms(u->lease_ms);
	config_sum_add(&s, "link_timeout_ms", u->link_timeout_ms);
	config_sum_add(&s, "reconnect", CORE_RECONNECT_MS);
	config_sum_add(&s, "outdate_timeout_ms", u->outdate_timeout_ms);
	config_sum_end(&s);
	config_seconds(own, own_text);
	if (s.ms >= own)
		report_finding(out, FINDING_ERROR,
			       "outdate_timeout_ms of unit %s: a broken data link is dealt with "
			       "after %s, but nine tenths of the lease are only %s s: writes would "
			       "be held until the lease ends, and then fail; set link_timeout_ms "
			       "and outdate_timeout_ms lower, or lease_ms = %llu",
			       u->name, s.text, own_text,
			       (unsigned long long)lease_for_s(s.ms + 1) * 1000);
	else
		report_finding(out, FINDING_OK,
			       "outdate_timeout_ms of unit %s: %s < nine tenths of the lease, %s s",
			       u->name, s.text, own_text);
}

static void check_hosts(const struct config_facts *f, const struct vt_unitconf *u,
			struct findings *out)
{
	for (int i = 0; i < 2; i++)
		if (!config_corosync_node(f->corosync, u->hosts[i]))
			report_finding(out, FINDING_ERROR,
				       "hosts of unit %s: '%s' is not in the nodelist of "
				       "corosync.conf; write the name as `crm_node -l` shows it",
				       u->name, u->hosts[i]);
}

void config_check_leases(const struct config_facts *f, struct findings *out)
{
	uint32_t longest = config_longest_lease_ms(f);
	char a[CONFIG_SECONDS_TEXT], b[CONFIG_SECONDS_TEXT];
	for (unsigned i = 0; i < f->named; i++) {
		const struct vt_unitconf *u = &f->unit[i];
		check_hosts(f, u, out);
		if (u->drbd)
			continue; /* it has neither a lease nor vmtwin's data link */
		check_lease(f, u, out);
		check_outdate(u, out);
		if (u->lease_ms != longest)
			report_finding(out, FINDING_WARNING,
				       "lease_ms of unit %s = %s s, but the longest of all units "
				       "is %s s, and fencing waits for that one; set the same "
				       "value in all units%s",
				       u->name, config_seconds(u->lease_ms, a),
				       config_seconds(longest, b),
				       u->fast ? ", by timing = fast" : "");
	}
}
