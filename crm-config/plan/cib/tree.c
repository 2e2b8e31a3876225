// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/plan/cib/tree.h"

#include <errno.h>
#include <string.h>

static void silent(void *, [[maybe_unused]] const char *fmt, ...)
{
}

xmlDoc *config_tree_parse(const char *text, const char *source, struct vt_fail *fail)
{
	static const int options = XML_PARSE_NONET | XML_PARSE_NOBLANKS | XML_PARSE_NOERROR |
				   XML_PARSE_NOWARNING | XML_PARSE_NOCDATA;
	size_t len = strnlen(text, CONFIG_CIB_BYTES_MAX + 1);
	const char *wrong = NULL;
	char why[300] = "";
	xmlDoc *doc = NULL;
	if (len > CONFIG_CIB_BYTES_MAX) {
		vt_fail(fail, -EINVAL, "%s: longer than %u bytes: not a CIB", source,
			CONFIG_CIB_BYTES_MAX);
		return NULL;
	}
	if (strstr(text, "<!DOCTYPE") || strstr(text, "<!ENTITY")) {
		wrong = "has a DOCTYPE, which a CIB never has; it is refused";
	} else {
		xmlSetGenericErrorFunc(NULL, silent);
		doc = xmlReadMemory(text, (int)len, source, NULL, options);
		if (!doc) {
			vt_xml_why(text, why, sizeof why);
			wrong = "not well-formed XML; give what `cibadmin -Q` prints";
		} else if (doc->intSubset || !vt_xml_is(xmlDocGetRootElement(doc), "cib") ||
			   !vt_xml_child(xmlDocGetRootElement(doc), "configuration"))
			wrong = "not a CIB (no <cib> with <configuration>); give what `cibadmin "
				"-Q` prints";
	}
	if (!wrong)
		return doc;
	xmlFreeDoc(doc);
	vt_fail(fail, -EINVAL, "%s: %s%s%s", source, why, why[0] ? ": " : "", wrong);
	return NULL;
}

xmlNode *config_child_of_id(const xmlNode *n, const char *name, const char *id)
{
	for (xmlNode *c = n ? n->children : NULL; c; c = c->next)
		if (vt_xml_is(c, name) && (!id || strcmp(vt_xml_attr(c, "id"), id) == 0))
			return c;
	return NULL;
}

xmlNode *config_configuration(const xmlDoc *doc)
{
	xmlNode *root = xmlDocGetRootElement((xmlDoc *)doc);
	return root && vt_xml_is(root, "configuration") ? root
							: vt_xml_child(root, "configuration");
}

xmlNode *config_section(const xmlDoc *doc, const char *name)
{
	return vt_xml_child(config_configuration(doc), name);
}

xmlNode *config_find_id(const xmlNode *in, const char *id)
{
	for (xmlNode *c = in ? in->children : NULL; c; c = c->next) {
		if (c->type != XML_ELEMENT_NODE)
			continue;
		if (strcmp(vt_xml_attr(c, "id"), id) == 0)
			return c;
		xmlNode *found = config_find_id(c, id);
		if (found)
			return found;
	}
	return NULL;
}

bool config_is_resource(const xmlNode *n)
{
	return vt_xml_is(n, "primitive") || vt_xml_is(n, "group") || vt_xml_is(n, "clone") ||
	       vt_xml_is(n, "master") || vt_xml_is(n, "bundle");
}

xmlNode *config_resource_of_id(const xmlNode *in, const char *id)
{
	for (xmlNode *c = in ? in->children : NULL; c; c = c->next) {
		if (!config_is_resource(c))
			continue;
		if (strcmp(vt_xml_attr(c, "id"), id) == 0)
			return c;
		xmlNode *found = config_resource_of_id(c, id);
		if (found)
			return found;
	}
	return NULL;
}

xmlNode *config_section_of(const xmlNode *n)
{
	bool member = vt_xml_is(n, "primitive") && vt_xml_is(n->parent, "group");
	return member ? n->parent->parent : n->parent;
}
