// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/plan/cib/outage.h"

#include <stdio.h>
#include <string.h>

#include "base/ready/pause.h"
#include "protocol/core/verdict.h"
#include "crm-config/plan/cib/build_site.h"
#include "crm-config/plan/cib/element.h"
#include "crm-config/plan/cib/nvset.h"

const char *config_outage_obstacle(const struct config_cib *cib, const struct vt_hostconf *host)
{
	if (cib->others > 0)
		return "the cluster has other resources or DRBD, which must be stopped without "
		       "quorum";
	if (host->self_fence || host->watchdog[0] || cib->have_watchdog || cib->watchdog_timeout_ms)
		return "the host resets itself (self_fence, a watchdog or sbd)";
	return NULL;
}

bool config_freezes(const struct config_cib *cib)
{
	return strcmp(cib->no_quorum, "freeze") == 0;
}

const char *config_pause_obstacle(const struct config_cib *cib, const struct vt_hostconf *host,
				  const char *unit)
{
	const char *obstacle = config_outage_obstacle(cib, host);
	if (obstacle)
		return obstacle;
	for (const struct config_resource *r = cib->resource; r < cib->resource + cib->resources;
	     r++)
		if (config_freezes(cib) && !r->mirror && r->keeps_one && strcmp(r->unit, unit) == 0)
			return NULL;
	return "the cluster is not configured for a pause. `vmtwin setup` does that, if the site "
	       "has a quorum device or witness, and you have not set multiple-active";
}

/*
 * A host that returns still reports its paused guest. By default the successor would be stopped
 * too.
 */
static void keep_successors(xmlNode *resources, const struct config_model *m)
{
	for (const struct config_unit *u = m->unit; u < m->unit + m->units; u++) {
		xmlNode *vm = config_resource_of_id(resources, u->conf.name);
		if (vm && !config_pair_find(vm, "meta_attributes", "multiple-active"))
			element_meta(vm, "multiple-active", CONFIG_KEEP_ONE);
	}
}

bool config_is_delay(const xmlNode *n)
{
	return n && vt_xml_is(n, "primitive") &&
	       strcmp(vt_xml_attr(n, "type"), "fence_vmtwin") == 0 &&
	       config_pair_find(n, "instance_attributes", "before");
}

static void add_delay(xmlNode *resources, const struct config_site *site, const char *id)
{
	xmlNode *n = element_primitive(resources, id, "stonith", NULL, "fence_vmtwin");
	element_param(n, "before", "%s", id + strlen(VT_WAIT_DEVICE));
	element_param(n, "pcmk_action_limit", "-1");
	element_param(n, "pcmk_host_list", "%s %s", site->host[0], site->host[1]);
	element_param(n, "pcmk_off_retries", "1");
	element_param(n, "pcmk_off_timeout", "%us",
		      config_step_s(CORE_OUTAGE_GRACE_MS + CORE_BRIEF_ABSENCE_MS));
	element_operation(n, "monitor", "60s", NULL, NULL);
}

/*
 * The delay asks the device whether it answers. If Pacemaker's own monitor runs at the same time,
 * its fencer frees the slower of the two while that still runs, and crashes.
 */
static void one_action_at_a_time(const xmlNode *device)
{
	for (const xmlNode *set = device->children; set; set = set->next) {
		xmlNode *limit = config_nvpair(set, "pcmk_action_limit");
		if (limit && config_set_is_plain(set, "instance_attributes"))
			vt_xml_set(limit, "value", "1");
	}
}

static const xmlNode *first_device(xmlNode *resources, const char *devices)
{
	char id[CONFIG_ID_MAX];
	snprintf(id, sizeof id, "%.*s", (int)strcspn(devices, ","), devices);
	return config_resource_of_id(resources, id);
}

static void configure_level(xmlNode *resources, xmlNode *level, const struct config_site *site,
			    bool delayed)
{
	char id[ELEMENT_ID_MAX] = "", devices[ELEMENT_ID_MAX + CONFIG_LIST_MAX];
	const char *rest = vt_xml_attr(level, "devices");
	if (config_is_delay(first_device(resources, rest)))
		rest = strchr(rest, ',') ? strchr(rest, ',') + 1 : "";
	const xmlNode *power = first_device(resources, rest);
	if (delayed && power && vt_xml_attr(level, "target")[0] &&
	    strcmp(vt_xml_attr(power, "type"), "fence_vmtwin") != 0) {
		snprintf(id, sizeof id, VT_WAIT_DEVICE "%s", vt_xml_attr(power, "id"));
		if (!config_is_delay(config_resource_of_id(resources, id)))
			add_delay(resources, site, id);
		one_action_at_a_time(power);
	}
	snprintf(devices, sizeof devices, "%s%s%s", id, id[0] ? "," : "", rest);
	if (devices[0])
		vt_xml_set(level, "devices", devices);
	else
		vt_xml_drop(level);
}

static bool is_in_a_level(const xmlNode *topology, const char *id)
{
	for (const xmlNode *n = topology ? topology->children : NULL; n; n = n->next)
		if (vt_xml_is(n, "fencing-level") && config_list_has(vt_xml_attr(n, "devices"), id))
			return true;
	return false;
}

void config_outage_configure(xmlDoc *doc, const struct config_model *m,
			     const struct config_wanted *wanted)
{
	xmlNode *resources = config_section(doc, "resources"),
		*topology = config_section(doc, "fencing-topology");
	if (wanted->pauses)
		keep_successors(resources, m);
	if (!wanted->site)
		return;
	/*
	 * Devices are delayed only with a quorum device, not a witness: see core_power_verdict().
	 */
	bool delayed = wanted->pauses && config_model_timing(m).device;
	for (xmlNode *n = xmlFirstElementChild(topology), *next; n; n = next) {
		next = xmlNextElementSibling(n);
		configure_level(resources, n, &m->site, delayed);
	}
	for (xmlNode *n = xmlFirstElementChild(resources), *next; n; n = next) {
		next = xmlNextElementSibling(n);
		if (config_is_delay(n) && !is_in_a_level(topology, vt_xml_attr(n, "id")))
			vt_xml_drop(n);
	}
}
