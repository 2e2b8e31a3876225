// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/backups/restore/rewrite.h"

#include <stdlib.h>

#include "base/files/stamp.h"
#include "base/text/xml.h"
#include "vm/files/file.h"

bool restore_move_path(const struct restore_change *c, char path[VT_PATH_MAX])
{
	char moved[VT_PATH_MAX];
	int len = VT_PATH_MAX;
	if (c->nvram[0] && strcmp(path, c->nvram) == 0)
		len = snprintf(moved, sizeof moved, "%s/%s", c->to, vm_file_name(path));
	else if (vt_path_inside(path, c->from) || strcmp(path, c->from) == 0)
		len = snprintf(moved, sizeof moved, "%s%s", c->to, path + strlen(c->from));
	if (len >= VT_PATH_MAX || strcmp(moved, path) == 0)
		return false;
	memcpy(path, moved, (size_t)len + 1);
	return true;
}

static bool is_domain(const xmlNode *n)
{
	return vt_xml_is(n, "domain") || vt_xml_is(n, "inactiveDomain");
}

/*
 * Returns the replacement for `text`, or NULL if it stays. `owner` is the element or attribute that
 * has the text.
 */
static const char *new_text(const struct restore_change *c, const xmlNode *owner, const char *text,
			    char out[VT_PATH_MAX])
{
	const xmlNode *above = owner->parent;
	/* A new generation id shows the guest that it was restored to an earlier state. */
	if (vt_xml_is(owner, "genid"))
		return above->parent && above->parent->type == XML_DOCUMENT_NODE ? "" : NULL;
	if (c->name && vt_xml_is(owner, "name") && is_domain(above))
		return c->name;
	if (c->uuid &&
	    ((vt_xml_is(owner, "uuid") && is_domain(above)) ||
	     (vt_xml_is(owner, "entry") && strcmp(vt_xml_attr(owner, "name"), "uuid") == 0)))
		return c->uuid;
	/*
	 * The new MAC address is a hash, so that the definition and each snapshot get the same one.
	 */
	if (c->uuid && owner->type == XML_ATTRIBUTE_NODE && vt_xml_is(above, "mac") &&
	    strcmp((const char *)owner->name, "address") == 0) {
		uint64_t bits = vt_stamp(vt_stamp(0, c->uuid, strlen(c->uuid)), text, strlen(text));
		snprintf(out, VT_PATH_MAX, "52:54:00:%02x:%02x:%02x", (uint8_t)(bits >> 16),
			 (uint8_t)(bits >> 8), (uint8_t)bits);
		return out;
	}
	if (snprintf(out, VT_PATH_MAX, "%s", text) >= VT_PATH_MAX || !restore_move_path(c, out))
		return NULL;
	return out;
}

/* Rewrites an element or attribute and its children. Returns true if anything has changed. */
static bool rewrite_node(const struct restore_change *c, xmlNode *n)
{
	char room[VT_PATH_MAX];
	bool changed = false;
	for (xmlAttr *a = n->type == XML_ELEMENT_NODE ? n->properties : NULL; a; a = a->next)
		changed |= rewrite_node(c, (xmlNode *)a);
	for (xmlNode *child = n->children; child; child = child->next) {
		const char *text = child->type == XML_TEXT_NODE && child->content
				       ? new_text(c, n, (const char *)child->content, room)
				       : NULL;
		if (text) {
			xmlNodeSetContent(child, (const xmlChar *)text);
			changed = true;
		} else if (child->type == XML_ELEMENT_NODE) {
			changed |= rewrite_node(c, child);
		}
	}
	return changed;
}

char *restore_rewrite(const struct restore_change *c, const char *xml)
{
	xmlChar *text = NULL;
	xmlDoc *doc = vt_xml_read(xml);
	if (!doc)
		return NULL;
	bool changed = rewrite_node(c, xmlDocGetRootElement(doc));
	if (changed)
		xmlDocDumpFormatMemoryEnc(doc, &text, &(int){0}, "UTF-8", 1);
	char *out = NULL;
	if (!changed)
		out = strdup(xml);
	else if (text)
		out = strdup((const char *)text);
	xmlFree(text);
	xmlFreeDoc(doc);
	return out;
}

bool restore_base_name(const struct restore_change *c, const char *image, const char *base,
		       char out[VT_PATH_MAX])
{
	if (!vt_path_inside(base, c->from))
		return false;
	const char *name = base + strlen(c->from) + 1;
	size_t len = 0;
	for (const char *slash = image; len < VT_PATH_MAX - 4 && (slash = strchr(slash, '/'));
	     slash++)
		len += (size_t)snprintf(out + len, 4, "../");
	/* QEMU would read the text before a colon as a protocol. */
	len += (size_t)snprintf(out + len, VT_PATH_MAX - len, "%s%s",
				strchr(name, ':') || name[0] == '/' ? "./" : "", name);
	return len <= strlen(base) && len < VT_PATH_MAX;
}
