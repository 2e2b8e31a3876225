// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/failure/support_vm.h"

#include <stdlib.h>

#include "base/text/xml.h"

static bool is_free_text(const xmlNode *n)
{
	static const char *const names[] = {"description", "metadata",	  "sysinfo",
					    "cmdline",	   "commandline", "cookies"};
	for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
		if (vt_xml_is(n, names[i]))
			return true;
	return n->type == XML_COMMENT_NODE;
}

static void blank(xmlNode *parent)
{
	xmlUnsetProp(parent, (const xmlChar *)"passwd");
	xmlUnsetProp(parent, (const xmlChar *)"query"); /* of a disk's URL */
	for (xmlNode *n = parent->children, *next; n; n = next) {
		next = n->next;
		if (is_free_text(n)) {
			xmlUnlinkNode(n);
			xmlFreeNode(n);
		} else if (n->type == XML_ELEMENT_NODE) {
			blank(n);
		}
	}
}

void support_redact_domain(const char *text, size_t len, FILE *out)
{
	char *xml = strndup(text, len);
	xmlDoc *doc = NULL;
	xmlBuffer *buffer = NULL;
	if (xml)
		doc = vt_xml_read(xml);
	xmlNode *root = doc ? xmlDocGetRootElement(doc) : NULL;
	if (root)
		buffer = xmlBufferCreate();
	if (buffer) {
		blank(root);
		xmlNodeDump(buffer, doc, root, 0, 1);
		fprintf(out, "%s\n", (const char *)xmlBufferContent(buffer));
		xmlBufferFree(buffer);
	} else {
		fputs("<!-- the file is not XML -->\n", out);
	}
	xmlFreeDoc(doc);
	free(xml);
}

static bool has_any(const char *line, const char *const words[])
{
	for (; *words; words++)
		if (strstr(line, *words))
			return true;
	return false;
}

/*
 * The lower log levels, and the CIB's own daemon, log every change of the CIB, including passwords.
 */
bool support_keeps_pacemaker(const char *line, const char *name)
{
	const char *const levels[] = {"notice:", "warning:", "error:", "crit:",
				      "NOTICE:", "WARNING:", "ERROR:", NULL};
	const char *const subjects[] = {name,
					" will be fenced",
					" was terminated",
					" was not terminated",
					" state is now ",
					NULL};
	return has_any(line, levels) && has_any(line, subjects) && !strstr(line, "pacemaker-based");
}

/* libvirt's debug lines contain whole definitions, and the commands that it sends to QEMU. */
bool support_keeps_libvirt(const char *line, const char *name)
{
	return strstr(line, name) &&
	       has_any(line, (const char *const[]){"warning :", "error :", "libvirtd[",
						   "virtqemud[", NULL}) &&
	       !has_any(line, (const char *const[]){"debug :", "info :", NULL});
}

/* QEMU's command line is left out, because it repeats the definition with its secrets. */
bool support_keeps_qemu(const char *line, [[maybe_unused]] const char *name)
{
	size_t len = strcspn(line, "\n");
	return (len == 0 || line[len - 1] != '\\') &&
	       (strspn(line, "0123456789") == 4 || strncmp(line, "qemu", 4) == 0);
}
