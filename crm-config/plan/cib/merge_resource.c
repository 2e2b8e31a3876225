// SPDX-License-Identifier: GPL-2.0-or-later
/* Merges one wanted resource into a CIB: its attribute sets and its operations. */
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "crm-config/plan/cib/cib.h"
#include "crm-config/plan/cib/merge_int.h"
#include "crm-config/plan/cib/normal.h"
#include "crm-config/plan/cib/nvset.h"

#define ID_MAX 512

static bool same_lines(struct config_lines a, struct config_lines b)
{
	bool equal = config_lines_same(&a, &b);
	config_lines_free(&a);
	config_lines_free(&b);
	return equal;
}

bool config_merge_same(const xmlNode *a, const xmlNode *b)
{
	return same_lines(config_normal_of(a), config_normal_of(b));
}

xmlNode *config_find_same(const xmlNode *section, const xmlNode *wanted)
{
	for (xmlNode *n = section->children; n; n = n->next)
		if (n->type == XML_ELEMENT_NODE && xmlStrEqual(n->name, wanted->name) &&
		    config_merge_same(n, wanted))
			return n;
	return NULL;
}

bool config_is_among(const char *const *ids, const char *id)
{
	for (; *ids; ids++)
		if (strcmp(*ids, id) == 0)
			return true;
	return false;
}

void config_merge_drop(xmlNode *n)
{
	xmlUnlinkNode(n);
	xmlFreeNode(n);
}

/* ---- ids that are only names ----------------------------------------------------------------- */

/* Gives n, which is not in the tree yet, and its descendants ids that are not in use. */
static void make_ids_unique(const xmlNode *configuration, xmlNode *n)
{
	char id[ID_MAX];
	const char *own = vt_xml_attr(n, "id");
	snprintf(id, sizeof id, "%s", own);
	for (unsigned i = 1; own[0] && config_find_id(configuration, id); i++)
		snprintf(id, sizeof id, "%s-%u", own, i);
	if (strcmp(id, own) != 0)
		xmlSetProp(n, (const xmlChar *)"id", (const xmlChar *)id);
	for (xmlNode *c = n->children; c; c = c->next)
		if (c->type == XML_ELEMENT_NODE)
			make_ids_unique(configuration, c);
}

bool config_merge_append(xmlNode *to, const xmlNode *n)
{
	xmlNode *copy = xmlDocCopyNode((xmlNode *)n, to->doc, 1);
	if (!copy)
		return false;
	make_ids_unique(config_configuration(to->doc), copy);
	return xmlAddChild(to, copy);
}

/* ---- sets of values -------------------------------------------------------------------------- */

/* An operator sets these meta attributes temporarily, so a merge leaves them alone. */
static bool is_operators(const xmlNode *pair)
{
	static const char *const kept[] = {"target-role", "is-managed", "maintenance"};
	for (size_t i = 0; i < sizeof kept / sizeof kept[0]; i++)
		if (strcmp(vt_xml_attr(pair, "name"), kept[i]) == 0)
			return true;
	return false;
}

/* Returns the first plain set of that kind among n and its following siblings, or NULL. */
static xmlNode *plain_from(xmlNode *n, const char *kind)
{
	while (n && !config_set_is_plain(n, kind))
		n = n->next;
	return n;
}

/*
 * Inserts a new child where the schema wants it. The order is instance attributes, meta attributes,
 * operations; a clone has its resource first.
 */
static xmlNode *put_in_order(xmlNode *rsc, const char *kind, xmlNode *in)
{
	static const char *const order[] = {"instance_attributes", "meta_attributes", "operations"};
	xmlNode *before = NULL;
	for (size_t i = sizeof order / sizeof order[0]; i > 0 && strcmp(order[i - 1], kind) != 0;
	     i--)
		before = vt_xml_child(rsc, order[i - 1]) ? vt_xml_child(rsc, order[i - 1]) : before;
	if (before && vt_xml_is(rsc, "primitive"))
		return xmlAddPrevSibling(before, in);
	return xmlAddChild(rsc, in);
}

/* Adds to rsc an empty copy of the wanted set. Returns it, or NULL if memory runs out. */
static xmlNode *make_in(xmlNode *rsc, const char *kind, const xmlNode *wanted)
{
	xmlNode *in = xmlDocCopyNode((xmlNode *)wanted, rsc->doc, 2); /* its attributes only */
	if (!in)
		return NULL;
	make_ids_unique(config_configuration(rsc->doc), in);
	return put_in_order(rsc, kind, in);
}

/*
 * Removes unwanted pairs, and gives the others their wanted values, so that it does not matter
 * which of several sets counts.
 */
static void clean_set(xmlNode *set, const xmlNode *want)
{
	for (xmlNode *n = set->children, *next; n; n = next) {
		next = n->next;
		const xmlNode *wanted =
		    vt_xml_is(n, "nvpair") ? config_nvpair(want, vt_xml_attr(n, "name")) : NULL;
		if (wanted && !vt_xml_attr(n, "id-ref")[0])
			xmlSetProp(n, (const xmlChar *)"value",
				   (const xmlChar *)vt_xml_attr(wanted, "value"));
		else if (vt_xml_is(n, "nvpair") && !is_operators(n))
			config_merge_drop(n);
	}
}

static bool is_given(xmlNode *rsc, const char *kind, const char *name)
{
	for (xmlNode *set = plain_from(rsc->children, kind); set; set = plain_from(set->next, kind))
		if (config_nvpair(set, name))
			return true;
	return false;
}

static bool merge_pairs(xmlNode *rsc, const xmlNode *wanted, const char *kind)
{
	const xmlNode *want = vt_xml_child(wanted, kind);
	for (xmlNode *set = plain_from(rsc->children, kind); set; set = plain_from(set->next, kind))
		clean_set(set, want);
	for (const xmlNode *n = want ? want->children : NULL; n; n = n->next) {
		if (!vt_xml_is(n, "nvpair") || is_given(rsc, kind, vt_xml_attr(n, "name")))
			continue;
		xmlNode *in = plain_from(rsc->children, kind);
		if (!in)
			in = make_in(rsc, kind, want);
		if (!in || !config_merge_append(in, n))
			return false;
	}
	return true;
}

/* ---- operations ------------------------------------------------------------------------------ */

static uint32_t interval_ms(const xmlNode *op)
{
	uint32_t ms = 0;
	if (vt_time_parse(vt_xml_attr(op, "interval"), &ms))
		return ms;
	return 0;
}

/* Returns the operation in ops with the same name and interval as op, or NULL. */
static xmlNode *find_op(const xmlNode *ops, const xmlNode *op)
{
	for (xmlNode *n = ops ? ops->children : NULL; n; n = n->next)
		if (vt_xml_is(n, "op") &&
		    strcmp(vt_xml_attr(n, "name"), vt_xml_attr(op, "name")) == 0 &&
		    interval_ms(n) == interval_ms(op))
			return n;
	return NULL;
}

/*
 * Makes op equal to wanted. It keeps only its id, its sets that have a rule, and `enabled`, which
 * an operator may have switched off (pcs resource unmanage --monitor).
 */
static void merge_op(xmlNode *op, const xmlNode *wanted)
{
	for (xmlAttr *a = op->properties, *next; a; a = next) {
		next = a->next;
		if (strcmp((const char *)a->name, "id") != 0 &&
		    strcmp((const char *)a->name, "enabled") != 0)
			xmlRemoveProp(a);
	}
	for (const xmlAttr *a = wanted->properties; a; a = a->next)
		if (strcmp((const char *)a->name, "id") != 0)
			xmlSetProp(op, a->name,
				   (const xmlChar *)vt_xml_attr(wanted, (const char *)a->name));
	for (xmlNode *n = op->children, *next; n; n = next) {
		next = n->next;
		if (n->type == XML_ELEMENT_NODE && !vt_xml_child(n, "rule"))
			config_merge_drop(n);
	}
}

/* Operations that differ only in their ids or in spelling are left unchanged. */
static bool merge_operations(xmlNode *rsc, const xmlNode *wanted)
{
	if (same_lines(config_normal_operations(rsc), config_normal_operations(wanted)))
		return true;
	const xmlNode *want = vt_xml_child(wanted, "operations");
	xmlNode *in = vt_xml_child(rsc, "operations");
	if (!in && want)
		in = make_in(rsc, "operations", want);
	for (xmlNode *n = in ? in->children : NULL, *next; n; n = next) {
		next = n->next;
		if (!vt_xml_is(n, "op"))
			continue;
		const xmlNode *meant = find_op(want, n);
		if (meant && find_op(in, meant) == n)
			merge_op(n, meant);
		else
			config_merge_drop(n);
	}
	for (const xmlNode *n = want ? want->children : NULL; n; n = n->next)
		if (vt_xml_is(n, "op") && !find_op(in, n) && (!in || !config_merge_append(in, n)))
			return false;
	return true;
}

/* ---- resources ------------------------------------------------------------------------------- */

static bool merge_primitive(xmlNode *rsc, const xmlNode *wanted)
{
	static const char *const kind[] = {"class", "provider", "type"};
	for (size_t i = 0; i < sizeof kind / sizeof kind[0]; i++)
		if (vt_xml_attr(wanted, kind[i])[0])
			xmlSetProp(rsc, (const xmlChar *)kind[i],
				   (const xmlChar *)vt_xml_attr(wanted, kind[i]));
	return merge_pairs(rsc, wanted, "instance_attributes") &&
	       merge_pairs(rsc, wanted, "meta_attributes") && merge_operations(rsc, wanted);
}

static bool merge_into(xmlNode *has, const xmlNode *wanted)
{
	if (config_merge_same(has, wanted))
		return true;
	if (vt_xml_is(wanted, "primitive"))
		return merge_primitive(has, wanted);
	const xmlNode *prim = vt_xml_child(wanted, "primitive");
	return merge_primitive(vt_xml_child(has, "primitive"), prim) &&
	       merge_pairs(has, wanted, "meta_attributes");
}

int config_merge_resource(xmlNode *resources, const xmlNode *wanted, struct vt_fail *fail)
{
	xmlNode *has = config_counterpart(resources, wanted);
	bool merged;
	if (has)
		merged = merge_into(has, wanted);
	else
		merged = config_merge_append(resources, wanted);
	if (!merged)
		return vt_fail(fail, -ENOMEM, "out of memory");
	return 0;
}
