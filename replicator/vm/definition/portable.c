// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * This file edits the XML line by line, without a parser, because all other bytes must stay as
 * libvirt printed them.
 */
#include "vm/definition/portable.h"

#include <glib.h>
#include <string.h>

/*
 * Every q35 machine has this watchdog. libvirt names it since 9.1, and refuses the model before
 * that.
 */
#define BUILT_IN_WATCHDOG "<watchdog model='itco' action='reset'/>\n"
#define OS "<os"

static bool begins(const char *text, const char *with)
{
	return strncmp(text, with, strlen(with)) == 0;
}

/* Returns what follows the first `end` in text, or the end of text if there is none. */
static const char *after(const char *text, const char *end)
{
	const char *at = strstr(text, end);
	return at ? at + strlen(end) : text + strlen(text);
}

/*
 * Since 9.2 libvirt writes the firmware that it has selected beside the request to select one.
 * Before, it refuses to have both. The selected file is the one that fits the VM's NVRAM.
 */
static bool has_selected_firmware(const char *element)
{
	if (!begins(element, OS " firmware='"))
		return false;
	const char *end = strstr(element, "</os>"), *loader = strstr(element, "</loader>");
	return end && loader && loader < end;
}

static void shorten(char *xml)
{
	char *out = xml;
	bool selected = false;
	const char *next;
	for (const char *line = xml; *line; line = next) {
		const char *element = line + strspn(line, " ");
		/* Other programs keep what they like in the metadata. */
		next = after(element, begins(element, "<metadata>") ? "</metadata>" : "\n");
		if (begins(element, BUILT_IN_WATCHDOG))
			continue;
		if (selected && begins(element, "<firmware>\n")) {
			next = after(element, "</firmware>\n");
			continue;
		}
		size_t len = (size_t)(next - line);
		if (has_selected_firmware(element)) {
			selected = true;
			len = (size_t)(element - line) + strlen(OS);
			next = strchr(element, '>');
		} else if (begins(element, "</os>")) {
			selected = false;
		}
		memmove(out, line, len);
		out += len;
	}
	*out = '\0';
}

static char *portable_part(const char *xml, size_t len)
{
	char *copy = g_strndup(xml, len);
	shorten(copy);
	return copy;
}

char *vm_portable(const char *xml)
{
	return portable_part(xml, strlen(xml));
}

bool vm_portable_same(const char *text, size_t len, const char *xml)
{
	g_autofree char *a = portable_part(text, len);
	g_autofree char *b = vm_portable(xml);
	return strcmp(a, b) == 0;
}
