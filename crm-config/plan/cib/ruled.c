// SPDX-License-Identifier: GPL-2.0-or-later
/* Values of sets that a rule switches, or that somebody else's set lends: a merge leaves them
 * alone, but says so. */
#include <string.h>

#include "crm-config/plan/cib/cib.h"
#include "crm-config/plan/cib/merge.h"
#include "crm-config/plan/cib/nvset.h"

/* owner: of whom the sets are, for people. */
static unsigned tell_set(FILE *out, const char *owner, const xmlNode *set, const xmlNode *want)
{
	const xmlNode *meant = cf_set_meant(set);
	const char *id =
	    vt_xml_attr(set, "id")[0] ? vt_xml_attr(set, "id") : vt_xml_attr(set, "id-ref");
	unsigned told = 0;
	for (const xmlNode *n = want->children; n; n = n->next) {
		const char *name = vt_xml_is(n, "nvpair") ? vt_xml_attr(n, "name") : "";
		const xmlNode *other = name[0] ? cf_pair(meant, name) : NULL;
		if (!other || strcmp(vt_xml_attr(other, "value"), vt_xml_attr(n, "value")) == 0)
			continue;
		fprintf(out,
			"warning  %s: %s=%s is intended, but set %s gives it %s=%s%s; "
			"vmtwin-config does not change that set: check whether it is still "
			"needed\n",
			owner, name, vt_xml_attr(n, "value"), id, name, vt_xml_attr(other, "value"),
			meant && vt_xml_child(meant, "rule") ? " while its rule holds" : "");
		told++;
	}
	return told;
}

static unsigned tell_sets(FILE *out, const char *owner, const xmlNode *has, const xmlNode *wanted,
			  const char *kind)
{
	const xmlNode *want = vt_xml_child(wanted, kind);
	unsigned told = 0;
	for (const xmlNode *set = has && want ? has->children : NULL; set; set = set->next)
		if (vt_xml_is(set, kind) && !cf_set_is_plain(set, kind))
			told += tell_set(out, owner, set, want);
	return told;
}

static unsigned tell_resource(FILE *out, const xmlNode *resources, const xmlNode *wanted)
{
	const char *id = vt_xml_attr(wanted, "id");
	const xmlNode *has = cf_find_id(resources, id);
	unsigned told = tell_sets(out, id, has, wanted, "instance_attributes") +
			tell_sets(out, id, has, wanted, "meta_attributes");
	const xmlNode *prim = vt_xml_is(wanted, "clone") ? vt_xml_child(wanted, "primitive") : NULL;
	return prim ? told + tell_resource(out, resources, prim) : told;
}

/* On is the default, which no wanted property says. */
static unsigned tell_fencing(FILE *out, const xmlNode *config)
{
	const struct cf_names *names = &cf_renamed[CF_FENCING_ENABLED];
	unsigned told = 0;
	for (const xmlNode *set = config ? config->children : NULL; set; set = set->next) {
		const xmlNode *meant = vt_xml_is(set, "cluster_property_set") &&
					       !cf_set_is_plain(set, "cluster_property_set")
					   ? cf_set_meant(set)
					   : NULL;
		const xmlNode *pair = cf_pair(meant, names->now) ? cf_pair(meant, names->now)
								 : cf_pair(meant, names->before);
		if (!pair || cf_truth(vt_xml_attr(pair, "value"), true))
			continue;
		fprintf(out,
			"warning  properties: fencing should be on, but set %s gives them %s=%s%s; "
			"vmtwin-config does not change that set: check whether it is still "
			"needed\n",
			vt_xml_attr(meant, "id"), vt_xml_attr(pair, "name"),
			vt_xml_attr(pair, "value"),
			vt_xml_child(meant, "rule") ? " while its rule holds" : "");
		told++;
	}
	return told;
}

unsigned cf_tell_ruled(FILE *out, const xmlDoc *current, const xmlDoc *wanted)
{
	const xmlNode *resources = cf_section(current, "resources"),
		      *want = cf_section(wanted, "resources");
	unsigned told = tell_sets(out, "properties", cf_section(current, "crm_config"),
				  cf_section(wanted, "crm_config"), "cluster_property_set");
	if (vt_xml_child(cf_section(wanted, "crm_config"), "cluster_property_set"))
		told += tell_fencing(out, cf_section(current, "crm_config"));
	for (const xmlNode *n = want ? want->children : NULL; n; n = n->next)
		if (n->type == XML_ELEMENT_NODE)
			told += tell_resource(out, resources, n);
	return told;
}
