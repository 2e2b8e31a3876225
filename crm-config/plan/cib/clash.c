// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Finds conflicts between the ids of wanted elements and those in a CIB. An id is unique in a CIB,
 * across all kinds of elements.
 */
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "crm-config/plan/cib/merge_int.h"

/* Two elements with the same id are versions of one element if these attributes are equal. */
static const char *const subject[] = {"class", "rsc", "with-rsc", "first", "then", "target"};

static bool is_version_of(const xmlNode *n, const xmlNode *wanted)
{
	if (!xmlStrEqual(n->name, wanted->name) || !n->parent ||
	    !xmlStrEqual(config_section_of(n)->name, wanted->parent->name))
		return false;
	for (size_t i = 0; i < sizeof subject / sizeof subject[0]; i++)
		if (strcmp(vt_xml_attr(n, subject[i]), vt_xml_attr(wanted, subject[i])) != 0)
			return false;
	const xmlNode *prim = vt_xml_is(wanted, "clone") ? vt_xml_child(wanted, "primitive") : NULL;
	return !prim || config_child_of_id(n, "primitive", vt_xml_attr(prim, "id"));
}

xmlNode *config_counterpart(const xmlNode *section, const xmlNode *wanted)
{
	const char *id = vt_xml_attr(wanted, "id");
	xmlNode *n = vt_xml_is(wanted, "primitive")
			 ? config_resource_of_id(section, id)
			 : config_child_of_id(section, (const char *)wanted->name, id);
	return n && is_version_of(n, wanted) ? n : NULL;
}

/* Describes n for messages, as in "rsc_order of web and vm1". Returns out. */
static const char *describe(const xmlNode *n, char *out, size_t cap)
{
	size_t at = (size_t)snprintf(out, cap, "%s", (const char *)n->name);
	const char *word = " of ";
	for (size_t i = 1; i < sizeof subject / sizeof subject[0] && at < cap; i++)
		if (vt_xml_attr(n, subject[i])[0]) {
			at += (size_t)snprintf(out + at, cap - at, "%s%s", word,
					       vt_xml_attr(n, subject[i]));
			word = " and ";
		}
	const char *parent = n->parent ? vt_xml_attr(n->parent, "id") : "";
	if (parent[0] && at < cap)
		snprintf(out + at, cap - at, " in %s", parent);
	return out;
}

static int check_id(const xmlDoc *current, const xmlNode *wanted, struct vt_fail *fail)
{
	char has[384], want[384];
	const char *id = vt_xml_attr(wanted, "id");
	const xmlNode *n = config_find_id(config_configuration(current), id);
	if (!n || is_version_of(n, wanted))
		return 0;
	return vt_fail(fail, -EEXIST,
		       "the id %s is needed for a %s, but belongs to a %s that vmtwin-config did "
		       "not make; give that one another id, or delete it (cibadmin --query --xpath "
		       "\"//*[@id='%s']\" shows it)",
		       id, describe(wanted, want, sizeof want), describe(n, has, sizeof has), id);
}

/* An element that already exists, under whatever id, needs no new id. */
static bool is_there(const xmlNode *in, const xmlNode *wanted)
{
	return in && config_find_same(in, wanted);
}

int config_check_id_conflicts(const xmlDoc *current, const xmlDoc *wanted, struct vt_fail *fail)
{
	static const char *const sections[] = {"resources", "constraints", "fencing-topology"};
	int rc = 0;
	for (size_t i = 0; i < sizeof sections / sizeof sections[0]; i++) {
		const xmlNode *want = config_section(wanted, sections[i]),
			      *in = config_section(current, sections[i]);
		for (const xmlNode *n = want ? want->children : NULL; n && rc == 0; n = n->next) {
			if (n->type != XML_ELEMENT_NODE || is_there(in, n))
				continue;
			rc = check_id(current, n, fail);
			const xmlNode *prim =
			    vt_xml_is(n, "clone") ? vt_xml_child(n, "primitive") : NULL;
			if (prim && rc == 0 &&
			    !config_find_id(config_configuration(current), vt_xml_attr(n, "id")))
				rc = check_id(current, prim, fail);
		}
	}
	return rc;
}
