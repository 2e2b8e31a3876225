// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * This file scans the text itself, because libxml2 takes only a whole document. stall.c cuts a
 * graph off at OUTPUT_MAX, and base/text/xml.h refuses one above VT_XML_MAX. A fencing or a
 * start that is in the part that was read must still be found, or a lost host's VMs would wait.
 */
#include "cluster/master/fencing/next_steps.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/conf/duration.h"

#define DEFAULT_TIMEOUT_S 60 /* Pacemaker's */
#define VALUE_MAX 256

/* Pacemaker escapes '<', '>' and '"' in values, so each of them is markup. */
static const char *next_tag(const char *at)
{
	return at ? strchr(at + 1, '<') : NULL;
}

/* Copies an attribute's value to out. Returns false if it is absent or too long. */
static bool attribute(const char *tag, const char *name, char *out, size_t cap)
{
	char key[64];
	size_t key_len = (size_t)snprintf(key, sizeof key, " %s=\"", name);
	const char *at = tag ? memmem(tag, strcspn(tag, ">"), key, key_len) : NULL;
	size_t len = at ? strcspn(at + key_len, "\">") : 0;
	out[0] = '\0';
	if (!at || len >= cap || at[key_len + len] != '"')
		return false;
	memcpy(out, at + key_len, len);
	out[len] = '\0';
	return true;
}

static bool has(const char *tag, const char *name, const char *value)
{
	char found[VALUE_MAX];
	return attribute(tag, name, found, sizeof found) && strcmp(found, value) == 0;
}

/* Returns the seconds in an attribute such as "90", "90s" or "2min". */
static unsigned seconds(const char *tag, const char *name, unsigned fallback_s)
{
	char text[32];
	attribute(tag, name, text, sizeof text);
	return vt_time_capped_s(text, fallback_s);
}

/*
 * Returns the tag of the next action after `at`. Tags of the same kind also name what other actions
 * wait for.
 */
static const char *next_action(const char *at)
{
	return next_tag(strstr(at, "<action_set>"));
}

bool master_next_fences(const char *graph, uint32_t node, struct master_next_fencing *out)
{
	char id[16];
	const char *root = strstr(graph, "<transition_graph ");
	snprintf(id, sizeof id, "%u", node);
	for (const char *at = graph; (at = next_action(at));) {
		const char *settings = next_tag(at);
		if (strncmp(at, "<crm_event ", 11) != 0 || !has(at, "operation", "stonith") ||
		    (node != 0 && !has(at, "on_node_uuid", id)) ||
		    has(settings, "CRM_meta_stonith_action", "on") ||
		    !attribute(at, "on_node", out->node, sizeof out->node) || !out->node[0])
			continue;
		out->off = has(settings, "CRM_meta_stonith_action", "off") ||
			   has(settings, "CRM_meta_stonith_action", "poweroff");
		out->delay_s = seconds(settings, "CRM_meta_priority_fencing_delay", 0);
		/* the second name is that of Pacemaker 3.0.2 and later */
		out->timeout_s = seconds(root, "stonith-timeout",
					 seconds(root, "fencing-timeout", DEFAULT_TIMEOUT_S));
		return true;
	}
	return false;
}

bool master_next_starts_vm(const char *graph, const char *unit, char id[MASTER_NEXT_ID])
{
	for (const char *at = graph; (at = next_action(at));) {
		const char *primitive = next_tag(at);
		if (has(at, "operation", "start") && has(primitive, "provider", "vmtwin") &&
		    has(primitive, "type", "vm") && has(next_tag(primitive), "unit", unit))
			return attribute(primitive, "id", id, MASTER_NEXT_ID);
	}
	return false;
}

bool master_next_node_joins(const char *report)
{
	for (const char *at = report; (at = strstr(at, "<node ")); at++)
		if (has(at, "pending", "true"))
			return true;
	return false;
}

static bool resource_has(const char *report, const char *id, const char *name, const char *value)
{
	for (const char *at = report; (at = strstr(at, "<resource ")); at++)
		if (has(at, "id", id) && has(at, name, value))
			return true;
	return false;
}

bool master_next_has_failed(const char *report, const char *id)
{
	return resource_has(report, id, "failed", "true");
}

bool master_next_is_stopping(const char *report, const char *id)
{
	return resource_has(report, id, "role", "Stopping");
}
