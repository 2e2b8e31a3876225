// SPDX-License-Identifier: GPL-2.0-or-later
#include "cluster/pacemaker/forecast.h"

#include <stdlib.h>
#include <unistd.h>

#include "base/paths.h"
#include "cluster/pacemaker/file.h"
#include "cluster/pacemaker/tools.h"

#define SCORE_ARRIVED "10000" /* as in protocol/core/summary.c */
#define ENV "/usr/bin/env"

static void set(xmlNode *n, const char *name, const char *value)
{
	xmlSetProp(n, (const xmlChar *)name, (const xmlChar *)value);
}

static xmlNode *child_with(const xmlNode *parent, const char *attr, const char *value)
{
	for (xmlNode *n = parent ? parent->children : NULL; n; n = n->next)
		if (strcmp(vt_xml_attr(n, attr), value) == 0)
			return n;
	return NULL;
}

static xmlNode *add(xmlNode *parent, const char *element, const char *prefix, const char *name)
{
	char id[PACEMAKER_NAME_MAX + 32];
	if (!parent)
		return NULL;
	xmlNode *n = xmlNewChild(parent, NULL, (const xmlChar *)element, NULL);
	snprintf(id, sizeof id, "%s%s", prefix, name);
	if (n)
		set(n, "id", id);
	return n;
}

static xmlNode *have(xmlNode *parent, const char *element)
{
	xmlNode *n = vt_xml_child(parent, element);
	if (n)
		return n;
	return add(parent, element, "forecast-", element);
}

/* A copy has no score while it catches up, or with failover = manual. Its state says that. */
static void give_score(xmlNode *node, const char *mirror, bool arrived)
{
	char name[PACEMAKER_NAME_MAX + 8];
	xmlNode *values = have(have(node, "transient_attributes"), "instance_attributes");
	snprintf(name, sizeof name, "master-%s", mirror);
	xmlNode *score = child_with(values, "name", name);
	if (score && !arrived)
		return;
	if (!score)
		score = add(values, "nvpair", "forecast-", name);
	if (!score)
		return;
	set(score, "name", name);
	set(score, "value", arrived ? SCORE_ARRIVED : FORECAST_SCORE);
}

/* Adds a constraint as crm_resource --move does, replacing that of an earlier move. */
static void move(xmlNode *constraints, const char *rsc, const char *role, const char *host)
{
	char id[PACEMAKER_NAME_MAX + 16];
	snprintf(id, sizeof id, "cli-prefer-%s", rsc);
	xmlNode *n = child_with(constraints, "id", id);
	xmlUnlinkNode(n);
	xmlFreeNode(n);
	n = add(constraints, "rsc_location", "", id);
	if (!n)
		return;
	set(n, "rsc", rsc);
	set(n, "role", role);
	set(n, "node", host);
	set(n, "score", "INFINITY");
}

/*
 * Does what crm_simulate --node-fail does. With that option, Pacemaker 3.0.0 leaves the result out
 * of its XML.
 */
static void fail_node(xmlNode *node)
{
	if (!node) /* the node has never joined, so nothing runs there */
		return;
	set(node, "in_ccm", "false");
	set(node, "crmd", "online");
	set(node, "join", "member");
	set(node, "expected", "member");
}

static void change(xmlNode *cib, const struct pacemaker_state *now, const struct forecast_event *e)
{
	xmlNode *status = vt_xml_child(cib, "status"), *node = child_with(status, "uname", e->host),
		*constraints = vt_xml_child(vt_xml_child(cib, "configuration"), "constraints");
	if (e->failed)
		fail_node(child_with(status, "uname", e->failed));
	for (const struct pacemaker_resource *r = now->resource; r < now->resource + now->resources;
	     r++)
		if (r->kind == PACEMAKER_MIRROR)
			give_score(node, r->id, false);
	for (const char *const *mirror = e->arrived; mirror && *mirror; mirror++)
		give_score(node, *mirror, true);
	/* Pacemaker takes the role's old name with every schema. */
	for (const char *const *clone = e->promote; clone && *clone; clone++)
		move(constraints, *clone, "Master", e->host);
	for (const char *const *rsc = e->start; rsc && *rsc; rsc++)
		move(constraints, *rsc, "Started", e->host);
}

/* The simulator makes a copy of the CIB, which is kept off the disk once vmtwind has run. */
static char *simulate(const xmlDoc *cib)
{
	static const char shadow[] = "CIB_shadow_dir=" VT_RUN_DIR;
	struct pacemaker_file file;
	char *answer = NULL;
	if (pacemaker_file_open(&file, cib, NULL) < 0)
		return NULL;
	const char *const *argv =
	    ARGV(ENV, shadow, CRM_SIMULATE, "--run", "--output-as=xml", "--xml-file", file.path);
	const struct pacemaker_call call = {.argv = access(VT_RUN_DIR, W_OK) == 0 ? argv : argv + 2,
					    .limit_ms = PACEMAKER_JOB_TIMEOUT_MS,
					    .output = &answer};
	pacemaker_run(&call, NULL);
	close(file.fd);
	return answer;
}

struct forecast *forecast_of(const xmlDoc *cib, struct vt_fail *fail)
{
	char *answer = simulate(cib);
	struct forecast *f = NULL;
	if (answer)
		f = malloc(sizeof *f);
	bool known = f && forecast_parse(f, answer) == 0;
	free(answer);
	if (known)
		return f;
	free(f);
	vt_fail(fail, -EIO,
		"it is unknown what Pacemaker would do, because crm_simulate gave no plan; to see "
		"why, run `crm_simulate --live-check --simulate`");
	return NULL;
}

struct forecast *forecast_make(const char *cib, const struct pacemaker_state *now,
			       const struct forecast_event *e, struct vt_fail *fail)
{
	xmlDoc *doc = vt_xml_read(cib);
	if (doc)
		change(xmlDocGetRootElement(doc), now, e);
	struct forecast *f = forecast_of(doc, fail);
	xmlFreeDoc(doc);
	return f;
}
