// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/definition/definition_cpu.h"

#include <stdlib.h>
#include <string.h>

#include "vm/files/auto.h"

const char *def_cpu_mode(const xmlNode *cpu)
{
	return vt_xml_attr(cpu, "mode");
}

static bool is_off(const xmlNode *feature)
{
	const char *policy = vt_xml_attr(feature, "policy");
	return strcmp(policy, "disable") == 0 || strcmp(policy, "forbid") == 0;
}

bool def_cpu_leaves_on(const char *name, const void *cpu)
{
	for (const xmlNode *n = ((const xmlNode *)cpu)->children; n; n = n->next)
		if (vt_xml_is(n, "feature") && strcmp(vt_xml_attr(n, "name"), name) == 0)
			return !is_off(n);
	return true;
}

bool def_cpu_requires(const xmlNode *cpu, const char *name)
{
	const xmlNode *feature = vt_xml_find(cpu, "feature", "name", name);
	return feature && !is_off(feature);
}

bool def_cpu_shares_sockets(const xmlNode *cpu)
{
	static const char *const levels[] = {"dies", "clusters", "cores", "threads"};
	const xmlNode *topology = vt_xml_child(cpu, "topology");
	for (size_t i = 0; i < sizeof levels / sizeof levels[0]; i++)
		if (strtol(vt_xml_attr(topology, levels[i]), NULL, 10) > 1)
			return true;
	return false;
}

char *def_cpu_features(const char *cpu_xml)
{
	g_autoptr(xmlDoc) doc = vt_xml_read(cpu_xml);
	if (!doc)
		return NULL;
	GString *list = g_string_new("");
	for (const xmlNode *n = xmlDocGetRootElement(doc)->children; n; n = n->next)
		if (vt_xml_is(n, "feature") && !is_off(n))
			g_string_append_printf(list, "%s%s", list->len ? " " : "",
					       vt_xml_attr(n, "name"));
	return g_string_free(list, false);
}

char *def_cpu_model(const xmlNode *cpu)
{
	if (!vt_xml_child(cpu, "model"))
		return NULL;
	g_autoptr(xmlBuffer) xml = xmlBufferCreate();
	if (!xml)
		return NULL;
	xmlBufferCCat(xml, "<cpu>");
	for (xmlNode *n = cpu->children; n; n = n->next)
		if (vt_xml_is(n, "model") || vt_xml_is(n, "feature"))
			xmlNodeDump(xml, n->doc, n, 0, 0);
	xmlBufferCCat(xml, "</cpu>");
	return g_strdup((const char *)xmlBufferContent(xml));
}
