/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Helpers over libxml2 that read and edit libvirt's XML by name. A missing node is NULL, and a
 * missing text is "". The parser uses no network, no DTD and no entities.
 */
#ifndef VMTWIN_BASE_TEXT_XML_H
#define VMTWIN_BASE_TEXT_XML_H

#include <libxml/parser.h>
#include <libxml/tree.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>

#include "base/text/text.h"

#define VT_XML_MAX (4u << 20)

/*
 * Parses xml and returns the document, which the caller frees with xmlFreeDoc(). Returns NULL if
 * the text is too long, has a DOCTYPE, or is not well-formed XML in UTF-8. A declared encoding is
 * ignored, as libvirt takes no other either.
 */
static inline xmlDoc *vt_xml_read(const char *xml)
{
	size_t len = strlen(xml);
	int options =
	    XML_PARSE_NONET | XML_PARSE_NOERROR | XML_PARSE_NOWARNING | XML_PARSE_NOBLANKS;
	if (len >= VT_XML_MAX)
		return NULL;
	xmlDoc *doc = xmlReadMemory(xml, (int)len, "libvirt", "UTF-8", options);
	if (doc && doc->intSubset) {
		xmlFreeDoc(doc);
		return NULL;
	}
	return doc;
}

/* Returns true if xml is valid UTF-8. */
static inline bool vt_xml_is_utf8(const char *xml)
{
	for (size_t bytes; *xml && (bytes = vt_text_bytes(xml)) > 0;)
		xml += bytes;
	return !*xml;
}

/* Writes to out why the parser has just refused xml, for example "line 3: ...". */
static inline void vt_xml_why(const char *xml, char *out, size_t cap)
{
	if (!xml[strspn(xml, " \t\r\n")]) {
		snprintf(out, cap, "the file is empty");
		return;
	}
	const xmlError *e = xmlGetLastError();
	char bytes[VT_ESCAPED_MAX];
	int line = e && e->line > 0 ? e->line : 1;
	const char *what = e && e->message ? e->message : "not well-formed",
		   *odd = vt_text_beyond_ascii(bytes, xml, line, e ? e->int2 : 1);
	snprintf(out, cap, "line %d: %.*s%s%s%s", line, (int)strcspn(what, "\r\n"), what,
		 odd[0] ? "; the line contains " : "", odd,
		 vt_xml_is_utf8(xml) ? "" : "; save the file as UTF-8");
}

/* Returns true if n, which must not be NULL, is an element with this name. */
static inline bool vt_xml_is(const xmlNode *n, const char *name)
{
	return n->type == XML_ELEMENT_NODE && strcmp((const char *)n->name, name) == 0;
}

/* Returns the first child element with this name, or NULL if there is none or n is NULL. */
static inline xmlNode *vt_xml_child(const xmlNode *n, const char *name)
{
	for (xmlNode *c = n ? n->children : NULL; c; c = c->next)
		if (vt_xml_is(c, name))
			return c;
	return NULL;
}

/* Returns the value of the attribute, owned by the document, or "" if it or n is missing. */
static inline const char *vt_xml_attr(const xmlNode *n, const char *name)
{
	const xmlAttr *a = n ? xmlHasProp((xmlNode *)n, (const xmlChar *)name) : NULL;
	return a && a->children && a->children->content ? (const char *)a->children->content : "";
}

/* Returns true if the attribute of n has this value. A missing attribute counts as "". */
static inline bool vt_xml_has(const xmlNode *n, const char *attribute, const char *value)
{
	return strcmp(vt_xml_attr(n, attribute), value) == 0;
}

/* Returns the first child element with this name whose attribute has this value, or NULL. */
static inline xmlNode *vt_xml_find(const xmlNode *n, const char *name, const char *attribute,
				   const char *value)
{
	for (xmlNode *c = n ? n->children : NULL; c; c = c->next)
		if (vt_xml_is(c, name) && vt_xml_has(c, attribute, value))
			return c;
	return NULL;
}

/* Sets the attribute of n to a copy of value, and returns n. */
static inline xmlNode *vt_xml_set(xmlNode *n, const char *attribute, const char *value)
{
	xmlSetProp(n, (const xmlChar *)attribute, (const xmlChar *)value);
	return n;
}

/* Removes n from its document and frees it. n may be NULL. */
static inline void vt_xml_drop(xmlNode *n)
{
	xmlUnlinkNode(n);
	xmlFreeNode(n);
}

/* Returns the text of n's first child node, owned by the document, or "" if there is none. */
static inline const char *vt_xml_text(const xmlNode *n)
{
	return n && n->children && n->children->content ? (const char *)n->children->content : "";
}

/* Copies text to out, truncated to cap - 1 bytes and terminated. */
static inline void vt_xml_copy(char *out, size_t cap, const char *text)
{
	snprintf(out, cap, "%.*s", (int)cap - 1, text);
}

#endif
