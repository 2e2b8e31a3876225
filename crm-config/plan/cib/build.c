// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/plan/cib/build.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/report/move_time.h"
#include "base/paths.h"
#include "protocol/core/core.h"
#include "crm-config/plan/cib/build_site.h"
#include "crm-config/plan/cib/cib.h"
#include "crm-config/plan/cib/element.h"
#include "crm-config/plan/cib/fall_back.h"

#define PROMOTE_MS 90000 /* at least */
/*
 * The score of a preferred host. It exceeds a promoted copy's score (1000), minus that of a copy in
 * sync (600), plus the VM's stickiness, so the VM moves back. It applies only while that host's
 * copy is in sync.
 */
#define PREFER_SCORE "1000"
#define PREFER_SCORE_LIVE "5000" /* Pacemaker 2 counts the stickiness several times */
#define PREFER_MIN_COPY_SCORE "600"
#define STICKINESS "100"
/*
 * This exceeds the difference between the scores of a promoted copy and a copy in sync, because
 * `pcs resource move` refuses if the VM would return by the scores from before the move.
 */
#define STICKINESS_LIVE "450"

static xmlNode *clone_of(xmlNode *resources, const char *id)
{
	xmlNode *n = element_add(resources, "clone");
	element_set(n, "id", CONFIG_CLONE, id);
	return n;
}

static xmlNode *promotable(xmlNode *n, bool notified)
{
	element_meta(n, "clone-max", "2");
	element_meta(n, "clone-node-max", "1");
	element_meta(n, "interleave", "true");
	if (notified)
		element_meta(n, "notify", "true");
	element_meta(n, "promotable", "true");
	element_meta(n, "promoted-max", "1");
	element_meta(n, "promoted-node-max", "1");
	return n;
}

/* The schema wants the primitive before the clone's own attributes. */
static xmlNode *first_in(xmlNode *clone, xmlNode *prim)
{
	xmlNode *first = clone->children;
	if (first != prim) {
		xmlUnlinkNode(prim);
		xmlAddPrevSibling(first, prim);
	}
	return prim;
}

/*
 * Describes a replication backend, the mirror or DRBD: its agent, the parameter that names the
 * unit, and its operations. A timeout of NULL is computed for each unit.
 */
static const struct copier {
	const char *provider, *type, *unit;
	struct op {
		const char *name, *interval, *timeout, *role;
	} op[8];
} mirror = {"vmtwin",
	    "mirror",
	    "unit",
	    {{"demote", "0s", "60s", NULL},
	     {"monitor", "11s", "20s", "Promoted"},
	     {"monitor", "10s", "20s", "Unpromoted"},
	     {"notify", "0s", "20s", NULL},
	     {"promote", "0s", NULL, NULL}, /* promote_s */
	     {"reload-agent", "0s", "20s", NULL},
	     {"start", "0s", "60s", NULL},
	     {"stop", "0s", "60s", NULL}}},
  drbd = {"linbit",
	  "drbd",
	  "drbd_resource",
	  {{"demote", "0s", "90s", NULL},
	   {"monitor", "11s", "20s", "Promoted"},
	   {"monitor", "10s", "20s", "Unpromoted"},
	   {"notify", "0s", "90s", NULL},
	   {"promote", "0s", "90s", NULL},
	   {"start", "0s", "240s", NULL},
	   {"stop", "0s", "100s", NULL}}};

static void seconds(char *out, size_t cap, uint32_t s)
{
	snprintf(out, cap, "%us", s);
}

/*
 * A promotion may have to outdate the other copy, and to wait until that copy's host is fenced.
 * `vmtwin-config check` computes the same sum.
 */
static uint32_t promote_s(const struct config_model *m, const struct config_wanted *wanted,
			  const struct config_unit *u)
{
	uint64_t ms = (uint64_t)CORE_RECONNECT_MS + u->conf.outdate_timeout_ms;
	if (config_model_uses_fence_vmtwin(m) || wanted->twin)
		ms += config_twin_ms(m, wanted);
	ms = ms * 100 / CONFIG_PROMOTE_SHARE;
	return ms < PROMOTE_MS ? PROMOTE_MS / 1000 : config_step_s((uint32_t)ms);
}

static xmlNode *copies(xmlNode *resources, const struct copier *c, const char *unit, const char *id,
		       const char *promote)
{
	/* The mirror needs no notifications, and they would double the actions of a takeover. */
	xmlNode *clone = promotable(clone_of(resources, id), c == &drbd);
	xmlNode *n = first_in(clone, element_primitive(clone, id, "ocf", c->provider, c->type));
	element_param(n, c->unit, "%s", unit);
	element_meta(n, "failure-timeout", "10min");
	/*
	 * When two partitions meet, Pacemaker may count one failure three times: as it happens, as
	 * the histories are merged, and as the new DC cancels the monitor that has failed.
	 */
	element_meta(n, "migration-threshold", "5");
	for (const struct op *op = c->op; op < c->op + sizeof c->op / sizeof c->op[0] && op->name;
	     op++)
		element_operation(n, op->name, op->interval, op->timeout ? op->timeout : promote,
				  op->role);
	return clone;
}

/*
 * If stop_tries is set, the timeout covers those tries. Otherwise a guest that installs updates
 * gets as long as a cluster's shutdown can wait.
 */
static uint32_t stop_timeout_s(const struct config_unit *u)
{
	uint32_t asked_s = u->stop_tries * u->stop_interval_s;
	if (asked_s == 0)
		return CONFIG_VM_STOP_MS / 1000;
	return asked_s > 25 ? asked_s + 95 : 120;
}

static void vm(xmlNode *resources, const struct config_unit *u, bool live)
{
	char start[24], stop[24], leave[24], arrive[24];
	/*
	 * The timeout covers the tries, and the time that libvirt and QEMU need besides. For the
	 * defaults, this is what ocf:vmtwin:vm itself advises.
	 */
	uint32_t start_s = u->start_tries * u->start_interval_s;
	start_s = (start_s > 25 ? start_s + 65 : 90) + u->start_delay_s;
	seconds(start, sizeof start, start_s);
	seconds(stop, sizeof stop, stop_timeout_s(u));
	/* A VM that cannot move live is shut down by migrate_to, and started by migrate_from. */
	seconds(leave, sizeof leave, stop_timeout_s(u) + VT_MOVE_CLUSTER_S);
	seconds(arrive, sizeof arrive, start_s + PROMOTE_MS / 1000);
	xmlNode *n = element_primitive(resources, u->conf.name, "ocf", "vmtwin", "vm");
	if (u->conf.drbd) {
		element_param(n, "config", VT_DOMAIN_DIR "/%s.xml", u->conf.name);
		element_param(n, "domain", "%s", u->conf.domain);
	}
	if (u->guest_check != CONFIG_GUEST_OFF)
		element_param(n, "guest_check", "%s",
			      u->guest_check == CONFIG_GUEST_AGENT ? "agent" : "watchdog");
	if (u->guest_timeout_s != 120)
		element_param(n, "guest_timeout", "%u", u->guest_timeout_s);
	if (u->stay_off)
		element_param(n, "on_guest_shutdown", "stay_off");
	if (u->start_delay_s) {
		element_param(n, "start_after", "%s", u->conf.start_after);
		element_param(n, "start_delay", "%u", u->start_delay_s);
	}
	if (u->start_interval_s != 5)
		element_param(n, "start_interval", "%u", u->start_interval_s);
	if (u->start_tries != 5)
		element_param(n, "start_tries", "%u", u->start_tries);
	if (u->stop_interval_s != 5)
		element_param(n, "stop_interval", "%u", u->stop_interval_s);
	if (u->stop_tries)
		element_param(n, "stop_tries", "%u", u->stop_tries);
	if (!u->conf.drbd)
		element_param(n, "unit", "%s", u->conf.name);
	if (live)
		element_meta(n, "allow-migrate", "true");
	element_meta(n, "failure-timeout", "%s", u->restart_window);
	/* The failure that moves the VM comes on top of the restarts. */
	element_meta(n, "migration-threshold", "%u", u->restarts + 1);
	element_meta(n, "priority", "10");
	element_meta(n, "resource-stickiness", "%s", live ? STICKINESS_LIVE : STICKINESS);
	if (live) {
		element_operation(n, "migrate_from", "0s", arrive, NULL);
		element_operation(n, "migrate_to", "0s", leave, NULL);
	}
	element_operation(n, "monitor", "10s", "30s", NULL);
	element_operation(n, "reload-agent", "0s", "20s", NULL);
	element_operation(n, "start", "0s", start, NULL);
	element_operation(n, "stop", "0s", stop, NULL);
}

static void together(xmlNode *constraints, const char *vm_id, const char *clone)
{
	xmlNode *n = element_add(constraints, "rsc_colocation");
	element_set(n, "id", "colocation-%s-%s-INFINITY", vm_id, clone);
	element_set(n, "rsc", "%s", vm_id);
	element_set(n, "rsc-role", "Started");
	element_set(n, "with-rsc", "%s", clone);
	element_set(n, "with-rsc-role", "Promoted");
	element_set(n, "score", "INFINITY");
}

static xmlNode *order(xmlNode *constraints, const char *id, const char *first_action,
		      const char *first, const char *then_action, const char *then)
{
	xmlNode *n = element_add(constraints, "rsc_order");
	element_set(n, "id", "order-%s-%s-%s", first, then, id);
	element_set(n, "first", "%s", first);
	element_set(n, "first-action", "%s", first_action);
	element_set(n, "then", "%s", then);
	element_set(n, "then-action", "%s", then_action);
	return n;
}

static void one_way(xmlNode *order_, const char *kind)
{
	element_set(order_, "kind", "%s", kind);
	element_set(order_, "symmetrical", "false");
}

/*
 * Pacemaker does not migrate a resource whose stop is implied by a demotion. So a VM that moves
 * live gets two one-way constraints in place of a symmetrical "promote, then start".
 */
static void in_order(xmlNode *constraints, const char *vm_id, const char *clone, bool live)
{
	xmlNode *after = order(constraints, "mandatory", "promote", clone, "start", vm_id);
	if (!live)
		return;
	one_way(after, "Mandatory");
	one_way(order(constraints, "mandatory", "stop", vm_id, "demote", clone), "Mandatory");
}

static xmlNode *rule(xmlNode *constraints, const char *clone, const char *what, const char *score)
{
	xmlNode *n = element_add(constraints, "rsc_location"), *r;
	element_set(n, "id", "location-%s-%s", clone, what);
	element_set(n, "rsc", "%s", clone);
	r = element_add(n, "rule");
	element_set(r, "id", "location-%s-%s-rule", clone, what);
	element_set(r, "role", "Promoted");
	element_set(r, "score", "%s", score);
	return r;
}

static void prefers(xmlNode *constraints, const struct config_site *site,
		    const struct config_unit *u, const char *rsc, const char *clone, bool live)
{
	char score[VT_UNIT_NAME_MAX + 32];
	xmlNode *r = rule(constraints, clone, "prefer", live ? PREFER_SCORE_LIVE : PREFER_SCORE);
	snprintf(score, sizeof score, "master-%s", rsc);
	element_set(r, "boolean-op", "and");
	element_expression(r, 0, "#uname", "eq", NULL, site->host[u->prefer]);
	element_expression(r, 1, score, "gte", "number", PREFER_MIN_COPY_SCORE);
}

/* Returns true if the list mixes IPv6 and other addresses. The agent refuses to use fping then. */
static bool is_mixed(const char *addresses)
{
	bool six = false, other = false;
	for (const char *at = addresses; *at; at += strcspn(at, " \t"), at += strspn(at, " \t")) {
		bool colon = memchr(at, ':', strcspn(at, " \t"));
		six |= colon;
		other |= !colon;
	}
	return six && other;
}

static void pings(xmlNode *resources, xmlNode *constraints, const struct config_unit *u,
		  const char *clone)
{
	char id[ELEMENT_ID_MAX];
	snprintf(id, sizeof id, CONFIG_PING, u->conf.name);
	xmlNode *c = clone_of(resources, id);
	xmlNode *n = element_primitive(c, id, "ocf", "pacemaker", "ping");
	element_param(n, "dampen", "5s");
	element_param(n, "host_list", "%s", u->ping);
	element_param(n, "name", "%s", id);
	if (is_mixed(u->ping))
		element_param(n, "use_fping", "0");
	element_operation(n, "monitor", "10s", "60s", NULL);
	element_operation(n, "start", "0s", "60s", NULL);
	element_operation(n, "stop", "0s", "20s", NULL);
	element_expression(rule(constraints, clone, "ping", "-INFINITY"), 0, id, "lt", "number",
			   "1");
}

static void keep_off_others(xmlNode *constraints, const struct config_site *site,
			    const struct config_unit *u, const char *clone)
{
	char id[VT_UNIT_NAME_MAX + 32];
	element_only_on(constraints, site, clone);
	element_only_on(constraints, site, u->conf.name);
	if (!u->ping[0])
		return;
	snprintf(id, sizeof id, CONFIG_PING "-clone", u->conf.name);
	element_only_on(constraints, site, id);
}

static bool moves_live(const struct config_model *m, const struct config_wanted *wanted,
		       const struct config_unit *u)
{
	return !u->conf.drbd && !wanted->restarts[u - m->unit];
}

static void build_unit(xmlNode *resources, xmlNode *constraints, const struct config_model *m,
		       const struct config_wanted *wanted, const struct config_unit *u)
{
	char id[VT_UNIT_NAME_MAX + 16], clone[VT_UNIT_NAME_MAX + 32], promote[24];
	const struct config_site *site = &m->site;
	seconds(promote, sizeof promote, promote_s(m, wanted, u));
	if (u->conf.drbd)
		snprintf(id, sizeof id, CONFIG_DRBD, u->conf.name);
	else
		snprintf(id, sizeof id, CONFIG_MIRROR, u->conf.name);
	snprintf(clone, sizeof clone, CONFIG_CLONE, id);
	xmlNode *both =
	    copies(resources, u->conf.drbd ? &drbd : &mirror, u->conf.name, id, promote);
	bool live = moves_live(m, wanted, u);
	/*
	 * Without clone-min, the orders also apply to migrate_to, which would wait for its own end.
	 */
	if (live)
		element_meta(both, "clone-min", "1");
	vm(resources, u, live);
	together(constraints, u->conf.name, clone);
	in_order(constraints, u->conf.name, clone, live);
	if (u->prefer >= 0)
		prefers(constraints, site, u, id, clone, live);
	if (u->ping[0])
		pings(resources, constraints, u, clone);
	if (wanted->others)
		keep_off_others(constraints, site, u, clone);
}

/*
 * VMs that are started at the same time are started in that order; otherwise neither depends on the
 * other.
 */
static void start_in_order(xmlNode *constraints, const struct config_model *m,
			   const struct config_wanted *wanted)
{
	for (unsigned i = 0; i < m->units; i++)
		for (unsigned k = 0; k < m->units; k++) {
			const char *first = m->unit[k].conf.name, *then = m->unit[i].conf.name;
			bool both = (wanted->unit[i] || wanted->there[i]) &&
				    (wanted->unit[k] || wanted->there[k]);
			if (!both || (!wanted->unit[i] && !wanted->unit[k]) ||
			    !config_unit_starts_after(&m->unit[i], first))
				continue;
			one_way(order(constraints, "start_after", "start", first, "start", then),
				"Optional");
		}
}

static void delay_only(xmlNode *config, uint32_t delay_s)
{
	char text[24];
	snprintf(text, sizeof text, "%us", delay_s);
	element_property(config, "priority-fencing-delay", text);
}

static void build_nodes(xmlNode *nodes, const struct config_site *site)
{
	for (int host = 0; host < CONFIG_HOSTS; host++) {
		xmlNode *n = element_add(nodes, "node");
		element_set(n, "id", "%d", host + 1);
		element_set(n, "uname", "%s", site->host[host]);
	}
}

xmlDoc *config_cib_build(const struct config_model *m, const struct config_wanted *wanted)
{
	xmlDoc *doc = xmlNewDoc((const xmlChar *)"1.0");
	if (!doc)
		return NULL;
	xmlNode *root = xmlNewNode(NULL, (const xmlChar *)"cib");
	if (!root) {
		xmlFreeDoc(doc);
		return NULL;
	}
	xmlDocSetRootElement(doc, root);
	element_set(root, "validate-with", "pacemaker-3.9");
	element_set(root, "admin_epoch", "0");
	element_set(root, "epoch", "1");
	element_set(root, "num_updates", "0");
	xmlNode *configuration = element_add(root, "configuration"),
		*config = element_add(configuration, "crm_config");
	build_nodes(element_add(configuration, "nodes"), &m->site);
	xmlNode *resources = element_add(configuration, "resources"),
		*constraints = element_add(configuration, "constraints");
	xmlNode *topology = element_add(configuration, "fencing-topology");
	element_add(root, "status");
	if (wanted->site)
		config_build_site(config, resources, constraints, topology, m, wanted);
	else if (wanted->delay_s)
		delay_only(config, wanted->delay_s);
	bool live = false;
	for (unsigned i = 0; i < m->units; i++)
		if (wanted->unit[i]) {
			build_unit(resources, constraints, m, wanted, &m->unit[i]);
			live |= moves_live(m, wanted, &m->unit[i]);
		}
	if (live && wanted->one_move)
		element_property(config, "migration-limit", "1");
	start_in_order(constraints, m, wanted);
	if (!topology->children) {
		xmlUnlinkNode(topology);
		xmlFreeNode(topology);
	}
	/* The caller learns of an invalid value when it checks the result. */
	if (wanted->site)
		config_configure_fallback_fencing(doc, m, NULL);
	return doc;
}
