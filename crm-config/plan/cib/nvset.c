// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/plan/cib/nvset.h"

#include <limits.h>
#include <string.h>

#include "crm-config/plan/cib/cib.h"

/* This set takes precedence over all others, whatever their scores. */
#define FIRST_PROPERTIES "cib-bootstrap-options"

bool config_set_is_plain(const xmlNode *n, const char *kind)
{
	return vt_xml_is(n, kind) && !vt_xml_child(n, "rule") && !vt_xml_attr(n, "id-ref")[0];
}

const xmlNode *config_set_resolve_ref(const xmlNode *set)
{
	const char *other = vt_xml_attr(set, "id-ref");
	return other[0] ? config_find_id(config_configuration(set->doc), other) : set;
}

xmlNode *config_nvpair(const xmlNode *set, const char *name)
{
	for (xmlNode *n = set ? set->children : NULL; n; n = n->next)
		if (vt_xml_is(n, "nvpair") && strcmp(vt_xml_attr(n, "name"), name) == 0)
			return n;
	return NULL;
}

const char *config_pair_find(const xmlNode *n, const char *kind, const char *name)
{
	const char *value = NULL;
	int best = INT_MIN;
	for (const xmlNode *s = n ? n->children : NULL; s; s = s->next) {
		const xmlNode *set = vt_xml_is(s, kind) ? config_set_resolve_ref(s) : NULL;
		const xmlNode *pair =
		    set && !vt_xml_child(set, "rule") ? config_nvpair(set, name) : NULL;
		if (!pair)
			continue;
		int score = config_score_parse(vt_xml_attr(set, "score"));
		if (strcmp(vt_xml_attr(set, "id"), FIRST_PROPERTIES) == 0)
			score = INT_MAX;
		if (score <= best)
			continue;
		best = score;
		value = vt_xml_attr(pair, "value");
	}
	return value;
}

const char *config_pair_value(const xmlNode *n, const char *kind, const char *name)
{
	const char *value = config_pair_find(n, kind, name);
	return value ? value : "";
}
