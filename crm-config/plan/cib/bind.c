// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/plan/cib/bind.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "crm-config/plan/cib/nvset.h"

static bool in_sets(const xmlNode *constraint, const struct config_resource *r)
{
	for (const xmlNode *set = constraint->children; set; set = set->next)
		for (const xmlNode *ref = vt_xml_is(set, "resource_set") ? set->children : NULL;
		     ref; ref = ref->next)
			if (vt_xml_is(ref, "resource_ref") &&
			    config_resource_is(r, vt_xml_attr(ref, "id")))
				return true;
	return false;
}

/*
 * Returns true if a constraint's resource sets name both. What it means for them is not evaluated.
 */
static bool binds_in_sets(const xmlNode *n, const struct config_resource *vm,
			  const struct config_resource *copy)
{
	return in_sets(n, vm) && in_sets(n, copy);
}

static bool keeps_together(const xmlNode *n, const struct config_resource *vm,
			   const struct config_resource *copy)
{
	const char *role = vt_xml_attr(n, "with-rsc-role");
	return config_resource_is(vm, vt_xml_attr(n, "rsc")) &&
	       config_resource_is(copy, vt_xml_attr(n, "with-rsc")) &&
	       (strcasecmp(role, "Promoted") == 0 || strcasecmp(role, "Master") == 0) &&
	       config_score_parse(vt_xml_attr(n, "score")) >= CONFIG_SCORE_INFINITY;
}

/* An order is mandatory by its kind. Old constraints have a score in place of a kind. */
static bool is_mandatory(const xmlNode *order)
{
	const char *kind = vt_xml_attr(order, "kind"), *score = vt_xml_attr(order, "score");
	if (kind[0])
		return strcasecmp(kind, "Mandatory") == 0;
	return !score[0] || config_score_parse(score) != 0;
}

static bool starts_after(const xmlNode *n, const struct config_resource *vm,
			 const struct config_resource *copy)
{
	return config_resource_is(copy, vt_xml_attr(n, "first")) &&
	       strcmp(vt_xml_attr(n, "first-action"), "promote") == 0 &&
	       config_resource_is(vm, vt_xml_attr(n, "then")) &&
	       strcmp(vt_xml_attr(n, "then-action"), "start") == 0 && is_mandatory(n);
}

static bool stops_before(const xmlNode *n, const struct config_resource *vm,
			 const struct config_resource *copy)
{
	if (starts_after(n, vm, copy))
		return config_bool_parse(vt_xml_attr(n, "symmetrical"), true);
	return config_resource_is(vm, vt_xml_attr(n, "first")) &&
	       strcmp(vt_xml_attr(n, "first-action"), "stop") == 0 &&
	       config_resource_is(copy, vt_xml_attr(n, "then")) &&
	       strcmp(vt_xml_attr(n, "then-action"), "demote") == 0;
}

bool config_may_migrate(const xmlNode *primitive)
{
	return config_bool_parse(config_pair_value(primitive, "meta_attributes", "allow-migrate"),
				 false);
}

/* A VM on DRBD has no unit parameter, so its id is taken for the unit's name. */
static const struct config_resource *copy_of(const struct config_cib *cib,
					     const struct config_resource *vm)
{
	for (unsigned i = 0; i < cib->resources; i++) {
		const struct config_resource *r = &cib->resource[i];
		if (r->mirror && r->drbd == !vm->unit[0] &&
		    strcmp(r->unit, vm->unit[0] ? vm->unit : vm->id) == 0)
			return r;
	}
	return NULL;
}

void config_cib_bind(struct config_cib *cib, const xmlNode *constraints)
{
	for (unsigned i = 0; i < cib->resources; i++) {
		struct config_resource *vm = &cib->resource[i];
		const struct config_resource *copy = vm->mirror ? NULL : copy_of(cib, vm);
		if (!copy)
			continue;
		snprintf(vm->copy, sizeof vm->copy, "%s", copy->in[0] ? copy->in : copy->id);
		for (const xmlNode *n = constraints ? constraints->children : NULL; n;
		     n = n->next) {
			vm->together |= vt_xml_is(n, "rsc_colocation") &&
					(keeps_together(n, vm, copy) || binds_in_sets(n, vm, copy));
			vm->after |= vt_xml_is(n, "rsc_order") &&
				     (starts_after(n, vm, copy) || binds_in_sets(n, vm, copy));
			vm->before |= vt_xml_is(n, "rsc_order") &&
				      (stops_before(n, vm, copy) || binds_in_sets(n, vm, copy));
		}
	}
}
