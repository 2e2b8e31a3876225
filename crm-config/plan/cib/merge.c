// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/plan/cib/merge.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "crm-config/plan/cib/build.h"
#include "crm-config/plan/cib/merge_int.h"
#include "crm-config/plan/cib/normal.h"
#include "crm-config/plan/cib/nvset.h"

/* Returns the element cib/configuration/NAME, and creates it if it is missing. */
static xmlNode *section(xmlDoc *doc, const char *name)
{
	xmlNode *in = config_section(doc, name);
	if (in)
		return in;
	return xmlNewChild(config_configuration(doc), NULL, (const xmlChar *)name, NULL);
}

/* ---- constraints, levels, properties --------------------------------------------------------- */

/* Returns true if clone is the id of the mirror or DRBD clone of the VM vm_id. */
static bool is_copier_of(const char *clone, const char *vm_id)
{
	size_t n = strlen(vm_id);
	return strncmp(clone, vm_id, n) == 0 &&
	       (strcmp(clone + n, "-mirror-clone") == 0 || strcmp(clone + n, "-drbd-clone") == 0);
}

bool config_constraint_is_ours(const xmlNode *n, const char *const *owned)
{
	static const char *const rules[] = {"prefer", "ping", "hosts"};
	const char *rsc = vt_xml_attr(n, "rsc");
	char id[512];
	if (vt_xml_is(n, "rsc_colocation"))
		return config_is_among(owned, rsc) &&
		       config_is_among(owned, vt_xml_attr(n, "with-rsc")) &&
		       is_copier_of(vt_xml_attr(n, "with-rsc"), rsc);
	if (vt_xml_is(n, "rsc_order")) {
		const char *first = vt_xml_attr(n, "first"), *then = vt_xml_attr(n, "then");
		snprintf(id, sizeof id, CONFIG_START_AFTER, first, then);
		return config_is_among(owned, then) &&
		       ((config_is_among(owned, first) &&
			 (is_copier_of(first, then) || is_copier_of(then, first))) ||
			strcmp(id, vt_xml_attr(n, "id")) == 0);
	}
	if (!vt_xml_is(n, "rsc_location") || !config_is_among(owned, rsc))
		return false;
	for (size_t i = 0; i < sizeof rules / sizeof rules[0]; i++) {
		snprintf(id, sizeof id, "location-%s-%s", rsc, rules[i]);
		if (strcmp(id, vt_xml_attr(n, "id")) == 0)
			return true;
	}
	return false;
}

static bool is_wanted(const xmlNode *n, const xmlNode *wanted_section)
{
	return wanted_section && config_find_same(wanted_section, n);
}

/* Returns true if n has the id and subject of a wanted element, whatever else was changed. */
static bool is_version_of_one(const xmlNode *n, const xmlNode *wanted_section)
{
	for (const xmlNode *w = wanted_section ? wanted_section->children : NULL; w; w = w->next)
		if (w->type == XML_ELEMENT_NODE && config_counterpart(n->parent, w) == n)
			return true;
	return false;
}

/*
 * Returns true for the constraint that keeps fence_vmtwin off hosts that need no vmtwin, provided
 * that vmtwin-config configures that device.
 */
static bool is_of_twin(const xmlNode *n, const xmlDoc *wanted)
{
	return vt_xml_is(n, "rsc_location") &&
	       strcmp(vt_xml_attr(n, "id"), "location-" CONFIG_TWIN "-hosts") == 0 &&
	       strcmp(vt_xml_attr(n, "rsc"), CONFIG_TWIN) == 0 &&
	       config_child_of_id(config_section(wanted, "resources"), "primitive", CONFIG_TWIN);
}

static bool merge_constraints(xmlNode *in, const xmlDoc *wanted_doc, const char *const *owned)
{
	const xmlNode *wanted = config_section(wanted_doc, "constraints");
	for (xmlNode *n = in->children, *next; n; n = next) {
		next = n->next;
		if (n->type == XML_ELEMENT_NODE &&
		    (config_constraint_is_ours(n, owned) || is_version_of_one(n, wanted) ||
		     is_of_twin(n, wanted_doc)) &&
		    !is_wanted(n, wanted))
			config_merge_drop(n);
	}
	for (const xmlNode *n = wanted ? wanted->children : NULL; n; n = n->next)
		if (n->type == XML_ELEMENT_NODE && !config_find_same(in, n) &&
		    !config_merge_append(in, n))
			return false;
	return true;
}

static bool merge_levels(xmlDoc *current, const xmlNode *wanted)
{
	if (!wanted || !wanted->children)
		return true;
	xmlNode *in = section(current, "fencing-topology");
	for (xmlNode *n = in->children, *next; n; n = next) {
		next = n->next;
		if (!vt_xml_is(n, "fencing-level"))
			continue;
		bool host_is_ours = false;
		for (const xmlNode *w = wanted->children; w; w = w->next)
			host_is_ours |=
			    vt_xml_is(w, "fencing-level") &&
			    strcmp(vt_xml_attr(w, "target"), vt_xml_attr(n, "target")) == 0;
		if (host_is_ours && !is_wanted(n, wanted))
			config_merge_drop(n);
	}
	for (const xmlNode *n = wanted->children; n; n = n->next)
		if (vt_xml_is(n, "fencing-level") && !config_find_same(in, n) &&
		    !config_merge_append(in, n))
			return false;
	return true;
}

#define PROPERTIES "cluster_property_set"

/* A longer priority-fencing-delay is kept: the administrator knows how long the devices take. */
static bool is_longer_delay(const xmlNode *has, const xmlNode *wanted)
{
	uint32_t has_ms, wanted_ms;
	return strcmp(vt_xml_attr(wanted, "name"), "priority-fencing-delay") == 0 &&
	       vt_time_parse(vt_xml_attr(has, "value"), &has_ms) &&
	       vt_time_parse(vt_xml_attr(wanted, "value"), &wanted_ms) && has_ms > wanted_ms;
}

/*
 * Sets the property in every set without a rule that has it, so that it does not matter which set
 * counts. Returns false if no such set has it.
 */
static bool set_property(xmlNode *config, const xmlNode *wanted)
{
	bool has = false;
	for (xmlNode *set = config->children; set; set = set->next) {
		xmlNode *in = config_set_is_plain(set, PROPERTIES)
				  ? config_nvpair(set, vt_xml_attr(wanted, "name"))
				  : NULL;
		if (in && !is_longer_delay(in, wanted))
			xmlSetProp(in, (const xmlChar *)"value",
				   (const xmlChar *)vt_xml_attr(wanted, "value"));
		has |= in != NULL;
	}
	return has;
}

/*
 * Fencing is on by default, so only a property that switches it off is changed, under either name.
 */
static void switch_fencing_on(xmlNode *config)
{
	const struct config_names *names = &config_renamed[CONFIG_FENCING_ENABLED];
	for (xmlNode *set = config->children; set; set = set->next) {
		if (!config_set_is_plain(set, PROPERTIES))
			continue;
		xmlNode *pair[] = {config_nvpair(set, names->now),
				   config_nvpair(set, names->before)};
		for (size_t i = 0; i < sizeof pair / sizeof pair[0]; i++)
			if (pair[i] && !config_bool_parse(vt_xml_attr(pair[i], "value"), true))
				xmlSetProp(pair[i], (const xmlChar *)"value",
					   (const xmlChar *)"true");
	}
}

static xmlNode *plain_properties(xmlNode *config)
{
	for (xmlNode *set = config->children; set; set = set->next)
		if (config_set_is_plain(set, PROPERTIES))
			return set;
	return NULL;
}

static bool merge_properties(xmlDoc *current, const xmlNode *wanted)
{
	xmlNode *want = vt_xml_child(wanted, PROPERTIES);
	xmlNode *config = section(current, "crm_config");
	if (!want)
		return true;
	if (config_nvpair(want, "no-quorum-policy") ||
	    config_nvpair(want, "priority-fencing-delay"))
		switch_fencing_on(config);
	if (!plain_properties(config) && !config_merge_append(config, want))
		return false;
	for (const xmlNode *n = want->children; n; n = n->next)
		if (vt_xml_is(n, "nvpair") && !set_property(config, n) &&
		    !config_merge_append(plain_properties(config), n))
			return false;
	return true;
}

int config_merge(xmlDoc *current, const xmlDoc *wanted, const char *const *owned,
		 struct vt_fail *fail)
{
	int rc = config_check_id_conflicts(current, wanted, fail);
	if (rc < 0)
		return rc;
	xmlNode *resources = section(current, "resources");
	const xmlNode *want = config_section(wanted, "resources");
	for (const xmlNode *n = want ? want->children : NULL; n && rc == 0; n = n->next)
		if (n->type == XML_ELEMENT_NODE)
			rc = config_merge_resource(resources, n, fail);
	if (rc < 0)
		return rc;
	/* Remove the units' resources that are no longer wanted, such as a ping. */
	for (xmlNode *n = resources->children, *next; n; n = next) {
		next = n->next;
		if (n->type == XML_ELEMENT_NODE && config_is_among(owned, vt_xml_attr(n, "id")) &&
		    !config_child_of_id(want, (const char *)n->name, vt_xml_attr(n, "id")))
			config_merge_drop(n);
	}
	if (merge_constraints(section(current, "constraints"), wanted, owned) &&
	    merge_levels(current, config_section(wanted, "fencing-topology")) &&
	    merge_properties(current, config_section(wanted, "crm_config")))
		return 0;
	return vt_fail(fail, -ENOMEM, "out of memory");
}
