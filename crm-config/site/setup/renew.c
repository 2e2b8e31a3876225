// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Restarts the workers, which keep their lease until their unit starts again. A standby of each
 * host in turn does that while the VMs keep running.
 */
#include <stdlib.h>

#include "crm-config/site/setup/setup.h"
#include "cluster/pacemaker/ask.h"
#include "monitoring/status/live.h"
#include "monitoring/status/sample.h"

#define MOVES_MS (24 * 3600 * 1000)
#define GREEN_MS 120000

static struct status_sample site_state; /* large */

bool setup_leases_differ(const struct setup *s)
{
	status_inspect_mirrors(&site_state, "", NULL);
	for (const struct config_unit *u = s->model.unit; u < s->model.unit + s->model.units; u++) {
		const struct status_unit *seen = status_find(&site_state.list, u->conf.name);
		for (int i = 0; seen && i < CONFIG_HOSTS; i++) {
			const struct status_host *h = &seen->host[i];
			if (h->lease_ms > 0 && h->lease_ms != u->conf.lease_ms)
				return true;
		}
	}
	return false;
}

bool setup_worker_restart_is_due(struct setup *s)
{
	return setup_wants_new_timing(s) && s->model.units > 0;
}

static int all_move_live(struct setup *s)
{
	char why[STATUS_LIVE_TEXT];
	if (status_inspect_mirrors(&site_state, "", &s->fail) < 0)
		return -EAGAIN;
	struct pacemaker_state *crm = pacemaker_ask(PACEMAKER_JOB_TIMEOUT_MS, NULL);
	status_inspect_vms(&site_state, crm);
	free(crm);
	for (int i = 0; i < CONFIG_HOSTS; i++)
		if (site_state.list.host[i].state != STATUS_HOST_IN_SERVICE)
			return setup_fail(s, "%s is not in service", site_state.list.host[i].name);
	if (s->cib.others > 0)
		return setup_fail(s, "%s would be restarted", s->cib.other);
	for (const struct status_unit *u = site_state.list.unit;
	     u < site_state.list.unit + site_state.list.count; u++) {
		if (u->vm.state == VT_VM_OFF)
			continue;
		if (status_health_of(u).colour != VT_GREEN)
			return vt_fail(&s->fail, -EAGAIN, "%s is not green", u->name);
		if (status_live(u, why) != STATUS_LIVE_YES)
			return setup_fail(s, "%s cannot move live", u->name);
	}
	return 0;
}

static int command(struct setup *s, const char *verb, const char *subject, const char *to)
{
	if (vt_run_to(ARGV(VMTWIN, verb, subject, to), MOVES_MS, VT_INHERIT, VT_INHERIT) == 0)
		return 0;
	return setup_fail(s, "`vmtwin %s %s` has failed: see its words above", verb, subject);
}

int setup_restart_workers(struct setup *s)
{
	if (!setup_leases_differ(s))
		return 0;
	if (setup_wait(s, GREEN_MS, all_move_live) < 0) {
		printf("  That is left to you, because %s. Run `vmtwin standby`, then `vmtwin "
		       "unstandby`, on one host after the other.\n",
		       s->fail.text);
		return 0;
	}
	for (int i = 0; i < CONFIG_HOSTS; i++)
		if (command(s, "standby", s->host[i], NULL) < 0 ||
		    command(s, "unstandby", s->host[i], NULL) < 0)
			return -EIO;
	for (const struct status_unit *u = site_state.list.unit;
	     u < site_state.list.unit + site_state.list.count; u++)
		if (u->vm.state == VT_VM_RUNNING && strcmp(u->vm.host, s->host[1]) == 0 &&
		    command(s, "move", u->name, s->host[1]) < 0)
			return -EIO;
	return 0;
}
