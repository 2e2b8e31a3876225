// SPDX-License-Identifier: GPL-2.0-or-later
/* Runs all checks of a cluster, and has the queries on the facts that several of them share. */
#include "crm-config/plan/cluster/check.h"

#include "base/conf/timing.h"
#include "crm-config/plan/cluster/parts.h"

static uint32_t longest_lease_ms(const struct config_facts *f, bool drbd)
{
	uint32_t longest = 0;
	for (unsigned i = 0; i < f->units; i++)
		if (f->unit[i].drbd == drbd && f->unit[i].lease_ms > longest)
			longest = f->unit[i].lease_ms;
	return longest;
}

uint32_t config_longest_lease_ms(const struct config_facts *f)
{
	uint32_t longest = longest_lease_ms(f, false);
	return longest ? longest : longest_lease_ms(f, true);
}

bool config_all_unfenced(const struct config_facts *f)
{
	for (unsigned i = 0; i < f->units; i++)
		if (!f->unit[i].allow_unfenced)
			return false;
	return f->units > 0;
}

/* Adds the terms of the time that it takes to notice a lost host (base/conf/timing.h). */
static void add_notice(const struct vt_cluster_timing *t, struct config_sum *s)
{
	config_sum_add(s, "token", t->token_ms);
	config_sum_add(s, "consensus", t->consensus_ms);
	if (t->device && t->device_timeout_ms > t->device_sync_ms)
		config_sum_add(s, "quorum.device.timeout", t->device_timeout_ms);
	else if (t->device)
		config_sum_add(s, "quorum.device.sync_timeout", t->device_sync_ms);
}

void config_fence_sum(const struct config_facts *f, struct config_sum *s)
{
	struct vt_cluster_timing t = config_corosync_timing(f->corosync);
	uint32_t lease = config_longest_lease_ms(f);
	*s = (struct config_sum){.ms = 0};
	config_sum_add(s, "lease_ms", lease);
	add_notice(&t, s);
	/* The remainder is shown as one number. */
	config_sum_add(s, "drift and reserve",
		       vt_timing_margin_ms(&t, lease) - vt_timing_notice_ms(&t));
}

void config_check(const struct config_facts *f, struct findings *out)
{
	out->count = out->errors = out->warnings = 0;
	config_check_quorum(f, out);
	config_check_witness(f, out);
	config_check_leases(f, out);
	config_check_fencing(f, out);
	config_check_devices(f, out);
	config_check_host(f, out);
	config_check_operations(f, out);
	config_check_failover(f, out);
	config_check_outage(f, out);
	config_check_obstacles(f, out);
}
