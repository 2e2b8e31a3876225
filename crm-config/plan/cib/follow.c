// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Adds and removes the colocations that make an administrator's groups and constraints work with a
 * VM. obstacles.h finds which are needed.
 */
#include <errno.h>
#include <glib.h>
#include <stdio.h>
#include <string.h>

#include "crm-config/plan/cib/merge.h"
#include "crm-config/plan/cib/merge_int.h"
#include "crm-config/plan/cib/read.h"

#define PREFIX "vmtwin-follow-"

/* Returns true if n is a colocation that this file made for the VM of one of these copies. */
static bool is_ours(const xmlNode *n, const char *const *copies)
{
	bool copy_follows = strcmp(vt_xml_attr(n, "rsc-role"), "Promoted") == 0;
	return vt_xml_is(n, "rsc_colocation") &&
	       strncmp(vt_xml_attr(n, "id"), PREFIX, strlen(PREFIX)) == 0 &&
	       config_is_among(copies, vt_xml_attr(n, copy_follows ? "rsc" : "with-rsc"));
}

/*
 * Removes our colocations, except those that keep (may be NULL) has too. Returns true if any went.
 */
static bool drop_ours(xmlNode *constraints, const char *const *copies, const xmlNode *keep)
{
	bool any = false;
	for (xmlNode *n = constraints ? constraints->children : NULL, *next; n; n = next) {
		next = n->next;
		if (is_ours(n, copies) && !(keep && config_find_same(keep, n))) {
			config_merge_drop(n);
			any = true;
		}
	}
	return any;
}

bool config_remove_copy_colocations(xmlDoc *current, const char *const *copies)
{
	return drop_ours(config_section(current, "constraints"), copies, NULL);
}

static bool add(xmlNode *constraints, const char *rsc, const char *role, const char *with)
{
	char id[sizeof PREFIX + 2 * CONFIG_ID_MAX];
	snprintf(id, sizeof id, PREFIX "%s-%s", rsc, with);
	const char *const pair[][2] = {{"id", id},
				       {"rsc", rsc},
				       {"rsc-role", role},
				       {"with-rsc", with},
				       {"with-rsc-role", "Promoted"},
				       {"score", "INFINITY"}};
	xmlNode *n = xmlNewChild(constraints, NULL, (const xmlChar *)"rsc_colocation", NULL);
	for (size_t i = 0; i < sizeof pair / sizeof pair[0] && n; i++)
		if (!xmlNewProp(n, (const xmlChar *)pair[i][0], (const xmlChar *)pair[i][1]))
			return false;
	return n;
}

/* Replaces the constraints of bare, which has none of ours, with the colocations that it needs. */
static int find_needed(xmlDoc *bare, const char *const *copies, struct vt_fail *fail)
{
	g_autofree struct config_cib *cib = g_new(struct config_cib, 1);
	xmlNode *in = config_section(bare, "constraints");
	int rc = config_cib_read(cib, bare, "the cluster's configuration", fail);
	while (in->children)
		config_merge_drop(in->children);
	for (unsigned i = 0; rc == 0 && i < cib->obstacles; i++) {
		const struct config_obstacle *s = &cib->obstacle[i];
		const char *copy = cib->resource[s->vm].copy;
		if (!config_is_among(copies, copy))
			continue;
		if ((s->kind == CONFIG_OBSTACLE_NOT_COLOCATED &&
		     !add(in, s->rsc, "Started", copy)) ||
		    (s->kind == CONFIG_OBSTACLE_OTHER_COPY && !add(in, copy, "Promoted", s->rsc)))
			rc = -ENOMEM;
	}
	return rc;
}

int config_colocate_with_copies(xmlDoc *current, const char *const *copies, struct vt_fail *fail)
{
	xmlNode *in = config_section(current, "constraints");
	if (!in)
		return 0;
	xmlDoc *bare = xmlCopyDoc(current, 1);
	if (!bare)
		return vt_fail(fail, -ENOMEM, "out of memory");
	config_remove_copy_colocations(bare, copies);
	int rc = find_needed(bare, copies, fail);
	const xmlNode *needed = rc == 0 ? config_section(bare, "constraints") : NULL;
	if (needed)
		drop_ours(in, copies, needed);
	for (const xmlNode *n = needed ? needed->children : NULL; n && rc == 0; n = n->next)
		if (!config_find_same(in, n) && !config_merge_append(in, n))
			rc = -ENOMEM;
	xmlFreeDoc(bare);
	if (rc == -ENOMEM)
		return vt_fail(fail, rc, "out of memory");
	return rc;
}
