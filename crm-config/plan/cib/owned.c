// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/plan/cib/owned.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crm-config/plan/cib/nvset.h"

/*
 * The kinds of a unit's resources. Each has the id UNIT plus suffix, an agent, and perhaps a
 * parameter that names the unit. Its clone has the id PRIMITIVE-clone.
 */
static const struct kind {
	const char *suffix, *provider, *type, *names_unit;
} kinds[] = {
    {"", "vmtwin", "vm", NULL}, /* a VM on DRBD has no unit parameter */
    {"-mirror", "vmtwin", "mirror", "unit"},
    {"-drbd", "linbit", "drbd", "drbd_resource"},
    {"-ping", "pacemaker", "ping", NULL},
};

bool config_owned_init(struct config_owned *o, unsigned units)
{
	*o = (struct config_owned){};
	o->text = calloc((size_t)units * CONFIG_OWNED_PER_UNIT + 1, sizeof *o->text);
	o->id = calloc((size_t)units * CONFIG_OWNED_PER_UNIT + 1, sizeof *o->id);
	return o->text && o->id;
}

static void add(struct config_owned *o, const char *id)
{
	snprintf(o->text[o->count], sizeof *o->text, "%s", id);
	o->id[o->count] = o->text[o->count];
	o->count++;
}

static bool is_of_unit(const xmlNode *prim, const struct kind *k, const char *unit)
{
	if (!vt_xml_is(prim, "primitive") || strcmp(vt_xml_attr(prim, "class"), "ocf") != 0 ||
	    strcmp(vt_xml_attr(prim, "provider"), k->provider) != 0 ||
	    strcmp(vt_xml_attr(prim, "type"), k->type) != 0)
		return false;
	/* A VM on a mirror names its unit. A VM on DRBD names a definition file instead. */
	if (!k->names_unit && !k->suffix[0])
		return strcmp(config_pair_value(prim, "instance_attributes", "unit"), unit) == 0 ||
		       (!config_pair_value(prim, "instance_attributes", "unit")[0] &&
			config_pair_value(prim, "instance_attributes", "config")[0]);
	/* A ping's attribute has the name that the unit's rule tests. */
	if (!k->names_unit)
		return strcmp(config_pair_value(prim, "instance_attributes", "name"),
			      vt_xml_attr(prim, "id")) == 0;
	return strcmp(config_pair_value(prim, "instance_attributes", k->names_unit), unit) == 0;
}

static int foreign(const xmlNode *n, const char *id, const char *unit, struct vt_fail *fail)
{
	const char *parent = n->parent ? vt_xml_attr(n->parent, "id") : "";
	return vt_fail(fail, -EEXIST,
		       "unit %s: its resource would be called %s, but the cluster has a %s of this "
		       "name that vmtwin-config did not make%s%s; give the unit another name, or "
		       "remove that resource first",
		       unit, id, (const char *)n->name, parent[0] ? ", in " : "", parent);
}

static int add_kind(struct config_owned *o, const xmlNode *resources, const struct kind *k,
		    const char *unit, bool wants_ping, struct vt_fail *fail)
{
	char id[VT_UNIT_NAME_MAX + 16], clone_id[VT_UNIT_NAME_MAX + 32];
	snprintf(id, sizeof id, "%s%s", unit, k->suffix);
	snprintf(clone_id, sizeof clone_id, "%s-clone", id);
	const xmlNode *n = config_find_id(resources, id),
		      *clone = k->suffix[0] ? config_find_id(resources, clone_id) : NULL;
	if (n && !is_of_unit(n, k, unit) && strcmp(k->type, "ping") == 0 && !wants_ping)
		return 0; /* it is the administrator's, and the unit does not need the id */
	if (n && !is_of_unit(n, k, unit))
		return foreign(n, id, unit, fail);
	if (n && (k->suffix[0] ? n->parent : config_section_of(n)) != (clone ? clone : resources))
		return foreign(n, id, unit, fail);
	if (clone && (!n || !vt_xml_is(clone, "clone") || clone->parent != resources))
		return foreign(clone, clone_id, unit, fail);
	if (n)
		add(o, id);
	if (clone)
		add(o, clone_id);
	return 0;
}

int config_owned_add(struct config_owned *o, const xmlDoc *doc, const char *unit, bool wants_ping,
		     struct vt_fail *fail)
{
	int rc = 0;
	for (size_t i = 0; i < sizeof kinds / sizeof kinds[0] && rc == 0; i++)
		rc = add_kind(o, config_section(doc, "resources"), &kinds[i], unit, wants_ping,
			      fail);
	return rc;
}

void config_owned_free(struct config_owned *o)
{
	free(o->text);
	free(o->id);
	*o = (struct config_owned){};
}
