// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Reports settings that an operator may have left behind, and that keep VMs from starting on the
 * other host. Nothing is unsafe then, so these are warnings, and vmtwin-config apply still works.
 */
#include <string.h>
#include <strings.h>

#include "crm-config/plan/cluster/parts.h"

static const struct {
	const char *what, *undo;
} halts[CONFIG_HALTS] = {
    [CONFIG_HALT_MAINTENANCE] = {"maintenance-mode = true: Pacemaker does not start, stop or "
				 "monitor anything, even when a host is lost",
				 "pcs property set maintenance-mode=false"},
    [CONFIG_HALT_STOP_ALL] = {"stop-all-resources = true: no VM runs on any host",
			      "pcs property set stop-all-resources=false"},
    [CONFIG_HALT_STOPPED] = {"target-role = Stopped in rsc_defaults: resources and fence devices "
			     "start only if they have a target-role of their own",
			     "pcs resource defaults update target-role="},
    [CONFIG_HALT_UNPROMOTED] =
	{"target-role = Unpromoted in rsc_defaults: no copy is promoted, so no VM starts",
	 "pcs resource defaults update target-role="},
    [CONFIG_HALT_UNMANAGED] =
	{"is-managed = false in rsc_defaults: Pacemaker starts and stops only resources that have "
	 "an is-managed of their own, even when a host is lost",
	 "pcs resource defaults update is-managed="},
    [CONFIG_HALT_DEFAULT_MAINTENANCE] =
	{"maintenance = true in rsc_defaults: Pacemaker does not start, stop or monitor anything, "
	 "even when a host is lost",
	 "pcs resource defaults update maintenance="},
};

static void check_halts(const struct config_facts *f, struct findings *out)
{
	for (int i = 0; i < CONFIG_HALTS; i++)
		if (f->cib->halt[i])
			report_finding(out, FINDING_WARNING, "%s; `%s`", halts[i].what,
				       halts[i].undo);
}

static bool has_host(const struct vt_unitconf *u, const char *host)
{
	return strcasecmp(u->hosts[0], host) == 0 || strcasecmp(u->hosts[1], host) == 0;
}

static bool is_host(const struct config_facts *f, const char *host)
{
	for (unsigned i = 0; i < f->units; i++)
		if (has_host(&f->unit[i], host))
			return true;
	return false;
}

static void check_nodes(const struct config_facts *f, struct findings *out)
{
	for (unsigned i = 0; i < f->cib->aways; i++) {
		const struct config_away *n = &f->cib->away[i];
		if (n->standby && is_host(f, n->name))
			report_finding(out, FINDING_WARNING,
				       "standby = on for %s: no VM starts there when the other "
				       "host is lost; `vmtwin unstandby %s`",
				       n->name, n->name);
		if (n->maintenance && is_host(f, n->name))
			report_finding(out, FINDING_WARNING,
				       "maintenance = true for %s: Pacemaker does not start or "
				       "stop anything there, even when the other host is lost; "
				       "`pcs node unmaintenance %s`",
				       n->name, n->name);
	}
}

/* ---- one unit -------------------------------------------------------------------------------- */

/* Returns the unit that the resource rsc belongs to if it is a named unit, else NULL. */
static const struct vt_unitconf *named_unit(const struct config_facts *f, const char *rsc)
{
	for (unsigned i = 0; i < f->cib->resources; i++) {
		const struct config_resource *r = &f->cib->resource[i];
		const struct vt_unitconf *u =
		    config_resource_is(r, rsc) ? config_unit_of(f, r) : NULL;
		if (u && u < f->unit + f->named)
			return u;
	}
	return NULL;
}

static void check_bans(const struct config_facts *f, struct findings *out)
{
	for (unsigned i = 0; i < f->cib->locations; i++) {
		const struct config_location *l = &f->cib->location[i];
		const struct vt_unitconf *u =
		    l->rule || l->score > -CONFIG_SCORE_INFINITY ? NULL : named_unit(f, l->rsc);
		/* pcs resource move, pcs resource ban and crm_resource make such ids. */
		bool moved = strncmp(l->id, "cli-", 4) == 0;
		if (u && has_host(u, l->node))
			report_finding(out, FINDING_WARNING,
				       "constraint %s keeps %s off %s: the VM of unit %s can't "
				       "start there when the other host is lost; `pcs %s %s`",
				       l->id, l->rsc, l->node, u->name,
				       moved ? "resource clear" : "constraint delete",
				       moved ? l->rsc : l->id);
	}
}

/* Returns true if a resource has the unit as its parameter, or as its id. */
static bool is_applied(const struct config_cib *cib, const char *unit)
{
	for (unsigned i = 0; i < cib->resources; i++)
		if (strcmp(cib->resource[i].unit, unit) == 0 ||
		    strcmp(cib->resource[i].id, unit) == 0)
			return true;
	return false;
}

static void check_applied(const struct config_facts *f, struct findings *out)
{
	for (unsigned i = 0; i < f->named; i++)
		if (!is_applied(f->cib, f->unit[i].name))
			report_finding(out, FINDING_WARNING,
				       "unit %s is not applied yet: the cluster has no resources "
				       "for it and does not start its VM; `vmtwin protect %s`",
				       f->unit[i].name, f->unit[i].name);
}

void config_check_failover(const struct config_facts *f, struct findings *out)
{
	check_halts(f, out);
	check_nodes(f, out);
	check_applied(f, out);
	check_bans(f, out);
}
