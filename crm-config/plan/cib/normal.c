// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/plan/cib/normal.h"

#include <glib.h>
#include <stdarg.h>
#include <string.h>

#include "crm-config/plan/cib/cib.h"
#include "base/conf/secret.h"

static void add_line(GArray *l, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
static void add_line(GArray *l, const char *fmt, ...)
{
	va_list ap;
	va_start(ap, fmt);
	struct config_line line = {.text = g_strdup_vprintf(fmt, ap)};
	va_end(ap);
	g_array_append_val(l, line);
}

static GArray *no_lines(void)
{
	return g_array_new(false, false, sizeof(struct config_line));
}

static int by_text(const void *a, const void *b)
{
	return strcmp(((const struct config_line *)a)->text, ((const struct config_line *)b)->text);
}

/* Consumes l. */
static struct config_lines sorted(GArray *l)
{
	struct config_lines lines = {.count = l->len};
	g_array_sort(l, by_text);
	lines.line = (void *)g_array_free(l, false);
	return lines;
}

void config_lines_free(struct config_lines *l)
{
	for (unsigned i = 0; i < l->count; i++)
		g_free(l->line[i].text);
	g_free(l->line);
	*l = (struct config_lines){};
}

bool config_lines_same(const struct config_lines *a, const struct config_lines *b)
{
	if (a->count != b->count)
		return false;
	for (unsigned i = 0; i < a->count; i++)
		if (by_text(&a->line[i], &b->line[i]) != 0)
			return false;
	return true;
}

static void show(FILE *out, char sign, struct config_line line)
{
	if (line.secret_at)
		fprintf(out, "%c %.*s(not shown)\n", sign, line.secret_at, line.text);
	else
		fprintf(out, "%c %s\n", sign, line.text);
}

unsigned config_lines_diff(FILE *out, const struct config_lines *before,
			   const struct config_lines *after)
{
	unsigned i = 0, k = 0, found = 0;
	while (i < before->count || k < after->count) {
		int order;
		if (i == before->count)
			order = 1;
		else if (k == after->count)
			order = -1;
		else
			order = by_text(&before->line[i], &after->line[k]);
		if (order < 0) {
			show(out, '-', before->line[i++]);
		} else if (order > 0) {
			show(out, '+', after->line[k++]);
		} else {
			i++;
			k++;
		}
		found += order != 0;
	}
	return found;
}

/* ---- words that mean the same ---------------------------------------------------------------- */

/* Translates the role names of Pacemaker before 2.1. The default role is Started. */
static const char *role_of(const char *role)
{
	if (strcmp(role, "Master") == 0)
		return "Promoted";
	if (strcmp(role, "Slave") == 0)
		return "Unpromoted";
	return role[0] ? role : "Started";
}

static const char * or (const char *text, const char *otherwise)
{
	return text[0] ? text : otherwise;
}

static unsigned long ms_of(const char *text)
{
	uint32_t ms = 0;
	if (vt_time_parse(text, &ms))
		return ms;
	return 0;
}

/* ---- resources ------------------------------------------------------------------------------- */

static char *expressions_of(const xmlNode *rule)
{
	GString *out = g_string_new("");
	for (const xmlNode *n = rule->children; n; n = n->next) {
		const char *and = out->len ? " and " : "";
		if (vt_xml_is(n, "expression"))
			g_string_append_printf(out, "%s%s %s %s%s%s", and,
					       vt_xml_attr(n, "attribute"),
					       vt_xml_attr(n, "operation"), vt_xml_attr(n, "type"),
					       vt_xml_attr(n, "type")[0] ? " " : "",
					       vt_xml_attr(n, "value"));
		else if (n->type == XML_ELEMENT_NODE)
			g_string_append_printf(out, "%s%s %s", and, n->name, vt_xml_attr(n, "id"));
	}
	if (strcmp(or (vt_xml_attr(rule, "boolean-op"), "and"), "and") != 0)
		g_string_append_printf(out, " (by %s)", vt_xml_attr(rule, "boolean-op"));
	return g_string_free(out, false);
}

/* Appends " where ... (set ID)" if the set has a rule. */
static void append_rule(GString *out, const xmlNode *set)
{
	const xmlNode *rule = vt_xml_child(set, "rule");
	if (!rule)
		return;
	g_autofree char *text = expressions_of(rule);
	g_string_append_printf(out, " where %s (set %s)", text, vt_xml_attr(set, "id"));
}

static void describe_pair(GArray *l, const xmlNode *owner, const char *word, const xmlNode *pair)
{
	const char *name = vt_xml_attr(pair, "name");
	struct config_line line = {};
	GString *text = g_string_new("");
	g_string_printf(text, "%s %s: %s %s=", owner->name, vt_xml_attr(owner, "id"), word, name);
	if (vt_xml_is(pair->parent, "instance_attributes") && vt_is_secret(name))
		line.secret_at = (int)text->len;
	g_string_append(text, vt_xml_attr(pair, "value"));
	append_rule(text, pair->parent);
	line.text = g_string_free(text, false);
	g_array_append_val(l, line);
}

static void describe_pairs(GArray *l, const xmlNode *n, const char *kind, const char *word)
{
	for (const xmlNode *in = n->children; in; in = in->next)
		for (const xmlNode *p = vt_xml_is(in, kind) ? in->children : NULL; p; p = p->next)
			if (vt_xml_is(p, "nvpair"))
				describe_pair(l, n, word, p);
}

/* Appends " NAME=VALUE" for each attribute of n that is not among the words of described. */
static void append_attributes(GString *out, const xmlNode *n, const char *described)
{
	for (const xmlAttr *a = n->properties; a; a = a->next) {
		const char *name = (const char *)a->name;
		if (!vt_word_in(described, name))
			g_string_append_printf(out, " %s=%s", name, vt_xml_attr(n, name));
	}
}

static void describe_operation(GArray *l, const char *rsc, const xmlNode *op)
{
	const char *timeout = vt_xml_attr(op, "timeout"), *role = vt_xml_attr(op, "role");
	unsigned long interval_ms = ms_of(vt_xml_attr(op, "interval"));
	g_autoptr(GString) text = g_string_new(vt_xml_attr(op, "name"));
	if (interval_ms)
		g_string_append_printf(text, " every %lu ms", interval_ms);
	if (role[0])
		g_string_append_printf(text, " as %s", role_of(role));
	if (timeout[0])
		g_string_append_printf(text, ", timeout %lu ms", ms_of(timeout));
	else
		g_string_append(text, ", timeout by default");
	append_attributes(text, op, "id name interval timeout role");
	/* Nested sets are described by their ids only. */
	for (const xmlNode *in = op->children; in; in = in->next)
		if (in->type == XML_ELEMENT_NODE)
			g_string_append_printf(text, " with %s %s", in->name,
					       vt_xml_attr(in, "id"));
	add_line(l, "primitive %s: op %s", rsc, text->str);
}

static void describe_operations(GArray *l, const xmlNode *prim)
{
	const xmlNode *ops = vt_xml_child(prim, "operations");
	for (const xmlNode *op = ops ? ops->children : NULL; op; op = op->next)
		if (vt_xml_is(op, "op"))
			describe_operation(l, vt_xml_attr(prim, "id"), op);
}

static void describe_resource(GArray *l, const xmlNode *n)
{
	const char *id = vt_xml_attr(n, "id");
	describe_pairs(l, n, "meta_attributes", "meta");
	if (!vt_xml_is(n, "primitive")) {
		for (const xmlNode *c = n->children; c; c = c->next)
			if (vt_xml_is(c, "primitive") || vt_xml_is(c, "group") ||
			    vt_xml_is(c, "clone")) {
				add_line(l, "%s %s: of %s", n->name, id, vt_xml_attr(c, "id"));
				describe_resource(l, c);
			}
		return;
	}
	add_line(l, "primitive %s: %s:%s:%s", id, vt_xml_attr(n, "class"),
		 vt_xml_attr(n, "provider"), vt_xml_attr(n, "type"));
	describe_pairs(l, n, "instance_attributes", "param");
	describe_operations(l, n);
}

/* ---- constraints ----------------------------------------------------------------------------- */

static void describe_location(GArray *l, const xmlNode *n, const char *rest)
{
	bool rules = false;
	for (const xmlNode *rule = n->children; rule; rule = rule->next) {
		if (!vt_xml_is(rule, "rule"))
			continue;
		rules = true;
		g_autofree char *text = expressions_of(rule);
		add_line(l, "location %s as %s: %s where %s%s", vt_xml_attr(n, "rsc"),
			 role_of(or (vt_xml_attr(rule, "role"), vt_xml_attr(n, "role"))),
			 or (vt_xml_attr(rule, "score"), vt_xml_attr(rule, "score-attribute")),
			 text, rest);
	}
	if (!rules)
		add_line(l, "location %s as %s: %s on %s%s", vt_xml_attr(n, "rsc"),
			 role_of(vt_xml_attr(n, "role")), vt_xml_attr(n, "score"),
			 vt_xml_attr(n, "node"), rest);
}

/* Appends the members of a resource set as " (a b)", if it has any. */
static void append_members(GString *out, const xmlNode *set)
{
	size_t before = out->len;
	for (const xmlNode *n = set->children; n; n = n->next)
		if (vt_xml_is(n, "resource_ref"))
			g_string_append_printf(out, "%s%s", out->len > before ? " " : " (",
					       vt_xml_attr(n, "id"));
	if (out->len > before)
		g_string_append_c(out, ')');
}

/* Describes the constraint's remaining attributes and children, because they change its meaning. */
static char *rest_of(const xmlNode *n)
{
	GString *out = g_string_new("");
	append_attributes(out, n,
			  "id rsc rsc-role with-rsc with-rsc-role score first then first-action "
			  "then-action kind symmetrical node role");
	for (const xmlNode *c = n->children; c; c = c->next)
		if (c->type == XML_ELEMENT_NODE && !vt_xml_is(c, "rule")) {
			g_string_append_printf(out, " with %s %s", c->name, vt_xml_attr(c, "id"));
			append_members(out, c);
		}
	return g_string_free(out, false);
}

static void describe_constraint(GArray *l, const xmlNode *n)
{
	g_autofree char *rest = rest_of(n);
	if (vt_xml_child(n, "resource_set"))
		add_line(l, "%s %s: %s%s", n->name, vt_xml_attr(n, "id"),
			 or (vt_xml_attr(n, "score"), or (vt_xml_attr(n, "kind"), "Mandatory")),
			 rest);
	else if (vt_xml_is(n, "rsc_location"))
		describe_location(l, n, rest);
	else if (vt_xml_is(n, "rsc_colocation"))
		add_line(l, "colocation %s as %s with %s as %s: %s%s", vt_xml_attr(n, "rsc"),
			 role_of(vt_xml_attr(n, "rsc-role")), vt_xml_attr(n, "with-rsc"),
			 role_of(vt_xml_attr(n, "with-rsc-role")), vt_xml_attr(n, "score"), rest);
	else if (vt_xml_is(n, "rsc_order"))
		add_line(l, "order %s %s then %s %s: %s%s%s",
			 or (vt_xml_attr(n, "first-action"), "start"), vt_xml_attr(n, "first"),
			 or (vt_xml_attr(n, "then-action"),
			     or (vt_xml_attr(n, "first-action"), "start")),
			 vt_xml_attr(n, "then"), or (vt_xml_attr(n, "kind"), "Mandatory"),
			 strcmp(or (vt_xml_attr(n, "symmetrical"), "true"), "true") == 0
			     ? ""
			     : " not symmetrical",
			 rest);
	else
		add_line(l, "%s %s", n->name, vt_xml_attr(n, "id"));
}

static void describe_property(GArray *l, const xmlNode *n)
{
	g_autoptr(GString) rule = g_string_new("");
	append_rule(rule, n->parent);
	add_line(l, "property %s=%s%s", vt_xml_attr(n, "name"), vt_xml_attr(n, "value"), rule->str);
}

static void describe_tag(GArray *l, const xmlNode *tag)
{
	for (const xmlNode *n = tag->children; n; n = n->next)
		if (vt_xml_is(n, "obj_ref"))
			add_line(l, "tag %s: of %s", vt_xml_attr(tag, "id"), vt_xml_attr(n, "id"));
}

static void describe_element(GArray *l, const xmlNode *n)
{
	const char *parent = n->parent ? (const char *)n->parent->name : "";
	if (n->type != XML_ELEMENT_NODE)
		return;
	if (strcmp(parent, "constraints") == 0)
		describe_constraint(l, n);
	else if (vt_xml_is(n, "fencing-level"))
		add_line(l, "level %s of %s: %s", vt_xml_attr(n, "index"),
			 or (vt_xml_attr(n, "target"), "a pattern or attribute"),
			 vt_xml_attr(n, "devices"));
	else if (vt_xml_is(n, "nvpair"))
		describe_property(l, n);
	else if (vt_xml_is(n, "tag"))
		describe_tag(l, n);
	else
		describe_resource(l, n);
}

struct config_lines config_normal_of(const xmlNode *n)
{
	GArray *l = no_lines();
	describe_element(l, n);
	return sorted(l);
}

struct config_lines config_normal_operations(const xmlNode *prim)
{
	GArray *l = no_lines();
	describe_operations(l, prim);
	return sorted(l);
}

struct config_lines config_normal(const xmlDoc *doc)
{
	static const char *const sections[] = {"resources", "constraints", "fencing-topology",
					       "tags"};
	GArray *l = no_lines();
	for (size_t i = 0; i < sizeof sections / sizeof sections[0]; i++) {
		const xmlNode *in = config_section(doc, sections[i]);
		for (const xmlNode *n = in ? in->children : NULL; n; n = n->next)
			describe_element(l, n);
	}
	const xmlNode *config = config_section(doc, "crm_config");
	for (const xmlNode *in = config ? config->children : NULL; in; in = in->next)
		for (const xmlNode *n = vt_xml_is(in, "cluster_property_set") ? in->children : NULL;
		     n; n = n->next)
			if (vt_xml_is(n, "nvpair"))
				describe_element(l, n);
	return sorted(l);
}
