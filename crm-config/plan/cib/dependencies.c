// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/plan/cib/dependencies.h"

#include <string.h>
#include <strings.h>

#include "crm-config/plan/cib/nvset.h"

#define ENDS_MAX 256

/* The resources that one side of a constraint stands for, in order. */
struct ends {
	unsigned count;
	struct config_end end[ENDS_MAX];
};

bool config_end_same(struct config_end a, struct config_end b)
{
	return a.rsc == b.rsc && a.promoted == b.promoted;
}

void config_dependencies_add(struct config_dependencies *t, struct config_dependency edge)
{
	t->full |= t->count == CONFIG_DEPENDENCIES_MAX;
	if (!t->full && !config_end_same(edge.from, edge.to))
		t->edge[t->count++] = edge;
}

static void add_all_pairs(struct config_dependencies *t, enum config_dependency_kind kind,
			  const struct ends *from, const struct ends *to, const xmlNode *by)
{
	for (unsigned i = 0; i < from->count && !t->full; i++)
		for (unsigned k = 0; k < to->count; k++)
			config_dependencies_add(t, (struct config_dependency){kind, from->end[i],
									      to->end[k], by});
}

/* Adds an edge from each resource to its predecessor; for CONFIG_APART, to all predecessors. */
static void add_sequence(struct config_dependencies *t, enum config_dependency_kind kind,
			 const struct ends *all, bool backwards, const xmlNode *by)
{
	for (unsigned i = 1; i < all->count && !t->full; i++)
		for (unsigned k = kind == CONFIG_APART ? 0 : i - 1; k < i; k++)
			config_dependencies_add(t,
						(struct config_dependency){kind,
									   all->end[backwards ? k
											      : i],
									   all->end[backwards ? i
											      : k],
									   by});
}

/* ---- what an id stands for ------------------------------------------------------------------- */

static void add_end(struct ends *out, const xmlNode *n, bool promoted)
{
	if (vt_xml_is(n, "group") && vt_xml_is(n->parent, "resources")) {
		for (const xmlNode *c = n->children; c; c = c->next)
			if (vt_xml_is(c, "primitive"))
				add_end(out, c, false);
		return;
	}
	for (const xmlNode *up = n; !vt_xml_is(up, "resources"); up = up->parent)
		n = vt_xml_is(up, "group") ? n : up;
	if (out->count < ENDS_MAX)
		out->end[out->count++] =
		    (struct config_end){n, promoted && !vt_xml_is(n, "primitive")};
}

/* Adds the resource with that id, or all resources that are made from that template. */
static void add_resources(struct ends *out, const xmlNode *in, const char *id, bool promoted)
{
	for (const xmlNode *n = in && id[0] ? in->children : NULL; n; n = n->next) {
		if (!config_is_resource(n))
			continue;
		if (strcmp(vt_xml_attr(n, "id"), id) == 0 ||
		    strcmp(vt_xml_attr(n, "template"), id) == 0)
			add_end(out, n, promoted);
		else if (!vt_xml_is(n, "primitive"))
			add_resources(out, n, id, promoted);
	}
}

/*
 * Adds the resources that id, which may be a tag, stands for. how is a role or an action. Stops and
 * demotions keep nothing from starting, and unpromoted copies are on every host, so these are
 * skipped.
 */
static void add_named(struct ends *out, const xmlDoc *doc, const char *id, const char *how)
{
	const xmlNode *resources = config_section(doc, "resources"),
		      *tag = config_child_of_id(config_section(doc, "tags"), "tag", id);
	bool promoted = strcasecmp(how, "Promoted") == 0 || strcasecmp(how, "Master") == 0 ||
			strcmp(how, "promote") == 0;
	if (!promoted && how[0] && strcasecmp(how, "Started") != 0 && strcmp(how, "start") != 0)
		return;
	add_resources(out, resources, id, promoted);
	for (const xmlNode *n = tag ? tag->children : NULL; n; n = n->next)
		if (vt_xml_is(n, "obj_ref"))
			add_resources(out, resources, vt_xml_attr(n, "id"), promoted);
}

static void members(struct ends *out, const xmlNode *set, const char *how)
{
	out->count = 0;
	for (const xmlNode *n = set->children; n; n = n->next)
		if (vt_xml_is(n, "resource_ref"))
			add_named(out, set->doc, vt_xml_attr(n, "id"), vt_xml_attr(set, how));
}

/* ---- constraints ----------------------------------------------------------------------------- */

/*
 * Returns the kind of dependency, or 0 if the constraint is not mandatory. set is one of its
 * resource sets, which may have a score or a kind of its own, or the constraint itself.
 */
static enum config_dependency_kind kind_of(const xmlNode *constraint, const xmlNode *set)
{
	bool order = vt_xml_is(constraint, "rsc_order");
	const char *score = vt_xml_attr(vt_xml_attr(set, "score")[0] ? set : constraint, "score"),
		   *kind = vt_xml_attr(vt_xml_attr(set, "kind")[0] ? set : constraint, "kind");
	int value = config_score_parse(score);
	if (order) {
		bool mandatory =
		    kind[0] ? strcasecmp(kind, "Mandatory") == 0 : !score[0] || value != 0;
		return mandatory ? CONFIG_AFTER : 0;
	}
	if (vt_xml_attr(constraint, "node-attribute")[0] &&
	    strcmp(vt_xml_attr(constraint, "node-attribute"), "#uname") != 0)
		return 0;
	if (value >= CONFIG_SCORE_INFINITY)
		return CONFIG_WITH;
	if (value <= -CONFIG_SCORE_INFINITY)
		return CONFIG_APART;
	return 0;
}

/*
 * A sequential set is like a group. Of two sets, an order starts the first one first, but a
 * colocation places the first one with the second.
 */
static void read_sets(struct config_dependencies *t, const xmlNode *n)
{
	struct ends before = {}, now;
	bool order = vt_xml_is(n, "rsc_order");
	for (const xmlNode *set = n->children; set; set = set->next) {
		if (!vt_xml_is(set, "resource_set"))
			continue;
		members(&now, set, order ? "action" : "role");
		if (kind_of(n, set) && config_bool_parse(vt_xml_attr(set, "sequential"), true))
			add_sequence(t, kind_of(n, set), &now,
				     strcmp(vt_xml_attr(set, "ordering"), "listed") == 0, n);
		if (kind_of(n, n))
			add_all_pairs(t, kind_of(n, n), order ? &now : &before,
				      order ? &before : &now, n);
		before = now;
		if (order && !config_bool_parse(vt_xml_attr(set, "require-all"), true))
			before.count = 0; /* any one of them will do */
	}
}

static void read_pair(struct config_dependencies *t, const xmlNode *n)
{
	const xmlDoc *doc = n->doc;
	enum config_dependency_kind kind = kind_of(n, n);
	struct ends from = {}, to = {};
	if (!kind)
		return;
	const char *first = vt_xml_attr(n, "first-action"), *then = vt_xml_attr(n, "then-action");
	add_named(&from, doc, vt_xml_attr(n, "rsc"), vt_xml_attr(n, "rsc-role"));
	add_named(&to, doc, vt_xml_attr(n, "with-rsc"), vt_xml_attr(n, "with-rsc-role"));
	add_named(&from, doc, vt_xml_attr(n, "then"), then[0] ? then : first);
	add_named(&to, doc, vt_xml_attr(n, "first"), first);
	add_all_pairs(t, kind, &from, &to, n);
}

static void read_ban(struct config_dependencies *t, const xmlNode *n)
{
	static const struct ends nothing = {.count = 1};
	const xmlDoc *doc = n->doc;
	struct ends banned = {};
	if (!vt_xml_attr(n, "node")[0] ||
	    config_score_parse(vt_xml_attr(n, "score")) > -CONFIG_SCORE_INFINITY)
		return;
	add_named(&banned, doc, vt_xml_attr(n, "rsc"), vt_xml_attr(n, "role"));
	add_all_pairs(t, CONFIG_BANNED, &banned, &nothing, n);
	for (const xmlNode *set = n->children; set; set = set->next)
		if (vt_xml_is(set, "resource_set")) {
			members(&banned, set, "role");
			add_all_pairs(t, CONFIG_BANNED, &banned, &nothing, n);
		}
}

static void read_group(struct config_dependencies *t, const xmlNode *n)
{
	struct ends all = {};
	add_end(&all, n, false);
	if (config_bool_parse(config_pair_find(n, "meta_attributes", "collocated"), true))
		add_sequence(t, CONFIG_WITH, &all, false, n);
	if (config_bool_parse(config_pair_find(n, "meta_attributes", "ordered"), true))
		add_sequence(t, CONFIG_AFTER, &all, false, n);
}

void config_dependencies_read(struct config_dependencies *t, const xmlNode *configuration)
{
	const xmlNode *resources = vt_xml_child(configuration, "resources"),
		      *constraints = vt_xml_child(configuration, "constraints");
	t->count = 0;
	t->full = false;
	for (const xmlNode *n = resources ? resources->children : NULL; n; n = n->next)
		if (vt_xml_is(n, "group"))
			read_group(t, n);
		else if (vt_xml_is(n, "clone"))
			config_dependencies_add(t, (struct config_dependency){CONFIG_AFTER,
									      {n, true},
									      {n, false},
									      n});
	for (const xmlNode *n = constraints ? constraints->children : NULL; n; n = n->next)
		if (vt_xml_is(n, "rsc_location"))
			read_ban(t, n);
		else if (!vt_xml_is(n, "rsc_colocation") && !vt_xml_is(n, "rsc_order"))
			continue;
		else if (vt_xml_child(n, "resource_set"))
			read_sets(t, n);
		else
			read_pair(t, n);
}

/* ---- following them -------------------------------------------------------------------------- */

static void follow(const struct config_dependencies *t, struct config_end from, unsigned kinds,
		   bool *reached)
{
	for (unsigned i = 0; i < t->count; i++) {
		const struct config_dependency *edge = &t->edge[i];
		if (reached[i] || !(edge->kind & kinds) || edge->from.rsc != from.rsc)
			continue;
		/* What holds for all instances of a clone holds for the promoted one. */
		if (edge->from.promoted && !from.promoted)
			continue;
		reached[i] = true;
		if (edge->kind & (CONFIG_WITH | CONFIG_AFTER))
			follow(t, edge->to, kinds, reached);
	}
}

void config_dependencies_mark_reachable(const struct config_dependencies *t, struct config_end from,
					unsigned kinds, bool reached[CONFIG_DEPENDENCIES_MAX])
{
	memset(reached, 0, CONFIG_DEPENDENCIES_MAX * sizeof *reached);
	follow(t, from, kinds, reached);
}

bool config_dependencies_have_path(const struct config_dependencies *t, struct config_end from,
				   struct config_end to, unsigned kinds)
{
	bool reached[CONFIG_DEPENDENCIES_MAX];
	config_dependencies_mark_reachable(t, from, kinds, reached);
	for (unsigned i = 0; i < t->count; i++)
		if (reached[i] && config_end_same(t->edge[i].to, to))
			return true;
	return false;
}
