// SPDX-License-Identifier: GPL-2.0-or-later
/* Reports what a network outage does to the guests if the hosts have only one ring. */
#include "crm-config/plan/cib/outage.h"

#include "crm-config/plan/cluster/parts.h"

static unsigned count_rings(const struct config_corosync *c)
{
	unsigned rings = 0;
	for (int i = 0; c->node_count > 0 && i < CONFIG_LINKS_MAX; i++)
		rings += c->node[0].addr[i][0] != '\0';
	return rings;
}

void config_check_outage(const struct config_facts *f, struct findings *out)
{
	const char *obstacle = NULL;
	if (f->named == 0 || count_rings(f->corosync) != 1)
		return;
	for (unsigned i = 0; i < f->named && !obstacle; i++)
		obstacle = config_pause_obstacle(f->cib, f->host, f->unit[i].name);
	/* Only what `vmtwin setup` would change is worth a warning. */
	bool due = obstacle && f->model && f->model->site.has_file && config_uses_vmtwin(f) &&
		   f->corosync->node_count == CONFIG_HOSTS &&
		   !config_outage_obstacle(f->cib, f->host);
	report_finding(out, due ? FINDING_WARNING : FINDING_OK,
		       "the hosts have one ring: when its switch is away, %s%s. A direct cable "
		       "keeps them running: `pcs cluster link add %s=ADDRESS %s=ADDRESS`",
		       obstacle ? "VMs may be restarted, because "
				: "all VMs stand still until it is back",
		       obstacle ? obstacle : "", f->unit[0].hosts[0], f->unit[0].hosts[1]);
}
