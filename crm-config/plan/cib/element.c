// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/plan/cib/element.h"

#include <stdarg.h>
#include <stdio.h>

#include "base/text/xml.h"

xmlNode *element_add(xmlNode *parent, const char *name)
{
	return xmlNewChild(parent, NULL, (const xmlChar *)name, NULL);
}

void element_set(xmlNode *n, const char *name, const char *fmt, ...)
{
	char text[ELEMENT_ID_MAX + CONFIG_VALUE_MAX];
	va_list ap;
	va_start(ap, fmt);
	vsnprintf(text, sizeof text, fmt, ap);
	va_end(ap);
	xmlNewProp(n, (const xmlChar *)name, (const xmlChar *)text);
}

void element_pair(xmlNode *rsc, const char *kind, const char *name, const char *fmt, ...)
{
	char text[CONFIG_VALUE_MAX];
	va_list ap;
	va_start(ap, fmt);
	vsnprintf(text, sizeof text, fmt, ap);
	va_end(ap);
	xmlNode *in = vt_xml_child(rsc, kind);
	if (!in) {
		in = element_add(rsc, kind);
		element_set(in, "id", "%s-%s", vt_xml_attr(rsc, "id"), kind);
	}
	xmlNode *n = element_add(in, "nvpair");
	element_set(n, "id", "%s-%s", vt_xml_attr(in, "id"), name);
	element_set(n, "name", "%s", name);
	element_set(n, "value", "%s", text);
}

void element_property(xmlNode *config, const char *name, const char *value)
{
	xmlNode *in = vt_xml_child(config, "cluster_property_set");
	if (!in) {
		in = element_add(config, "cluster_property_set");
		element_set(in, "id", "cib-bootstrap-options");
	}
	xmlNode *n = element_add(in, "nvpair");
	element_set(n, "id", "cib-bootstrap-options-%s", name);
	element_set(n, "name", "%s", name);
	element_set(n, "value", "%s", value);
}

xmlNode *element_primitive(xmlNode *parent, const char *id, const char *class, const char *provider,
			   const char *type)
{
	xmlNode *n = element_add(parent, "primitive");
	element_set(n, "id", "%s", id);
	element_set(n, "class", "%s", class);
	if (provider)
		element_set(n, "provider", "%s", provider);
	element_set(n, "type", "%s", type);
	return n;
}

void element_operation(xmlNode *rsc, const char *name, const char *interval, const char *timeout,
		       const char *role)
{
	xmlNode *in = vt_xml_child(rsc, "operations");
	if (!in)
		in = element_add(rsc, "operations");
	xmlNode *n = element_add(in, "op");
	element_set(n, "id", "%s-%s-interval-%s", vt_xml_attr(rsc, "id"), name, interval);
	element_set(n, "name", "%s", name);
	element_set(n, "interval", "%s", interval);
	if (timeout)
		element_set(n, "timeout", "%s", timeout);
	if (role)
		element_set(n, "role", "%s", role);
}

void element_expression(xmlNode *in, unsigned number, const char *attribute,
			const char *operation_name, const char *type, const char *value)
{
	xmlNode *n = element_add(in, "expression");
	if (number)
		element_set(n, "id", "%s-expr-%u", vt_xml_attr(in, "id"), number);
	else
		element_set(n, "id", "%s-expr", vt_xml_attr(in, "id"));
	element_set(n, "attribute", "%s", attribute);
	element_set(n, "operation", "%s", operation_name);
	if (type)
		element_set(n, "type", "%s", type);
	element_set(n, "value", "%s", value);
}

void element_only_on(xmlNode *constraints, const struct config_site *site, const char *rsc)
{
	xmlNode *n = element_add(constraints, "rsc_location"), *r = element_add(n, "rule");
	element_set(n, "id", "location-%s-hosts", rsc);
	element_set(n, "rsc", "%s", rsc);
	element_set(n, "resource-discovery", "never");
	element_set(r, "id", "location-%s-hosts-rule", rsc);
	element_set(r, "score", "-INFINITY");
	element_set(r, "boolean-op", "and");
	for (unsigned host = 0; host < CONFIG_HOSTS; host++)
		element_expression(r, host, "#uname", "ne", NULL, site->host[host]);
}

void element_level(xmlNode *topology, const char *host, unsigned index, const char *device)
{
	xmlNode *n = element_add(topology, "fencing-level");
	element_set(n, "id", "fl-%s-%u", host, index);
	element_set(n, "target", "%s", host);
	element_set(n, "index", "%u", index);
	element_set(n, "devices", "%s", device);
}
