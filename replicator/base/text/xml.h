/* SPDX-License-Identifier: GPL-2.0-or-later */
/* libvirt's XML, by names. A missing node is NULL, a missing text "". No network, no DTD, no
 * entities. */
#ifndef VMTWIN_BASE_TEXT_XML_H
#define VMTWIN_BASE_TEXT_XML_H

#include <libxml/parser.h>
#include <libxml/tree.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>

#include "base/text/text.h"

#define VT_XML_MAX (4u << 20)

/* NULL: no XML in UTF-8, whatever it declares (libvirt takes no other either), too long, or it has
 * a DOCTYPE. To be freed by xmlFreeDoc. */
static inline xmlDoc *vt_xml_read(const char *xml)
{
	size_t len = strlen(xml);
	int options =
	    XML_PARSE_NONET | XML_PARSE_NOERROR | XML_PARSE_NOWARNING | XML_PARSE_NOBLANKS;
	xmlDoc *doc =
	    len < VT_XML_MAX ? xmlReadMemory(xml, (int)len, "libvirt", "UTF-8", options) : NULL;
	if (doc && doc->intSubset) {
		xmlFreeDoc(doc);
		return NULL;
	}
	return doc;
}

static inline bool vt_xml_is_utf8(const char *xml)
{
	for (size_t bytes; *xml && (bytes = vt_text_bytes(xml)) > 0;)
		xml += bytes;
	return !*xml;
}

/* Why the parser has just refused this text: "line 3: ...". */
static inline void vt_xml_why(const char *xml, char *out, size_t cap)
{
	if (!xml[strspn(xml, " \t\r\n")]) {
		snprintf(out, cap, "the file is empty");
		return;
	}
	const xmlError *e = xmlGetLastError();
	unsigned line = e && e->line > 0 ? (unsigned)e->line : 1;
	const char *what = e && e->message ? e->message : "not well-formed",
		   *odd = vt_text_lookalike(xml, line);
	snprintf(out, cap, "line %u: %.*s%s%s%s%s", line, (int)strcspn(what, "\r\n"), what,
		 odd ? "; the line contains " : "", odd ? odd : "", odd ? ": type it again" : "",
		 vt_xml_is_utf8(xml) ? "" : "; save the file as UTF-8");
}

static inline bool vt_xml_is(const xmlNode *n, const char *name)
{
	return n->type == XML_ELEMENT_NODE && strcmp((const char *)n->name, name) == 0;
}

static inline xmlNode *vt_xml_child(const xmlNode *n, const char *name)
{
	for (xmlNode *c = n ? n->children : NULL; c; c = c->next)
		if (vt_xml_is(c, name))
			return c;
	return NULL;
}

static inline const char *vt_xml_attr(const xmlNode *n, const char *name)
{
	const xmlAttr *a = n ? xmlHasProp((xmlNode *)n, (const xmlChar *)name) : NULL;
	return a && a->children && a->children->content ? (const char *)a->children->content : "";
}

static inline bool vt_xml_has(const xmlNode *n, const char *attribute, const char *value)
{
	return strcmp(vt_xml_attr(n, attribute), value) == 0;
}

/* The first child of that name whose attribute has that value. */
static inline xmlNode *vt_xml_find(const xmlNode *n, const char *name, const char *attribute,
				   const char *value)
{
	for (xmlNode *c = n ? n->children : NULL; c; c = c->next)
		if (vt_xml_is(c, name) && vt_xml_has(c, attribute, value))
			return c;
	return NULL;
}

static inline xmlNode *vt_xml_set(xmlNode *n, const char *attribute, const char *value)
{
	xmlSetProp(n, (const xmlChar *)attribute, (const xmlChar *)value);
	return n;
}

/* n may be NULL. */
static inline void vt_xml_drop(xmlNode *n)
{
	xmlUnlinkNode(n);
	xmlFreeNode(n);
}

static inline const char *vt_xml_text(const xmlNode *n)
{
	return n && n->children && n->children->content ? (const char *)n->children->content : "";
}

/* Cut at cap. */
static inline void vt_xml_copy(char *out, size_t cap, const char *text)
{
	snprintf(out, cap, "%.*s", (int)cap - 1, text);
}

#endif
