// SPDX-License-Identifier: GPL-2.0-or-later
#include "cluster/pacemaker/state.h"

#include <assert.h>
#include <errno.h>
#include <stddef.h>
#include <stdlib.h>
#include <strings.h>
#include <time.h>

#include "base/conf/unitconf.h"
#include "base/text/advice.h"
#include "base/text/xml.h"
#include "crm-config/plan/cib/dependencies.h"

#define NOT_CONFIGURED 6
#define DEGRADED 190 /* OCF_DEGRADED; the next one is that of a promoted resource */
#define DEPTH_MAX 8
#define REASON_MAX 128	 /* Pacemaker keeps so much of an agent's reason */
#define NEVER "-1000000" /* a score of -INFINITY */

static_assert(PACEMAKER_RESOURCES_MAX >= 8 * VT_UNITS_MAX, "the state holds all units");

#define COPY(to, node, name) vt_xml_copy(to, sizeof(to), vt_xml_attr(node, name))

static bool is_true(const xmlNode *n, const char *name)
{
	return strcmp(vt_xml_attr(n, name), "true") == 0;
}

static void read_summary(struct pacemaker_state *v, const xmlNode *summary)
{
	const xmlNode *options = vt_xml_child(summary, "cluster_options");
	const xmlNode *dc = vt_xml_child(summary, "current_dc");
	v->coordinator = is_true(dc, "present");
	v->quorate = is_true(dc, "with_quorum");
	vt_xml_copy(v->leader_of_mixed, sizeof v->leader_of_mixed,
		    is_true(dc, "mixed_version") ? vt_xml_attr(dc, "name") : "");
	v->fencing = is_true(options, "stonith-enabled") || is_true(options, "fencing-enabled");
	v->maintenance = is_true(options, "maintenance-mode");
	v->stop_all = is_true(options, "stop-all-resources");
}

static void read_nodes(struct pacemaker_state *v, const xmlNode *nodes)
{
	for (const xmlNode *n = nodes ? nodes->children : NULL; n && v->nodes < PACEMAKER_NODES_MAX;
	     n = n->next) {
		if (!vt_xml_is(n, "node"))
			continue;
		struct pacemaker_node *o = &v->node[v->nodes++];
		COPY(o->name, n, "name");
		o->pending = is_true(n, "pending");
		o->online = is_true(n, "online") && !o->pending;
		o->standby_on_fail = is_true(n, "standby_onfail");
		o->standby = o->standby_on_fail || (is_true(n, "standby") && !o->pending);
		o->maintenance = is_true(n, "maintenance");
		o->unclean = is_true(n, "unclean");
	}
}

static enum pacemaker_kind kind_of(const char *agent)
{
	if (strcmp(agent, "ocf:vmtwin:mirror") == 0)
		return PACEMAKER_MIRROR;
	if (strcmp(agent, "ocf:vmtwin:vm") == 0)
		return PACEMAKER_VM;
	if (strncmp(agent, "stonith:", 8) == 0)
		return PACEMAKER_DEVICE;
	return PACEMAKER_OTHER;
}

static void add_dependency(struct pacemaker_state *v, const char *rsc, const char *needs,
			   bool together)
{
	if (v->dependencies == PACEMAKER_DEPENDENCIES_MAX || !rsc[0] || !needs[0])
		return;
	struct pacemaker_dependency *t = &v->dependency[v->dependencies++];
	vt_message(t->rsc, sizeof t->rsc, "%s", rsc);
	vt_message(t->needs, sizeof t->needs, "%s", needs);
	t->together = together;
}

static void read_resource(struct pacemaker_state *v, const xmlNode *n, const char *clone)
{
	const char *target = vt_xml_attr(n, "target_role"), *role = vt_xml_attr(n, "role");
	enum pacemaker_kind kind = kind_of(vt_xml_attr(n, "resource_agent"));
	v->fence_devices += kind == PACEMAKER_DEVICE && strcmp(target, "Stopped") != 0;
	if (is_true(n, "orphaned") || v->resources == PACEMAKER_RESOURCES_MAX)
		return;
	struct pacemaker_resource *o = &v->resource[v->resources++];
	*o = (struct pacemaker_resource){.kind = kind};
	COPY(o->id, n, "id");
	vt_xml_copy(o->clone, sizeof o->clone, clone);
	if (vt_xml_is(n->parent, "group"))
		COPY(o->group, n->parent, "id");
	if (o->group[0] && o > v->resource && strcmp(o[-1].group, o->group) == 0)
		add_dependency(v, o->id, o[-1].id, true);
	if (is_true(n, "active"))
		COPY(o->node, vt_xml_child(n, "node"), "name");
	/* A start or stop under way is shown in place of the role, and the resource as active. */
	bool changing = strcmp(role, "Starting") == 0 || strcmp(role, "Stopping") == 0;
	COPY(o->pending, n, changing ? "role" : "pending");
	o->promoted = strcmp(role, "Promoted") == 0 || strcmp(role, "Master") == 0;
	o->disabled = strcmp(target, "Stopped") == 0;
	o->managed = is_true(n, "managed");
	o->blocked = is_true(n, "blocked");
	o->failed = is_true(n, "failed");
}

/* Groups and clones hold others. */
static void read_resources(struct pacemaker_state *v, const xmlNode *in, const char *clone,
			   unsigned depth)
{
	for (const xmlNode *n = in ? in->children : NULL; n && depth < DEPTH_MAX; n = n->next) {
		if (vt_xml_is(n, "resource"))
			read_resource(v, n, clone);
		else if (vt_xml_is(n, "clone"))
			read_resources(v, n, vt_xml_attr(n, "id"), depth + 1);
		else if (vt_xml_is(n, "group") || vt_xml_is(n, "bundle"))
			read_resources(v, n, clone, depth + 1);
	}
}

static void note_monitor_ok(struct pacemaker_state *v, const char *id, const char *node)
{
	for (unsigned i = 0; i < v->resources; i++)
		if (strcmp(v->resource[i].id, id) == 0 && strcmp(v->resource[i].node, node) == 0)
			v->resource[i].monitor_ok = true;
}

/*
 * Parses a time as this release of Pacemaker and newer ones print it. Returns -1 if it is not
 * understood.
 */
static time_t time_of(const char *text)
{
	struct tm tm = {.tm_isdst = -1};
	if (!strptime(text, "%a %b %d %H:%M:%S %Y", &tm) &&
	    !strptime(text, "%Y-%m-%d %H:%M:%S", &tm))
		return -1;
	return timegm(&tm);
}

/*
 * A recurring monitor is listed with both its last good result and its last failure. Returns true
 * if the good result is the newer one.
 */
static bool has_good_monitor(const xmlNode *history)
{
	time_t good = -1, bad = -1;
	for (const xmlNode *n = history->children; n; n = n->next) {
		if (!vt_xml_is(n, "operation_history") ||
		    strcmp(vt_xml_attr(n, "task"), "monitor") != 0 ||
		    !vt_xml_attr(n, "interval")[0])
			continue;
		time_t *last = strcmp(vt_xml_attr(n, "rc"), "0") == 0 ? &good : &bad,
		       when = time_of(vt_xml_attr(n, "last-rc-change"));
		if (when > *last)
			*last = when;
	}
	return good > bad;
}

static void read_history(struct pacemaker_state *v, const xmlNode *nodes)
{
	for (const xmlNode *n = nodes ? nodes->children : NULL; n; n = n->next)
		for (const xmlNode *h = n->children; h; h = h->next)
			if (vt_xml_is(h, "resource_history") && has_good_monitor(h))
				note_monitor_ok(v, vt_xml_attr(h, "id"), vt_xml_attr(n, "name"));
}

/* "vm1_migrate_from_0": resource, task, interval. The first two may contain underscores. */
static void read_key(struct pacemaker_failure *f, const xmlNode *n)
{
	COPY(f->rsc, n, "op_key");
	char *interval = strrchr(f->rsc, '_');
	if (!interval)
		return;
	*interval = '\0';
	char *task = strrchr(f->rsc, '_');
	for (char *at = f->rsc; (at = strchr(at, '_')); at++)
		if (strcmp(at + 1, vt_xml_attr(n, "task")) == 0)
			task = at;
	if (!task)
		return;
	vt_xml_copy(f->task, sizeof f->task, task + 1);
	*task = '\0';
}

/* This release of Pacemaker escapes a reason twice. */
static void unescape(char *text)
{
	static const char *const names[] = {"&apos;", "&quot;", "&lt;", "&gt;", "&amp;"};
	char *to = text;
	for (const char *from = text; *from; to++) {
		size_t i = 0, count = sizeof names / sizeof names[0];
		while (i < count && strncmp(from, names[i], strlen(names[i])) != 0)
			i++;
		*to = i < count ? "'\"<>&"[i] : *from;
		from += i < count ? strlen(names[i]) : 1;
	}
	*to = '\0';
}

static void read_reason(struct pacemaker_failure *f, const xmlNode *n)
{
	COPY(f->reason, n, "exitreason");
	unescape(f->reason);
	size_t len = strlen(f->reason);
	if (len == 0)
		COPY(f->reason, n, "exitstatus");
	else if (len >= REASON_MAX && len + sizeof "..." <= sizeof f->reason)
		memcpy(f->reason + len, "...", sizeof "...");
}

/* After a failed monitor a resource is started again, until the failures reach the threshold. */
static bool is_forgiven(const struct pacemaker_failure *f, const xmlNode *nodes)
{
	if (strcmp(f->task, "monitor") != 0)
		return false;
	for (const xmlNode *n = nodes ? nodes->children : NULL; n; n = n->next)
		for (const xmlNode *h = n->children; h; h = h->next)
			if (vt_xml_is(h, "resource_history") &&
			    strcmp(vt_xml_attr(n, "name"), f->node) == 0 &&
			    strcmp(vt_xml_attr(h, "id"), f->rsc) == 0 &&
			    vt_xml_attr(h, "migration-threshold")[0])
				return strtol(vt_xml_attr(h, "fail-count"), NULL, 10) <
				       strtol(vt_xml_attr(h, "migration-threshold"), NULL, 10);
	return false;
}

static void read_failures(struct pacemaker_state *v, const xmlNode *failures, const xmlNode *nodes)
{
	for (const xmlNode *n = failures ? failures->children : NULL;
	     n && v->failures < PACEMAKER_FAILURES_MAX; n = n->next) {
		if (!vt_xml_is(n, "failure"))
			continue;
		struct pacemaker_failure *f = &v->failure[v->failures++];
		*f = (struct pacemaker_failure){};
		long code = strtol(vt_xml_attr(n, "exitcode"), NULL, 10);
		read_key(f, n);
		COPY(f->node, n, "node");
		COPY(f->when, n, "last-rc-change");
		read_reason(f, n);
		f->degraded = code == DEGRADED || code == DEGRADED + 1;
		f->fatal = code == NOT_CONFIGURED;
		f->forgiven = is_forgiven(f, nodes);
	}
}

static void read_bans(struct pacemaker_state *v, const xmlNode *bans)
{
	for (const xmlNode *n = bans ? bans->children : NULL; n && v->bans < PACEMAKER_BANS_MAX;
	     n = n->next) {
		bool by_command = strncmp(vt_xml_attr(n, "id"), "cli-", 4) == 0;
		bool lasting = strcmp(vt_xml_attr(n, "weight"), NEVER) == 0;
		if (!vt_xml_is(n, "ban") || (!by_command && !lasting))
			continue;
		struct pacemaker_ban *b = &v->ban[v->bans++];
		COPY(b->rsc, n, "resource");
		COPY(b->node, n, "node");
		COPY(b->id, n, "id");
		b->by_command = by_command;
		b->of_role = is_true(n, "promoted-only");
	}
}

/* Both nodes have a record for a moment, when the turn passes to the second host. */
static void read_update(struct pacemaker_state *v, const xmlNode *nodes)
{
	for (const xmlNode *n = nodes ? nodes->children : NULL; n; n = n->next)
		for (const xmlNode *a = n->children; a && !v->update.second; a = a->next)
			if (vt_xml_is(a, "attribute") && vt_xml_has(a, "name", VT_UPDATE_ATTRIBUTE))
				v->update = vt_update_read(vt_xml_attr(a, "value"));
}

void pacemaker_read_resources(struct pacemaker_state *v, const xmlNode *status)
{
	/* The long lists take no memory beyond what is used of them. */
	memset(v, 0, offsetof(struct pacemaker_state, resource));
	read_resources(v, vt_xml_child(status, "resources"), "", 0);
}

int pacemaker_parse(struct pacemaker_state *v, const char *xml)
{
	xmlDoc *doc = vt_xml_read(xml);
	const xmlNode *root = doc ? xmlDocGetRootElement(doc) : NULL;
	const xmlNode *summary = vt_xml_child(root, "summary");
	pacemaker_read_resources(v, summary ? root : NULL);
	if (summary) {
		read_summary(v, summary);
		read_nodes(v, vt_xml_child(root, "nodes"));
		read_history(v, vt_xml_child(root, "node_history"));
		read_failures(v, vt_xml_child(root, "failures"),
			      vt_xml_child(root, "node_history"));
		read_bans(v, vt_xml_child(root, "bans"));
		read_update(v, vt_xml_child(root, "node_attributes"));
	}
	xmlFreeDoc(doc);
	return summary ? 0 : -EBADMSG;
}

void pacemaker_parse_dependencies(struct pacemaker_state *v, const char *cib)
{
	xmlDoc *doc = vt_xml_read(cib);
	struct config_dependencies *all = NULL;
	if (doc)
		all = malloc(sizeof *all);
	if (all)
		config_dependencies_read(all, config_configuration(doc));
	for (unsigned i = 0; all && i < all->count; i++) {
		const struct config_dependency *t = &all->edge[i];
		if ((t->kind == CONFIG_WITH || t->kind == CONFIG_AFTER) &&
		    !config_is_resource(t->by))
			add_dependency(v, vt_xml_attr(t->from.rsc, "id"),
				       vt_xml_attr(t->to.rsc, "id"), t->kind == CONFIG_WITH);
	}
	free(all);
	xmlFreeDoc(doc);
}

/* These are the words that Pacemaker takes for true. */
static bool means_on(const char *value)
{
	static const char *const words[] = {"on", "true", "yes", "y", "1"};
	for (size_t i = 0; i < sizeof words / sizeof *words; i++)
		if (strcasecmp(value, words[i]) == 0)
			return true;
	return false;
}

/* Changes the node only if one of the sets of attributes in that element speaks of a standby. */
static void read_standby(struct pacemaker_node *node, const xmlNode *sets)
{
	for (const xmlNode *set = sets ? sets->children : NULL; set; set = set->next)
		for (const xmlNode *pair = set->children; pair; pair = pair->next)
			if (vt_xml_is(pair, "nvpair") && vt_xml_has(pair, "name", "standby"))
				node->standby = means_on(vt_xml_attr(pair, "value"));
}

static const xmlNode *element_of_node(const xmlNode *list, const char *name)
{
	for (const xmlNode *n = list ? list->children : NULL; n; n = n->next)
		if (n->type == XML_ELEMENT_NODE && vt_xml_has(n, "uname", name))
			return n;
	return NULL;
}

void pacemaker_parse_standby(struct pacemaker_state *v, const char *cib)
{
	xmlDoc *doc = vt_xml_read(cib);
	const xmlNode *root = doc ? xmlDocGetRootElement(doc) : NULL;
	const xmlNode *configured = vt_xml_child(vt_xml_child(root, "configuration"), "nodes");
	for (struct pacemaker_node *node = v->node; node < v->node + v->nodes; node++) {
		if (!node->pending)
			continue;
		const xmlNode *status = element_of_node(vt_xml_child(root, "status"), node->name);
		/* As in Pacemaker, an attribute that lasts until a reboot can add a standby. */
		read_standby(node, element_of_node(configured, node->name));
		if (!node->standby)
			read_standby(node, vt_xml_child(status, "transient_attributes"));
	}
	xmlFreeDoc(doc);
}

const struct pacemaker_node *pacemaker_node(const struct pacemaker_state *v, const char *name)
{
	for (unsigned i = 0; i < v->nodes; i++)
		if (strcmp(v->node[i].name, name) == 0)
			return &v->node[i];
	return NULL;
}
