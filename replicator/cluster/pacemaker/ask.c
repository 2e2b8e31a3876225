// SPDX-License-Identifier: GPL-2.0-or-later
#include "cluster/pacemaker/ask.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text/xml.h"

static char *ask(const char *const *argv, int limit_ms, struct vt_fail *fail)
{
	char *text = NULL;
	pacemaker_run(&(struct pacemaker_call){.argv = argv, .limit_ms = limit_ms, .output = &text},
		      fail);
	return text;
}

/*
 * Reading the CIB costs a second query, so it is done only when needed: its dependencies can only
 * explain a VM that is off, and crm_mon hides the standby only of a pending node.
 */
static void add_from_cib(struct pacemaker_state *v, int limit_ms)
{
	bool off = false, pending = false;
	for (const struct pacemaker_resource *r = v->resource; r < v->resource + v->resources; r++)
		off = off || (r->kind == PACEMAKER_VM && !r->node[0] && !r->disabled);
	for (const struct pacemaker_node *n = v->node; n < v->node + v->nodes; n++)
		pending = pending || n->pending;
	char *cib = NULL;
	if (off || pending)
		cib = pacemaker_ask_cib(limit_ms, NULL);
	if (cib && off)
		pacemaker_parse_dependencies(v, cib);
	if (cib && pending)
		pacemaker_parse_standby(v, cib);
	free(cib);
}

struct pacemaker_state *pacemaker_ask(int limit_ms, struct vt_fail *fail)
{
	char *text = ask(ARGV(CRM_MON, "-1", "--inactive", "--output-as=xml"), limit_ms, fail);
	if (!text)
		return NULL;
	struct pacemaker_state *v = malloc(sizeof *v);
	int rc = -ENOMEM;
	if (v)
		rc = pacemaker_parse(v, text);
	free(text);
	if (rc < 0) {
		vt_fail(fail, rc, "the answer of crm_mon can't be read: %s", strerror(-rc));
		free(v);
		return NULL;
	}
	add_from_cib(v, limit_ms);
	return v;
}

char *pacemaker_ask_cib(int limit_ms, struct vt_fail *fail)
{
	return ask(ARGV(CIBADMIN, "--query"), limit_ms, fail);
}

time_t pacemaker_ask_started(const char *rsc, int limit_ms)
{
	char path[256];
	time_t latest = 0;
	snprintf(path, sizeof path,
		 "//lrm_resource[@id='%.100s']/lrm_rsc_op[@operation='start' and @rc-code='0']",
		 rsc);
	char *text = ask(ARGV(CIBADMIN, "--query", "--xpath", path), limit_ms, NULL);
	xmlDoc *doc = NULL;
	if (text)
		doc = vt_xml_read(text);
	const xmlNode *n = doc ? xmlDocGetRootElement(doc) : NULL;
	if (n && !vt_xml_is(n, "lrm_rsc_op")) /* several matches come in a list */
		n = n->children;
	for (; n; n = n->next) {
		time_t when = (time_t)strtoll(vt_xml_attr(n, "last-rc-change"), NULL, 10);
		latest = when > latest ? when : latest;
	}
	xmlFreeDoc(doc);
	free(text);
	return latest;
}

int pacemaker_ask_name(char *name, size_t cap, int limit_ms, struct vt_fail *fail)
{
	char *text = NULL;
	const struct pacemaker_call call = {.argv = ARGV(CRM_NODE, "--name"),
					    .limit_ms = limit_ms,
					    .output = &text};
	int rc = pacemaker_run(&call, fail);
	if (text)
		snprintf(name, cap, "%.*s", (int)strcspn(text, "\n"), text);
	free(text);
	return rc;
}

/*
 * Returns the host that a rule of `crm_resource --move --lifetime` names, or "" if the rule has
 * expired.
 */
static const char *host_of_rule(const xmlNode *rule)
{
	struct tm end = {.tm_year = 0};
	if (!strptime(vt_xml_attr(vt_xml_child(rule, "date_expression"), "end"), "%F %T %z", &end))
		return "";
	long east_s = end.tm_gmtoff;
	if (timegm(&end) - east_s > time(NULL))
		return vt_xml_attr(vt_xml_child(rule, "expression"), "value");
	return "";
}

bool pacemaker_ask_move_constraint(const char *rsc, char host[PACEMAKER_NAME_MAX], bool *expires)
{
	char id[PACEMAKER_NAME_MAX + 16],
	    *cib = pacemaker_ask_cib(PACEMAKER_STATUS_TIMEOUT_MS, NULL);
	xmlDoc *doc = NULL;
	if (cib)
		doc = vt_xml_read(cib);
	const xmlNode *all =
	    vt_xml_child(vt_xml_child(doc ? xmlDocGetRootElement(doc) : NULL, "configuration"),
			 "constraints");
	snprintf(id, sizeof id, "cli-prefer-%s", rsc);
	host[0] = '\0';
	for (const xmlNode *n = all ? all->children : NULL; n; n = n->next) {
		if (strcmp(vt_xml_attr(n, "id"), id) != 0)
			continue;
		const xmlNode *rule = vt_xml_child(n, "rule");
		*expires = rule != NULL;
		vt_xml_copy(host, PACEMAKER_NAME_MAX,
			    rule ? host_of_rule(rule) : vt_xml_attr(n, "node"));
	}
	xmlFreeDoc(doc);
	free(cib);
	return host[0] != '\0';
}
