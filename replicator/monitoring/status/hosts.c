// SPDX-License-Identifier: GPL-2.0-or-later
#include "monitoring/status/hosts.h"

#include <stdio.h>
#include <string.h>
#include <sys/utsname.h>

#include "base/paths.h"

static bool same_label(const char *a, const char *b)
{
	size_t n = strcspn(a, ".");
	return n == strcspn(b, ".") && strncmp(a, b, n) == 0;
}

/* Returns the host's index in the unit's file, or -1. */
static int index_of(const struct vt_unitconf *conf, const char *name)
{
	for (int i = 0; i < 2; i++)
		if (strcmp(conf->hosts[i], name) == 0)
			return i;
	bool first = same_label(conf->hosts[0], name), second = same_label(conf->hosts[1], name);
	if (first == second)
		return -1;
	return first ? 0 : 1;
}

void status_find_names(const char *unit, const char *node, struct status_names *out)
{
	struct vt_unitconf conf;
	struct utsname host;
	const char *name = node;
	if (!node[0] && uname(&host) == 0)
		name = host.nodename;
	int own = -1;
	if (vt_unitconf_load(&conf, VT_UNIT_DIR, unit, NULL) == 0)
		own = index_of(&conf, name);
	snprintf(out->own, sizeof out->own, "%s", own >= 0 ? conf.hosts[own] : name);
	snprintf(out->peer, sizeof out->peer, "%s", own >= 0 ? conf.hosts[1 - own] : "");
}

/* vmtwind misses a host sooner than Pacemaker does, and knows how its fencing goes. */
static enum status_host_state state_of(const struct status_host *h, bool joined,
				       const struct pacemaker_state *crm)
{
	const struct pacemaker_node *node = crm ? pacemaker_node(crm, h->name) : NULL;
	if (node && !node->online && !node->unclean)
		return h->gone ? STATUS_HOST_OFFLINE : STATUS_HOST_STOPPED;
	if (h->fence_failed && h->fence_left_s <= 0)
		return STATUS_HOST_FENCING_FAILED;
	if (h->fencing)
		return STATUS_HOST_FENCING;
	if (!node)
		return STATUS_HOST_UNKNOWN;
	if ((h->gone && joined) || node->unclean)
		return STATUS_HOST_LOST;
	if (node->maintenance || crm->maintenance)
		return STATUS_HOST_MAINTENANCE;
	return node->standby ? STATUS_HOST_STANDBY : STATUS_HOST_IN_SERVICE;
}

void status_judge_hosts(struct status_list *list, const struct pacemaker_state *crm)
{
	list->update = crm ? crm->update : (struct vt_update){.step = VT_UPDATE_NONE};
	for (int i = 0; i < 2; i++) {
		/* vmtwind repeats these facts for each unit whose file it can read. */
		const struct status_unit *u = list->unit, *end = u + list->count;
		while (u < end && !u->host[i].name[0])
			u++;
		list->host[i].name = u < end ? u->host[i].name : "";
		list->host[i].state =
		    u < end ? state_of(&u->host[i], list->joined, crm) : STATUS_HOST_UNKNOWN;
	}
}
