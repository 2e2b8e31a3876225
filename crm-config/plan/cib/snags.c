// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/plan/cib/snags.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "crm-config/plan/cib/nvset.h"
#include "crm-config/plan/cib/ties.h"

/* One VM. */
struct look {
	struct cf_cib *cib;
	struct cf_ties *ties;
	unsigned number; /* among the CIB's resources */
	struct cf_end vm, copy;
	bool reached[CF_TIES_MAX];
};

static const char *id_of(const xmlNode *n)
{
	return vt_xml_attr(n, "id");
}

/* Once for each constraint, or without one for each resource. */
static void note(const struct look *l, enum cf_snag_kind kind, const xmlNode *by, const char *rsc,
		 const char *other)
{
	struct cf_cib *cib = l->cib;
	struct cf_snag snag = {.kind = kind, .vm = l->number};
	vt_xml_copy(snag.by, sizeof snag.by, id_of(by));
	vt_xml_copy(snag.rsc, sizeof snag.rsc, rsc);
	vt_xml_copy(snag.other, sizeof snag.other, other);
	for (const struct cf_snag *s = cib->snag; s < cib->snag + cib->snags; s++)
		if (s->kind == kind && s->vm == snag.vm &&
		    strcmp(by ? s->by : s->rsc, by ? snag.by : snag.rsc) == 0)
			return;
	cib->more_snags |= cib->snags == CF_SNAGS_MAX;
	if (cib->snags < CF_SNAGS_MAX)
		cib->snag[cib->snags++] = snag;
}

/* ---- placed without regard to the copy ------------------------------------------------------- */

/* Else it is on both hosts. */
static bool is_on_one_host(struct cf_end e)
{
	return e.promoted || vt_xml_is(e.rsc, "primitive");
}

/* Pacemaker chooses its host first, and the VM has to follow. */
static bool chooses_freely(const struct look *l, struct cf_end e)
{
	for (const struct cf_tie *t = l->ties->tie; t < l->ties->tie + l->ties->count; t++)
		if (t->kind == CF_WITH && cf_end_same(t->from, e) && is_on_one_host(t->to) &&
		    !cf_end_same(t->to, l->vm))
			return false;
	return is_on_one_host(e);
}

/* The first of a group stands for the group, whatever is put before it later. */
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
static void look_for_loose(struct look *l)
{
	unsigned count = l->ties->count;
	cf_ties_follow(l->ties, l->vm, CF_WITH, l->reached);
	for (unsigned i = 0; i < count; i++) {
		struct cf_end e = l->ties->tie[i].to;
		if (!l->reached[i] || e.rsc == l->copy.rsc || e.rsc == l->vm.rsc ||
		    !chooses_freely(l, e) || cf_ties_lead(l->ties, l->copy, e, CF_WITH))
			continue;
		note(l, e.promoted ? CF_SNAG_OTHER_COPY : CF_SNAG_LOOSE, NULL,
		     id_of(as_named(e.rsc)), id_of(e.rsc));
		cf_ties_add(l->ties, (struct cf_tie){CF_WITH, e.promoted ? l->copy : e,
						     e.promoted ? e : l->copy, NULL});
	}
}

/* ---- what no further constraint helps against ------------------------------------------------ */

/* Such a ban is reported with the others that an operator may have left: cluster/failover.c. */
static bool names_the_unit(const struct look *l, const xmlNode *location)
{
	const char *rsc = vt_xml_attr(location, "rsc");
	return cf_resource_is(&l->cib->resource[l->number], rsc) ||
	       strcmp(rsc, id_of(l->copy.rsc)) == 0;
}

static void look_for_bans(struct look *l)
{
	cf_ties_follow(l->ties, l->vm, CF_WITH | CF_APART | CF_BANNED, l->reached);
	for (unsigned i = 0; i < l->ties->count; i++) {
		const struct cf_tie *t = &l->ties->tie[i];
		if (l->reached[i] && t->kind == CF_APART)
			note(l, CF_SNAG_APART, t->by, id_of(t->from.rsc), id_of(t->to.rsc));
		else if (l->reached[i] && t->kind == CF_BANNED && !names_the_unit(l, t->by))
			note(l, CF_SNAG_BANNED, t->by, id_of(t->from.rsc),
			     vt_xml_attr(t->by, "node"));
	}
}

/* It or its group has target-role=Stopped: which of them. NULL: neither. */
static const xmlNode *disabled(const xmlNode *rsc)
{
	for (; cf_is_resource(rsc); rsc = rsc->parent) {
		const char *role = cf_pair_find(rsc, "meta_attributes", "target-role");
		if (role)
			return strcasecmp(role, "Stopped") == 0 ? rsc : NULL;
	}
	return NULL;
}

static void look_for_disabled(struct look *l)
{
	if (disabled(l->vm.rsc) || disabled(l->copy.rsc))
		return; /* it is meant to be off */
	cf_ties_follow(l->ties, l->vm, CF_WITH | CF_AFTER, l->reached);
	for (unsigned i = 0; i < l->ties->count; i++) {
		const xmlNode *off = l->reached[i] ? disabled(l->ties->tie[i].to.rsc) : NULL;
		if (off)
			note(l, CF_SNAG_DISABLED, NULL, id_of(off), "");
	}
}

/* One constraint of the circle is named, and never the one that the VM's copy needs. */
static void look_for_circle(struct look *l)
{
	if (!cf_ties_lead(l->ties, l->vm, l->vm, CF_AFTER))
		return;
	cf_ties_follow(l->ties, l->vm, CF_AFTER, l->reached);
	for (unsigned i = l->ties->count; i-- > 0;) {
		const struct cf_tie *t = &l->ties->tie[i];
		if (l->reached[i] && vt_xml_is(t->by, "rsc_order") && t->to.rsc != l->copy.rsc &&
		    cf_ties_lead(l->ties, t->to, l->vm, CF_AFTER)) {
			note(l, CF_SNAG_CIRCLE, t->by, id_of(t->from.rsc), id_of(t->to.rsc));
			return;
		}
	}
}

/* False: it is no VM with a copy. */
static bool begin(struct look *l, const xmlNode *resources, unsigned number)
{
	const struct cf_resource *r = &l->cib->resource[number];
	const xmlNode *group = r->in[0] ? cf_child_of_id(resources, "group", r->in) : resources;
	l->number = number;
	l->vm = (struct cf_end){cf_child_of_id(group, "primitive", r->id), false};
	l->copy = (struct cf_end){cf_child_of_id(resources, "clone", r->copy), true};
	return r->copy[0] && l->vm.rsc && l->copy.rsc;
}

bool cf_cib_snags(struct cf_cib *cib, const xmlNode *configuration)
{
	const xmlNode *resources = vt_xml_child(configuration, "resources");
	struct look l = {.cib = cib, .ties = malloc(sizeof *l.ties)};
	if (!l.ties)
		return false;
	cf_ties_read(l.ties, configuration);
	for (unsigned i = 0; i < cib->resources && !l.ties->full; i++)
		if (begin(&l, resources, i)) {
			look_for_bans(&l);
			look_for_disabled(&l);
			look_for_circle(&l);
			look_for_loose(&l);
		}
	cib->more_snags |= l.ties->full;
	free(l.ties);
	return true;
}
