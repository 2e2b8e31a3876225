// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/plan/cib/normal.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "crm-config/plan/cib/cib.h"
#include "base/conf/secret.h"

#define LINE_MAX_BYTES 2048

static void add_line(struct config_lines *l, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));
static void add_line(struct config_lines *l, const char *fmt, ...)
{
	char text[LINE_MAX_BYTES];
	va_list ap;
	va_start(ap, fmt);
	vsnprintf(text, sizeof text, fmt, ap);
	va_end(ap);
	if (l->count == l->room) {
		unsigned room = l->room ? l->room * 2 : 64;
		struct config_line *more = reallocarray(l->line, room, sizeof *more);
		if (!more) {
			l->failed = true;
			return;
		}
		l->line = more;
		l->room = room;
	}
	l->line[l->count] = (struct config_line){.text = strdup(text)};
	if (l->line[l->count].text)
		l->count++;
	else
		l->failed = true;
}

static int by_text(const void *a, const void *b)
{
	return strcmp(((const struct config_line *)a)->text, ((const struct config_line *)b)->text);
}

static struct config_lines sorted(struct config_lines l)
{
	if (l.count > 0)
		qsort(l.line, l.count, sizeof *l.line, by_text);
	return l;
}

void config_lines_free(struct config_lines *l)
{
	for (unsigned i = 0; i < l->count; i++)
		free(l->line[i].text);
	free(l->line);
	*l = (struct config_lines){};
}

bool config_lines_same(const struct config_lines *a, const struct config_lines *b)
{
	if (a->count != b->count || a->failed || b->failed)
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

static void format_expressions(char *out, size_t cap, const xmlNode *rule)
{
	size_t at = 0;
	out[0] = '\0';
	for (const xmlNode *n = rule->children; n && at < cap; n = n->next)
		if (vt_xml_is(n, "expression"))
			at += (size_t)snprintf(out + at, cap - at, "%s%s %s %s%s%s",
					       at ? " and " : "", vt_xml_attr(n, "attribute"),
					       vt_xml_attr(n, "operation"), vt_xml_attr(n, "type"),
					       vt_xml_attr(n, "type")[0] ? " " : "",
					       vt_xml_attr(n, "value"));
		else if (n->type == XML_ELEMENT_NODE)
			at += (size_t)snprintf(out + at, cap - at, "%s%s %s", at ? " and " : "",
					       n->name, vt_xml_attr(n, "id"));
	if (strcmp(or (vt_xml_attr(rule, "boolean-op"), "and"), "and") != 0 && at < cap)
		snprintf(out + at, cap - at, " (by %s)", vt_xml_attr(rule, "boolean-op"));
}

/* Writes " where ... (set ID)" to out if the set has a rule, else "". */
static void rule_of(char *out, size_t cap, const xmlNode *set)
{
	char text[1024];
	const xmlNode *rule = vt_xml_child(set, "rule");
	out[0] = '\0';
	if (!rule)
		return;
	format_expressions(text, sizeof text, rule);
	snprintf(out, cap, " where %s (set %s)", text, vt_xml_attr(set, "id"));
}

static void describe_pair(struct config_lines *l, const xmlNode *owner, const char *word,
			  const xmlNode *pair, const char *rule)
{
	char head[LINE_MAX_BYTES];
	const char *name = vt_xml_attr(pair, "name");
	unsigned at = l->count;
	int len = snprintf(head, sizeof head, "%s %s: %s %s=", owner->name,
			   vt_xml_attr(owner, "id"), word, name);
	add_line(l, "%s%s%s", head, vt_xml_attr(pair, "value"), rule);
	if (l->count > at && vt_xml_is(pair->parent, "instance_attributes") && vt_is_secret(name))
		l->line[at].secret_at = len;
}

static void describe_pairs(struct config_lines *l, const xmlNode *n, const char *kind,
			   const char *word)
{
	for (const xmlNode *in = n->children; in; in = in->next) {
		char rule[1280] = "";
		if (!vt_xml_is(in, kind))
			continue;
		rule_of(rule, sizeof rule, in);
		for (const xmlNode *p = in->children; p; p = p->next)
			if (vt_xml_is(p, "nvpair"))
				describe_pair(l, n, word, p, rule);
	}
}

static void describe_operation(struct config_lines *l, const char *rsc, const xmlNode *op)
{
	char more[512] = "";
	size_t at = 0;
	for (const xmlAttr *a = op->properties; a; a = a->next) {
		const char *name = (const char *)a->name;
		if (strcmp(name, "id") == 0 || strcmp(name, "name") == 0 ||
		    strcmp(name, "interval") == 0 || strcmp(name, "timeout") == 0 ||
		    strcmp(name, "role") == 0)
			continue;
		at += (size_t)snprintf(more + at, sizeof more - at, " %s=%s", name,
				       vt_xml_attr(op, name));
		if (at >= sizeof more)
			break;
	}
	const char *timeout = vt_xml_attr(op, "timeout"), *role = vt_xml_attr(op, "role");
	unsigned long interval_ms = ms_of(vt_xml_attr(op, "interval")), timeout_ms = ms_of(timeout);
	char every[48] = "", limit[32] = "by default";
	if (interval_ms)
		snprintf(every, sizeof every, " every %lu ms", interval_ms);
	if (timeout[0])
		snprintf(limit, sizeof limit, "%lu ms", timeout_ms);
	/* Nested sets are described by their ids only. */
	for (const xmlNode *in = op->children; in && at < sizeof more; in = in->next)
		if (in->type == XML_ELEMENT_NODE)
			at += (size_t)snprintf(more + at, sizeof more - at, " with %s %s", in->name,
					       vt_xml_attr(in, "id"));
	add_line(l, "primitive %s: op %s%s%s%s, timeout %s%s", rsc, vt_xml_attr(op, "name"), every,
		 role[0] ? " as " : "", role[0] ? role_of(role) : "", limit, more);
}

static void describe_operations(struct config_lines *l, const xmlNode *prim)
{
	const xmlNode *ops = vt_xml_child(prim, "operations");
	for (const xmlNode *op = ops ? ops->children : NULL; op; op = op->next)
		if (vt_xml_is(op, "op"))
			describe_operation(l, vt_xml_attr(prim, "id"), op);
}

static void describe_resource(struct config_lines *l, const xmlNode *n)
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

static void describe_location(struct config_lines *l, const xmlNode *n, const char *rest)
{
	char text[1024];
	bool rules = false;
	for (const xmlNode *rule = n->children; rule; rule = rule->next) {
		if (!vt_xml_is(rule, "rule"))
			continue;
		rules = true;
		format_expressions(text, sizeof text, rule);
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

/* Formats the members of a resource set as " (a b)", or "" if it has none. Returns out. */
static const char *members_of(char *out, size_t cap, const xmlNode *set)
{
	size_t at = 0;
	out[0] = '\0';
	for (const xmlNode *n = set->children; n && at < cap; n = n->next)
		if (vt_xml_is(n, "resource_ref"))
			at += (size_t)snprintf(out + at, cap - at, "%s%s", at ? " " : " (",
					       vt_xml_attr(n, "id"));
	if (at > 0 && at < cap)
		snprintf(out + at, cap - at, ")");
	return out;
}

/* Describes the constraint's remaining attributes and children, because they change its meaning. */
static void rest_of(char *out, size_t cap, const xmlNode *n)
{
	static const char *const described[] = {"id",	       "rsc",		"rsc-role",
						"with-rsc",    "with-rsc-role", "score",
						"first",       "then",		"first-action",
						"then-action", "kind",		"symmetrical",
						"node",	       "role"};
	size_t at = 0;
	out[0] = '\0';
	for (const xmlAttr *a = n->properties; a && at < cap; a = a->next) {
		bool known = false;
		for (size_t i = 0; i < sizeof described / sizeof described[0]; i++)
			known |= strcmp((const char *)a->name, described[i]) == 0;
		if (!known)
			at += (size_t)snprintf(out + at, cap - at, " %s=%s", a->name,
					       vt_xml_attr(n, (const char *)a->name));
	}
	for (const xmlNode *c = n->children; c && at < cap; c = c->next) {
		char members[LINE_MAX_BYTES / 2];
		if (c->type == XML_ELEMENT_NODE && !vt_xml_is(c, "rule"))
			at += (size_t)snprintf(out + at, cap - at, " with %s %s%s", c->name,
					       vt_xml_attr(c, "id"),
					       members_of(members, sizeof members, c));
	}
}

static void describe_constraint(struct config_lines *l, const xmlNode *n)
{
	char rest[LINE_MAX_BYTES / 2];
	rest_of(rest, sizeof rest, n);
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

static void describe_property(struct config_lines *l, const xmlNode *n)
{
	char rule[1280];
	rule_of(rule, sizeof rule, n->parent);
	add_line(l, "property %s=%s%s", vt_xml_attr(n, "name"), vt_xml_attr(n, "value"), rule);
}

static void describe_tag(struct config_lines *l, const xmlNode *tag)
{
	for (const xmlNode *n = tag->children; n; n = n->next)
		if (vt_xml_is(n, "obj_ref"))
			add_line(l, "tag %s: of %s", vt_xml_attr(tag, "id"), vt_xml_attr(n, "id"));
}

static void describe_element(struct config_lines *l, const xmlNode *n)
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
	struct config_lines l = {};
	describe_element(&l, n);
	return sorted(l);
}

struct config_lines config_normal_operations(const xmlNode *prim)
{
	struct config_lines l = {};
	describe_operations(&l, prim);
	return sorted(l);
}

struct config_lines config_normal(const xmlDoc *doc)
{
	static const char *const sections[] = {"resources", "constraints", "fencing-topology",
					       "tags"};
	struct config_lines l = {};
	for (size_t i = 0; i < sizeof sections / sizeof sections[0]; i++) {
		const xmlNode *in = config_section(doc, sections[i]);
		for (const xmlNode *n = in ? in->children : NULL; n; n = n->next)
			describe_element(&l, n);
	}
	const xmlNode *config = config_section(doc, "crm_config");
	for (const xmlNode *in = config ? config->children : NULL; in; in = in->next)
		for (const xmlNode *n = vt_xml_is(in, "cluster_property_set") ? in->children : NULL;
		     n; n = n->next)
			if (vt_xml_is(n, "nvpair"))
				describe_element(&l, n);
	return sorted(l);
}
