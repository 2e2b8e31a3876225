// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/plan/cib/element.h"

#include <stdarg.h>
#include <stdio.h>

#include "base/text/xml.h"

xmlNode *el_add(xmlNode *parent, const char *name)
{
	return xmlNewChild(parent, NULL, (const xmlChar *)name, NULL);
}

void el_set(xmlNode *n, const char *name, const char *fmt, ...)
{
	char text[EL_ID_MAX + CF_VALUE_MAX];
	va_list ap;
	va_start(ap, fmt);
	vsnprintf(text, sizeof text, fmt, ap);
	va_end(ap);
	xmlNewProp(n, (const xmlChar *)name, (const xmlChar *)text);
}

void el_pair(xmlNode *rsc, const char *kind, const char *name, const char *fmt, ...)
{
	char text[CF_VALUE_MAX];
	va_list ap;
	va_start(ap, fmt);
	vsnprintf(text, sizeof text, fmt, ap);
	va_end(ap);
	xmlNode *in = vt_xml_child(rsc, kind);
	if (!in) {
		in = el_add(rsc, kind);
		el_set(in, "id", "%s-%s", vt_xml_attr(rsc, "id"), kind);
	}
	xmlNode *n = el_add(in, "nvpair");
	el_set(n, "id", "%s-%s", vt_xml_attr(in, "id"), name);
	el_set(n, "name", "%s", name);
	el_set(n, "value", "%s", text);
}

void el_property(xmlNode *config, const char *name, const char *value)
{
	xmlNode *in = vt_xml_child(config, "cluster_property_set");
	if (!in) {
		in = el_add(config, "cluster_property_set");
		el_set(in, "id", "cib-bootstrap-options");
	}
	xmlNode *n = el_add(in, "nvpair");
	el_set(n, "id", "cib-bootstrap-options-%s", name);
	el_set(n, "name", "%s", name);
	el_set(n, "value", "%s", value);
}

xmlNode *el_primitive(xmlNode *parent, const char *id, const char *class, const char *provider,
		      const char *type)
{
	xmlNode *n = el_add(parent, "primitive");
	el_set(n, "id", "%s", id);
	el_set(n, "class", "%s", class);
	if (provider)
		el_set(n, "provider", "%s", provider);
	el_set(n, "type", "%s", type);
	return n;
}

void el_operation(xmlNode *rsc, const char *name, const char *interval, const char *timeout,
		  const char *role)
{
	xmlNode *in = vt_xml_child(rsc, "operations");
	if (!in)
		in = el_add(rsc, "operations");
	xmlNode *n = el_add(in, "op");
	el_set(n, "id", "%s-%s-interval-%s", vt_xml_attr(rsc, "id"), name, interval);
	el_set(n, "name", "%s", name);
	el_set(n, "interval", "%s", interval);
	if (timeout)
		el_set(n, "timeout", "%s", timeout);
	if (role)
		el_set(n, "role", "%s", role);
}

void el_expression(xmlNode *in, unsigned number, const char *attribute, const char *operation_name,
		   const char *type, const char *value)
{
	xmlNode *n = el_add(in, "expression");
	if (number)
		el_set(n, "id", "%s-expr-%u", vt_xml_attr(in, "id"), number);
	else
		el_set(n, "id", "%s-expr", vt_xml_attr(in, "id"));
	el_set(n, "attribute", "%s", attribute);
	el_set(n, "operation", "%s", operation_name);
	if (type)
		el_set(n, "type", "%s", type);
	el_set(n, "value", "%s", value);
}

void el_only_on(xmlNode *constraints, const struct cf_site *site, const char *rsc)
{
	xmlNode *n = el_add(constraints, "rsc_location"), *r = el_add(n, "rule");
	el_set(n, "id", "location-%s-hosts", rsc);
	el_set(n, "rsc", "%s", rsc);
	el_set(n, "resource-discovery", "never");
	el_set(r, "id", "location-%s-hosts-rule", rsc);
	el_set(r, "score", "-INFINITY");
	el_set(r, "boolean-op", "and");
	for (unsigned host = 0; host < CF_HOSTS; host++)
		el_expression(r, host, "#uname", "ne", NULL, site->host[host]);
}

void el_level(xmlNode *topology, const char *host, unsigned index, const char *device)
{
	xmlNode *n = el_add(topology, "fencing-level");
	el_set(n, "id", "fl-%s-%u", host, index);
	el_set(n, "target", "%s", host);
	el_set(n, "index", "%u", index);
	el_set(n, "devices", "%s", device);
}
