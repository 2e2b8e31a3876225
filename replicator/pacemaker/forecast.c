// SPDX-License-Identifier: GPL-2.0-or-later
#include "pacemaker/forecast.h"

#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

#include "base/paths.h"
#include "base/os/spawn.h"
#include "base/text/xml.h"

#define CRM_SIMULATE "/usr/sbin/crm_simulate"
#define ENV "/usr/bin/env"
#define ANSWER_MS 20000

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
	xmlNode *n = parent ? xmlNewChild(parent, NULL, (const xmlChar *)element, NULL) : NULL;
	snprintf(id, sizeof id, "%s%s", prefix, name);
	if (n)
		set(n, "id", id);
	return n;
}

static xmlNode *have(xmlNode *parent, const char *element)
{
	xmlNode *n = vt_xml_child(parent, element);
	return n ? n : add(parent, element, "forecast-", element);
}

/* A copy has no score while it catches up, or with failover = manual. Its state says that. */
static void give_score(xmlNode *node, const char *mirror)
{
	char name[PACEMAKER_NAME_MAX + 8];
	xmlNode *values = have(have(node, "transient_attributes"), "instance_attributes");
	snprintf(name, sizeof name, "master-%s", mirror);
	xmlNode *score =
	    child_with(values, "name", name) ? NULL : add(values, "nvpair", "forecast-", name);
	if (!score)
		return;
	set(score, "name", name);
	set(score, "value", FORECAST_SCORE);
}

/* As crm_resource --move does it, in the place of an earlier move. */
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

/* What --node-fail does. With that option, Pacemaker 3.0.0 leaves the result out of its XML. */
static void fail(xmlNode *node)
{
	if (!node) /* it has never joined, so nothing runs there */
		return;
	set(node, "in_ccm", "false");
	set(node, "crmd", "online");
	set(node, "join", "member");
	set(node, "expected", "member");
}

static void change(xmlNode *cib, const struct pacemaker_view *now, const struct forecast_event *e)
{
	xmlNode *status = vt_xml_child(cib, "status"), *node = child_with(status, "uname", e->host),
		*constraints = vt_xml_child(vt_xml_child(cib, "configuration"), "constraints");
	if (e->failed)
		fail(child_with(status, "uname", e->failed));
	for (const struct pacemaker_resource *r = now->resource; r < now->resource + now->resources;
	     r++)
		if (r->kind == PACEMAKER_MIRROR)
			give_score(node, r->id);
	/* Pacemaker takes the role's old name with every schema. */
	if (e->promote)
		move(constraints, e->promote, "Master", e->host);
	if (e->start)
		move(constraints, e->start, "Started", e->host);
}

/* The CIB has passwords: it is passed in memory, and the simulator's own copy is kept in /run. */
static bool simulate(xmlDoc *doc, char *answer)
{
	static const char shadow[] = "CIB_shadow_dir=" VT_RUN_DIR;
	char path[64];
	int fd = memfd_create("cib", MFD_CLOEXEC);
	snprintf(path, sizeof path, "/proc/%d/fd/%d", (int)getpid(), fd);
	const char *const argv[] =
	    {ENV, shadow, CRM_SIMULATE, "--simulate", "--output-as=xml", "--xml-file", path, NULL};
	bool done = fd >= 0 && xmlSaveFile(path, doc) > 0 &&
		    vt_run((char *const *)argv, ANSWER_MS, answer, VT_XML_MAX) == 0;
	if (fd >= 0)
		close(fd);
	return done;
}

struct pacemaker_view *forecast_make(const char *cib, const struct pacemaker_view *now,
				     const struct forecast_event *e)
{
	xmlDoc *doc = vt_xml_read(cib);
	char *answer = malloc(VT_XML_MAX);
	struct pacemaker_view *then = malloc(sizeof *then);
	if (doc)
		change(xmlDocGetRootElement(doc), now, e);
	if (!doc || !answer || !then || !simulate(doc, answer) ||
	    pacemaker_parse_forecast(then, answer) != 0) {
		free(then);
		then = NULL;
	}
	free(answer);
	xmlFreeDoc(doc);
	return then;
}

bool forecast_runs_on(const struct pacemaker_view *then, const char *rsc, const char *host)
{
	for (const struct pacemaker_resource *r = then->resource;
	     r < then->resource + then->resources; r++)
		if (strcmp(r->id, rsc) == 0 && strcmp(r->node, host) == 0 && !r->failed)
			return true;
	return false;
}
