// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Checks a unit's times against the corosync.conf that would be generated from the same files, with
 * the sums of `vmtwin-config check`.
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>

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
	struct config_corosync *c = calloc(1, sizeof *c);
	struct findings *found = calloc(1, sizeof *found);
	struct config_facts facts = {.corosync = c,
				     .unit = &u->conf,
				     .units = 1,
				     .named = 1,
				     .model = m};
	int rc = -ENOMEM;
	if (c && found) {
		describe(m, c);
		config_check_leases(&facts, found);
		rc = first_error(found, fail);
	} else {
		vt_fail(fail, rc, "out of memory");
	}
	free(found);
	free(c);
	return rc;
}
