// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/plan/cib/obstacles.h"

#include <glib.h>
#include <string.h>
#include <strings.h>

#include "crm-config/plan/cib/nvset.h"
#include "crm-config/plan/cib/dependencies.h"

/* The state of the analysis of one VM. */
struct vm_analysis {
	struct config_cib *cib;
	struct config_dependencies *graph;
	unsigned number; /* among the CIB's resources */
	struct config_end vm, copy;
	bool reached[CONFIG_DEPENDENCIES_MAX];
};

static const char *id_of(const xmlNode *n)
{
	return vt_xml_attr(n, "id");
}

/* Records an obstacle once for each constraint, or, if by is NULL, once for each resource. */
static void note(const struct vm_analysis *l, enum config_obstacle_kind kind, const xmlNode *by,
		 const char *rsc, const char *other)
{
	struct config_cib *cib = l->cib;
	struct config_obstacle obstacle = {.kind = kind, .vm = l->number};
	vt_xml_copy(obstacle.by, sizeof obstacle.by, id_of(by));
	vt_xml_copy(obstacle.rsc, sizeof obstacle.rsc, rsc);
	vt_xml_copy(obstacle.other, sizeof obstacle.other, other);
	for (const struct config_obstacle *s = cib->obstacle; s < cib->obstacle + cib->obstacles;
	     s++)
		if (s->kind == kind && s->vm == obstacle.vm &&
		    strcmp(by ? s->by : s->rsc, by ? obstacle.by : obstacle.rsc) == 0)
			return;
	cib->more_obstacles |= cib->obstacles == CONFIG_OBSTACLES_MAX;
	if (cib->obstacles < CONFIG_OBSTACLES_MAX)
		cib->obstacle[cib->obstacles++] = obstacle;
}

/* ---- placed without regard to the copy ------------------------------------------------------- */

/* A primitive or a promoted instance runs on one host. Any other clone runs on both. */
static bool is_on_one_host(struct config_end e)
{
	return e.promoted || vt_xml_is(e.rsc, "primitive");
}

/* Returns true if Pacemaker chooses e's host first, so that the VM has to follow it. */
static bool chooses_freely(const struct vm_analysis *l, struct config_end e)
{
	for (const struct config_dependency *t = l->graph->edge;
	     t < l->graph->edge + l->graph->count; t++)
		if (t->kind == CONFIG_WITH && config_end_same(t->from, e) &&
		    is_on_one_host(t->to) && !config_end_same(t->to, l->vm))
			return false;
	return is_on_one_host(e);
}

/* A group's first member is named by the group, so that members added before it are covered. */
static const xmlNode *as_named(const xmlNode *rsc)
{
	bool first =
	    vt_xml_is(rsc->parent, "group") && vt_xml_child(rsc->parent, "primitive") == rsc;
	return first ? rsc->parent : rsc;
}

/*
 * The VM needs its promoted copy, and something that chooses its own host. An ordinary resource
 * can run anywhere, so it has to follow the copy. Another promoted clone can't, so the copy follows
 * that. Each remedy counts as made from here on: a second VM at the same address then follows the
 * first one.
 */
static void find_not_colocated(struct vm_analysis *l)
{
	unsigned count = l->graph->count;
	config_dependencies_mark_reachable(l->graph, l->vm, CONFIG_WITH, l->reached);
	for (unsigned i = 0; i < count; i++) {
		struct config_end e = l->graph->edge[i].to;
		if (!l->reached[i] || e.rsc == l->copy.rsc || e.rsc == l->vm.rsc ||
		    !chooses_freely(l, e) ||
		    config_dependencies_have_path(l->graph, l->copy, e, CONFIG_WITH))
			continue;
		note(l, e.promoted ? CONFIG_OBSTACLE_OTHER_COPY : CONFIG_OBSTACLE_NOT_COLOCATED,
		     NULL, id_of(as_named(e.rsc)), id_of(e.rsc));
		config_dependencies_add(l->graph,
					(struct config_dependency){CONFIG_WITH,
								   e.promoted ? l->copy : e,
								   e.promoted ? e : l->copy, NULL});
	}
}

/* ---- what no further constraint helps against ------------------------------------------------ */

/* Such a ban is reported with the others that an operator may have left, in cluster/failover.c. */
static bool names_the_unit(const struct vm_analysis *l, const xmlNode *location)
{
	const char *rsc = vt_xml_attr(location, "rsc");
	return config_resource_is(&l->cib->resource[l->number], rsc) ||
	       strcmp(rsc, id_of(l->copy.rsc)) == 0;
}

static void find_bans(struct vm_analysis *l)
{
	config_dependencies_mark_reachable(l->graph, l->vm,
					   CONFIG_WITH | CONFIG_APART | CONFIG_BANNED, l->reached);
	for (unsigned i = 0; i < l->graph->count; i++) {
		const struct config_dependency *t = &l->graph->edge[i];
		if (l->reached[i] && t->kind == CONFIG_APART)
			note(l, CONFIG_OBSTACLE_APART, t->by, id_of(t->from.rsc), id_of(t->to.rsc));
		else if (l->reached[i] && t->kind == CONFIG_BANNED && !names_the_unit(l, t->by))
			note(l, CONFIG_OBSTACLE_BANNED, t->by, id_of(t->from.rsc),
			     vt_xml_attr(t->by, "node"));
	}
}

/* Returns rsc or its container, whichever has target-role=Stopped, or NULL if rsc is enabled. */
static const xmlNode *disabled(const xmlNode *rsc)
{
	for (; config_is_resource(rsc); rsc = rsc->parent) {
		const char *role = config_pair_find(rsc, "meta_attributes", "target-role");
		if (role)
			return strcasecmp(role, "Stopped") == 0 ? rsc : NULL;
	}
	return NULL;
}

static void find_disabled(struct vm_analysis *l)
{
	if (disabled(l->vm.rsc) || disabled(l->copy.rsc))
		return; /* it is meant to be off */
	config_dependencies_mark_reachable(l->graph, l->vm, CONFIG_WITH | CONFIG_AFTER, l->reached);
	for (unsigned i = 0; i < l->graph->count; i++) {
		const xmlNode *off = l->reached[i] ? disabled(l->graph->edge[i].to.rsc) : NULL;
		if (off)
			note(l, CONFIG_OBSTACLE_DISABLED, NULL, id_of(off), "");
	}
}

/* One constraint of the circle is named, and never the one that the VM's copy needs. */
static void find_order_cycle(struct vm_analysis *l)
{
	if (!config_dependencies_have_path(l->graph, l->vm, l->vm, CONFIG_AFTER))
		return;
	config_dependencies_mark_reachable(l->graph, l->vm, CONFIG_AFTER, l->reached);
	for (unsigned i = l->graph->count; i-- > 0;) {
		const struct config_dependency *t = &l->graph->edge[i];
		if (l->reached[i] && vt_xml_is(t->by, "rsc_order") && t->to.rsc != l->copy.rsc &&
		    config_dependencies_have_path(l->graph, t->to, l->vm, CONFIG_AFTER)) {
			note(l, CONFIG_OBSTACLE_ORDER_CYCLE, t->by, id_of(t->from.rsc),
			     id_of(t->to.rsc));
			return;
		}
	}
}

/* Prepares the analysis of that resource. Returns false if it is not a VM with a copy. */
static bool begin(struct vm_analysis *l, const xmlNode *resources, unsigned number)
{
	const struct config_resource *r = &l->cib->resource[number];
	const xmlNode *group = r->in[0] ? config_child_of_id(resources, "group", r->in) : resources;
	l->number = number;
	l->vm = (struct config_end){config_child_of_id(group, "primitive", r->id), false};
	l->copy = (struct config_end){config_child_of_id(resources, "clone", r->copy), true};
	return r->copy[0] && l->vm.rsc && l->copy.rsc;
}

void config_cib_find_obstacles(struct config_cib *cib, const xmlNode *configuration)
{
	const xmlNode *resources = vt_xml_child(configuration, "resources");
	g_autofree struct config_dependencies *graph = g_new(struct config_dependencies, 1);
	struct vm_analysis l = {.cib = cib, .graph = graph};
	config_dependencies_read(l.graph, configuration);
	for (unsigned i = 0; i < cib->resources && !l.graph->full; i++)
		if (begin(&l, resources, i)) {
			find_bans(&l);
			find_disabled(&l);
			find_order_cycle(&l);
			find_not_colocated(&l);
		}
	cib->more_obstacles |= l.graph->full;
}
