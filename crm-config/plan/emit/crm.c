// SPDX-License-Identifier: GPL-2.0-or-later
/* Prints a configuration as input for `crm configure load update FILE`. */
#include <errno.h>
#include <string.h>

#include "crm-config/plan/emit/emit.h"

static void put_value(FILE *out, const char *text)
{
	if (text[0] &&
	    strspn(text,
		   "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-.,:/@%+") ==
		strlen(text)) {
		fputs(text, out);
		return;
	}
	fputc('"', out);
	for (; *text; text++) {
		if (*text == '"' || *text == '\\')
			fputc('\\', out);
		fputc(*text, out);
	}
	fputc('"', out);
}

static void put_pairs(FILE *out, const xmlNode *rsc, const char *kind, const char *word)
{
	const xmlNode *in = vt_xml_child(rsc, kind);
	if (!in)
		return;
	fprintf(out, " \\\n\t%s", word);
	for (const xmlNode *n = in->children; n; n = n->next) {
		if (!vt_xml_is(n, "nvpair"))
			continue;
		fprintf(out, " %s=", vt_xml_attr(n, "name"));
		put_value(out, vt_xml_attr(n, "value"));
	}
}

static void put_primitive(FILE *out, const xmlNode *prim)
{
	static const char *const attributes[] = {"interval", "timeout", "role"};
	const xmlNode *in = vt_xml_child(prim, "operations");
	const char *provider = vt_xml_attr(prim, "provider");
	fprintf(out, "primitive %s %s:%s%s%s", vt_xml_attr(prim, "id"), vt_xml_attr(prim, "class"),
		provider, provider[0] ? ":" : "", vt_xml_attr(prim, "type"));
	put_pairs(out, prim, "instance_attributes", "params");
	put_pairs(out, prim, "meta_attributes", "meta");
	for (const xmlNode *n = in ? in->children : NULL; n; n = n->next) {
		fprintf(out, " \\\n\top %s", vt_xml_attr(n, "name"));
		for (size_t i = 0; i < sizeof attributes / sizeof attributes[0]; i++)
			if (vt_xml_attr(n, attributes[i])[0])
				fprintf(out, " %s=%s", attributes[i],
					vt_xml_attr(n, attributes[i]));
	}
	fputc('\n', out);
}

static void put_clone(FILE *out, const xmlNode *clone)
{
	const xmlNode *prim = vt_xml_child(clone, "primitive");
	put_primitive(out, prim);
	fprintf(out, "clone %s %s", vt_xml_attr(clone, "id"), vt_xml_attr(prim, "id"));
	put_pairs(out, clone, "meta_attributes", "meta");
	fputc('\n', out);
}

/* crm calls infinity inf. */
static const char *score(const xmlNode *n)
{
	const char *text = vt_xml_attr(n, "score");
	if (strcmp(text, "INFINITY") == 0)
		return "inf";
	if (strcmp(text, "-INFINITY") == 0)
		return "-inf";
	return text;
}

static void put_rule(FILE *out, const xmlNode *location)
{
	const xmlNode *rule = vt_xml_child(location, "rule");
	bool first = true;
	fprintf(out, "location %s %s \\\n\trule $id=%s $role=%s %s:", vt_xml_attr(location, "id"),
		vt_xml_attr(location, "rsc"), vt_xml_attr(rule, "id"), vt_xml_attr(rule, "role"),
		score(rule));
	for (const xmlNode *n = rule->children; n; n = n->next) {
		const char *type = vt_xml_attr(n, "type");
		if (!vt_xml_is(n, "expression"))
			continue;
		fprintf(out, "%s %s %s%s%s ", first ? "" : " and", vt_xml_attr(n, "attribute"),
			type, type[0] ? ":" : "", vt_xml_attr(n, "operation"));
		put_value(out, vt_xml_attr(n, "value"));
		first = false;
	}
	fputc('\n', out);
}

static void put_constraint(FILE *out, const xmlNode *n)
{
	if (vt_xml_is(n, "rsc_colocation"))
		fprintf(out, "colocation %s %s: %s:%s %s:%s\n", vt_xml_attr(n, "id"), score(n),
			vt_xml_attr(n, "rsc"), vt_xml_attr(n, "rsc-role"),
			vt_xml_attr(n, "with-rsc"), vt_xml_attr(n, "with-rsc-role"));
	else if (vt_xml_is(n, "rsc_order"))
		fprintf(out, "order %s %s: %s:%s %s:%s%s\n", vt_xml_attr(n, "id"),
			vt_xml_attr(n, "kind")[0] ? vt_xml_attr(n, "kind") : "Mandatory",
			vt_xml_attr(n, "first"), vt_xml_attr(n, "first-action"),
			vt_xml_attr(n, "then"), vt_xml_attr(n, "then-action"),
			vt_xml_attr(n, "symmetrical")[0] ? " symmetrical=false" : "");
	else if (vt_xml_is(n, "rsc_location") && vt_xml_child(n, "rule"))
		put_rule(out, n);
	else if (vt_xml_is(n, "rsc_location"))
		fprintf(out, "location %s %s %s: %s\n", vt_xml_attr(n, "id"), vt_xml_attr(n, "rsc"),
			score(n), vt_xml_attr(n, "node"));
}

static void put_topology(FILE *out, const xmlNode *topology)
{
	const char *target = "";
	if (!topology)
		return;
	fputs("fencing_topology", out);
	for (const xmlNode *n = topology->children; n; n = n->next) {
		if (strcmp(target, vt_xml_attr(n, "target")) != 0)
			fprintf(out, " \\\n\t%s:", vt_xml_attr(n, "target"));
		fprintf(out, " %s", vt_xml_attr(n, "devices"));
		target = vt_xml_attr(n, "target");
	}
	fputc('\n', out);
}

static void put_properties(FILE *out, const xmlNode *config)
{
	const xmlNode *in = vt_xml_child(config, "cluster_property_set");
	if (!in)
		return;
	fputs("property cib-bootstrap-options:", out);
	for (const xmlNode *n = in->children; n; n = n->next)
		fprintf(out, " \\\n\t%s=%s", vt_xml_attr(n, "name"), vt_xml_attr(n, "value"));
	fputc('\n', out);
}

/*
 * Returns how crm would damage the value, or NULL. crm writes a value out and reads it again. It
 * escapes quotes for that, but not backslashes, so no spelling avoids the damage.
 */
static const char *damage_to(const char *text)
{
	for (; *text; text++) {
		if (*text & 0x80)
			return "damages characters that are not ASCII: it would write &#...; "
			       "instead of them";
		if (*text == '\\' && (!text[1] || text[1] == '"'))
			return "can't read a backslash at the end of a value or before a quotation "
			       "mark";
	}
	return NULL;
}

/* The first nvpair below n that crm would spoil, or NULL. */
static const xmlNode *damaged(const xmlNode *n)
{
	for (const xmlNode *c = n ? n->children : NULL; c; c = c->next) {
		const xmlNode *found =
		    vt_xml_is(c, "nvpair") && damage_to(vt_xml_attr(c, "value")) ? c : damaged(c);
		if (found)
			return found;
	}
	return NULL;
}

int config_crm_check_values(const xmlDoc *doc, struct vt_fail *fail)
{
	const xmlNode *n = damaged(config_configuration(doc));
	if (!n)
		return 0;
	return vt_fail(fail, -ENOTSUP,
		       "%s = '%s' of resource %s: crm (crmsh) %s; use vmtwin-config apply, or the "
		       "formats pcs or cib",
		       vt_xml_attr(n, "name"), vt_xml_attr(n, "value"),
		       vt_xml_attr(n->parent->parent, "id"), damage_to(vt_xml_attr(n, "value")));
}

void config_emit_crm(FILE *out, const xmlDoc *doc)
{
	fputs("# crm configure load update FILE\n", out);
	for (const xmlNode *n = config_section(doc, "resources")->children; n; n = n->next) {
		if (vt_xml_is(n, "clone"))
			put_clone(out, n);
		else
			put_primitive(out, n);
	}
	for (const xmlNode *n = config_section(doc, "constraints")->children; n; n = n->next)
		put_constraint(out, n);
	put_topology(out, config_section(doc, "fencing-topology"));
	put_properties(out, config_section(doc, "crm_config"));
}
