// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Imports the hosts and their networks from SafeKit's cluster.xml, which has the form
 * <cluster><lans><lan name=""><node name="" addr=""/>...
 */
#include <errno.h>
#include <string.h>

#include "base/os/address.h"
#include "crm-config/plan/safekit/internal.h"

static bool is(const struct safekit_elem *e, const char *name)
{
	return e && strcmp(e->name, name) == 0;
}

static bool is_lan(const struct safekit_doc *doc, const struct safekit_elem *e)
{
	return is(e, "lan") && is(safekit_parent(doc, e), "lans");
}

static bool is_node(const struct safekit_doc *doc, const struct safekit_elem *e)
{
	return is(e, "node") && is_lan(doc, safekit_parent(doc, e));
}

/* Returns true for a numeric address, false for a name. */
static bool is_number(const char *text)
{
	struct in6_addr out;
	return vt_address_parse(&out, NULL, text);
}

static int add_lan(struct safekit_import *m, const struct safekit_elem *e)
{
	struct safekit_cluster *c = &m->cluster;
	const char *name = safekit_value(m->doc, e, "name");
	if (!name[0])
		return safekit_bad(m, e->line, "a lan without a name");
	for (unsigned i = 0; i < c->lans; i++)
		if (strcmp(c->lan[i].name, name) == 0)
			return safekit_bad(m, e->line, "the lan '%.60s' is already in line %u",
					   name, c->lan[i].elem->line);
	if (c->lans == SAFEKIT_LANS_MAX)
		return safekit_bad(m, e->line, "more than %d lans", SAFEKIT_LANS_MAX);
	c->lan[c->lans++] = (struct safekit_lan){.elem = e, .name = name, .ring = -1};
	return 0;
}

static int add_node(struct safekit_import *m, const struct safekit_elem *e)
{
	struct safekit_cluster *c = &m->cluster;
	const char *name = safekit_value(m->doc, e, "name"),
		   *addr = safekit_value(m->doc, e, "addr");
	if (!vt_host_name_ok(name, strlen(name)))
		return safekit_bad(m, e->line,
				   "node name=\"%.60s\": not a host's name (letters, digits, '.', "
				   "'-' and '_')",
				   name);
	if (!safekit_address_ok(addr))
		return safekit_bad(m, e->line, "node %.60s: addr=\"%.60s\": not an address", name,
				   addr);
	for (const struct safekit_elem *o = safekit_parent(m->doc, e) + 1; o < e; o++)
		if (is_node(m->doc, o) && o->parent == e->parent &&
		    strcmp(safekit_value(m->doc, o, "name"), name) == 0)
			return safekit_bad(m, e->line, "the node '%s' is already in line %u", name,
					   o->line);
	for (unsigned i = 0; i < c->nodes; i++)
		if (strcmp(c->node[i], name) == 0)
			return 0;
	if (c->nodes == SAFEKIT_NODES_MAX)
		return safekit_bad(m, e->line, "more than %d nodes", SAFEKIT_NODES_MAX);
	c->node[c->nodes++] = name;
	return 0;
}

static const char *names_of_nodes(const struct safekit_cluster *c, char *out, size_t cap)
{
	size_t len = 0;
	out[0] = '\0';
	for (unsigned i = 0; i < c->nodes && len < cap; i++)
		len += (size_t)snprintf(out + len, cap - len, "%s%s", i ? ", " : "", c->node[i]);
	return out;
}

static int hosts_of_option(struct safekit_import *m)
{
	const char *text = m->want->hosts, *comma = strchr(text, ',');
	size_t first = comma ? (size_t)(comma - text) : strlen(text);
	if (!comma || first > VT_HOST_NAME_MAX || strlen(comma + 1) > VT_HOST_NAME_MAX)
		return vt_fail(m->fail, -EINVAL,
			       "--hosts %.80s: must be two cluster node names separated by a "
			       "comma, as in host1,host2",
			       text);
	snprintf(m->plan.host[0], sizeof m->plan.host[0], "%.*s", (int)first, text);
	snprintf(m->plan.host[1], sizeof m->plan.host[1], "%s", comma + 1);
	for (int i = 0; i < 2; i++)
		if (!vt_host_name_ok(m->plan.host[i], strlen(m->plan.host[i])))
			return vt_fail(m->fail, -EINVAL,
				       "--hosts %.80s: '%.80s' is not a host's name (letters, "
				       "digits, '.', '-' and '_')",
				       text, m->plan.host[i]);
	if (strcmp(m->plan.host[0], m->plan.host[1]) == 0)
		return vt_fail(m->fail, -EINVAL, "--hosts %.80s: the two hosts must differ", text);
	m->plan.hosts_known = true;
	return 0;
}

static int hosts_of_cluster(struct safekit_import *m)
{
	struct safekit_cluster *c = &m->cluster;
	char names[256];
	if (c->nodes < 2)
		return vt_fail(m->fail, -EINVAL,
			       "%s: a mirror needs two nodes, but there are %u: "
			       "<cluster><lans><lan name=\"...\"><node name=\"...\" "
			       "addr=\"...\"/>...",
			       m->doc->path, c->nodes);
	for (int i = 0; m->plan.hosts_known && i < 2; i++) {
		unsigned k = 0;
		while (k < c->nodes && strcmp(c->node[k], m->plan.host[i]) != 0)
			k++;
		if (k == c->nodes)
			return vt_fail(m->fail, -EINVAL,
				       "--hosts: '%.80s' is not a node of %s (%s)", m->plan.host[i],
				       m->doc->path, names_of_nodes(c, names, sizeof names));
	}
	if (m->plan.hosts_known)
		return 0;
	if (c->nodes > 2)
		return vt_fail(m->fail, -EINVAL,
			       "%s: %u nodes (%s); give the module's two hosts with --hosts A,B",
			       m->doc->path, c->nodes, names_of_nodes(c, names, sizeof names));
	for (int i = 0; i < 2; i++)
		snprintf(m->plan.host[i], sizeof m->plan.host[i], "%s", c->node[i]);
	m->plan.hosts_known = true;
	return 0;
}

static void set_address(struct safekit_import *m, struct safekit_lan *lan, int host,
			const struct safekit_elem *node)
{
	const char *own = safekit_value(m->doc, node, "laddr");
	lan->addr[host] = safekit_value(m->doc, node, "addr");
	lan->own[host] = own[0] && !vt_address_same(own, lan->addr[host]) ? own : NULL;
}

/* The hosts' addresses in each network. */
static int set_addresses(struct safekit_import *m)
{
	for (unsigned i = 0; i < m->cluster.lans; i++) {
		struct safekit_lan *lan = &m->cluster.lan[i];
		for (unsigned k = 0; k < m->doc->elems; k++) {
			const struct safekit_elem *e = &m->doc->elem[k];
			if (!is_node(m->doc, e) || safekit_parent(m->doc, e) != lan->elem)
				continue;
			for (int h = 0; h < 2; h++)
				if (strcmp(safekit_value(m->doc, e, "name"), m->plan.host[h]) == 0)
					set_address(m, lan, h, e);
		}
		if (lan->addr[0] && lan->addr[1] &&
		    (strcmp(lan->addr[0], lan->addr[1]) == 0 ||
		     vt_address_same(lan->addr[0], lan->addr[1])))
			return safekit_bad(m, lan->elem->line,
					   "lan %.60s: both hosts have the address %.60s",
					   lan->name, lan->addr[0]);
	}
	return 0;
}

int safekit_cluster_take(struct safekit_import *m)
{
	int rc = 0;
	if (m->want->hosts)
		rc = hosts_of_option(m);
	if (rc < 0 || !m->cluster_doc)
		return rc;
	m->doc = m->cluster_doc;
	for (unsigned i = 0; i < m->doc->elems && rc == 0; i++) {
		const struct safekit_elem *e = &m->doc->elem[i];
		if (is_lan(m->doc, e))
			rc = add_lan(m, e);
		else if (is_node(m->doc, e))
			rc = add_node(m, e);
	}
	if (rc == 0)
		rc = hosts_of_cluster(m);
	if (rc != 0)
		return rc;
	return set_addresses(m);
}

/* An empty name means the lan "default", or the first one if none is called so. */
struct safekit_lan *safekit_cluster_lan(struct safekit_import *m, const struct safekit_elem *e)
{
	struct safekit_cluster *c = &m->cluster;
	const char *name = safekit_value(m->module, e, "name");
	for (unsigned i = 0; i < c->lans; i++)
		if (strcmp(c->lan[i].name, name[0] ? name : "default") == 0)
			return &c->lan[i];
	return c->lans > 0 && !name[0] ? &c->lan[0] : NULL;
}

static bool is_heartbeat(const struct safekit_doc *doc, const struct safekit_elem *e)
{
	return (is(e, "heartbeat") && is(safekit_parent(doc, e), "heart")) ||
	       (is(e, "flow") && is(safekit_parent(doc, e), "rfs"));
}

static bool is_flow(const struct safekit_doc *doc, const struct safekit_elem *e)
{
	return is(e, "flow") || strcmp(safekit_value(doc, e, "ident"), "flow") == 0;
}

const char *safekit_not_a_ring(const struct safekit_import *m, const struct safekit_lan *lan)
{
	const struct safekit_plan *p = &m->plan;
	if (!lan->addr[0] || !lan->addr[1])
		return "one of the hosts has no address in it";
	if (!is_number(lan->addr[0]) || !is_number(lan->addr[1]))
		return "its addresses are names, but a ring needs numeric addresses";
	if (lan->own[0] || lan->own[1])
		return "its addresses are translated (laddr differs from addr), but a ring needs "
		       "the addresses of the hosts' own interfaces";
	for (unsigned i = 0; i < p->rings; i++)
		for (int h = 0; h < 4; h++)
			if (vt_address_same(lan->addr[h % 2], p->ring[i]->addr[h / 2]))
				return "it has an address of an earlier ring, but each ring needs "
				       "a network of its own";
	return p->rings == CONFIG_RINGS_MAX ? "the cluster already has the maximum number of rings"
					    : NULL;
}

static int number_lan(struct safekit_import *m, const struct safekit_elem *e)
{
	struct safekit_plan *p = &m->plan;
	struct safekit_lan *lan = safekit_cluster_lan(m, e);
	m->doc = m->module;
	if (!lan)
		return safekit_bad(m, e->line, "%s name=\"%.60s\": no lan of that name in %s",
				   e->name, safekit_value(m->module, e, "name"),
				   m->cluster_doc->path);
	lan->named = true;
	if (lan->ring >= 0 || safekit_not_a_ring(m, lan))
		return 0;
	lan->ring = (int)p->rings;
	p->ring[p->rings++] = lan;
	return 0;
}

int safekit_cluster_rings(struct safekit_import *m)
{
	int rc = 0;
	for (int flow = 1; flow >= 0 && m->cluster_doc; flow--)
		for (unsigned i = 0; i < m->module->elems && rc == 0; i++) {
			const struct safekit_elem *e = &m->module->elem[i];
			if (is_heartbeat(m->module, e) && is_flow(m->module, e) == (flow == 1))
				rc = number_lan(m, e);
		}
	return rc;
}

/* ---- the report ------------------------------------------------------------------------------ */

static const struct safekit_lan *lan_of(const struct safekit_import *m,
					const struct safekit_elem *e)
{
	for (unsigned i = 0; i < m->cluster.lans; i++)
		if (m->cluster.lan[i].elem == e)
			return &m->cluster.lan[i];
	return NULL;
}

/* A network that a heartbeat uses is wanted, so this asks for addresses that can make it a ring. */
static void ask_for_numbers(struct safekit_import *m, const struct safekit_lan *lan)
{
	char line[32];
	unsigned number = m->plan.rings + m->plan.rings_asked;
	bool translated = lan->own[0] || lan->own[1];
	if (!lan->named || number >= CONFIG_RINGS_MAX ||
	    (is_number(lan->addr[0]) && is_number(lan->addr[1]) && !translated))
		return;
	snprintf(line, sizeof line, "ring%u = 192.0.2.1 192.0.2.2", number);
	m->plan.rings_asked++;
	if (translated) {
		safekit_todo(m, line,
			     "addresses of %.64s and %.64s, in the order of hosts, by which they "
			     "reach each other without translation; in SafeKit's lan '%.60s' %.45s "
			     "and %.45s are on their interfaces",
			     m->plan.host[0], m->plan.host[1], lan->name,
			     lan->own[0] ? lan->own[0] : lan->addr[0],
			     lan->own[1] ? lan->own[1] : lan->addr[1]);
		return;
	}
	safekit_todo(m, line,
		     "the addresses of %.64s and %.64s in SafeKit's lan '%.60s', in numbers, in "
		     "the order of hosts, as the next ring: cluster.xml had '%.60s' and '%.60s'",
		     m->plan.host[0], m->plan.host[1], lan->name, lan->addr[0], lan->addr[1]);
}

static void report_lan(struct safekit_import *m, const struct safekit_elem *e)
{
	const struct safekit_lan *lan = lan_of(m, e);
	const struct safekit_attr *name = safekit_attr(m->doc, e, "name");
	if (!lan || !name)
		return;
	if (lan->ring >= 0)
		safekit_report_attr(m, SAFEKIT_TAKEN, e, name, " as ring%d", lan->ring);
	else if (!lan->addr[0] || !lan->addr[1])
		safekit_report_attr(m, SAFEKIT_LEFT, e, name,
				    ": add a ring yourself instead: %s has no address in it",
				    m->plan.host[lan->addr[0] ? 1 : 0]);
	else if (safekit_not_a_ring(m, lan)) {
		safekit_report_attr(m, SAFEKIT_LEFT, e, name,
				    ": add a ring yourself instead, if the cluster should have "
				    "another one: %s",
				    safekit_not_a_ring(m, lan));
		ask_for_numbers(m, lan);
	} else
		safekit_report_attr(m, SAFEKIT_LEFT, e, name,
				    ": add ring%u = %s %s instead, if the cluster should use it: "
				    "no heartbeat of the module uses this network",
				    m->plan.rings, lan->addr[0], lan->addr[1]);
}

static void report_node(struct safekit_import *m, const struct safekit_elem *e)
{
	const struct safekit_lan *lan = lan_of(m, safekit_parent(m->doc, e));
	const char *name = safekit_value(m->doc, e, "name"),
		   *addr = safekit_value(m->doc, e, "addr");
	bool ours = strcmp(name, m->plan.host[0]) == 0 || strcmp(name, m->plan.host[1]) == 0;
	if (!ours)
		safekit_report(m, SAFEKIT_LEFT, e->line,
			       "node name=\"%s\" addr=\"%s\": no action needed: it is not one of "
			       "the two hosts",
			       name, addr);
	else if (lan && lan->ring >= 0)
		safekit_report(m, SAFEKIT_TAKEN, e->line,
			       "node name=\"%s\" addr=\"%s\" as one of hosts, and of ring%d", name,
			       addr, lan->ring);
	else
		safekit_report(m, SAFEKIT_CHANGED, e->line,
			       "node name=\"%s\" addr=\"%s\" is one of hosts only, because the lan "
			       "is no ring",
			       name, addr);
}

static bool already_reported(const struct safekit_doc *doc, const struct safekit_elem *e,
			     const char *attr)
{
	return (is_lan(doc, e) && strcmp(attr, "name") == 0) ||
	       (is_node(doc, e) && (strcmp(attr, "name") == 0 || strcmp(attr, "addr") == 0));
}

static void report_others(struct safekit_import *m, const struct safekit_elem *e)
{
	bool known = e->parent < 0 || is_lan(m->doc, e) || is_node(m->doc, e) ||
		     (is(e, "lans") && is(safekit_parent(m->doc, e), "cluster"));
	char tag[200];
	if (is(e, "macro"))
		safekit_report(m, SAFEKIT_TAKEN, e->line, "%s: its value replaces its name",
			       safekit_tag(m->doc, e, tag, sizeof tag));
	else if (!known)
		safekit_report(m, SAFEKIT_LEFT, e->line,
			       "%s: find out what it is for: this program does not know it",
			       safekit_tag(m->doc, e, tag, sizeof tag));
	else if (e->attrs == 0)
		safekit_report(m, SAFEKIT_TAKEN, e->line, "<%s> with its contents", e->name);
	for (unsigned i = 0; known && i < e->attrs; i++) {
		const struct safekit_attr *a = &m->doc->attr[e->first + i];
		if (is_node(m->doc, e) && strcmp(a->name, "laddr") == 0)
			safekit_report_attr(m, SAFEKIT_LEFT, e, a,
					    ": no action needed: it is the address on the host's "
					    "own interface, which a ring needs%s",
					    vt_address_same(a->value,
							    safekit_value(m->doc, e, "addr"))
						? ", and the same as addr"
						: "; addr is the one that others see");
		else if (!already_reported(m->doc, e, a->name))
			safekit_report_attr(m, SAFEKIT_LEFT, e, a,
					    ": no action needed: it belongs to SafeKit's own "
					    "console and cluster service; corosync has its own "
					    "settings");
	}
}

void safekit_cluster_report(struct safekit_import *m)
{
	if (!m->cluster_doc)
		return;
	m->doc = m->cluster_doc;
	for (unsigned i = 0; i < m->doc->elems; i++) {
		const struct safekit_elem *e = &m->doc->elem[i];
		if (is_lan(m->doc, e))
			report_lan(m, e);
		else if (is_node(m->doc, e))
			report_node(m, e);
		report_others(m, e);
	}
}
