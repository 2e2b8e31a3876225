// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/plan/cib/read.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "crm-config/plan/cib/bind.h"
#include "crm-config/plan/cib/obstacles.h"
#include "crm-config/plan/cib/tree.h"
#include "crm-config/plan/cib/nvset.h"
#include "crm-config/plan/cib/outage.h"

#define DEPTH_MAX 16 /* groups in clones and the like */

struct reader {
	struct config_cib *cib;
	xmlNode *resources; /* where templates are */
	const char *source;
	struct vt_fail *fail;
	int rc; /* the first error */
};

/* What a primitive inherits from its containers, or from rsc_defaults. */
struct outer {
	int priority;
	const char *requires;
	const char *in; /* the id of its outermost container; "": none */
};

static void refuse(struct reader *r, const char *what, const char *text)
{
	if (r->rc == 0)
		r->rc = vt_fail(r->fail, -EINVAL, "%s: %s '%.80s'", r->source, what, text);
}

static void copy(struct reader *r, char *out, size_t cap, const char *text, const char *what)
{
	size_t n = strlen(text);
	if (n >= cap) {
		refuse(r, "too long for this check:", what);
		n = 0;
	}
	memcpy(out, text, n);
	out[n] = '\0';
}

/* Counts n's sets that have a rule, so that the check can warn. Their values are not evaluated. */
static void note_rules(struct reader *r, const xmlNode *n)
{
	for (const xmlNode *s = n ? n->children : NULL; s; s = s->next)
		if (s->type == XML_ELEMENT_NODE && vt_xml_child(s, "rule") && r->cib->rules++ == 0)
			copy(r, r->cib->ruled, sizeof r->cib->ruled, vt_xml_attr(s, "id"),
			     "a set's id");
}

static const xmlNode *template_of(const struct reader *r, const xmlNode *prim)
{
	const char *name = vt_xml_attr(prim, "template");
	for (const xmlNode *c = name[0] ? r->resources->children : NULL; c; c = c->next)
		if (vt_xml_is(c, "template") && strcmp(vt_xml_attr(c, "id"), name) == 0)
			return c;
	return NULL;
}

/* Returns the value from the primitive's sets, else from its template's, else "". */
static const char *value_of(const struct reader *r, const xmlNode *prim, const char *set,
			    const char *name)
{
	const char *value = config_pair_find(prim, set, name);
	if (!value)
		value = config_pair_find(template_of(r, prim), set, name);
	return value ? value : "";
}

static uint32_t time_or(struct reader *r, const char *text, uint32_t fallback, const char *what)
{
	uint32_t ms = fallback;
	if (text && text[0] && !vt_time_parse(text, &ms)) {
		char where[96];
		snprintf(where, sizeof where, "not a time (of %s):", what);
		refuse(r, where, text);
	}
	return ms;
}

/* Returns a property by its new name, else by its old one, or NULL if it is not set. */
static const char *renamed(struct reader *r, const xmlNode *crm_config, enum config_renamed which)
{
	const char *value =
	    config_pair_find(crm_config, "cluster_property_set", config_renamed[which].now);
	if (value)
		r->cib->called[which] = config_renamed[which].now;
	return value ? value
		     : config_pair_find(crm_config, "cluster_property_set",
					config_renamed[which].before);
}

static uint32_t renamed_time(struct reader *r, const xmlNode *crm_config, enum config_renamed which,
			     uint32_t fallback)
{
	const char *text = renamed(r, crm_config, which);
	return time_or(r, text, fallback, r->cib->called[which]);
}

/* Fencing that a rule switches off at times counts as off. */
static void read_fencing_enabled(struct reader *r, const xmlNode *crm_config)
{
	const char *const names[] = {config_renamed[CONFIG_FENCING_ENABLED].now,
				     config_renamed[CONFIG_FENCING_ENABLED].before};
	r->cib->stonith_enabled =
	    config_bool_parse(renamed(r, crm_config, CONFIG_FENCING_ENABLED), true);
	for (const xmlNode *in = crm_config ? crm_config->children : NULL; in; in = in->next) {
		if (!vt_xml_is(in, "cluster_property_set") || !vt_xml_child(in, "rule"))
			continue;
		for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
			if (r->cib->stonith_enabled && config_nvpair(in, names[i]) &&
			    !config_bool_parse(vt_xml_attr(config_nvpair(in, names[i]), "value"),
					       true)) {
				r->cib->stonith_enabled = false;
				r->cib->called[CONFIG_FENCING_ENABLED] = names[i];
			}
	}
}

static void read_properties(struct reader *r, const xmlNode *crm_config)
{
	struct config_cib *c = r->cib;
	const char *set = "cluster_property_set";
	read_fencing_enabled(r, crm_config);
	note_rules(r, crm_config);
	c->halt[CONFIG_HALT_MAINTENANCE] =
	    config_bool_parse(config_pair_find(crm_config, set, "maintenance-mode"), false);
	c->halt[CONFIG_HALT_STOP_ALL] =
	    config_bool_parse(config_pair_find(crm_config, set, "stop-all-resources"), false);
	c->startup_fencing =
	    config_bool_parse(config_pair_find(crm_config, set, "startup-fencing"), true);
	c->symmetric =
	    config_bool_parse(config_pair_find(crm_config, set, "symmetric-cluster"), true);
	c->have_watchdog =
	    config_bool_parse(config_pair_find(crm_config, set, "have-watchdog"), false);
	c->stonith_timeout_ms =
	    renamed_time(r, crm_config, CONFIG_FENCING_TIMEOUT, CONFIG_STONITH_TIMEOUT_DEFAULT_MS);
	c->priority_delay_ms =
	    time_or(r, config_pair_find(crm_config, set, "priority-fencing-delay"), 0,
		    "priority-fencing-delay");
	const char *text = renamed(r, crm_config, CONFIG_FENCING_WATCHDOG_TIMEOUT);
	if (text && text[0] == '-')
		c->watchdog_timeout_ms = -1;
	else
		c->watchdog_timeout_ms =
		    time_or(r, text, 0, c->called[CONFIG_FENCING_WATCHDOG_TIMEOUT]);
	text = config_pair_find(crm_config, set, "no-quorum-policy");
	if (text)
		copy(r, c->no_quorum, sizeof c->no_quorum, text, "no-quorum-policy");
	text = renamed(r, crm_config, CONFIG_FENCING_REACTION);
	if (text)
		copy(r, c->fence_reaction, sizeof c->fence_reaction, text, "fence-reaction");
}

static uint32_t op_ms_in(struct reader *r, const xmlNode *owner, const char *name)
{
	const xmlNode *ops = vt_xml_child(owner, "operations");
	for (const xmlNode *o = ops ? ops->children : NULL; o; o = o->next) {
		if (!vt_xml_is(o, "op") || strcmp(vt_xml_attr(o, "name"), name) != 0)
			continue;
		const char *text = vt_xml_attr(o, "timeout");
		if (!text[0])
			text = config_pair_find(o, "meta_attributes", "timeout");
		return time_or(r, text, 0, name);
	}
	return 0;
}

static const char *on_fail_in(const xmlNode *owner, const char *name)
{
	const xmlNode *ops = vt_xml_child(owner, "operations");
	for (const xmlNode *o = ops ? ops->children : NULL; o; o = o->next) {
		if (!vt_xml_is(o, "op") || strcmp(vt_xml_attr(o, "name"), name) != 0)
			continue;
		const char *in = config_pair_find(o, "meta_attributes", "on-fail");
		return in ? in : vt_xml_attr(o, "on-fail");
	}
	return "";
}

/* Returns on-fail of the primitive's operation, or "" if it is not set. */
static const char *on_fail(const struct reader *r, const xmlNode *prim, const char *name)
{
	const char *text = on_fail_in(prim, name);
	return text[0] ? text : on_fail_in(template_of(r, prim), name);
}

static uint32_t op_ms(struct reader *r, const xmlNode *prim, const char *name)
{
	uint32_t ms = op_ms_in(r, prim, name);
	if (ms)
		return ms;
	return op_ms_in(r, template_of(r, prim), name);
}

static bool has_monitor(const xmlNode *owner)
{
	const xmlNode *ops = vt_xml_child(owner, "operations");
	for (const xmlNode *o = ops ? ops->children : NULL; o; o = o->next)
		if (vt_xml_is(o, "op") && strcmp(vt_xml_attr(o, "name"), "monitor") == 0 &&
		    strtoul(vt_xml_attr(o, "interval"), NULL, 10) > 0)
			return true;
	return false;
}

/* Counts the sets with a rule of a primitive, its operations, and its clone or group. */
static void note_rules_of(struct reader *r, const xmlNode *prim)
{
	const xmlNode *ops = vt_xml_child(prim, "operations");
	note_rules(r, prim);
	for (const xmlNode *op = ops ? ops->children : NULL; op; op = op->next)
		note_rules(r, op);
	if (prim->parent != r->resources)
		note_rules(r, prim->parent);
}

static bool is_disabled(struct reader *r, const xmlNode *device)
{
	return strcasecmp(value_of(r, device, "meta_attributes", "target-role"), "Stopped") == 0;
}

static void read_device(struct reader *r, const xmlNode *prim, const char *type)
{
	const char *set = "instance_attributes";
	if (config_is_delay(prim))
		return;
	if (r->cib->devices == CONFIG_DEVICES_MAX) {
		refuse(r, "too many fence devices for this check, at", vt_xml_attr(prim, "id"));
		return;
	}
	struct config_device *d = &r->cib->device[r->cib->devices++];
	copy(r, d->id, sizeof d->id, vt_xml_attr(prim, "id"), "a device's id");
	copy(r, d->agent, sizeof d->agent, type, d->id);
	const char *address = value_of(r, prim, set, "ip");
	if (!address[0])
		address = value_of(r, prim, set, "ipaddr");
	copy(r, d->address, sizeof d->address, address[0] ? address : d->id, "a device's address");
	d->vmtwin = strcmp(type, "fence_vmtwin") == 0;
	d->disabled = is_disabled(r, prim);
	copy(r, d->hosts, sizeof d->hosts, value_of(r, prim, set, "pcmk_host_list"),
	     "pcmk_host_list");
	copy(r, d->map, sizeof d->map, value_of(r, prim, set, "pcmk_host_map"), "pcmk_host_map");
	d->reboot_ms =
	    time_or(r, value_of(r, prim, set, "pcmk_reboot_timeout"), 0, "pcmk_reboot_timeout");
	d->off_ms = time_or(r, value_of(r, prim, set, "pcmk_off_timeout"), 0, "pcmk_off_timeout");
	copy(r, d->reboot_action, sizeof d->reboot_action,
	     value_of(r, prim, set, "pcmk_reboot_action"), "pcmk_reboot_action");
	copy(r, d->off_action, sizeof d->off_action, value_of(r, prim, set, "pcmk_off_action"),
	     "pcmk_off_action");
	const char *base = value_of(r, prim, set, "pcmk_delay_base");
	if (base[0] && !config_delay_base_ok(base))
		refuse(r, "not a time, nor one for each host (pcmk_delay_base):", base);
	copy(r, d->delay_base, sizeof d->delay_base, base, "pcmk_delay_base");
	d->delay_max_ms = time_or(r, value_of(r, prim, set, "pcmk_delay_max"), 0, "pcmk_delay_max");
	d->delay_ms = time_or(r, value_of(r, prim, set, "delay"), 0, "delay");
	d->monitored = has_monitor(prim) || has_monitor(template_of(r, prim));
}

static int priority_of(const struct reader *r, const xmlNode *prim, const struct outer *outer)
{
	const char *own = value_of(r, prim, "meta_attributes", "priority");
	if (own[0])
		return config_score_parse(own);
	return outer->priority;
}

static void read_other(struct reader *r, const xmlNode *prim, const struct outer *outer)
{
	struct config_cib *c = r->cib;
	int priority = priority_of(r, prim, outer);
	if (c->others++ == 0)
		copy(r, c->other, sizeof c->other, vt_xml_attr(prim, "id"), "a resource's id");
	if (priority <= c->other_priority)
		return;
	c->other_priority = priority;
	copy(r, c->other_weighty, sizeof c->other_weighty, vt_xml_attr(prim, "id"),
	     "a resource's id");
}

/* Agents whose resources a unit is made of. */
static const struct agent {
	const char *provider, *type, *unit; /* unit: the parameter that names it */
	bool mirror, drbd;
} agents[] = {{"vmtwin", "mirror", "unit", true, false},
	      {"vmtwin", "", "unit", false, false},
	      {"linbit", "drbd", "drbd_resource", true, true}};

static const struct agent *agent_of(const char *provider, const char *type)
{
	for (size_t i = 0; i < sizeof agents / sizeof agents[0]; i++)
		if (strcmp(provider, agents[i].provider) == 0 &&
		    (!agents[i].type[0] || strcmp(type, agents[i].type) == 0))
			return &agents[i];
	return NULL;
}

/* Returns a numeric parameter as the agent reads it, or 0 if it is unset or not such a number. */
static uint32_t number_of(const struct reader *r, const xmlNode *prim, const char *name)
{
	const char *text = value_of(r, prim, "instance_attributes", name);
	size_t n = strlen(text);
	return n > 4 || strspn(text, "0123456789") != n ? 0 : (uint32_t)strtoul(text, NULL, 10);
}

/* How long the guest is asked to shut down, if the number of tries is given. */
static uint32_t guest_ms(const struct reader *r, const xmlNode *prim)
{
	uint32_t interval_s = number_of(r, prim, "stop_interval");
	return number_of(r, prim, "stop_tries") * (interval_s ? interval_s : 5) * 1000;
}

static void read_own(struct reader *r, const xmlNode *prim, const struct agent *agent,
		     const struct outer *outer)
{
	if (r->cib->resources == CONFIG_RESOURCES_MAX) {
		refuse(r, "too many resources for this check, at", vt_xml_attr(prim, "id"));
		return;
	}
	struct config_resource *o = &r->cib->resource[r->cib->resources++];
	copy(r, o->in, sizeof o->in, outer->in, "a clone's id");
	o->mirror = agent->mirror;
	o->drbd = agent->drbd;
	copy(r, o->id, sizeof o->id, vt_xml_attr(prim, "id"), "a resource's id");
	copy(r, o->unit, sizeof o->unit, value_of(r, prim, "instance_attributes", agent->unit),
	     o->id);
	o->stop_ms = op_ms(r, prim, "stop");
	o->guest_ms = guest_ms(r, prim);
	o->promote_ms = op_ms(r, prim, "promote");
	o->demote_ms = op_ms(r, prim, "demote");
	o->keeps_one =
	    strcmp(value_of(r, prim, "meta_attributes", "multiple-active"), CONFIG_KEEP_ONE) == 0;
	o->priority = priority_of(r, prim, outer);
	const char *text = value_of(r, prim, "meta_attributes", "requires");
	copy(r, o->requires, sizeof o->requires, text[0] ? text : outer->requires, "requires");
	copy(r, o->stop_on_fail, sizeof o->stop_on_fail, on_fail(r, prim, "stop"), "on-fail");
	copy(r, o->demote_on_fail, sizeof o->demote_on_fail, on_fail(r, prim, "demote"), "on-fail");
}

static void read_primitive(struct reader *r, const xmlNode *prim, const struct outer *outer)
{
	const xmlNode *kind = vt_xml_attr(prim, "type")[0] ? prim : template_of(r, prim);
	const char *class = kind ? vt_xml_attr(kind, "class") : "",
		   *type = kind ? vt_xml_attr(kind, "type") : "";
	const char *provider = strcmp(class, "ocf") == 0 ? vt_xml_attr(kind, "provider") : "";
	const struct agent *agent = agent_of(provider, type);
	bool stonith = strcmp(class, "stonith") == 0,
	     ping = strcmp(provider, "pacemaker") == 0 && strcmp(type, "ping") == 0;
	if (stonith || agent)
		note_rules_of(r, prim);
	if (stonith)
		read_device(r, prim, type);
	else if (agent)
		read_own(r, prim, agent, outer);
	/* A ping only observes, so it may run on both hosts at once. */
	if (!stonith && !ping && (!agent || agent->drbd))
		read_other(r, prim, outer);
}

static void read_resources(struct reader *r, const xmlNode *in, const struct outer *outer,
			   unsigned depth)
{
	if (depth == DEPTH_MAX) {
		refuse(r, "resources are nested too deep at", vt_xml_attr(in, "id"));
		return;
	}
	for (const xmlNode *n = in->children; n; n = n->next) {
		struct outer here = *outer;
		const char *own = n->type == XML_ELEMENT_NODE
				      ? config_pair_find(n, "meta_attributes", "priority")
				      : NULL;
		const char *requires = n->type == XML_ELEMENT_NODE
					   ? config_pair_find(n, "meta_attributes", "requires")
					   : NULL;
		if (own)
			here.priority = config_score_parse(own);
		here.requires = requires ? requires : here.requires;
		if (vt_xml_is(n, "primitive")) {
			read_primitive(r, n, &here);
		} else if (config_is_resource(n)) {
			here.in = depth ? here.in : vt_xml_attr(n, "id");
			read_resources(r, n, &here, depth + 1);
		}
	}
}

/*
 * Recognizes vmtwin-config's rule "#uname ne HOST and #uname ne HOST", which keeps a resource off
 * all hosts but these two.
 */
static void read_only_hosts(struct reader *r, struct config_location *l, const xmlNode *rule)
{
	unsigned hosts = 0;
	if (!rule || config_score_parse(vt_xml_attr(rule, "score")) >= 0 ||
	    strcmp(vt_xml_attr(rule, "boolean-op"), "or") == 0)
		return;
	for (const xmlNode *e = rule->children; e; e = e->next) {
		if (e->type != XML_ELEMENT_NODE)
			continue;
		bool names_host = vt_xml_is(e, "expression") &&
				  strcmp(vt_xml_attr(e, "attribute"), "#uname") == 0 &&
				  strcmp(vt_xml_attr(e, "operation"), "ne") == 0;
		if (!names_host || hosts == CONFIG_ONLY_HOSTS) {
			memset(l->only, 0, sizeof l->only);
			return;
		}
		copy(r, l->only[hosts], sizeof l->only[hosts], vt_xml_attr(e, "value"),
		     "a host in a rule");
		hosts++;
	}
}

static void read_location(struct reader *r, const xmlNode *n)
{
	if (r->cib->locations == CONFIG_LOCATIONS_MAX) {
		refuse(r, "too many location constraints for this check, at", vt_xml_attr(n, "id"));
		return;
	}
	struct config_location *l = &r->cib->location[r->cib->locations++];
	copy(r, l->id, sizeof l->id, vt_xml_attr(n, "id"), "a constraint's id");
	copy(r, l->rsc, sizeof l->rsc, vt_xml_attr(n, "rsc"), "a constraint's resource");
	copy(r, l->node, sizeof l->node, vt_xml_attr(n, "node"), "a constraint's node");
	l->score = config_score_parse(vt_xml_attr(n, "score"));
	l->rule = vt_xml_child(n, "rule") != NULL || !l->node[0] || !l->rsc[0];
	read_only_hosts(r, l, vt_xml_child(n, "rule"));
}

static void split_devices(struct reader *r, struct config_level *l, const char *list)
{
	while (*list) {
		list += strspn(list, " ,");
		size_t n = strcspn(list, " ,");
		if (n == 0)
			break;
		if (l->count == CONFIG_LEVEL_DEVICES_MAX || n >= CONFIG_ID_MAX) {
			refuse(r, "too many devices in a fencing level:", list);
			return;
		}
		memcpy(l->device[l->count], list, n);
		l->device[l->count++][n] = '\0';
		list += n;
	}
}

static void read_level(struct reader *r, const xmlNode *n)
{
	if (r->cib->levels == CONFIG_LEVELS_MAX) {
		refuse(r, "too many fencing levels for this check, at", vt_xml_attr(n, "id"));
		return;
	}
	struct config_level *l = &r->cib->level[r->cib->levels++];
	l->index = (unsigned)strtoul(vt_xml_attr(n, "index"), NULL, 10);
	copy(r, l->target, sizeof l->target, vt_xml_attr(n, "target"), "a level's target");
	split_devices(r, l, vt_xml_attr(n, "devices"));
	const xmlNode *first = l->count ? config_resource_of_id(r->resources, l->device[0]) : NULL;
	if (!config_is_delay(first))
		return;
	/* Such a level always fails. pcs leaves one when the power device is deleted. */
	if (l->count == 1 || is_disabled(r, first)) {
		*l = (struct config_level){};
		r->cib->levels--;
		return;
	}
	l->count--;
	memmove(l->device, l->device + 1, l->count * sizeof *l->device);
	for (struct config_device *d = r->cib->device; d < r->cib->device + r->cib->devices; d++)
		d->delayed |= strcmp(d->id, l->device[0]) == 0;
}

static void read_op_defaults(struct reader *r, const xmlNode *defaults)
{
	const char *text = config_pair_find(defaults, "meta_attributes", "timeout");
	note_rules(r, defaults);
	r->cib->op_default_set = text != NULL;
	r->cib->op_default_ms =
	    time_or(r, text, CONFIG_OP_TIMEOUT_DEFAULT_MS, "op_defaults timeout");
	copy(r, r->cib->op_default_on_fail, sizeof r->cib->op_default_on_fail,
	     config_pair_value(defaults, "meta_attributes", "on-fail"), "on-fail");
}

static struct outer read_rsc_defaults(struct reader *r, const xmlNode *defaults)
{
	const char *set = "meta_attributes",
		   *role = config_pair_value(defaults, set, "target-role");
	bool *halt = r->cib->halt;
	note_rules(r, defaults);
	halt[CONFIG_HALT_STOPPED] = strcasecmp(role, "Stopped") == 0;
	halt[CONFIG_HALT_UNPROMOTED] =
	    strcasecmp(role, "Unpromoted") == 0 || strcasecmp(role, "Slave") == 0;
	halt[CONFIG_HALT_UNMANAGED] =
	    !config_bool_parse(config_pair_find(defaults, set, "is-managed"), true);
	halt[CONFIG_HALT_DEFAULT_MAINTENANCE] =
	    config_bool_parse(config_pair_find(defaults, set, "maintenance"), false);
	return (struct outer){.priority =
				  config_score_parse(config_pair_value(defaults, set, "priority")),
			      .requires = config_pair_value(defaults, set, "requires"),
			      .in = ""};
}

static void read_proof(struct reader *r, const xmlNode *n)
{
	const char *address = config_pair_find(n, "instance_attributes", CONFIG_BMC_PROOF);
	if (!address || r->cib->proofs == CONFIG_DEVICES_MAX)
		return;
	struct config_proof *p = &r->cib->proof[r->cib->proofs++];
	copy(r, p->host, sizeof p->host, vt_xml_attr(n, "uname"), "a host's name");
	copy(r, p->address, sizeof p->address, address, CONFIG_BMC_PROOF);
}

static void read_node(struct reader *r, const xmlNode *n)
{
	const char *set = "instance_attributes";
	bool standby = config_bool_parse(config_pair_find(n, set, "standby"), false),
	     maintenance = config_bool_parse(config_pair_find(n, set, "maintenance"), false);
	if (!standby && !maintenance)
		return;
	if (r->cib->aways == CONFIG_AWAY_MAX) {
		refuse(r, "too many hosts in standby or maintenance for this check, at",
		       vt_xml_attr(n, "uname"));
		return;
	}
	struct config_away *o = &r->cib->away[r->cib->aways++];
	copy(r, o->name, sizeof o->name, vt_xml_attr(n, "uname"), "a host's name");
	o->standby = standby;
	o->maintenance = maintenance;
}

static void read_each(struct reader *r, const xmlNode *in, const char *element,
		      void (*read)(struct reader *r, const xmlNode *n))
{
	for (const xmlNode *n = in ? in->children : NULL; n; n = n->next)
		if (vt_xml_is(n, element))
			read(r, n);
}

static void read_configuration(struct reader *r, const xmlNode *conf)
{
	read_properties(r, vt_xml_child(conf, "crm_config"));
	read_op_defaults(r, vt_xml_child(conf, "op_defaults"));
	struct outer outer = read_rsc_defaults(r, vt_xml_child(conf, "rsc_defaults"));
	r->resources = vt_xml_child(conf, "resources");
	if (r->resources)
		read_resources(r, r->resources, &outer, 0);
	config_cib_bind(r->cib, vt_xml_child(conf, "constraints"));
	if (r->rc == 0)
		config_cib_find_obstacles(r->cib, conf);
	read_each(r, vt_xml_child(conf, "nodes"), "node", read_node);
	read_each(r, vt_xml_child(conf, "nodes"), "node", read_proof);
	read_each(r, vt_xml_child(conf, "constraints"), "rsc_location", read_location);
	read_each(r, vt_xml_child(conf, "fencing-topology"), "fencing-level", read_level);
}

int config_cib_read(struct config_cib *cib, const xmlDoc *doc, const char *source,
		    struct vt_fail *fail)
{
	struct reader r = {.cib = cib, .source = source, .fail = fail};
	config_cib_init(cib);
	read_configuration(&r, config_configuration(doc));
	return r.rc;
}

int config_cib_parse(struct config_cib *cib, const char *text, const char *source,
		     struct vt_fail *fail)
{
	config_cib_init(cib);
	xmlDoc *doc = config_tree_parse(text, source, fail);
	if (!doc)
		return -EINVAL;
	int rc = config_cib_read(cib, doc, source, fail);
	xmlFreeDoc(doc);
	return rc;
}
