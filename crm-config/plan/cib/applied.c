// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/plan/cib/applied.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#define BEGIN "vmtwin-config apply on "
#define TIME "%Y-%m-%d %H:%M:%S UTC"

static xmlNode *clone_of(const xmlDoc *doc, const char *unit)
{
	static const char *const kinds[] = {"mirror", "drbd"};
	xmlNode *found = NULL;
	char id[VT_UNIT_NAME_MAX + 32];
	for (size_t i = 0; i < sizeof kinds / sizeof kinds[0] && !found; i++) {
		snprintf(id, sizeof id, "%s-%s-clone", unit, kinds[i]);
		found = config_child_of_id(config_section(doc, "resources"), "clone", id);
	}
	return found;
}

/* Parses a clone's description. Returns false if config_applied_record() did not write it. */
static bool parse(const char *text, struct config_applied *out)
{
	char when[32];
	struct tm tm = {};
	if (strncmp(text, BEGIN, strlen(BEGIN)) != 0 ||
	    sscanf(text + strlen(BEGIN), "%255[^,], %31[^,], file %8[0-9a-f]", out->host, when,
		   out->hash) != 3)
		return false;
	const char *end = strptime(when, TIME, &tm);
	out->at = timegm(&tm);
	return end && !*end;
}

int config_applied_check(const xmlDoc *doc, const char *unit, const struct config_applied *file,
			 struct vt_fail *fail)
{
	struct config_applied last;
	char when[32];
	const xmlNode *clone = clone_of(doc, unit);
	if (!clone || !parse(vt_xml_attr(clone, "description"), &last) ||
	    strcmp(last.host, file->host) == 0 || strcmp(last.hash, file->hash) == 0 ||
	    file->at >= last.at) /* whole seconds: changed right after that one was applied */
		return 0;
	strftime(when, sizeof when, TIME, gmtime(&last.at));
	return vt_fail(fail, -ESTALE,
		       "unit %s: its file on this host is older than the one that was applied on "
		       "%s at %s, so this would undo what was set there; copy %s.conf from %s, or, "
		       "if the file here is right, add --force",
		       unit, last.host, when, unit, last.host);
}

void config_applied_record(const xmlDoc *doc, const char *unit, const struct config_applied *file)
{
	char when[32], text[VT_HOST_NAME_MAX + 128];
	xmlNode *clone = clone_of(doc, unit);
	const char *has = clone ? vt_xml_attr(clone, "description") : "";
	if (!clone || (has[0] && strncmp(has, BEGIN, strlen(BEGIN)) != 0))
		return;
	strftime(when, sizeof when, TIME, gmtime(&file->at));
	snprintf(text, sizeof text, BEGIN "%s, %s, file %s", file->host, when, file->hash);
	xmlSetProp(clone, (const xmlChar *)"description", (const xmlChar *)text);
}
