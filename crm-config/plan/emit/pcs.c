// SPDX-License-Identifier: GPL-2.0-or-later
/* Prints a configuration as pcs commands, one on each line, to be typed on one host. */
#include <string.h>

#include "base/text/shell.h"
#include "crm-config/plan/emit/emit.h"

static void put_pair(FILE *out, const char *name, const char *value)
{
	fprintf(out, " %s=", name);
	vt_shell_word(out, value);
}

/* promotable is skipped, because pcs sets it by a command of its own. */
static void put_pairs(FILE *out, const xmlNode *rsc, const char *kind, const char *before)
{
	const xmlNode *in = vt_xml_child(rsc, kind);
	if (in && before)
		fprintf(out, " %s", before);
	for (const xmlNode *n = in ? in->children : NULL; n; n = n->next)
		if (vt_xml_is(n, "nvpair") && strcmp(vt_xml_attr(n, "name"), "promotable") != 0)
			put_pair(out, vt_xml_attr(n, "name"), vt_xml_attr(n, "value"));
}

static void put_operations(FILE *out, const xmlNode *prim)
{
	static const char *const attributes[] = {"interval", "timeout", "role"};
	const xmlNode *in = vt_xml_child(prim, "operations");
	for (const xmlNode *n = in ? in->children : NULL; n; n = n->next) {
		if (!vt_xml_is(n, "op"))
			continue;
		fprintf(out, " op %s", vt_xml_attr(n, "name"));
		for (size_t i = 0; i < sizeof attributes / sizeof attributes[0]; i++)
			if (vt_xml_attr(n, attributes[i])[0])
				put_pair(out, attributes[i], vt_xml_attr(n, attributes[i]));
	}
}

static void put_device(FILE *out, const xmlNode *prim)
{
	fprintf(out, "pcs stonith create %s %s", vt_xml_attr(prim, "id"),
		vt_xml_attr(prim, "type"));
	put_pairs(out, prim, "instance_attributes", NULL);
	put_operations(out, prim);
	fputc('\n', out);
}

/*
 * The resource is created disabled, because it must not start before its clone and constraints
 * exist. A separate command makes it promotable, because old and new versions of pcs expect the
 * clone's options in different forms in `pcs resource create`.
 */
static void put_resource(FILE *out, const xmlNode *prim, const xmlNode *clone)
{
	const char *id = vt_xml_attr(prim, "id");
	bool promotable = clone && vt_xml_child(clone, "meta_attributes");
	fprintf(out, "pcs resource create %s %s:%s:%s", id, vt_xml_attr(prim, "class"),
		vt_xml_attr(prim, "provider"), vt_xml_attr(prim, "type"));
	put_pairs(out, prim, "instance_attributes", NULL);
	put_operations(out, prim);
	put_pairs(out, prim, "meta_attributes", "meta");
	fprintf(out, "%s --no-default-ops%s\n", clone && !promotable ? " clone" : "",
		clone && !promotable ? "" : " --disabled");
	if (!promotable)
		return;
	fprintf(out, "pcs resource promotable %s", id);
	put_pairs(out, clone, "meta_attributes", "meta");
	fputc('\n', out);
}

static void put_rule(FILE *out, const xmlNode *location)
{
	const xmlNode *rule = vt_xml_child(location, "rule");
	bool first = true;
	fprintf(out, "pcs constraint location %s rule constraint-id=%s id=%s role=%s score=%s",
		vt_xml_attr(location, "rsc"), vt_xml_attr(location, "id"), vt_xml_attr(rule, "id"),
		vt_xml_attr(rule, "role"), vt_xml_attr(rule, "score"));
	for (const xmlNode *n = rule->children; n; n = n->next) {
		if (!vt_xml_is(n, "expression"))
			continue;
		fprintf(out, "%s ", first ? "" : " and");
		vt_shell_word(out, vt_xml_attr(n, "attribute"));
		fprintf(out, " %s ", vt_xml_attr(n, "operation"));
		if (vt_xml_attr(n, "type")[0])
			fprintf(out, "%s ", vt_xml_attr(n, "type"));
		vt_shell_word(out, vt_xml_attr(n, "value"));
		first = false;
	}
	fputc('\n', out);
}

static void put_constraint(FILE *out, const xmlNode *n)
{
	if (vt_xml_is(n, "rsc_colocation"))
		fprintf(out, "pcs constraint colocation add %s %s with %s %s score=%s\n",
			vt_xml_attr(n, "rsc-role"), vt_xml_attr(n, "rsc"),
			vt_xml_attr(n, "with-rsc-role"), vt_xml_attr(n, "with-rsc"),
			vt_xml_attr(n, "score"));
	else if (vt_xml_is(n, "rsc_order")) {
		fprintf(out, "pcs constraint order %s %s then %s %s",
			vt_xml_attr(n, "first-action"), vt_xml_attr(n, "first"),
			vt_xml_attr(n, "then-action"), vt_xml_attr(n, "then"));
		if (vt_xml_attr(n, "kind")[0])
			fprintf(out, " kind=%s symmetrical=%s id=%s", vt_xml_attr(n, "kind"),
				vt_xml_attr(n, "symmetrical"), vt_xml_attr(n, "id"));
		fputc('\n', out);
	} else if (vt_xml_is(n, "rsc_location") && vt_xml_child(n, "rule"))
		put_rule(out, n);
	else if (vt_xml_is(n, "rsc_location"))
		fprintf(out, "pcs constraint location %s avoids %s=INFINITY\n",
			vt_xml_attr(n, "rsc"), vt_xml_attr(n, "node"));
}

static void put_properties(FILE *out, const xmlDoc *doc)
{
	const xmlNode *in = vt_xml_child(config_section(doc, "crm_config"), "cluster_property_set");
	if (!in)
		return;
	fputs("pcs property set", out);
	put_pairs(out, config_section(doc, "crm_config"), "cluster_property_set", NULL);
	fputc('\n', out);
}

void config_emit_pcs(FILE *out, const xmlDoc *doc)
{
	const xmlNode *resources = config_section(doc, "resources"),
		      *topology = config_section(doc, "fencing-topology");
	fputs("# Type these on one host; pcs tells the other. All at once: pcs cluster cib FILE, "
	      "then each with -f FILE, then pcs cluster cib-push FILE.\n",
	      out);
	for (const xmlNode *n = resources->children; n; n = n->next) {
		if (vt_xml_is(n, "clone"))
			put_resource(out, vt_xml_child(n, "primitive"), n);
		else if (strcmp(vt_xml_attr(n, "class"), "stonith") == 0)
			put_device(out, n);
		else
			put_resource(out, n, NULL);
	}
	for (const xmlNode *n = config_section(doc, "constraints")->children; n; n = n->next)
		put_constraint(out, n);
	for (const xmlNode *n = topology ? topology->children : NULL; n; n = n->next)
		fprintf(out, "pcs stonith level add %s %s %s\n", vt_xml_attr(n, "index"),
			vt_xml_attr(n, "target"), vt_xml_attr(n, "devices"));
	put_properties(out, doc);
	for (const xmlNode *n = resources->children; n; n = n->next) {
		if (vt_xml_is(n, "clone") && vt_xml_child(n, "meta_attributes"))
			fprintf(out, "pcs resource enable %s\n",
				vt_xml_attr(vt_xml_child(n, "primitive"), "id"));
		else if (vt_xml_is(n, "primitive") &&
			 strcmp(vt_xml_attr(n, "class"), "stonith") != 0)
			fprintf(out, "pcs resource enable %s\n", vt_xml_attr(n, "id"));
	}
}
