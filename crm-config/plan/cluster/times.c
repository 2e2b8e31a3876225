// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Checks a unit's times against the corosync.conf that would be generated from the same files, with
 * the sums of `vmtwin-config check`.
 */
#include <errno.h>
#include <glib.h>
#include <stdio.h>

#include "crm-config/plan/cluster/parts.h"
#include "crm-config/plan/model/model.h"

static void describe(const struct config_model *m, struct config_corosync *c)
{
	struct vt_cluster_timing t = config_model_timing(m);
	c->token_ms = c->real_token_ms = t.token_ms;
	c->consensus_ms = t.consensus_ms;
	c->two_node = t.two_node;
	c->device = t.device;
	c->device_timeout_ms = t.device_timeout_ms;
	c->device_sync_ms = t.device_sync_ms;
	for (c->node_count = 0; c->node_count < CONFIG_HOSTS; c->node_count++)
		snprintf(c->node[c->node_count].name, sizeof c->node[0].name, "%s",
			 m->site.host[c->node_count]);
}

static int first_error(const struct findings *found, struct vt_fail *fail)
{
	for (unsigned i = 0; i < found->count; i++)
		if (found->list[i].severity == FINDING_ERROR)
			return vt_fail(fail, -EPERM, "%s", found->list[i].text);
	return 0;
}

int config_model_check_times(const struct config_model *m, const struct config_unit *u,
			     struct vt_fail *fail)
{
	g_autofree struct config_corosync *c = g_new0(struct config_corosync, 1);
	g_autofree struct findings *found = g_new0(struct findings, 1);
	struct config_facts facts = {.corosync = c,
				     .unit = &u->conf,
				     .units = 1,
				     .named = 1,
				     .model = m};
	describe(m, c);
	config_check_leases(&facts, found);
	return first_error(found, fail);
}
