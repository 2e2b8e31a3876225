// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/definition/kinds.h"

#include "base/text/shell.h"
#include "vm/definition/definition_parts.h"

#define LIBVIRT_SCHEMAS "http://libvirt.org/schemas/domain/"
#define NAME_BYTES 128

const struct def_kind *def_kind_find(const char *place, const char *attribute, const char *name)
{
	for (const struct def_kind *kind = def_kinds; kind->place; kind++) {
		if (strcmp(kind->place, place) != 0 || !kind->attribute != !attribute)
			continue;
		if (attribute && strcmp(kind->attribute, attribute) != 0)
			continue;
		if (vt_word_in(kind->names, name) || strcmp(kind->names, DEF_ANY_VALUE) == 0)
			return kind;
	}
	return NULL;
}

const char *def_element_name(const char *uri, const char *name, char *out, size_t cap)
{
	size_t skip = strlen(LIBVIRT_SCHEMAS);
	if (!uri)
		snprintf(out, cap, "%s", name);
	else if (strncmp(uri, LIBVIRT_SCHEMAS, skip) == 0)
		snprintf(out, cap, "%.*s:%s", (int)strcspn(uri + skip, "/"), uri + skip, name);
	else
		snprintf(out, cap, "other:%s", name);
	return out;
}

static void judge(struct def_vm *def, const struct def_kind *kind, const char *path)
{
	if (!kind)
		def_doubt_add(def, path, "this release of vmtwin does not know");
	else if (kind->verdict == DEF_UNCERTAIN)
		def_doubt_add(def, path, kind->reason);
}

/* above is the path of n's parent. libxml2 limits how deep elements lie. */
static void visit(struct def_vm *def, const xmlNode *n, const char *place, const char *above)
{
	char name[NAME_BYTES], path[2 * NAME_BYTES];
	def_element_name(n->ns ? (const char *)n->ns->href : NULL, (const char *)n->name, name,
			 sizeof name);
	/* People know a device by its own name. */
	if (!place[0] || vt_word_in("domain devices", place))
		snprintf(path, sizeof path, "%s", name);
	else
		snprintf(path, sizeof path, "%.120s/%s", above, name);
	const struct def_kind *kind = def_kind_find(place, NULL, name);
	judge(def, kind, path);
	if (!kind || !kind->inside)
		return;
	for (const xmlAttr *a = n->properties; a; a = a->next) {
		const char *attribute = (const char *)a->name, *value = vt_xml_attr(n, attribute);
		if (vt_word_in(DEF_SELECTORS, attribute))
			judge(def, def_kind_find(kind->inside, attribute, value),
			      VT_WORD("%s/@%s=%.64s", path, attribute, value));
	}
	for (const xmlNode *child = n->children; child; child = child->next)
		if (child->type == XML_ELEMENT_NODE)
			visit(def, child, kind->inside, path);
}

void def_take_doubts(struct def_vm *def)
{
	if (def->valid)
		visit(def, def->node, "", "");
}

bool def_is_tried(const struct def_vm *def, const char *doubt)
{
	const xmlNode *metadata = vt_xml_child(def->node, "metadata");
	for (const xmlNode *n = metadata ? metadata->children : NULL; n; n = n->next)
		if (n->type == XML_ELEMENT_NODE && n->ns &&
		    xmlStrEqual(n->ns->href, (const xmlChar *)DEF_TRIED_URI))
			return vt_word_in(vt_xml_text(n), doubt);
	return false;
}
