// SPDX-License-Identifier: GPL-2.0-or-later
/* Removes resources from a CIB, together with all references to them. */
#include <string.h>

#include "crm-config/plan/cib/merge.h"
#include "crm-config/plan/cib/merge_int.h"

static bool names(const xmlNode *n, const char *id)
{
	static const char *const attributes[] = {"rsc", "with-rsc", "first", "then", "reference"};
	for (size_t i = 0; i < sizeof attributes / sizeof attributes[0]; i++)
		if (strcmp(vt_xml_attr(n, attributes[i]), id) == 0)
			return true;
	return (vt_xml_is(n, "resource_ref") || vt_xml_is(n, "obj_ref")) &&
	       strcmp(vt_xml_attr(n, "id"), id) == 0;
}

/* Returns the first descendant of `in` that refers to the id, or NULL. */
static xmlNode *find_reference(const xmlNode *in, const char *id)
{
	for (xmlNode *n = in ? in->children : NULL; n; n = n->next) {
		if (n->type != XML_ELEMENT_NODE)
			continue;
		if (names(n, id))
			return n;
		xmlNode *found = find_reference(n, id);
		if (found)
			return found;
	}
	return NULL;
}

/* Counts the resources in the constraint's sets. A tag may stand for several, so it counts as 2. */
static unsigned count_in_sets(const xmlNode *constraint)
{
	const xmlNode *tags = config_section(constraint->doc, "tags");
	unsigned count = 0;
	for (const xmlNode *set = constraint->children; set; set = set->next)
		for (const xmlNode *n = set->children; n; n = n->next)
			if (vt_xml_is(n, "resource_ref"))
				count +=
				    config_child_of_id(tags, "tag", vt_xml_attr(n, "id")) ? 2 : 1;
	return count;
}

/* Returns the outermost element that would be empty or meaningless without n, or else n itself. */
static xmlNode *with_what_it_fills(xmlNode *n)
{
	xmlNode *in = n->parent;
	if (vt_xml_is(n, "resource_ref") && vt_xml_is(in, "resource_set") &&
	    (vt_xml_is(in->parent, "rsc_order") || vt_xml_is(in->parent, "rsc_colocation")) &&
	    count_in_sets(in->parent) <= 2)
		return in->parent;
	for (const xmlNode *other = in->children; other; other = other->next)
		if (other != n && xmlStrEqual(other->name, n->name))
			return n;
	bool needs_one = vt_xml_is(in, "group") || vt_xml_is(in, "tag") ||
			 vt_xml_is(in, "resource_set") || vt_xml_is(n, "resource_set");
	if (needs_one)
		return with_what_it_fills(in);
	return n;
}

static void forget(xmlDoc *doc, const xmlNode *gone);

static void take(xmlNode *n)
{
	xmlDoc *doc = n->doc;
	n = with_what_it_fills(n);
	xmlUnlinkNode(n);
	forget(doc, n);
	xmlFreeNode(n);
}

/* Removes everything that refers to `gone`, or to a resource in it. */
static void forget(xmlDoc *doc, const xmlNode *gone)
{
	static const char *const sections[] = {"constraints", "tags", "acls"};
	const char *id = vt_xml_attr(gone, "id");
	if (!id[0] || (!config_is_resource(gone) && !vt_xml_is(gone, "tag")))
		return;
	for (size_t i = 0; i < sizeof sections / sizeof sections[0]; i++)
		for (xmlNode *n;
		     (n = find_reference(config_section(doc, sections[i]), id)) != NULL;)
			take(n);
	for (const xmlNode *n = gone->children; n; n = n->next)
		if (config_is_resource(n))
			forget(doc, n);
}

bool config_remove_resources(xmlDoc *current, const char *const *owned)
{
	bool found = false;
	for (; *owned; owned++) {
		xmlNode *n = config_resource_of_id(config_section(current, "resources"), *owned);
		found |= n != NULL;
		if (n)
			take(n);
	}
	return found;
}

static bool is_foreign(const xmlNode *n, const char *const *owned)
{
	const char *const follower[] = {vt_xml_attr(n, "then"), NULL};
	if (n->type != XML_ELEMENT_NODE || config_constraint_is_ours(n, owned) ||
	    config_constraint_is_ours(n, follower))
		return false;
	for (const char *const *id = owned; *id; id++)
		if (names(n, *id) || find_reference(n, *id))
			return true;
	return false;
}

const char *config_foreign_reference(const xmlDoc *current, const char *const *owned)
{
	static const char *const sections[] = {"constraints", "tags"};
	for (const char *const *id = owned; *id; id++) {
		const xmlNode *n = config_resource_of_id(config_section(current, "resources"), *id);
		if (n && vt_xml_is(n->parent, "group"))
			return vt_xml_attr(n->parent, "id");
	}
	for (size_t i = 0; i < sizeof sections / sizeof sections[0]; i++) {
		const xmlNode *section = config_section(current, sections[i]);
		for (const xmlNode *n = section ? section->children : NULL; n; n = n->next)
			if (is_foreign(n, owned))
				return vt_xml_attr(n, "id");
	}
	return NULL;
}
