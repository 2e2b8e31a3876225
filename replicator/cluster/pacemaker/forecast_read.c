// SPDX-License-Identifier: GPL-2.0-or-later
/* Parses the scheduler's answer into actions and the resulting placement. Does no I/O. */
#include "cluster/pacemaker/forecast.h"

#include <errno.h>

#include "base/text/xml.h"

static enum forecast_verb verb_of(const char *word)
{
	static const char *const words[] = {[FORECAST_START] = "start",
					    [FORECAST_STOP] = "stop",
					    [FORECAST_RESTART] = "restart",
					    [FORECAST_MOVE] = "move",
					    [FORECAST_MIGRATE] = "migrate"};
	for (size_t i = FORECAST_START; i < sizeof words / sizeof words[0]; i++)
		if (strcmp(word, words[i]) == 0)
			return (enum forecast_verb)i;
	/* The kind of fencing follows: "Fence (reboot)". */
	return strncmp(word, "Fence", 5) == 0 ? FORECAST_FENCE : FORECAST_OTHER;
}

static void read_action(struct forecast_action *a, const xmlNode *n)
{
	bool of_host = vt_xml_is(n, "node_action");
	const char *source = vt_xml_attr(n, "source"), *dest = vt_xml_attr(n, "dest"),
		   *node = of_host ? "" : vt_xml_attr(n, "node");
	vt_xml_copy(a->word, sizeof a->word, vt_xml_attr(n, of_host ? "task" : "action"));
	vt_xml_copy(a->subject, sizeof a->subject, vt_xml_attr(n, of_host ? "node" : "resource"));
	vt_xml_copy(a->reason, sizeof a->reason, vt_xml_attr(n, "reason"));
	const char *without_source = dest[0] ? dest : node;
	vt_xml_copy(a->host, sizeof a->host, source[0] ? source : without_source);
	vt_xml_copy(a->to, sizeof a->to, source[0] ? dest : "");
	a->verb = verb_of(a->word);
	a->blocked = strcmp(vt_xml_attr(n, "blocked"), "true") == 0;
}

/* The instances of a clone have one name, and differ by their hosts. */
static struct pacemaker_resource *instance_on(struct pacemaker_state *v, const char *id,
					      const char *host)
{
	size_t len = strcspn(id, ":");
	for (struct pacemaker_resource *r = v->resource; r < v->resource + v->resources; r++)
		if (strcmp(r->id, id) == 0 || (r->clone[0] && strncmp(r->id, id, len) == 0 &&
					       !r->id[len] && strcmp(r->node, host) == 0))
			return r;
	return NULL;
}

/* crm_simulate would do this too (--simulate), but copies the CIB for each step: with 25 units that
 * takes fifty times as long as the plan. */
static void carry_out(struct pacemaker_state *v, const struct forecast_action *a, const xmlNode *n)
{
	bool stops = a->verb == FORECAST_STOP;
	const char *role = vt_xml_attr(n, "next-role");
	struct pacemaker_resource *r =
	    instance_on(v, a->subject, stops ? a->host : vt_xml_attr(n, "source"));
	if (!r || a->blocked || !vt_xml_is(n, "rsc_action"))
		return;
	const char *destination = a->to[0] ? a->to : a->host;
	vt_xml_copy(r->node, sizeof r->node, stops ? "" : destination);
	r->failed = false;
	r->pending[0] = '\0';
	if (stops || role[0])
		r->promoted = strcmp(role, "Promoted") == 0 || strcmp(role, "Master") == 0;
}

int forecast_parse(struct forecast *f, const char *xml)
{
	xmlDoc *doc = vt_xml_read(xml);
	const xmlNode *root = doc ? xmlDocGetRootElement(doc) : NULL,
		      *actions = vt_xml_child(root, "actions"),
		      *now = vt_xml_child(root, "cluster_status"),
		      *n = actions ? actions->children : NULL;
	pacemaker_read_resources(&f->then, now);
	for (f->actions = 0; n && f->actions < FORECAST_ACTIONS_MAX; n = n->next) {
		if (!vt_xml_is(n, "rsc_action") && !vt_xml_is(n, "node_action"))
			continue;
		struct forecast_action *a = &f->action[f->actions++];
		read_action(a, n);
		carry_out(&f->then, a, n);
	}
	bool whole = actions && now && !n;
	xmlFreeDoc(doc);
	return whole ? 0 : -EBADMSG;
}

bool forecast_has(const struct forecast *f, enum forecast_verb verb, const char *subject)
{
	for (const struct forecast_action *a = f->action; a < f->action + f->actions; a++)
		if (a->verb == verb && (!subject || strcmp(a->subject, subject) == 0))
			return true;
	return false;
}

bool forecast_runs_on(const struct pacemaker_state *then, const char *rsc, const char *host)
{
	for (const struct pacemaker_resource *r = then->resource;
	     r < then->resource + then->resources; r++)
		if (strcmp(r->id, rsc) == 0 && strcmp(r->node, host) == 0 && !r->failed)
			return true;
	return false;
}
