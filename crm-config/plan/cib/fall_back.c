// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/plan/cib/fall_back.h"

#include <errno.h>
#include <glib.h>
#include <strings.h>

#include "crm-config/plan/cib/element.h"
#include "crm-config/plan/cib/nvset.h"
#include "crm-config/plan/cib/read.h"

#define TRY_MAX_S 20
/*
 * With a quorum device, Pacemaker splits a reboot into "off" and "on", and tries only a BMC that
 * has just answered (outage.c).
 */
#define ANSWERED_TRY "30s"
/* Without a failure-timeout, a device stays stopped once its start has failed for lack of power. */
#define FORGET_FAILURE "60s"

static void preset(xmlNode *device, const char *kind, const char *name, const char *value)
{
	if (!config_pair_find(device, kind, name))
		element_pair(device, kind, name, "%s", value);
}

/* fence_vmtwin's wait runs from the host's loss, so a try that ends within it delays nothing. */
static void shorten(xmlNode *device, const struct config_model *m)
{
	struct vt_cluster_timing timing = config_model_timing(m);
	uint32_t try_s = vt_timing_fence_ms(&timing, m->site.longest_lease_ms) / 1000 - 1;
	char time[16];
	snprintf(time, sizeof time, "%us", try_s < TRY_MAX_S ? try_s : TRY_MAX_S);
	preset(device, "instance_attributes", "pcmk_off_retries", "1");
	preset(device, "instance_attributes", "pcmk_off_timeout",
	       timing.device ? ANSWERED_TRY : time);
	preset(device, "instance_attributes", "pcmk_reboot_retries", "1");
	preset(device, "instance_attributes", "pcmk_reboot_timeout", time);
}

static bool has_twin(const struct config_cib *cib, const struct config_level *level)
{
	for (const struct config_device *d = cib->device; d < cib->device + cib->devices; d++)
		for (unsigned i = 0; d->vmtwin && i < level->count; i++)
			if (strcmp(level->device[i], d->id) == 0)
				return true;
	return false;
}

static void add_level(xmlDoc *doc, const char *host, unsigned index, const char *device)
{
	xmlNode *topology = config_section(doc, "fencing-topology");
	if (!topology)
		topology = element_add(config_configuration(doc), "fencing-topology");
	element_level(topology, host, index, device);
}

/* Without levels any one device is enough for Pacemaker, so each gets a level of its own. */
static int complete_levels(xmlDoc *doc, const struct config_cib *cib, const char *host,
			   struct vt_fail *fail)
{
	unsigned last = 0;
	bool by_pattern = false;
	for (const struct config_level *l = cib->level; l < cib->level + cib->levels; l++) {
		if (l->target[0] && strcasecmp(l->target, host) != 0)
			continue;
		if (has_twin(cib, l))
			return 0;
		by_pattern |= !l->target[0];
		last = l->index > last ? l->index : last;
	}
	/* A level that names the host would override all levels by pattern or attribute. */
	if (by_pattern)
		return vt_fail(fail, -EPERM,
			       "the cluster has fencing levels by a pattern or an attribute, so "
			       "fence_vmtwin cannot be put behind those of %s; give them the "
			       "hosts' names (`pcs stonith level config` shows them)",
			       host);
	bool has_levels = last > 0;
	for (const struct config_device *d = cib->device; d < cib->device + cib->devices; d++)
		if (!has_levels && !d->vmtwin && !d->disabled && config_device_covers(d, host))
			add_level(doc, host, ++last, d->id);
	if (last > 0)
		add_level(doc, host, last + 1, CONFIG_TWIN);
	return 0;
}

static void preset_devices(xmlDoc *doc, const struct config_cib *cib, const struct config_model *m)
{
	for (const struct config_device *d = cib->device; d < cib->device + cib->devices; d++) {
		xmlNode *device = config_resource_of_id(config_section(doc, "resources"), d->id);
		if (!device || (!config_device_covers(d, m->site.host[0]) &&
				!config_device_covers(d, m->site.host[1])))
			continue;
		preset(device, "meta_attributes", "failure-timeout", FORGET_FAILURE);
		if (!d->vmtwin && config_model_uses_fence_vmtwin(m))
			shorten(device, m);
	}
}

int config_configure_fallback_fencing(xmlDoc *doc, const struct config_model *m,
				      struct vt_fail *fail)
{
	if (!m->site.has_file)
		return 0;
	g_autofree struct config_cib *cib = g_new(struct config_cib, 1);
	int rc = config_cib_read(cib, doc, "the new configuration", fail);
	if (rc == 0)
		preset_devices(doc, cib, m);
	for (int host = 0; host < CONFIG_HOSTS && rc == 0 && config_model_uses_fence_vmtwin(m);
	     host++)
		rc = complete_levels(doc, cib, m->site.host[host], fail);
	return rc;
}

void config_keep_disarmed(const xmlDoc *before, xmlDoc *after)
{
	static const char kind[] = "instance_attributes";
	const xmlNode *resources = config_section(before, "resources");
	for (const xmlNode *was = resources ? resources->children : NULL; was; was = was->next) {
		if (strcmp(config_pair_value(was, kind, "pcmk_host_list"), CONFIG_WRONG_BMC) != 0)
			continue;
		const xmlNode *is = config_resource_of_id(config_section(after, "resources"),
							  vt_xml_attr(was, "id"));
		xmlNode *hosts = config_nvpair(vt_xml_child(is, kind), "pcmk_host_list");
		if (hosts && strcmp(config_pair_value(was, kind, "ip"),
				    config_pair_value(is, kind, "ip")) == 0)
			xmlSetProp(hosts, (const xmlChar *)"value",
				   (const xmlChar *)CONFIG_WRONG_BMC);
	}
}
