// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Warns of attribute sets with a rule or an id-ref that contradict the wanted values. A merge
 * leaves such sets unchanged.
 */
#include <string.h>

#include "crm-config/plan/cib/cib.h"
#include "crm-config/plan/cib/merge.h"
#include "crm-config/plan/cib/nvset.h"

/* owner names the element that has the set, for messages. */
static unsigned print_set_conflicts(FILE *out, const char *owner, const xmlNode *set,
				    const xmlNode *want)
{
	const xmlNode *meant = config_set_resolve_ref(set);
	const char *id =
	    vt_xml_attr(set, "id")[0] ? vt_xml_attr(set, "id") : vt_xml_attr(set, "id-ref");
	unsigned printed = 0;
	for (const xmlNode *n = want->children; n; n = n->next) {
		const char *name = vt_xml_is(n, "nvpair") ? vt_xml_attr(n, "name") : "";
		const xmlNode *other = name[0] ? config_nvpair(meant, name) : NULL;
		if (!other || strcmp(vt_xml_attr(other, "value"), vt_xml_attr(n, "value")) == 0)
			continue;
		fprintf(out,
			"warning  %s: %s=%s is intended, but set %s gives it %s=%s%s; "
			"vmtwin-config does not change that set: check whether it is still "
			"needed\n",
			owner, name, vt_xml_attr(n, "value"), id, name, vt_xml_attr(other, "value"),
			meant && vt_xml_child(meant, "rule") ? " while its rule holds" : "");
		printed++;
	}
	return printed;
}

static unsigned print_conflicts_of_sets(FILE *out, const char *owner, const xmlNode *has,
					const xmlNode *wanted, const char *kind)
{
	const xmlNode *want = vt_xml_child(wanted, kind);
	unsigned printed = 0;
	for (const xmlNode *set = has && want ? has->children : NULL; set; set = set->next)
		if (vt_xml_is(set, kind) && !config_set_is_plain(set, kind))
			printed += print_set_conflicts(out, owner, set, want);
	return printed;
}

static unsigned print_resource_conflicts(FILE *out, const xmlNode *resources, const xmlNode *wanted)
{
	const char *id = vt_xml_attr(wanted, "id");
	const xmlNode *has = config_find_id(resources, id);
	unsigned printed = print_conflicts_of_sets(out, id, has, wanted, "instance_attributes") +
			   print_conflicts_of_sets(out, id, has, wanted, "meta_attributes");
	const xmlNode *prim = vt_xml_is(wanted, "clone") ? vt_xml_child(wanted, "primitive") : NULL;
	if (prim)
		return printed + print_resource_conflicts(out, resources, prim);
	return printed;
}

/* Fencing is on by default, so no wanted property says so, and it needs a check of its own. */
static unsigned print_fencing_conflicts(FILE *out, const xmlNode *config)
{
	const struct config_names *names = &config_renamed[CONFIG_FENCING_ENABLED];
	unsigned printed = 0;
	for (const xmlNode *set = config ? config->children : NULL; set; set = set->next) {
		const xmlNode *meant = vt_xml_is(set, "cluster_property_set") &&
					       !config_set_is_plain(set, "cluster_property_set")
					   ? config_set_resolve_ref(set)
					   : NULL;
		const xmlNode *pair = config_nvpair(meant, names->now)
					  ? config_nvpair(meant, names->now)
					  : config_nvpair(meant, names->before);
		if (!pair || config_bool_parse(vt_xml_attr(pair, "value"), true))
			continue;
		fprintf(out,
			"warning  properties: fencing should be on, but set %s gives them %s=%s%s; "
			"vmtwin-config does not change that set: check whether it is still "
			"needed\n",
			vt_xml_attr(meant, "id"), vt_xml_attr(pair, "name"),
			vt_xml_attr(pair, "value"),
			vt_xml_child(meant, "rule") ? " while its rule holds" : "");
		printed++;
	}
	return printed;
}

unsigned config_print_rule_conflicts(FILE *out, const xmlDoc *current, const xmlDoc *wanted)
{
	const xmlNode *resources = config_section(current, "resources"),
		      *want = config_section(wanted, "resources");
	unsigned printed =
	    print_conflicts_of_sets(out, "properties", config_section(current, "crm_config"),
				    config_section(wanted, "crm_config"), "cluster_property_set");
	if (vt_xml_child(config_section(wanted, "crm_config"), "cluster_property_set"))
		printed += print_fencing_conflicts(out, config_section(current, "crm_config"));
	for (const xmlNode *n = want ? want->children : NULL; n; n = n->next)
		if (n->type == XML_ELEMENT_NODE)
			printed += print_resource_conflicts(out, resources, n);
	return printed;
}
